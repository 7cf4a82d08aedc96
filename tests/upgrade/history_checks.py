"""Checks that the sensor history, the runs and the event record survive each step of an upgrade, and that all readings are forwarded."""
import json
import os
import re
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

from bay_plant import BayPlant
from process_plant import Failure, read, until

FORWARDING_TIMEOUT_S = 20
#: The fields that identify a row and that every release prints.
FIELDS = {"readings": ("sensor", "time_ns", "value", "quality"), "runs": ("run", "station", "recipe", "from_ns", "to_ns"),
          "record entries": ("number", "at_ns", "subject")}
Rows = set[tuple[Any, ...]]


class InfluxSink(ThreadingHTTPServer):
    """A mock InfluxDB on the loopback interface that remembers the sensor and time of each reading."""

    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"
        server: "InfluxSink"

        def do_POST(self) -> None:
            lines = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
            self.server.readings.update([(sensor, int(time_ns)) for sensor, time_ns in re.findall(r"(?m),sensor=([^, ]+).* (\d+)$", lines)])
            self.send_response(204)
            self.end_headers()

        do_GET = do_POST

        def log_message(self, *_: object) -> None:
            pass

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.readings: Rows = set()
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def plant_tables(self) -> str:
        """Returns the tables for a BayPlant, which adds its offset to every port."""
        return ('\n[[services]]\nname = "history-forwarding"\nsites = [1, 2, 3]\n[[gateways.forwarding.sinks]]\nname = "mock"\n'
                f'to = "influxdb"\nhost = "127.0.0.1"\nport = {self.server_port - BayPlant.port_offset}\ndatabase = "plant"\n')


class HistoryChecks:
    def __init__(self, plant: BayPlant, release: str) -> None:
        self.plant = plant
        self.converts_store = release in ("0.1", "0.2", "0.3")
        has_runs = release not in ("0.1", "0.2")
        self.start = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() - 600))
        self.seen: dict[str, Rows] = {kind: set() for kind in FIELDS if has_runs or kind != "runs"}

    def fetch(self, site: int, kind: str) -> Rows:
        if kind == "readings":
            path = self.plant.path("readings.jsonl")
            self.plant.ask_at(site, "history", "export", path, "--from", self.start)
            rows = [json.loads(line) for line in read(path).splitlines()]
            os.remove(path)
        elif kind == "runs":
            rows = self.plant.ask_at(site, "history", "runs", "--last", "10000")
        else:
            rows = self.plant.ask_at(site, "record", "list", "--from", self.start)
        return {tuple(row[field] for field in FIELDS[kind]) for row in rows if FIELDS[kind][0] in row}

    def check_nothing_lost(self, site: int) -> None:
        """Checks that the site returns everything that any site has returned before, and that the sensor stores are equal."""
        self.plant.wait_for_same_readings()
        for kind, seen in self.seen.items():
            rows = self.fetch(site, kind)
            if not rows:
                raise Failure(f"site {site} has no {kind}")
            if lost := seen - rows:
                raise Failure(f"site {site} has lost {len(lost)} of {len(seen)} {kind}, such as {min(lost, key=str)}")
            self.seen[kind] = rows
        self.plant.say(f"site {site} has lost nothing: " + ", ".join(f"{len(rows)} {kind}" for kind, rows in self.seen.items()))

    def has_old_store(self, site: int) -> bool:
        return any(re.match(r"sensors(-\d+)?\.db(-wal|-shm)?$", name) for name in os.listdir(self.plant.site_path(site, "sensors")))

    def check_rollback_is_possible(self) -> None:
        for site in self.plant.sites:
            if self.converts_store and not os.path.exists(self.plant.site_path(site, "sensors", "sensors.db")):
                raise Failure(f"site {site} has deleted its old sensor store, although a site still runs the old release")

    def wait_until_old_stores_are_deleted(self) -> None:
        self.plant.until("the old sensor stores are deleted", lambda: not any(map(self.has_old_store, self.plant.sites)))

    def wait_until_forwarded(self, sink: InfluxSink) -> None:
        readings = {row[:2] for row in self.seen["readings"]}
        try:
            until("", lambda: readings <= sink.readings, FORWARDING_TIMEOUT_S)
        except Failure:
            missing = sorted(readings - sink.readings, key=lambda reading: reading[1])
            raise Failure(f"{len(missing)} of {len(readings)} readings were not forwarded, from {missing[0]} to {missing[-1]}") from None
        self.plant.say(f"all {len(readings)} readings are forwarded")
