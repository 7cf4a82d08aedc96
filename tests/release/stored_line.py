"""Builds and questions a hand-operated line on one machine: its sheets, records, sensor history and backup."""
import glob
import json
import os
import shutil
import subprocess
import time
import tomllib

from answers import PASSWORD, ask_commands, set_clock
from process_plant import Plant, fresh, read, until

PROJECT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.realpath(__file__))))
LOTS = ["D-101", "D-102", "D-103", "undone", "in-furnace", "batch-partner", "coated", "coated-S", "out-of-spec", "at-gauge"]
MEASURED_SENSOR = "ELLIPSO.measured_thickness"
#: Of these, the backup's answers are compared too.
RECORDS = [["lots", "show", lot] for lot in LOTS] + [
    ["lots", "trace", "--material", "R-1"], ["history", "runs", "--station", "ELLIPSO", "--statistics"], ["history", "references"],
    "history interval Oven.Temperature --from 2026-11-02T23:58:00Z --to 2026-11-03T00:02:00Z".split(),
    "history aggregate Oven.Temperature --function average,count --step 12h --from 2026-11-01T00:00:00Z --to 2026-11-05T00:00:00Z".split()]
QUESTIONS = RECORDS + [
    ["lots", "list"], ["lots", "compare", "coated"], ["lots", "why", "out-of-spec"], ["lots", "trace", "--station", "FURNACE-1"],
    ["stations"], ["stations", "jobs"], ["stations", "queue", "ALIGNER"], ["audit", "verify"], ["history", "imports"], ["history", "list"],
    ["history", "runs", "--station", "Etcher", "--statistics"], ["history", "compare", "--run", "W29"], ["charts", "show", "pressure"]]
#: Work that depends on the stored jobs, undo points and private routes. The lots' histories are compared again afterwards.
NEXT_SHIFT = ["track-out in-furnace --op 20", "track-out at-gauge --op 30 --value thickness@1=498,502,505 --value thickness@4=495,499,503",
              "undo-track-out D-101 --op 210 --reason wrong-lot", "track-in coated-S --station ALIGNER --op 50 --traveler-checked",
              "track-out coated-S --op 50"]
#: A log whose layout must be saved.
OVEN_LOG = "Oven 3\nStamp;Temperature [degC];State\n" + "".join(
    f"{day:02}.11.2026 {second // 3600:02}:{second // 60 % 60:02}:{second % 60:02};{200 + day},{second % 97};{192 if second % 7000 else 0}\n"
    for day in (2, 3, 4) for second in range(0, 86400, 50))
OVEN_LAYOUT = "--station Oven --zone Europe/Berlin --date-order dmy --quality-column State --good-quality opc"


def start(plant):
    plant.launch("line", [os.path.join(plant.programs, "cohort"), "plant", "run", plant.file])
    until("the line is ready", lambda: "is ready" in read(plant.path("line.out")))


def stop(plant):
    plant.terminate(["line"], 30)
    os.remove(plant.path("line.out"))


def deploy_hosts(plant, *words):
    subprocess.run([os.path.join(PROJECT, "deploy", "hosts"), "--local", plant.file, *words], check=True, stdout=subprocess.DEVNULL,
                   env=plant.environment | {"PATH": plant.programs + os.pathsep + os.environ["PATH"]})


def lots(plant, *commands):
    for command in commands:
        plant.do("lots", *command.split())


def run_step(plant, lot, station, operation, at_start="", at_end=""):
    lots(plant, f"track-in {lot} --station {station} --op {operation} {at_start}", f"track-out {lot} --op {operation} {at_end}")


def thickness(first):
    return f"--value thickness@1={first},502,505 --value thickness@4=495,499,503"


def work_on_lots(plant):
    """Leaves open jobs, a batch, typed values, an undo, material batches, a late entry and an experiment."""
    plant.do("lots", "import", plant.path("sheets", "wip.csv"), "--yes")
    for lot in ("undone", "coated", "out-of-spec", "at-gauge", "in-furnace", "batch-partner"):
        lots(plant, f"start Diode --lot {lot} --wafers 4 --box BOX-{lot}")
        run_step(plant, lot, "CLEAN-1", 10)
        if lot not in ("in-furnace", "batch-partner"):
            run_step(plant, lot, "FURNACE-1", 20)
    lots(plant, "track-in in-furnace batch-partner --station FURNACE-1 --op 20", "track-out batch-partner --op 20")
    run_step(plant, "undone", "ELLIPSO", 30, at_end=thickness(50.1))
    lots(plant, "undo-track-out undone --op 30 --reason typo", "track-out undone --op 30 " + thickness(501))
    run_step(plant, "out-of-spec", "ELLIPSO", 30, at_end=thickness(560))
    run_step(plant, "coated", "ELLIPSO", 30, at_end=thickness(498))
    run_step(plant, "coated", "COATER", 40, "--material Resist=R-1", "--comment bubbles")
    lots(plant, "label coated --wafer-id 3=K8-03", "hold coated --reason trial", "split coated --slots 3,4 --child coated-S --reason trial",
         "edit-route coated-S replace --op 50 --variant short --instructions 5s --reason trial", "release-hold coated-S",
         "track-in at-gauge --station ELLIPSO --op 30")
    run_step(plant, "D-101", "ETCH-AL", 210, "--at now --reason traveler", "--at now --reason traveler")


