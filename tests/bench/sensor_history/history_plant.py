"""Generates stores for tests/bench/history, and runs real members on copies of them."""
import dataclasses
import re
import shutil
import statistics
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from process_plant import Plant, fresh, plant_text, read, until

HOUR, DAY = 3600, 86400
SENSOR = "Tool0.s0"


def cpu_s(process: subprocess.Popen[bytes]) -> float:
    """Reads the process's CPU clock, which includes threads that have ended."""
    return time.clock_gettime(~process.pid << 3 | 2)


def resident_mb(process: subprocess.Popen[bytes]) -> float:
    return int(re.findall(r"VmRSS:\s+(\d+)", read(f"/proc/{process.pid}/status"))[0]) * 1024 / 1e6


def median_cpu_ms(process: subprocess.Popen[bytes], request: Callable[[], object]) -> float:
    costs = []
    for _ in range(5):
        before = cpu_s(process)
        request()
        costs.append(cpu_s(process) - before)
    return statistics.median(costs) * 1e3


def folder_bytes(folder: Path) -> int:
    return sum(path.stat().st_size for path in folder.rglob("*") if path.is_file())


def iso(seconds: int) -> str:
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(seconds))


@dataclasses.dataclass(frozen=True)
class DataSet:
    sensors: int
    hours: int
    interval: int
    #: Seconds since 1970.
    begin: int

    @property
    def end(self) -> int:
        return self.begin + self.hours * HOUR

    @property
    def rows(self) -> int:
        return self.hours * HOUR // self.interval

    @property
    def readings(self) -> int:
        return self.sensors * self.rows

    def options(self) -> list[object]:
        return ["--sensors", self.sensors, "--rows", self.rows, "--interval", self.interval, "--begin", self.begin]


class HistoryPlant(Plant):
    """A plant that has only the sensor service."""

    def store_path(self, site: int = 1) -> Path:
        return Path(self.site_path(site, "sensors", "sensors.db"))

    def member_status(self, site: int) -> dict[str, Any]:
        return next((row for row in self.ask("history", "members") or [] if row.get("site") == site), {})

    def start_member(self, site: int = 1) -> subprocess.Popen[bytes]:
        """Starts a member, and waits until it has caught up."""
        self.start_services(["sensors"], [site])
        until(f"the member at site {site} has caught up", lambda: self.member_status(site).get("whole"), HOUR, 0.5)
        return self.running[f"sensors-{site}"]

    def history(self, *words: object) -> str:
        return self.do("--timeout", "120", "history", *map(str, words))

    def load(self, table: Path) -> None:
        self.history("import", table, "--station", table.stem.partition("-")[2])


@dataclasses.dataclass
class Bench:
    """The settings and results of one run."""
    programs: Path
    folder: Path
    stores: Path
    sensors: int
    hours: int
    interval: int
    import_hours: int
    notes: list[str] = dataclasses.field(default_factory=list)
    failures: list[str] = dataclasses.field(default_factory=list)

    def row(self, measurement: str, result: str, target: str = "", peer: str = "") -> None:
        print(f"| {measurement} | {result} | {target} | {peer} |", flush=True)

    def require(self, is_met: bool, requirement: str) -> None:
        if not is_met:
            self.failures.append(requirement)

    def generate(self, path: Path, *options: object) -> str:
        return subprocess.check_output([self.programs / "cohort-history-bench", path, *map(str, options)], text=True)

    def data_set(self, sensors: int = 0, hours: int = 0, interval: int = 0) -> DataSet:
        """Returns a data set that ends at noon before yesterday, as of the first use of the stores' folder. Zero selects the run's setting."""
        end = self.stores / "end"
        if not end.exists():
            self.stores.mkdir(parents=True, exist_ok=True)
            end.write_text(str(int(time.time()) // DAY * DAY - 36 * HOUR))
        hours = hours or self.hours
        return DataSet(sensors or self.sensors, hours, interval or self.interval, int(end.read_text()) - hours * HOUR)

    def store(self, data: DataSet) -> Path:
        """Returns the folder of a closed store with this data, which is generated on first use."""
        folder = self.stores / f"{data.sensors}-sensors-{data.hours}h-every-{data.interval}s"
        if not folder.exists():
            partial = Path(fresh(folder.with_suffix(".part")))
            self.generate(partial / "sensors.db", *data.options())
            partial.rename(folder)
        return folder

    @contextmanager
    def tables(self, data: DataSet) -> Iterator[list[Path]]:
        """Yields the data as CSV files, in order of time."""
        with tempfile.TemporaryDirectory(dir=self.folder) as folder:
            self.generate(Path(folder), "--csv", *data.options())
            yield sorted(Path(folder).iterdir())

    @contextmanager
    def plant(self, data: DataSet | None, sites: int = 1) -> Iterator[HistoryPlant]:
        """Yields a plant whose daemons are running, and whose first site has a copy of the data."""
        numbers = list(range(1, sites + 1))
        with tempfile.TemporaryDirectory(dir=self.folder) as folder, HistoryPlant(self.programs, folder, numbers) as plant:
            plant.write_plant_file(plant_text("history", numbers, 7463).replace("[plant]\n", "[plant]\nmax_disk_mb = 1000000\n")
                                   + f'[[services]]\nname = "sensors"\nsites = {numbers}\n')
            if data:
                shutil.copytree(self.store(data), plant.store_path().parent)
            plant.start_daemons()
            until("the sites have a view", lambda: (plant.ask("sites") or [{}])[0].get("serving"))
            yield plant
