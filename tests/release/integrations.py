"""Collects what other programs see of a stored plant: HTTP statuses, exported files, and MQTT client IDs and topics.

Each function takes a release's recorded answers, and asks only their questions. With None, it asks all."""
import glob
import json
import os
import re

import peers
from process_plant import read, until

REASON = {"reason": "for the record"}
#: Path, body and idempotency key of the requests that the stored plant has already carried out.
KEYED_START = ("/v1/lots", {"product": "A", "lot": "A-keyed"}, "order-1")
KEYED_HOLD = ("/v1/lots/A-keyed/hold", {"reason": "first hold"}, "hold-1")
#: Changes that are sent in this order. No service that moves lots is running meanwhile.
CHANGES = {
    "a repeated start": KEYED_START,
    "a repeated hold": KEYED_HOLD,
    "a name in use": (*KEYED_START[:2], "order-2"),
    "an unknown product": ("/v1/lots", {"product": "none"}),
    "an invalid priority": ("/v1/lots", {"product": "A", "priority": "none"}),
    "a missing field": ("/v1/lots", {}),
    "an unknown lot": ("/v1/lots/none/hold", REASON),
    "a finished lot": ("/v1/lots/B-fifo/hold", REASON),
    "start": ("/v1/lots", {"product": "C", "lot": "C-new", "wafers": 10}, "order-3"),
    "hold": ("/v1/lots/C-new/hold", REASON),
    "the same hold": ("/v1/lots/C-new/hold", REASON),
    "split": ("/v1/lots/C-new/split", {"wafers": 3, "child": "C-new/1", **REASON}),
    "too many wafers": ("/v1/lots/C-new/split", {"wafers": 25, **REASON}),
    "merge": ("/v1/lots/C-new%2F1/merge", {"into": "C-new", **REASON}),
    "skip-step": ("/v1/lots/C-new/skip-step", {"step": 1, **REASON}),
    "a wrong step": ("/v1/lots/C-new/skip-step", {"step": 5, **REASON}),
    "dedicate": ("/v1/lots/C-new/dedicate", {"step": 6, "station": "SCN1", **REASON}),
    "clear-dedication": ("/v1/lots/C-new/clear-dedication", {"step": 6, **REASON}),
    "cancel": ("/v1/lots/C-new/cancel", REASON),
    "a start without a key": ("/v1/lots", {"product": "C", "lot": "C-broken"}),
    "a hold before scrap": ("/v1/lots/C-broken/hold", REASON),
    "scrap": ("/v1/lots/C-broken/scrap", REASON),
    "a lot whose tool records are unread": ("/v1/lots/G-split/scrap", REASON),
    "release-hold": ("/v1/lots/A-at-port/release-hold", REASON),  # frees a load port, so that lots can finish
    "a station change without a key": ("/v1/stations/SCN2/qualify", {"recipe": "expose", **REASON}),
    "qualify": ("/v1/stations/SCN2/qualify", {"recipe": "expose", **REASON}, "tool-1"),
    "disqualify": ("/v1/stations/SCN2/disqualify", {"recipe": "expose", **REASON}, "tool-2"),
    "complete-pm": ("/v1/stations/SCN2/complete-pm", {"plan": "lens", **REASON}, "tool-3"),
    "an unknown station": ("/v1/stations/none/complete-pm", {"plan": "lens", **REASON}, "tool-4"),
    "acknowledge": ("/v1/alarms/chart.pressure.violation/acknowledge", {"who": "anna"}),
    "an unknown alarm": ("/v1/alarms/none/acknowledge", {"who": "anna"}),
}
#: Method, path, body and token file of requests that the gateway rejects.
BAD_REQUESTS = {
    "no token": ("GET", "/v1/lots", None, "none"),
    "a reader's change": ("POST", "/v1/lots", '{"product": "A"}', "reader-token"),
    "malformed JSON": ("POST", "/v1/lots", "{", "token"),
    "an unknown route": ("GET", "/v1/none", None, "token"),
    "a wrong method": ("PATCH", "/v1/lots", "{}", "token"),
    "an unknown filter value": ("GET", "/v1/lots?product=none", None, "token"),
    "a query for an unknown lot": ("GET", "/v1/lots/none", None, "token"),
}
RUN_SPAN = ["--from", "2026-12-02T08:00:00Z", "--to", "2026-12-02T08:00:15Z"]
EXPORTS = {
    "readings": ["LOG.kept", "--from", "2026-12-01T08:00:00Z", "--to", "2026-12-01T08:01:00Z"],
    "all sensors, for Excel": [*RUN_SPAN, "--excel"],
    "aggregates": [*RUN_SPAN, "--function", "minimum,time-average,maximum", "--step", "5s"],
    "a run": ["--run", "R1"],
    "a run, raw": ["--run", "R1", "--raw"],
    "a run, wide": ["--run", "R1", "--wide"],
    "statistics of runs": ["--run", "R2*", "--statistics"],
    "a measured lot": ["--lot", "G-measured", "--statistics"],
}
#: Topics that are always published between the opening of the plant and its next finished lot.
STABLE_TOPICS = re.compile(r".*/(gateway/status|lots/2026%2F07\.1|stations/TRK1|news/lot/step-finished|NBIRTH/\w+|DBIRTH/\w+/FUR1)")
STABLE_TOPIC_COUNT = 6


