"""The parts of tests/bench/history. Each prints its rows of the table."""
import json
import math
import os
import re
import subprocess
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import victoria
from history_plant import DAY, HOUR, SENSOR, Bench, DataSet, HistoryPlant, cpu_s, folder_bytes, iso, median_cpu_ms, resident_mb
from process_plant import Failure, fresh, read

HOSTS = Path(__file__).resolve().parents[3] / "deploy/hosts"


def journal_rows(data: DataSet) -> int:
    """Returns the readings per sensor in a journal that is 99 % full (see StoreWriter::max_pending)."""
    return min(max(900 * data.sensors, 500_000), 2_700_000) * 99 // 100 // data.sensors


def millions(data: DataSet) -> str:
    return f"{data.readings / 1e6:,.1f} million readings"


def start_after_kill(bench: Bench, data: DataSet) -> tuple[float, float]:
    """Returns the CPU seconds and megabytes of a member whose predecessor was killed with a full journal."""
    with bench.plant(data) as plant:
        bench.generate(plant.store_path(), "--sensors", data.sensors, "--begin", data.end, "--rows", journal_rows(data), "--kill")
        member = plant.start_member()
        cost = cpu_s(member), resident_mb(member)
        bench.require(plant.member_status(1)["readings"] == data.readings + data.sensors * journal_rows(data), "a killed store keeps its readings")
        return cost


def start_up(bench: Bench) -> None:
    data, tenth = bench.data_set(), bench.data_set(hours=math.ceil(bench.hours / 10))
    bench.row(f"disk space per reading, {millions(data)}", f"{folder_bytes(bench.store(data)) / data.readings:.2f} bytes", "2.0 bytes")
    large, small = start_after_kill(bench, data), start_after_kill(bench, tenth)
    bench.row("start-up after a kill; memory afterwards", "{:.2f} s; {:.0f} MB".format(*large), "0.3 s; 50 MB")
    bench.row("the same with a tenth of the history", "{:.2f} s; {:.0f} MB".format(*small), "at least half (required)")
    bench.require(large[0] <= 2 * small[0] and large[1] <= 2 * small[1], "ten times the data costs at most twice the start-up time and memory")


def many_sensors(bench: Bench) -> None:
    data = bench.data_set(sensors=min(10 * bench.sensors, 3000), hours=1, interval=1)
    bench.row(f"start-up and memory with one hour of {data.sensors:,} sensors", "{:.2f} s; {:.0f} MB".format(*start_after_kill(bench, data)), "1.5 s; 200 MB")


def import_cost(plant: HistoryPlant, tables: list[Path]) -> float:
    """Returns the member's CPU seconds, and stops it."""
    member = plant.start_member()
    before = cpu_s(member)
    for table in tables:
        plant.load(table)
    plant.member_status(1)
    cost = cpu_s(member) - before
    plant.terminate(["sensors-1"], 60)
    return cost


def ingestion(bench: Bench) -> None:
    data = bench.data_set(hours=bench.import_hours)
    with bench.tables(data) as tables:
        peer = victoria.measure_import(bench, data, tables)
        with bench.plant(None) as plant:
            bench.row(f"storing a reading, in an import of {millions(data)}", f"{import_cost(plant, tables) / data.readings * 1e6:.2f} µs", "0.9 µs", peer[0])
            bench.row("disk space per reading, after that import", f"{folder_bytes(plant.store_path().parent) / data.readings:.2f} bytes", "", peer[1])
            member = plant.start_member()
            bench.row("clean restart after that import; memory", f"{cpu_s(member):.2f} s; {resident_mb(member):.0f} MB", "", peer[2])
            bench.require(plant.member_status(1)["readings"] == data.readings, "an import stores every reading")


def hourly_averages(plant: HistoryPlant, data: DataSet) -> None:
    rows = plant.ask("--timeout", "120", "history", "aggregate", SENSOR, "--function", "average,count", "--step", "1h",
                     "--from", iso(data.begin), "--to", iso(data.end)) or []
    if len(rows) != data.hours or sum(row["count"]["value"] for row in rows) != data.rows:
        raise Failure(f"the averages of {data.hours} hours have {len(rows)} rows, or do not cover all {data.rows} readings")


