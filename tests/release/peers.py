"""External systems for the recorded plant: an MQTT broker and a mock InfluxDB."""
import http.server
import json
import re
import subprocess
import threading
import urllib.error
import urllib.request

MES, HISTORY, BROKER, SERIES = 9721, 9722, 9723, 9724


class Series(http.server.BaseHTTPRequestHandler):
    lines: list = []
    server = None

    def do_POST(self):  # noqa: N802: the base class wants this name
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        Series.lines += body.splitlines()
        self.send_response(204)
        self.end_headers()

    def log_message(self, *_):
        pass


def take_readings():
    Series.lines.clear()
    if Series.server is None:
        Series.server = http.server.ThreadingHTTPServer(("127.0.0.1", SERIES), Series)
        threading.Thread(target=Series.server.serve_forever, daemon=True).start()


def columns():
    """Returns the measurements, tags and field types of the received readings."""
    found = {}
    for line in Series.lines:
        key, fields, _ = re.split(r"(?<!\\) (?=[\w]+=|\d+$)", line)
        measurement, *tags = key.split(",")
        found[measurement] = {"tags": {tag.split("=")[0]: "text" for tag in tags}, **found.get(measurement, {})}
        for name, value in re.findall(r'(\w+)=("[^"]*"|[^,]*)', fields):
            found[measurement][name] = "text" if value[0] == '"' else "whole" if value[-1] == "i" else "real"
    return found


def start_broker(plant):
    with open(plant.path("broker.conf"), "w", encoding="utf-8") as file:
        file.write(f"listener {BROKER} 127.0.0.1\nallow_anonymous true\nuser root\nlog_type all\n")
    plant.launch("broker", ["mosquitto", "-c", plant.path("broker.conf")], PATH=plant.environment["PATH"] + ":/usr/sbin")


def retained(plant):
    """Returns the broker's retained messages by topic."""
    heard = subprocess.run(["mosquitto_sub", "-p", str(BROKER), "-t", "#", "-v", "-W", "1", "--retained-only"],
                           capture_output=True, text=True, check=False, env=plant.environment)
    topics = dict(line.split(" ", 1) for line in heard.stdout.splitlines())
    return {topic: json.loads(text) for topic, text in topics.items()}


def published(plant):
    """Returns the QoS and retain flag of what the broker has received, by client ID and topic."""
    with open(plant.path("broker.out"), encoding="utf-8", errors="replace") as log:
        messages = re.findall(r"Received PUBLISH from (\S+) \(d\d, (q\d, r\d), m\d+, '([^']*)'", log.read())
    clients = {}
    for client, flags, topic in messages:
        clients.setdefault(client, {})[topic] = flags
    return clients


def get(port, path, token):
    return send(port, "GET", path, None, {"Authorization": "Bearer " + token})


def send(port, method, path, body, headers):
    """Returns the status and the body of the response, or status 0 if there is none."""
    request = urllib.request.Request(f"http://127.0.0.1:{port}{path}", body, headers, method=method)
    try:
        with urllib.request.urlopen(request, timeout=10) as answer:
            return answer.status, answer.read().decode()
    except urllib.error.HTTPError as refused:
        return refused.code, refused.read().decode()
    except OSError as why:
        return 0, str(why)


def metrics(text):
    """Returns the type and labels of each metric."""
    found = dict(re.findall(r"^# TYPE (\S+) (\S+)$", text, re.MULTILINE))
    labels = {name: re.findall(r"(\w+)=", inside) for name, inside in re.findall(r"^(\w+)\{(.*)\}", text, re.MULTILINE)}
    return {name: {"type": kind, "labels": labels.get(name, [])} for name, kind in found.items()}
