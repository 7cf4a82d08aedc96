"""Collects a plant's output from the command line, HTTP, the MQTT broker and databases."""
import json
import os
import shutil
import subprocess
import time

import integrations
import peers
from compare import merge, shape
from process_plant import KEEPERS, Plant, fresh, read, until

PASSWORD = "a long password\n"
OTHERS = {"clock": [1, 2], "mes-gateway": [1], "history-gateway": [1], "mqtt-gateway": [1], "alarm-notification": [1, 2],
          "history-forwarding": [1, 2], "charts": [1, 2]}
LOTS = ["A-001", "B-hot", "A-held", "B-whole", "B-part", "B-out", "A-long", "A-rerouted", "A-old-route", "2026/07.1", "A-at-port",
        "C-timed", "C-reworked", "C-waiting", "C-skipped", "G-measured", "G-split", "G-merged", "A-keyed"]
POLICIES = ["fifo", "least-setup", "last-step-first", "first-step-first", "earliest-due", "critical-ratio", "shortest-remaining", "slack",
            "first-released", "shortest-step", "operation-due", "planned-clock"]
SENSOR = "FUR1.temperature"
STATIONS = ["TRK1", "SCN1", "FUR1", "MET1", "VEH1"]
#: News subjects that are posted whenever lots are processed.
LOT_NEWS = ["lot.finished", "lot.move-finished", "lot.step-finished", "lot.step-started", "service.view"]


def questions(moments):
    """Yields command lines. Time ranges are explicit, so that the results are reproducible."""
    span = ["--from", moments["begun"], "--to", moments["ended"]]
    yield from (["sites"], ["settings"], ["groups"], ["logs"], ["views", "scheduling"], ["members", "scheduling"], ["why-left", "3"],
                ["tools", "scheduling"], ["news", "--last", "1000"], ["news", "subjects"])
    yield from (["record", "list", *span, "--last", "100000"], ["record", "at", moments["middle"]], ["record", "check"])
    yield from (["alarms"], ["lots", "list"], ["materials"], ["whoami"], ["users", "list"], ["audit", "list", "--last", "100"],
                ["audit", "verify"], ["recipes", "list"], ["clock"])
    for lot in LOTS:
        yield from (["lots", "show", lot], ["lots", "why", lot])
    yield from (["history", "list"], ["history", "at", moments["middle"], SENSOR], ["history", "events", *span],
                ["history", "aggregate", SENSOR, "--function", "average,minimum,maximum,count", "--step", "10s", *span],
                ["history", "interval", SENSOR, *span], ["history", "lot", "A-001", *span], ["history", "step", "1", *span],
                ["history", "members"], ["history", "limits"], ["history", "sensors"], ["history", "forwarding"])
    yield from (["history", "imports"], ["history", "at", "2026-12-01T08:00:10Z", "LOG.kept"], ["audit", "export"],
                ["lots", "list", "--state", "finished"], ["lots", "list", "--last", "3"], ["simulate", "--rules"])
    yield from (["shift", *span], ["charts", "list"], ["charts", "show", "pressure"], ["charts", "show", "thickness"])
    yield from (["history", "runs", "--station", "Etcher"], ["history", "runs", "--station", "FUR1"], ["history", "runs", "--lot", "G-split"],
                ["history", "runs", "--run", "R2*", "--statistics"], ["history", "runs", "--lot", "B-hot", "--statistics"],
                ["history", "compare", "--run", "R21"], ["history", "compare", "--run", "R21", "--min-limit", "0"],
                ["history", "events", "--sensor", "GAU1.measured_film", *span],
                ["history", "interval", "GAU1.measured_film", *span])


#: Commands that run against the live plant. Only the fields and types of their output are compared.
SHAPE_QUESTIONS = ["lots eta", "simulate --live --days 1 --seeds 2", "simulate --days 20 --seeds 2",
                   "simulate --days 20 --seeds 2 --compare fifo,slack", "recipes compare MET1", "plant check"]


ROUTES = ["/v1/health", "/v1/services", "/v1/lots", "/v1/lots/A-001", "/v1/alarms", "/v1/lots/G-measured", "/v1/lots/C-timed",
          "/v1/lots?product=C&offset=1&limit=2", "/v1/jobs", "/v1/transport/waiting"]
QUERY = "/query?epoch=ns&q=" + "SELECT%20mean(value)%20FROM%20readings%20WHERE%20sensor%3D'FUR1.temperature'%20AND%20time%3E0"


def unpack(released, folder):
    fresh(folder)
    subprocess.run(["tar", "-C", folder, "-xJf", os.path.join(released, "plant.tar.xz")], check=True)
    shutil.copy(os.path.join(released, "plant.toml"), folder)
    return json.loads(read(os.path.join(folder, "moments.json")))


def set_clock(plant, moments, outage_s):
    """Sets the plant's clock to `outage_s` after its recording. From level 4 on, timers expire during an outage, so the answers would
    otherwise depend on today's date."""
    if "stopped_s" in moments:
        with open(plant.path("clock"), "w", encoding="utf-8") as file:
            file.write(str(moments["stopped_s"] + outage_s - int(time.time())))
        plant.environment |= {"LD_PRELOAD": os.path.join(plant.programs, "libcohort-false-clock.so"), "COHORT_FALSE_CLOCK": plant.path("clock")}