def import_logs(plant):
    with open(plant.path("oven.csv"), "w", encoding="utf-8") as file:
        file.write(OVEN_LOG)
    plant.do("history", "import", plant.path("oven.csv"), *OVEN_LAYOUT.split(), "--save-layout", plant.path("oven.toml"))
    # A withdrawal moves the journal's readings into volumes. Those of the next import stay in the journal.
    plant.do("history", "import", plant.path("oven.csv"), "--layout", plant.path("oven.toml"), "--station", "Wrong")
    plant.do("history", "withdraw", "--import", "2", "--reason", "wrong station")
    plant.do("history", "import", os.path.join(PROJECT, "deploy/config/etch-log.csv"), "--station", "Etcher", "--run-column", "Wafer",
             "--step-column", "Step")
    plant.do("history", "save-reference", "Etcher", "--first-run", "W01", "--last-run", "W20", "--exclude", "W07")
    plant.do("charts", "save", "pressure", "Etcher.Pressure", "--recipe-step", "etch", "--rules", "1")


def store_line(programs, folder, archive):
    """Runs a new line with a release's programs, and writes its files and a backup to `archive`."""
    shutil.copytree(os.path.join(PROJECT, "deploy/config/diode-line"), os.path.join(fresh(folder), "sheets"))
    with Plant(programs, folder, [1]) as plant:
        convert(plant, plant.file)
        start(plant)
        plant.do("users", "add", "anna", "--roles", "admin", given=PASSWORD * 2)
        plant.do("login", "anna", given=PASSWORD)
        work_on_lots(plant)
        import_logs(plant)
        until("the runs are stored", lambda: len(json.dumps(plant.ask("history", "runs", "--station", "ELLIPSO")).split('"run"')) > 4)
        until("the readings are in a volume", lambda: glob.glob(os.path.join(folder, "*/site-1/sensors/*/readings-*.db")))
        deploy_hosts(plant, "backup", plant.path("backup"))
        stop(plant)
    with open(plant.path("moments.json"), "w", encoding="utf-8") as file:
        json.dump({"stopped_s": int(time.time())}, file)
    subprocess.run(["tar", "-C", folder, "--sort=name", "--owner=0", "--group=0", "--numeric-owner", "--exclude=*.sock", "--exclude=log",
                    "--exclude=session", "-cJf", archive, "."], check=True, env={**os.environ, "XZ_OPT": "-9e"})


def convert(plant, output):
    """Converts the sheets, and returns the tables that come from them."""
    subprocess.run([os.path.join(plant.programs, "cohort"), "plant", "convert", "--sheets", "sheets", "--output", output], cwd=plant.folder,
                   check=True, capture_output=True)
    table = tomllib.loads(read(output))
    return {"stations": table["stations"]} | {key: table["fab"][key] for key in ("transport", "families", "recipes", "routes", "products")}


def ask(plant, prefix, commands):
    return {prefix + question: answer for question, answer in ask_commands(plant, commands, None).items()}


def has_voided_values(plant):
    return any(sensor["bad"] for sensor in plant.ask("history", "list") or [] if sensor["sensor"] == MEASURED_SENSOR)


def open_line(programs, archive, folder, outage_s=60, voids_undone_values=False):
    """Returns the answers of the stored line, of the line after more work, and of its restored backup."""
    subprocess.run(["tar", "-C", fresh(folder), "-xJf", archive], check=True)
    with Plant(programs, folder, [1]) as plant:
        stored = read(plant.file)
        answers = {"converted sheets": convert(plant, plant.path("new.toml"))}
        convert(plant, plant.file)
        answers["converting again keeps the file"] = read(plant.file) == stored
        set_clock(plant, json.loads(read(plant.path("moments.json"))), outage_s)
        start(plant)
        plant.do("login", "anna", given=PASSWORD)
        if voids_undone_values:
            until("the sensor history voids the undone values", lambda: has_voided_values(plant))
        answers |= ask(plant, "", QUESTIONS)
        answers["import with the saved layout"] = plant.ask("history", "import", plant.path("oven.csv"), "--layout", plant.path("oven.toml"), "--strict")
        lots(plant, *NEXT_SHIFT)
        answers |= ask(plant, "next shift: ", [["lots", "show", lot] for lot in ("in-furnace", "at-gauge", "D-101", "coated-S")])
        stop(plant)
        deploy_hosts(plant, "restore", plant.path("backup"))
        start(plant)
        answers |= ask(plant, "restored: ", RECORDS)
        stop(plant)
    return answers
