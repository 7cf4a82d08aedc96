#!/usr/bin/env python3
"""Goal: a wrong path never aborts or hangs a program; the error names the file and the cause, with a documented exit status.
Method: gives every file argument in --help-json, and files that a plant file names, five kinds of bad path.
Usage: test_file_arguments.py PROGRAM_FOLDER [PATTERN]   (PATTERN selects cases by their command line)"""
import os
import re
import select
import socket
import subprocess
import sys
import tempfile
from pathlib import Path

from cases import ARGUMENT_CASES, CONNECTS, INPUT, REACHES_LOT, WRITTEN, default_case, plant_file_cases
from discovery import discover

TESTS = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(TESTS / "lab"))
from process_plant import Plant, enter_own_network, read, until  # noqa: E402

BINARY = b"\x7fELF\2\1\1\0" + bytes(reversed(range(256))) * 16
HANG_TIMEOUT_S = 60
#: Root can read any file unless it drops these capabilities.
CAPABILITIES = "-dac_override,-dac_read_search"
UNPRIVILEGED = ["setpriv", f"--bounding-set={CAPABILITIES}", f"--inh-caps={CAPABILITIES}"] if os.geteuid() == 0 else []


def create_bad_path(folder, name, kind):
    """Returns the path, relative to `folder`. A missing file has no parent folder either, so that writing it fails too."""
    path = folder / "given" / name
    if kind == "folder":
        path.mkdir(parents=True)
    elif kind != "missing":
        path.parent.mkdir()
        path.write_bytes({"empty": b"", "binary": BINARY, "unreadable": b"text\n"}[kind])
        path.chmod(0 if kind == "unreadable" else 0o600)
    return path.relative_to(folder)


def was_written(path):
    try:
        return any(path.iterdir()) if path.is_dir() else path.read_bytes() not in (b"", BINARY)
    except FileNotFoundError:
        return False


def unused_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def run_case(plant, tool, case, kind):
    """Returns a description of the failure, or None if the case passes. `tool` is a listening socket that stands in for a tool."""
    folder = Path(tempfile.mkdtemp(dir=plant.folder))
    path = create_bad_path(folder, case.file_name, kind)
    values = {"path": path, "plant": plant.path("plant.toml"), "edited": "edited.toml", "tests": TESTS, "port": unused_port(),
              "tool_port": tool.getsockname()[1], "log": folder / "readings.csv"}
    values["log"].write_text("Time,T\n2026-03-13T08:00Z,1\n")
    plant_text = read(values["plant"]).replace('"data"', '"../data"')
    (folder / "edited.toml").write_text(plant_text.replace(case.edit[0], case.edit[1].format(**values)))
    program, *arguments = (word.format(**values) for word in case.line.split())
    expected = case.expected[kind]
    log = folder / "output"

    def has_outcome():
        if expected == WRITTEN:
            return was_written(folder / path)
        if expected == CONNECTS:
            return bool(select.select([tool], [], [], 0)[0])
        if expected == REACHES_LOT:
            return "L1" in read(log) and (folder / path).read_bytes() == (BINARY if kind == "binary" else b"")
        return any(str(path) in line and re.search(expected, line, re.IGNORECASE) for line in read(log).split("\n"))

    must_exit = case.status is not None and expected not in (WRITTEN, CONNECTS)
    with log.open("wb") as output, subprocess.Popen([*UNPRIVILEGED, Path(plant.programs, program), *arguments], cwd=folder, env=plant.environment,
                                                    stdin=subprocess.DEVNULL, stdout=output, stderr=output) as process:
        try:
            if must_exit:
                status = process.wait(HANG_TIMEOUT_S)
            else:
                until("an outcome", lambda: process.poll() is not None or has_outcome(), HANG_TIMEOUT_S)
                status = process.poll()
                process.terminate()
                process.wait(HANG_TIMEOUT_S)
        except (subprocess.TimeoutExpired, SystemExit):
            process.kill()
            return f"hangs; output: {read(log)[-300:]!r}"
    status_ok = status == case.status if must_exit else status is None or status >= 0
    if status_ok and has_outcome():
        return None
    return f"expected '{expected}' and status {case.status}, got status {status}: {read(log)[-300:]!r}"


def collect_cases(programs):
    """Returns the cases, and the mismatches between the programs' help and this test's tables."""
    arguments, statuses = discover(programs)
    statuses["cohort-console"] = {2}  # Documented in docs/guide/command-line.md.
    failures = [f"{key}: listed in cases.py, but not in --help-json" for key in sorted(ARGUMENT_CASES.keys() - {each.key for each in arguments})]
    cases = []
    for argument in arguments:
        if argument.is_path or argument.key in ARGUMENT_CASES:
            found = ARGUMENT_CASES.get(argument.key, [default_case(argument)])
            cases += found
            failures += [f"{argument.key}: no case for '{kind}'" for kind in INPUT if not any(kind in case.expected for case in found)]
        elif not argument.is_known_non_path:
            failures.append(f"{argument.key} ({argument.type}): use the type name FILE or FOLDER for a path; otherwise extend NON_PATHS in discovery.py")
    cases += plant_file_cases()
    failures += [f"{case.line}: --help does not document exit status {case.status}" for case in cases
                 if case.status and case.status not in statuses.get(case.line.split()[0], ())]
    return cases, failures


def start_plant(plant):
    file = Path(plant.path("plant.toml"))
    plant.environment |= {"QT_QPA_PLATFORM": "offscreen", "XDG_RUNTIME_DIR": plant.folder}
    plant.environment.pop("COHORT_CONFIG", None)
    plant.do("plant", "new", str(file))
    file.write_text(file.read_text().replace('"plant-data"', '"data"'))
    plant.start_stations(["Etcher1"])
    plant.start_daemons()
    plant.start_services(["news", "operators", "scheduling", "processing", "recorder", "sensors"], plant.sites)
    until("the station has its recipe", lambda: plant.run("recipes", "download", "Etcher1", "etch-oxide")[0] == 0)
    plant.do("lots", "start", "Chip", "--lot", "L1")
    plant.do("record", "export", plant.path("ready.jsonl"))
    plant.do("history", "export", plant.path("ready.csv"))


def main(programs, pattern=""):
    cases, failures = collect_cases(Path(programs).resolve())
    runs = [(case, kind) for case in cases if re.search(pattern, case.line) for kind in case.expected]
    for failure in failures:
        print("FAIL", failure)
    with tempfile.TemporaryDirectory() as folder, Plant(programs, folder, [1]) as plant:
        start_plant(plant)
        for case, kind in runs:
            with socket.create_server(("127.0.0.1", 0)) as tool:
                failure = run_case(plant, tool, case, kind)
            if failure:
                print(f"FAIL {case.line} [{case.file_name}: {kind}]: {failure}", flush=True)
                failures.append(failure)
    print(f"{len(runs)} cases, {len(failures)} failures")
    return 1 if failures else 0


if __name__ == "__main__":
    enter_own_network()
    sys.exit(main(*sys.argv[1:]))
