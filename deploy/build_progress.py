#!/usr/bin/env python3
"""Runs Ninja for deploy/build, and shows the share of the work that is done and the time left.
    deploy/build_progress.py BUILD-FOLDER TARGET...
Exit status: that of Ninja."""
import json
import os
import re
import subprocess
import sys
import time
from pathlib import Path

STATUS_PREFIX = "[ninja] "
COMPILE_STEP = "Building CXX object "
# Estimated CPU time of the steps in a quick build. Only the ratios matter once some steps are done.
OTHER_STEP_S = 0.1
PRECOMPILED_STEP_S = 7.0
UNIT_BASE_S = 1.5
UNIT_BYTES_PER_S = 16_000
OPTIMIZED_FACTOR = 2.5
#: Amount of work that is assumed to run at the estimated speed, which steadies the first estimates.
PRIOR_WORK_S = 30.0


def source_bytes(source: Path) -> int:
    """Returns the size of a source, including the sources that a unity file includes."""
    try:
        included = re.findall(r'(?m)^#include "(.*\.cpp)"', source.read_text(errors="replace"))
        return source.stat().st_size + sum((source.parent / name).stat().st_size for name in included)
    except OSError:  # The build generates this source later.
        return 0


def estimate_steps(build: Path, steps: list[str]) -> dict[str, float]:
    """Returns the estimated CPU time of each step."""
    commands = {}
    for entry in json.loads((build / "compile_commands.json").read_text()):
        if output := re.search(r" -o (\S+)", entry["command"]):
            commands[COMPILE_STEP + output[1]] = entry
    costs = {}
    for step in steps:
        if step not in commands:
            costs[step] = OTHER_STEP_S
        elif step.endswith(".gch"):
            costs[step] = PRECOMPILED_STEP_S
        else:
            is_optimized = re.findall(r" -O(\d)", " -O0" + commands[step]["command"])[-1] != "0"
            cost = UNIT_BASE_S + source_bytes(Path(commands[step]["file"])) / UNIT_BYTES_PER_S
            costs[step] = cost * (OPTIMIZED_FACTOR if is_optimized else 1)
    return costs


def format_progress(done: float, total: float, elapsed_s: float, jobs: int) -> str:
    seconds_per_work = (elapsed_s + PRIOR_WORK_S / jobs) / (done + PRIOR_WORK_S)
    minutes = round(seconds_per_work * (total - done) / 60)
    return f"{int(100 * done / total)} %, " + (f"about {minutes} min left" if minutes > 0 else "under 1 min left")


def list_steps(build: Path, targets: list[str]) -> list[str]:
    """Returns the steps that the build will run."""
    # A dry run of build.ninja itself stops at the step that would regenerate this file.
    alias = build / "dry-run.ninja"
    if not alias.is_symlink():
        alias.symlink_to("build.ninja")
    listing = subprocess.run(["ninja", "-f", alias.name, "-n", *targets], cwd=build, capture_output=True, text=True, check=False)
    return [line.removeprefix(STATUS_PREFIX) for line in listing.stdout.splitlines() if line.startswith(STATUS_PREFIX)]


def run_ninja(build: Path, targets: list[str], costs: dict[str, float]) -> int:
    """Passes the compiler's messages through. Without a terminal, prints a line for every tenth of the work."""
    jobs = len(os.sched_getaffinity(0))
    total = sum(costs.values())
    erase_line = "\r\033[K" if sys.stdout.isatty() else ""
    done, shown_tenth, started = 0.0, -1, time.monotonic()
    with subprocess.Popen(["ninja", f"-j{jobs}", *targets], cwd=build, stdout=subprocess.PIPE, text=True, errors="replace") as ninja:
        for line in ninja.stdout or ():
            if not line.startswith(STATUS_PREFIX):
                if line != "ninja: no work to do.\n":
                    print(erase_line + line, end="", flush=True)
                continue
            done += costs.pop(line.removeprefix(STATUS_PREFIX).rstrip("\n"), 0)
            if costs and (erase_line or int(10 * done / total) > shown_tenth):
                shown_tenth = int(10 * done / total)
                progress = format_progress(done, total, time.monotonic() - started, jobs)
                print(f"{erase_line}build: {progress}", end="" if erase_line else "\n", flush=True)
    print(erase_line, end="", flush=True)
    return ninja.returncode


def main() -> int:
    build, targets = Path(sys.argv[1]), sys.argv[2:]
    os.environ["NINJA_STATUS"] = STATUS_PREFIX
    if status := run_ninja(build, ["build.ninja"], {}):
        return status
    return run_ninja(build, targets, estimate_steps(build, list_steps(build, targets)))


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
