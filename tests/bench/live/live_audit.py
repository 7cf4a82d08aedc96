"""Checks a lot against the tools' own records. Sampling and rework are recomputed here, without the plant's code."""
import collections
import dataclasses
import itertools
import math
from collections.abc import Iterator
from typing import Any

from live_plant import MINUTE_MS, LivePlant, LotRow

MASK = 2**64 - 1
GAMMA = 0x9E3779B97F4A7C15


@dataclasses.dataclass(order=True)
class Job:
    """One lot's part in a job that a tool has recorded. Times are on the plant's clock."""
    rework_pass: int
    step: int
    station: str
    key: str
    start_ms: float
    #: Infinite if a breakdown may have delayed the job.
    end_ms: float


@dataclasses.dataclass
class Visit:
    """A step that a lot has to run."""
    rework_pass: int
    step: int
    wait_before_ms: float
    same_tool_as: int | None


def mix(value: int) -> int:
    """Applies one round of SplitMix64."""
    value = (value + GAMMA) & MASK
    value = (value ^ value >> 30) * 0xBF58476D1CE4E5B9 & MASK
    value = (value ^ value >> 27) * 0x94D049BB133111EB & MASK
    return value ^ value >> 31


def expected_visits(lot: LotRow, route: Any) -> Iterator[Visit]:
    """Follows a converted route, which has no rework-only steps and no measurements."""
    key = mix(0)
    for byte in lot["lot"].encode():
        key = mix(key ^ byte)
    key = mix(key + GAMMA)
    rules = {rule["step"]: rule for rule in route.get("step_rules", [])}
    step, is_forced, rework_pass, wait_ms = int(lot["step"] or 1), bool(lot["step"]), 0, 0.0
    completed: set[int] = set()  # After a rework, these steps run again despite sampling.
    while step <= len(route["steps"]):
        rule = rules.get(step, {})
        seed = mix(key ^ (rework_pass << 16 | step))
        is_sampled = mix(mix(key ^ step)) % 10**6 < round(rule.get("sampling_percent", 100) * 10**4)
        if is_forced or is_sampled or step in completed:
            completed.add(step)
            yield Visit(rework_pass, step, wait_ms, rule.get("same_tool_as"))
            wait_ms = 0
            if "rework" in rule and mix(seed + 1) % 10**6 < round(rule["rework"]["percent"] * 10**4):
                step, is_forced, rework_pass = rule["rework"]["to"], True, rework_pass + 1
                continue
        wait_ms += rule.get("wait_after_minutes", 0) * MINUTE_MS
        step, is_forced = step + 1, False


def read_jobs(plant: LivePlant) -> dict[str, list[Job]]:
    """Returns the jobs of each lot, in order of pass and step."""
    jobs = collections.defaultdict(list)
    for records in plant.station_records("memory*.jsonl").values():
        offset_ms = plant.station_clock_offset_ms(records)
        downs = [record["at_ms"] for record in records if record["record"] == "down"]
        for record in records:
            if record["record"] != "started":
                continue
            job, start_ms = record["job"], record["started_ms"]
            end_ms = start_ms + sum(record[phase] for phase in ("load_ms", "setup_ms", "process_ms", "unload_ms"))
            if any(at_ms >= start_ms for at_ms in downs):
                end_ms = math.inf
            for lot, rework_pass in zip(job["lots"], job.get("passes", itertools.repeat(0))):
                jobs[lot].append(Job(rework_pass, job["step"], job["station"], job["key"], start_ms - offset_ms, end_ms - offset_ms))
    return {lot: sorted(found) for lot, found in jobs.items()}


def read_transfers(plant: LivePlant) -> list[Any]:
    return [record["job"] for records in plant.station_records("vehicle*.jsonl").values() for record in records if record["record"] == "started"]


def completed_steps(detail: Any) -> list[Any]:
    """Returns the steps in the output of `cohort lots show` that a tool ran."""
    return [entry for entry in detail["history"] if entry["station"]]


def check_lot(visits: list[Visit], jobs: list[Job], detail: Any) -> Iterator[str]:
    """Yields the lot's problems. `jobs` must have been read after `detail`."""
    ran = [(job.rework_pass, job.step) for job in sorted(jobs, key=lambda job: job.start_ms)]
    expected = [(visit.rework_pass, visit.step) for visit in visits]
    if ran != (expected if detail["state"] == "finished" else expected[:len(ran)]):
        yield f"the tools ran (pass, step) {ran}; expected {expected[:len(ran) + 1]}"
        return
    history = completed_steps(detail)
    for entry, job in itertools.zip_longest(history, jobs[:len(history)]):
        if job is None or (entry.get("pass") or 0, entry["step"], entry["station"], entry["key"]) != (job.rework_pass, job.step, job.station, job.key):
            yield f"the history has {entry}, but the tools have {job}"
    tools: dict[int | None, str] = {}
    for visit, job in zip(visits, jobs):
        if tools.get(visit.same_tool_as, job.station) != job.station:
            yield f"step {job.step} ran on {job.station}, but is dedicated to {tools[visit.same_tool_as]}"
        tools[job.step] = job.station
    for (before, after), visit in zip(itertools.pairwise(history), visits[1:]):
        if after["started_ms"] - before["completed_ms"] < visit.wait_before_ms - 1:
            yield f"step {visit.step} started during its timed wait"
    if detail.get("holds"):
        yield f"on hold: {detail['holds']}"


def check_track_outs(details: list[Any], entries: list[Any]) -> Iterator[str]:
    """Yields the steps that do not have exactly one `lot.step-finished` entry in the record. Skips those whose entries have expired."""
    counts = collections.Counter(entry["body"]["order"] for entry in entries)
    from_ms = entries[0]["plant_ms"] if entries else 0
    for detail in details:
        for step in completed_steps(detail):
            count = counts[int(step["key"].rpartition("-")[2])]
            if count > 1 or (count == 0 and step["completed_ms"] > from_ms):
                yield f"the record has {count} track-outs of job {step['key']}"
