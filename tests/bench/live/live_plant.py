"""Runs a converted simulation model on three sites, and starts its lots."""
import collections
import csv
import json
import os
import re
import time
import tomllib
from pathlib import Path
from collections.abc import Sequence
from typing import Any

from process_plant import WORKERS, Failure, Plant, read, until

SITES = [1, 2, 3]
SERVICES = ["news", *WORKERS, "scheduling", "alarms", "recorder", "sensors"]
TIMEOUT_S = 180
MINUTE_MS = 60_000
HOUR_MS = 60 * MINUTE_MS
#: A row of the table that `cohort plant convert --lots` writes.
LotRow = dict[str, str]


class LivePlant(Plant):
    def __init__(self, programs: Path, folder: Path, model: Path, days: int, factor: float) -> None:
        super().__init__(programs, folder, SITES)
        self.factor = factor
        self.clock_origin_s = 0.0
        self.cpu_by_process: dict[tuple[str, object], float] = {}
        source = ["--smt2020"] * model.is_dir() + [str(model)]
        status, output, errors = self.run("plant", "convert", *source, "--output", self.file, "--lots", self.path("lots.csv"), "--days", str(days))
        if status != 0:
            raise Failure(errors)
        Path(folder, "conversion.txt").write_text(errors + output)
        text = re.sub("(?m)^clock_factor = .*", f"clock_factor = {factor}", read(self.file))
        text = re.sub("(?m)^data_directory = .*", 'data_directory = "data"', text)
        text = re.sub(r'\[\[services]]\nname = "(.*)"\n.*\n', lambda table: table[0] * (table[1] in SERVICES), text)
        self.write_plant_file(text)
        self.config = tomllib.loads(text)
        self.lots: list[LotRow] = list(csv.DictReader(read(self.path("lots.csv")).splitlines()))
        # Thousands of commands would otherwise spend most of their time parsing the model.
        self.client = Plant(programs, folder, SITES)
        self.client.file = self.path("client.toml")
        self.client.write_plant_file(text.partition("[[stations]]")[0])

    def query(self, *words: str) -> list[Any]:
        """Runs a read-only command, retrying through failovers."""
        return until(f"`cohort {' '.join(words)}` succeeds", lambda: self.client.ask("--timeout", "30", *words), TIMEOUT_S, 0.5)

    def read_record(self, subject: str) -> list[Any]:
        """Returns all retained entries with the given subject."""
        output = self.client.do("--json", "--timeout", str(TIMEOUT_S), "record", "list", "--subject", subject, "--last", "1000000")
        return [json.loads(line) for line in output.splitlines()]

    def start_missing(self) -> None:
        """Starts every process that is not running."""
        if "stations" not in self.running:
            last = self.config["stations"][-1]
            log = self.path("data", "stations", f"{last['name']}{last['count']}", "station.log")
            before = read(log).rpartition("listens on")[0]
            self.start("stations", "cohort-station", "--all")
            until("the stations are listening", lambda: read(log).rpartition("listens on")[0] not in ("", before), TIMEOUT_S, 0.2)
        if sites := [site for site in SITES if f"daemon-{site}" not in self.running]:
            self.start_daemons(sites)
            self.start_services([service for service in SERVICES if all(f"{service}-{site}" not in self.running for site in sites)], sites)
        for site in SITES:
            self.start_services([service for service in SERVICES if f"{service}-{site}" not in self.running], [site])

    def view(self, site: int) -> list[int]:
        """Returns the sites in the given site's view."""
        return [member["site"] for member in self.query("--site", str(site), "sites")[0]["members"]]

    def wait_for_readings(self) -> None:
        carriers = {family["name"] for family in self.config["fab"]["families"] if "vehicles" in family}
        tools = {f"{entry['name']}{number + 1}" for entry in self.config["stations"] if entry["family"] not in carriers for number in range(entry["count"])}
        until("all tools have readings", lambda: tools <= {sensor["station"] for sensor in self.query("history", "list")}, TIMEOUT_S, 1)

    def exited(self) -> list[str]:
        self.cpu_seconds()
        return [name for name, process in self.running.items() if process.poll() is not None]

    def stop(self, names: Sequence[str] | None = None) -> None:
        self.cpu_seconds()
        super().stop(names)

    def sync_clock(self) -> None:
        """Estimates the wall time of plant time 0, from the reply with the least delay."""
        samples = [(self.query("report")[0]["plant_time_ms"], time.time()) for _ in range(3)]
        self.clock_origin_s = min(wall_s - plant_ms / 1000 / self.factor for plant_ms, wall_s in samples)

    def plant_ms(self, wall_s: float | None = None) -> float:
        return ((wall_s or time.time()) - self.clock_origin_s) * 1000 * self.factor

    def seconds_until(self, plant_ms: float) -> float:
        return max(0, plant_ms - self.plant_ms()) / 1000 / self.factor

    def start_lot(self, lot: LotRow) -> None:
        """Starts a lot exactly once, even if a reply is lost."""
        words = ["lots", "start", lot["product"], "--lot", lot["lot"], "--wafers", lot["wafers"], "--priority", lot["priority"]]
        if lot["step"]:
            words += ["--step", lot["step"]]
        if lot["due_hours"]:
            words += [f"--due-in={float(lot['due_hours']) - float(lot['start_hours']):.4f}"]
        deadline = time.monotonic() + TIMEOUT_S
        while True:
            status, _, errors = self.client.run(*words)
            if status == 0 or self.client.ask("lots", "show", lot["lot"]):
                return
            if status == 2 or time.monotonic() > deadline:
                raise Failure(f"cannot start lot {lot['lot']}: {errors}")
            time.sleep(0.2)

    def station_records(self, pattern: str) -> dict[Path, list[Any]]:
        """Returns the complete lines of the stations' files that match the pattern."""
        return {path: [json.loads(line) for line in read(path).split("\n")[:-1]] for path in Path(self.path("data", "stations")).glob("*/" + pattern)}

    def station_clock_offset_ms(self, records: list[Any]) -> float:
        """Returns a station's time minus the plant's time."""
        clock = next(record for record in records if record["record"] == "clock")
        return float(clock["plant_ms"] - self.plant_ms(clock["wall_ns"] / 1e9))

    def cpu_seconds(self) -> dict[str, float]:
        """Returns the CPU time by program, including that of killed processes."""
        for name, process in self.running.items():
            if process.returncode is None:
                ticks = sum(map(int, read(f"/proc/{process.pid}/stat").split()[13:15]))
                self.cpu_by_process[name.split("-")[0], process] = ticks / os.sysconf("SC_CLK_TCK")
        seconds: dict[str, float] = collections.defaultdict(float)
        for (program, _), used in self.cpu_by_process.items():
            seconds[program] += used
        return seconds

    def memory_mb(self) -> dict[str, float]:
        """Returns the proportional set size by program."""
        sizes: dict[str, float] = collections.defaultdict(float)
        for name, process in self.running.items():
            if process.poll() is None:
                sizes[name.split("-")[0]] += int(read(f"/proc/{process.pid}/smaps_rollup").split("Pss:")[1].split()[0]) * 1024 / 1e6
        return sizes