def is_asked(question, recorded):
    return not recorded or question in recorded


def send(plant, method, path, text, token_file, key=None):
    """Returns a response without its human-readable detail. Retries while the gateway is starting."""
    headers = {"Content-Type": "application/json", **({"Idempotency-Key": key} if key else {})}
    if token := read(plant.path(token_file)).strip():
        headers["Authorization"] = "Bearer " + token

    def attempt():
        status, body = peers.send(peers.MES, method, path, text and text.encode(), headers)
        return status not in (0, 503) and {"status": status, "body": json.loads(body)}
    answer = until(f"the gateway answers {method} {path}", attempt)
    answer["body"].pop("detail", None)
    return answer


def send_change(plant, path, body, key=None):
    return send(plant, "POST", path, json.dumps(body), "token", key)


def send_requests(plant, recorded):
    answers = {f"HTTP {name}": send(plant, *request) for name, request in BAD_REQUESTS.items() if is_asked(f"HTTP {name}", recorded)}
    return answers | {f"HTTP {name}": send_change(plant, *change) for name, change in CHANGES.items() if is_asked(f"HTTP {name}", recorded)}


def read_lines(path):
    with open(path, encoding="utf-8", newline="") as file:
        return file.readlines()


def export_files(plant, recorded):
    """Returns the lines of exported readings and runs, and the headers of a simulation's tables."""
    answers = {}
    for name, words in EXPORTS.items():
        if is_asked(f"CSV of {name}", recorded):
            plant.do("history", "export", plant.path("export.csv"), *words)
            lines = read_lines(plant.path("export.csv"))
            answers[f"CSV of {name}"] = {"line count": len(lines), "lines": lines}
    if is_asked("CSV headers of a simulation", recorded):
        plant.do("simulate", "--days", "20", "--seeds", "1", "--tables", plant.path("tables"))
        tables = glob.glob(os.path.join(glob.escape(plant.path("tables")), "*.csv"))
        answers["CSV headers of a simulation"] = {os.path.basename(path): read_lines(path)[0].rstrip().split(",") for path in tables}
    return answers


def mqtt_clients(plant, recorded):
    if not is_asked("MQTT clients", recorded):
        return {}

    def stable_topics():
        clients = {client: {topic: flags for topic, flags in topics.items() if STABLE_TOPICS.fullmatch(topic)}
                   for client, topics in peers.published(plant).items()}
        return sum(map(len, clients.values())) >= STABLE_TOPIC_COUNT and clients
    return {"MQTT clients": until(f"the broker has received {STABLE_TOPIC_COUNT} topics like {STABLE_TOPICS.pattern}", stable_topics)}
