"""Runs the plant whose data a release stores for the guard. The scenario uses every feature that stores data."""
import concurrent.futures
import datetime
import json
import os
import subprocess
import time

import peers
from answers import PASSWORD, POLICIES, STATIONS
from integrations import KEYED_HOLD, KEYED_START, send_change
from process_plant import KEEPERS, WORKERS, Failure, Plant, read, until

PROJECT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.realpath(__file__))))
REASON = ["--reason", "for the record"]
LOGGING = ["scheduling", "alarms", "operators", "recorder", "alarm-notification", "history-forwarding", "charts"]
#: The book archives its oldest lots once it has more than this many that are over.
LOTS_IN_BOOK = 1000
GAUGE_PORT = "9717"


def install_gauge(programs):
    """Installs the third-party gauge that reports values by wafer, and returns its program."""
    folder = os.path.join(os.path.dirname(programs), "peers")
    subprocess.run([os.path.join(PROJECT, "tests", "peers", "packages"), folder], check=True)
    return os.path.join(folder, "film_gauge.mjs")


def now():
    return datetime.datetime.now(datetime.timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")


def prepare(plant):
    """Creates the gateway accounts and the console's settings."""
    def add_account(name, role):
        return subprocess.check_output([os.path.join(PROJECT, "deploy", "accounts"), "add", plant.path("mes-accounts"), name, role], text=True)
    for name, text in (("token", add_account("host", "operator")), ("reader-token", add_account("board", "reader")), ("mes-password", PASSWORD)):
        with open(os.open(plant.path(name), os.O_CREAT | os.O_WRONLY, 0o600), "w", encoding="utf-8") as file:
            file.write(text)
    os.makedirs(plant.path("settings", "cohort"))
    with open(plant.path("settings", "cohort", "console.ini"), "w", encoding="utf-8") as file:
        file.write("[General]\ntheme=dark\nzone=local\n")


def people(plant):
    plant.do("users", "add", "anna", "--roles", "admin", given=PASSWORD * 2)
    plant.do("login", "anna", given=PASSWORD)
    plant.do("users", "add", "otto", "--roles", "operator,maintainer", given=PASSWORD * 2)
    plant.do("users", "add", "mes", "--roles", "engineer", given=PASSWORD * 2)
    plant.do("users", "disable", "otto", *REASON)
    plant.do("settings", "set", "suspicion_floor_ms", "900", *REASON)


def is_finished(lot):
    return "finished_ms" in lot


def lots(plant):
    plant.do("lots", "start", "A", "--count", "4")
    plant.do("lots", "start", "B", "--lot", "B-hot", "--priority", "hot")
    plant.do("lots", "dispatch-rule", "earliest-due")
    until("two lots are finished", lambda: sum(map(is_finished, plant.ask("lots", "list")[0]["lots"])) >= 2, 120)
    plant.do("lots", "start", "A", "--lot", "A-held")
    plant.do("lots", "hold", "A-held", *REASON)
    plant.do("lots", "start", "B", "--lot", "B-whole")
    plant.do("lots", "hold", "B-whole", *REASON)
    until("the lot is held", lambda: show(plant, "B-whole")["state"] == "held")
    plant.do("lots", "split", "B-whole", "--wafers", "5", "--child", "B-part", *REASON)
    plant.do("lots", "scrap", "B-part", "--wafers", "1", *REASON)
    plant.do("lots", "start", "B", "--lot", "B-out")
    plant.do("lots", "hold", "B-out", *REASON)
    until("a lot that moved can be cancelled", lambda: plant.run("lots", "cancel", "B-out", *REASON)[0] == 0)


def show(plant, lot):
    return plant.ask("lots", "show", lot)[0]


def post(plant, *request):
    if (answer := send_change(plant, *request))["status"] not in (200, 201):
        raise Failure(f"{request}: {answer}")


def start_held(plant, lot, *options):
    plant.do("lots", "start", lot[0], "--lot", lot)
    plant.do("lots", "hold", lot, *options, *REASON)


def apply_plant_file(plant, text):
    with open(plant.path("plant.toml"), "w", encoding="utf-8") as file:
        file.write(text)
    plant.do("plant", "apply", "--yes")


def route_versions(plant):
    """Leaves lots on an earlier route, which is so long that their first steps are in the archive."""
    original = read(plant.path("plant.toml"))
    apply_plant_file(plant, original.replace('"anneal", "measure"]', '"anneal"' + ', "measure"' * 6 + "]").replace("sites = 9", "sites = 5"))
    plant.do("lots", "start", "A", "--lot", "A-long")
    start_held(plant, "A-old-route", "--step", "9")
    start_held(plant, "A-rerouted", "--step", "4")
    until("the lots are finished or held",
          lambda: [show(plant, lot)["state"] for lot in ("A-long", "A-old-route", "A-rerouted")] == ["finished", "held", "held"], 180)
    plant.do("lots", "split", "A-old-route", "--wafers", "3", "--child", "2026/07.1", *REASON)
    apply_plant_file(plant, original)
    plant.do("recipes", "approve", "MET1", "measure", *REASON)  # the station still has the edited recipe
    change = ["lots", "change-route", "A-rerouted", "--next-step", "4", *REASON]
    plant.do("--expect", plant.ask("--dry-run", *change)[0]["seen"], *change)


def process_rules(plant):
    """Leaves lots with running timers, dedications, rework counts, skipped steps and a timed wait, and tools with PM counts."""
    start_held(plant, "C-timed", "--step", "6")
    start_held(plant, "C-reworked", "--step", "6")
    plant.do("lots", "start", "C", "--lot", "C-waiting")
    until("the lots are held or waiting", lambda: "wait_until_ms" in show(plant, "C-waiting") and
          show(plant, "C-timed")["state"] == show(plant, "C-reworked")["state"] == "held", 180)
    plant.do("lots", "hold", "C-reworked", "--reason", "before its rework")
    plant.do("lots", "rework", "C-reworked", "--step", "4", *REASON)
    plant.do("lots", "start", "C", "--lot", "C-skipped", "--wafers", "12", "--step", "2", "--due-in", "-2")
    plant.do("lots", "hold", "C-skipped", "--step", "3", *REASON)
    until("the lot is held", lambda: show(plant, "C-skipped")["state"] == "held")
    plant.do("lots", "skip-step", "C-skipped", "--step", "3", *REASON)
    plant.do("lots", "dedicate", "C-skipped", "--step", "6", "--station", "SCN2", *REASON)
    plant.do("stations", "disqualify", "SCN2", "expose", *REASON)
    until("the track is empty", lambda: plant.run("stations", "complete-pm", "TRK1", "cups", *REASON)[0] == 0)


def wafer_values(plant):
    """Measures a lot wafer by wafer. One value is out of limits. Then splits the lot and merges a part again."""
    plant.do("lots", "start", "G", "--lot", "G-measured")
    until("the measured lot is held", lambda: show(plant, "G-measured")["state"] == "held", 120)
    for child in ("G-split", "G-merged"):
        plant.do("lots", "split", "G-measured", "--wafers", "2", "--child", child, *REASON)
    plant.do("lots", "merge", "G-merged", "--into", "G-measured", *REASON)


def keyed_requests(plant):
    """Starts and holds a lot over HTTP, then replaces the hold. A repeated request must not bring it back."""
    post(plant, *KEYED_START)
    post(plant, *KEYED_HOLD)
    plant.do("lots", "hold", "A-keyed", *REASON)
    plant.do("lots", "release-hold", "A-keyed", "--hold", "1")


def import_runs(plant, numbers, start, pressure):
    with open(plant.path("runs.csv"), "w", encoding="utf-8") as file:
        file.write("Run,Step,Lot,Wafer,Label,Time [s],Pressure [mTorr],-15V rail [V]\n")
        file.writelines(f"R{run},{'strike' if second < 2 else 'etch'},L{run // 5},W{run},{'=good' if run % 4 else 'bad'},{second},"
                        f"{pressure + run * 7 % 5 / 10 + second / 100:.2f},{-15 + second / 8}\n" for run in numbers for second in range(7))
    plant.do("history", "import", "runs.csv", "--station", "Etcher", "--recipe", "oxide", "--run-column", "Run", "--step-column", "Step",
             "--lot-column", "Lot", "--wafer-column", "Wafer", "--label-column", "Label", "--start", start)


def runs_and_charts(plant):
    """Saves a chart of imported runs, and imports a later run that violates it."""
    import_runs(plant, range(1, 21), "2026-12-02T08:00:00Z", 10)
    plant.do("charts", "save", "pressure", "Etcher.Pressure", "--recipe-step", "etch", "--lsl", "9", "--usl", "12", "--rules", "1,2")
    start = now()
    time.sleep(8)  # the run's readings must not lie in the future
    import_runs(plant, [21], start, 14)
    until("the chart has an alarm", lambda: "chart.pressure.violation" in json.dumps(plant.ask("alarms")))


def fill_archive(plant):
    """Cancels so many lots that those finished so far move to the archive."""
    def start_and_cancel(number):
        post(plant, "/v1/lots", {"product": "B", "lot": f"filler-{number:04}"})
        post(plant, f"/v1/lots/filler-{number:04}/cancel", {"reason": "filler"})
    plant.do("transport", "level", "VEH1", "respected")
    with concurrent.futures.ThreadPoolExecutor(16) as pool:
        list(pool.map(start_and_cancel, range(LOTS_IN_BOOK)))
    plant.do("transport", "level", "VEH1", "utilized")


def imports(plant):
    for sensor in ("withdrawn", "kept"):
        with open(plant.path("logger.csv"), "w", encoding="utf-8") as file:
            file.write("sensor,time,value,unit,station,quantity\n")
            file.writelines(f"LOG.{sensor},2026-12-01T08:00:{second:02}Z,{20 + second / 4},degC,LOG,temperature\n" for second in range(20))
        plant.do("history", "import", "logger.csv")
    plant.do("history", "withdraw", "--import", "1", *REASON)


def last_lots(plant):
    """Runs a lot under each policy, and ends with a lot at a load port and others under way."""
    for policy in POLICIES:
        plant.do("lots", "dispatch-rule", policy)
        plant.do("lots", "start", "B", "--lot", "B-" + policy)
        until("the lot is coated", lambda: show(plant, "B-" + policy)["step"] > 1)
    until("the lots are finished", lambda: is_finished(show(plant, "B-" + POLICIES[-1])), 120)
    start_held(plant, "A-at-port", "--step", "5")
    plant.do("lots", "start", "A", "--count", "9")
    until("a lot is measured", lambda: show(plant, "A-at-port")["step"] >= 4, 120)


def equipment(plant):
    plant.do("materials", "add-bottle", "AR-2", "--resist", "AR-300", "--ml", "5000", "--expires-in", "1000")
    for state in ("on-hold", "released"):
        plant.do("recipes", "set", "measure", state, *REASON)
    plant.do("history", "limits", "FUR1.temperature", "--high", "1200", "--priority", "2")
    plant.do("history", "annotate", "the door was open", "--station", "FUR1")
    plant.do("history", "sensors", "add", "LAB.humidity", "--station", "LAB", "--quantity", "humidity", "--unit", "%", *REASON)
    plant.do("history", "sensors", "derive", "BAY.mean", "mean", "TRK1.temperature", "SCN1.temperature", *REASON)


def alarms(plant):
    def all_raised():
        names = [alarm["alarm"] for alarm in plant.ask("alarms")[0]["alarms"]]
        return "lot.A-held.held" in names and "lot.B-whole.held" in names
    until("held lots are alarms", all_raised)
    plant.do("alarms", "acknowledge", "lot.A-held.held")
    plant.do("alarms", "shelve", "lot.B-whole.held", "--minutes", "720", *REASON)


def change_members(plant):
    """Replaces each member of the logged services, so that the new logs start with a full checkpoint."""
    for site in (2, 1):
        plant.stop([f"{service}-{site}" for service in LOGGING])
        plant.start_services(LOGGING, [site])
        plant.stop([f"sensors-{site}"])
        plant.start_services(["sensors"], [site])


def run_plant(programs, folder, gauge):
    """Runs the plant for a few minutes, then kills it with lots in process."""
    moments = {"begun": now()}
    with Plant(programs, folder, [1, 2, 3]) as plant:
        prepare(plant)
        peers.take_readings()
        peers.start_broker(plant)
        plant.launch("gauge", ["node", gauge, "--port", GAUGE_PORT, "--book", plant.path("gauge.jsonl")])
        plant.start_stations(STATIONS + ["SCN2"])
        plant.start_daemons()
        plant.start_services([service for service in KEEPERS + WORKERS if service != "sensors"], [1, 2])
        plant.start_services(["sensors"], [1, 2])
        people(plant)
        plant.start_services(["alarm-notification", "history-forwarding", "clock", "charts"], [1, 2])
        plant.start_services(["mes-gateway"], [1])
        lots(plant)
        route_versions(plant)
        moments["middle"] = now()
        equipment(plant)
        imports(plant)
        runs_and_charts(plant)
        fill_archive(plant)
        process_rules(plant)
        wafer_values(plant)
        keyed_requests(plant)
        plant.do("shift", "sign", "Etcher <PM> until 23:00; run a monitor wafer first (± 2 °C).")
        alarms(plant)
        change_members(plant)
        last_lots(plant)
        plant.do("charts", "save", "thickness", "MET1.measured_thickness", "--rules", "1")
        moments["ended"] = now()
        time.sleep(1)
    moments["stopped_s"] = int(time.time())
    with open(os.path.join(folder, "moments.json"), "w", encoding="utf-8") as file:
        json.dump(moments, file)
