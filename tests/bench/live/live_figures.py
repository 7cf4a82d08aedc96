"""Computes and prints the figures of a live run."""
import dataclasses
import time
from typing import Any

from live_audit import Job, Visit, completed_steps
from live_plant import LivePlant


class CpuMeter:
    def __init__(self, plant: LivePlant) -> None:
        self.plant, self.before, self.started = plant, plant.cpu_seconds(), time.monotonic()

    def cores(self) -> dict[str, float]:
        """Returns the mean number of cores that each program has used since the meter was created."""
        elapsed = time.monotonic() - self.started
        return {name: (used - self.before[name]) / elapsed for name, used in self.plant.cpu_seconds().items()}


@dataclasses.dataclass
class Production:
    """Totals over a window of plant time, named as in `cohort --json simulate --live`."""
    start_ms: float
    end_ms: float
    transfer_ms: float
    finished: int = 0
    moves: int = 0
    #: Includes any time by which a transfer exceeds its nominal duration.
    mean_queue: float = 0
    mean_outside_tools: float = 0

    def share(self, start_ms: float, end_ms: float) -> float:
        return max(0, min(end_ms, self.end_ms) - max(start_ms, self.start_ms)) / (self.end_ms - self.start_ms)

    def add(self, visits: list[Visit], jobs: list[Job], detail: Any) -> None:
        track_outs = [entry["completed_ms"] for entry in completed_steps(detail)]
        out_ms = detail["finished_ms"] if detail["state"] == "finished" else self.end_ms
        self.finished += self.start_ms <= out_ms < self.end_ms
        self.moves += sum(self.start_ms <= at_ms < self.end_ms for at_ms in track_outs)
        for index, since_ms in enumerate([detail["released_ms"], *track_outs]):
            until_ms = jobs[index].start_ms if index < len(jobs) else out_ms
            self.mean_outside_tools += self.share(since_ms, until_ms)
            if index < len(visits):
                self.mean_queue += self.share(since_ms + max(self.transfer_ms, visits[index].wait_before_ms), until_ms)


def print_costs(idle: dict[str, float], busy: dict[str, float], memory: dict[str, float], steps_per_s: float) -> None:
    print(f"\n{steps_per_s:.1f} steps per second; a step's cost includes its transfer and all failovers, but not the idle load")
    print("PROGRAM     IDLE CORES  BUSY CORES  MS PER STEP  MEMORY (MB)")
    rows = [(name, idle[name], busy[name], memory[name]) for name in busy]
    for name, idle_cores, cores, size in [*rows, ("total", sum(idle.values()), sum(busy.values()), sum(memory.values()))]:
        per_step = f"{1000 * (cores - idle_cores) / steps_per_s:.2f}" if steps_per_s else "-"
        print(f"{name:12}{idle_cores:10.3f}{cores:12.3f}{per_step:>13}{size:13.0f}")


def print_production(live: Production, simulation: Any) -> None:
    print(f"\n{'':24}{'LIVE':>10}{'SIMULATED':>11}{'DIFFERENCE':>12}")
    labels = {"finished": "outs", "moves": "moves", "mean_queue": "mean lots in queues", "mean_outside_tools": "mean lots outside tools"}
    for field, label in labels.items():
        actual = getattr(live, field)
        expected = simulation["cases"][0][field]["mean"] if simulation else 0
        print(f"{label:24}{actual:10.1f}" + (f"{expected:11.1f}{100 * (actual / expected - 1):+10.1f} %" if expected else ""))
    if simulation and simulation["left_out"]:
        print("not simulated: " + "; ".join(simulation["left_out"]))