def queries(bench: Bench) -> None:
    data = bench.data_set()
    hour = data.begin + data.hours // 2 * HOUR
    peer = victoria.measure_queries(bench, data, hour)
    with bench.plant(data) as plant:
        member = plant.start_member()
        cost = median_cpu_ms(member, lambda: plant.history("export", plant.path("hour.csv"), SENSOR, "--from", iso(hour), "--to", iso(hour + HOUR)))
        bench.require(read(plant.path("hour.csv")).count("\n") > HOUR // data.interval, "an export has every reading")
        bench.row("one hour of a sensor", f"{cost:.1f} ms", "2 ms", peer[0])
        cost = median_cpu_ms(member, lambda: plant.history("plot", SENSOR, "--width", 250, "--from", iso(data.begin), "--to", iso(data.end)))
        bench.row("plot of a sensor's whole history, 1,000 points", f"{cost:.1f} ms", "50 ms", peer[1])
        bench.row("hourly averages of a sensor's whole history", f"{median_cpu_ms(member, lambda: hourly_averages(plant, data)):.1f} ms", "", peer[2])


def year(bench: Bench) -> None:
    data = bench.data_set(sensors=1, hours=365 * 24)
    with bench.plant(data) as plant:
        cost = median_cpu_ms(plant.start_member(), lambda: hourly_averages(plant, data))
        bench.row(f"hourly averages of one sensor over a year, {millions(data)}", f"{cost:.0f} ms", "works (required)")


def decade(bench: Bench) -> None:
    data = bench.data_set(sensors=100, hours=3650 * 24, interval=DAY)
    with bench.tables(data) as tables, bench.plant(None) as plant:
        cost = import_cost(plant, tables)
        folder = plant.store_path().parent
        bench.row("import of ten years of daily values of 100 sensors",
                  f"{cost:.2f} s; {folder_bytes(folder) / 1e6:.1f} MB in {len(list(folder.rglob('*.db')))} files")
        member = plant.start_member()
        bench.row("clean restart after that import; memory", f"{cpu_s(member):.2f} s; {resident_mb(member):.0f} MB")
        bench.require(plant.member_status(1)["readings"] == data.readings, "ten years of daily values are kept")


def catch_up(bench: Bench) -> None:
    data = bench.data_set()
    with bench.plant(data, sites=2) as plant:
        plant.start_member(1)
        before, start = sum(map(cpu_s, plant.running.values())), time.monotonic()
        receiver = plant.start_member(2)
        cost = sum(map(cpu_s, plant.running.values())) - before
        bench.row("catch-up of an empty member, all processes; its memory",
                  f"{cost:.1f} s ({time.monotonic() - start:.0f} s elapsed); {resident_mb(receiver):.0f} MB", "60 s")
        # The command fails if the members differ.
        bench.require(plant.member_status(2).get("readings") == data.readings, "a new member receives every reading")


def run_hosts(plant: HistoryPlant, *words: str) -> str:
    """Runs deploy/hosts. Returns its elapsed time, and the amount that it copied from the host."""
    start = time.monotonic()
    output = subprocess.check_output([HOSTS, "--local", plant.file, *words], text=True, env={**os.environ, "PATH": f"{plant.programs}:{os.environ['PATH']}"})
    return "; ".join([f"{time.monotonic() - start:.1f} s elapsed", *re.findall(r"copied [\d.]+ MB", output)])


def backup(bench: Bench) -> None:
    data = bench.data_set()
    with bench.plant(data) as plant, bench.tables(DataSet(data.sensors, 6, 1, data.end)) as tables, ThreadPoolExecutor(1) as executor:
        plant.start_member()
        stopping = threading.Event()

        def write() -> None:
            while tables and not stopping.is_set():
                plant.load(tables.pop(0))
                stopping.wait(0.5)

        # The benchmark's plant file has no edition, so its default is a full copy.
        command = ("backup", plant.path("backup"), "--layout", "incremental")
        writing = executor.submit(write)
        try:
            bench.row("first backup, during imports", run_hosts(plant, *command), "finishes")
            bench.row("next backup, during imports", run_hosts(plant, *command))
        finally:
            stopping.set()
        writing.result()
        if not tables:
            bench.notes.append("The imports ended before the backups did.")
        plant.stop()
        elapsed = run_hosts(plant, "restore", plant.path("backup"))
        original = json.loads(bench.generate(Path(plant.path("data/site-1.before/sensors/sensors.db")), "--digests"))["hours"]
        restored = json.loads(bench.generate(plant.store_path(), "--digests", "--verify"))["hours"]
        is_equal = all(restored.get(str(hour)) == original[str(hour)] for hour in range(data.begin // HOUR, data.end // HOUR))
        bench.row("restore", f"{elapsed}; {'equal' if is_equal else 'different'} digests", "equal digests (required)")
        bench.require(is_equal, "a restored store has the same digests")


def chart(bench: Bench) -> None:
    output = subprocess.check_output([bench.programs / "cohort-chart-bench", fresh(bench.folder / "chart"), "--readings", "600"], text=True)
    bench.row("chart of 10,000 runs with 600 readings each", f"{output.split()[0]} s", "0.1 s")


PARTS: dict[str, Callable[[Bench], None]] = {
    "start-up": start_up, "many-sensors": many_sensors, "ingestion": ingestion, "queries": queries, "year": year, "decade": decade,
    "catch-up": catch_up, "backup": backup, "chart": chart}