def start_keepers(plant):
    """Starts all services except sensors and those that move lots, so that the plant's state stays unchanged."""
    peers.take_readings()
    peers.start_broker(plant)
    plant.start_daemons()
    plant.start_services([service for service in KEEPERS if service != "sensors"], [1, 2])
    for service, sites in OTHERS.items():
        if f'name = "{service}"' in read(plant.file):
            plant.start_services([service], sites)
    plant.do("login", "anna", given=PASSWORD)


def parsed(line):
    try:
        return json.loads(line)
    except json.JSONDecodeError:
        return line


def ask_commands(plant, commands, recorded):
    answers = {}
    for words in commands:
        name = " ".join(["cohort", *words])
        if not recorded or name in recorded:
            code, said, _ = plant.run("--json", *words)
            answers[name] = [parsed(line) for line in said.splitlines()] if code == 0 else {"exit status": code}
    return answers


def ask_route(plant, route):
    status, said = peers.get(peers.MES, route, read(plant.path("token")).strip())
    return {"status": status, "body": json.loads(said)}


def ask_broker(plant, recorded):
    """Returns the retained topics once the gateway has published them."""
    topics = until("the broker has the plant's lots", lambda: (found := peers.retained(plant)) and any("/lots/" in each for each in found) and found)
    if not recorded or recorded["MQTT"].keys() <= topics.keys():
        return topics
    return until(f"the broker has the topics {sorted(recorded['MQTT'].keys() - topics.keys())}",
                 lambda: recorded["MQTT"].keys() <= (found := peers.retained(plant)).keys() and found)


def ask_everything(plant, moments, recorded):
    # The stations do not run, and sensors would soon report them as down. So it starts after the questions about their states.
    answers = {"MQTT": ask_broker(plant, recorded), "HTTP /v1/stations": ask_route(plant, "/v1/stations")}
    answers |= ask_commands(plant, [["stations"], ["stations", "times"], ["report"], ["stations", "show", "TRK1"], ["stations", "show", "SCN2"],
                                    ["stations", "jobs"], ["transport", "waiting"]], recorded)
    answers["HTTP /v1/stations/SCN2"] = ask_route(plant, "/v1/stations/SCN2")
    plant.start_services(["sensors"], [1, 2])
    answers |= ask_commands(plant, questions(moments), recorded)
    plant.do("record", "export", plant.path("exported.jsonl"), "--from", moments["begun"], "--to", moments["ended"])
    answers["a console's recording"] = [json.loads(line) for line in read(plant.path("exported.jsonl")).splitlines()]
    token = read(plant.path("token")).strip()
    for route in ROUTES:
        answers["HTTP " + route] = ask_route(plant, route)
    status, said = peers.get(peers.MES, "/metrics", token)
    answers["metrics"] = peers.metrics(said)
    status, said = peers.get(peers.HISTORY, QUERY, token)
    answers["HTTP /query"] = {"status": status, "body": json.loads(said)}
    until("readings are handed on", peers.columns)
    answers["InfluxDB"] = peers.columns()
    answers |= integrations.export_files(plant, recorded)
    answers |= integrations.send_requests(plant, recorded)
    return answers


def finished(plant):
    answer = plant.ask("lots", "list") or [{"lots": []}]
    return {lot["lot"] for lot in answer[0]["lots"] if "finished_ms" in lot}


def ask_at_work(plant):
    """Restarts the full plant and runs it until a lot in process finishes. Returns only the shape of its output, because the values
    depend on the machine's speed."""
    before = finished(plant)
    plant.stop([name for name in plant.running if name != "broker"])
    plant.start_stations(STATIONS + ["SCN2"] * ("SCN2" in read(plant.file)))
    plant.start_daemons()
    for site in (1, 2):
        plant.start(f"remote-execution-{site}", "cohort-remote-execution", "--site", str(site))
    until("a lot that was under way is finished", lambda: finished(plant) - before)
    services = until("remote execution answers", lambda: plant.ask("services", "list"))
    until("news of every kind is posted", lambda: set(LOT_NEWS) <= {item["subject"] for item in plant.ask("news", "--last", "1000") or []})
    told = {}
    for item in plant.ask("news", "--last", "1000"):
        body = shape(item["body"])
        told[item["subject"]] = merge(told.get(item["subject"], body), body)
    return {"at work: cohort services list": shape(services), "at work: cohort transport list": shape(plant.ask("transport", "list")),
            "at work: cohort stations": shape(plant.ask("stations")), "at work: news": {each: told[each] for each in sorted(told) if each in LOT_NEWS}}


def ask_shapes(plant, recorded):
    names = {"at work: cohort " + question: question.split() for question in SHAPE_QUESTIONS}
    return {name: shape(until(name, lambda: plant.ask(*words))) for name, words in names.items() if not recorded or name in recorded}


def open_and_ask(programs, released, folder, recorded=None, outage_s=60):
    """Returns the answers by question. If a release's `recorded` answers are given, runs only the commands that it had."""
    moments = unpack(released, folder)
    with Plant(programs, folder, [1, 2, 3]) as plant:
        set_clock(plant, moments, outage_s)
        start_keepers(plant)
        answers = {**ask_everything(plant, moments, recorded), **ask_at_work(plant), **ask_shapes(plant, recorded)}
        return answers | integrations.mqtt_clients(plant, recorded)
