"""The long proofs: what each one runs, and which files it depends on."""
import argparse
import collections
import functools
import json
import math
import os
import re
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

from gate import Proof, Step
from record import Result, Unusable

ROOT = Path(__file__).resolve().parents[2]
AS_ROOT = [] if os.geteuid() == 0 else ["sudo", "-n"]
RELEASES = ("0.1", "0.2", "0.3", "0.4")
#: The plant simulator's lower seeds are for tests and debugging, or lack some features (tests/plant_sim/scenario.h).
FIRST_PLANT_SEED = 83_500_001
#: The rarest pair of features occurs about once in 700 seeds.
MAX_PLANT_SEEDS_PER_STEP = 5000
#: The lower seeds of the history model run with the unit tests.
FIRST_HISTORY_SEED = 6

BUILD = ("CMakeLists.txt", "CMakePresets.json", "cmake", ":!*.md")
PLATFORM = (*BUILD, "platform", ":!platform/examples")
SIMULATED = (*PLATFORM, "tests/sim", ":!platform/net", ":!platform/daemon", ":!platform/client/adapters", ":!platform/sqlite",
             ":!platform/store/sqlite")
SERVICES = (*PLATFORM, "services", "stations", "sensors", "deploy/config")
PLANT_SIM = (*SERVICES, "tests/plant_sim", ":!services/programs/cli")
LIVE_PLANT = (*SERVICES, "deploy", "tests/lab/*.py")
ALL_CODE = (".", ":!docs", ":!*.md")
EVERYTHING = (".", ":!docs/soak.tsv")

DEBIAN_COMMANDS = ("deploy/demo", "tests/run", "deploy/package")
#: Kind, first seed and number of seeds of each step of the clock proof.
CLOCK_STEPS = [(kind, 1 + step * count, count) for kind, count, steps in (("rooms", 300, 5), ("histories", 100000, 10))
               for step in range(steps)]
#: Small plants of which every order is tried: its name, and the words for cohort-sim explore.
SCOPES = {
    "1 multicast": "--multicasts 1 --no-crash",
    "1 multicast, a cut": "--multicasts 1 --no-crash --cut",
    "2 multicasts": "--multicasts 2 --no-crash",
    "2 multicasts, a cut": "--multicasts 2 --no-crash --cut",
    "a crash": "--multicasts 0",
    "a crash, a cut": "--multicasts 0 --cut",
    "1 multicast, a crash": "--multicasts 1",
    "1 multicast, a crash, a cut": "--multicasts 1 --cut",
    "2 multicasts, a crash": "--multicasts 2",
}
for _start in ("first", "one-view", "decided-at-one", "decided-at-two", "accepted-by-two", "accepted-by-one"):
    SCOPES[f"cold start ({_start}), a crash, a cut"] = f"--multicasts 0 --cut --cold {_start}"
for _start in ("one-view", "decided-at-one", "accepted-by-two"):
    for _site in (1, 2):
        SCOPES[f"cold start ({_start}), a new disk at {_site}, a cut"] = (
            f"--multicasts 0 --no-crash --cut --cold {_start} --new-disk {_site}")
SCOPES["cold start (one-view), a new disk, a crash, a cut"] = "--multicasts 0 --cut --cold one-view --new-disk 1"
SCOPES["cold start (one-view), a view by force, a crash"] = "--multicasts 0 --cold one-view --force"
SCOPES["cold start (one-view), a view by force, a cut"] = "--multicasts 0 --no-crash --cut --cold one-view --force"
# It takes longer than all others together.
SCOPES["2 multicasts, a crash, a cut"] = "--multicasts 2 --cut --states 20000000"


def run(*words: str, echo: bool = False) -> tuple[str, list[str]]:
    """Returns a program's output, and a failure if its exit status is 1. Any higher status means that it could not run."""
    lines = []
    with subprocess.Popen(words, cwd=ROOT, stdout=subprocess.PIPE, text=True, errors="replace") as process:
        for line in process.stdout or ():
            lines.append(line)
            if echo:
                print(line, end="", file=sys.stderr)
    ending = f"'{' '.join(words)}' ended with exit status {process.returncode}"
    if process.returncode not in (0, 1):
        raise Unusable(ending)
    return "".join(lines), [ending] if process.returncode else []


def run_json(*words: str) -> Any:
    try:
        return json.loads(run(*words)[0])
    except json.JSONDecodeError as error:
        raise Unusable(f"'{' '.join(words)}' printed no JSON: {error}") from error


def run_script(summary: str, *words: str) -> Step:
    """Runs a script whose exit status is its verdict. The figures are the matches of the pattern `summary`."""
    text, failures = run(*words, echo=True)
    if failures:
        failures += re.findall(r"(?m)^\s+\d+ - (\S+) \((?!Skipped)", text)
    return Step("; ".join(re.findall(summary, text)), failures)


def run_plant_script(*words: str) -> Step:
    result = run_json(*words, "--json")
    figures = ", ".join(f"{value} {name.replace('_', ' ')}" for name, value in result.items() if name != "failure")
    return Step(figures, [result["failure"]] if result["failure"] else [])


@functools.cache
def build(preset: str, target: str) -> str:
    """Builds a target, and returns the folder of the programs."""
    for words in (["cmake", "--preset", preset, "--log-level=WARNING"], ["cmake", "--build", "--preset", preset, "--target", target]):
        if subprocess.run(words, cwd=ROOT, stdout=sys.stderr, check=False).returncode != 0:
            raise Unusable(f"'{' '.join(words)}' failed")
    return f"build/{preset}/bin"


def program(name: str, preset: str = "release") -> str:
    return f"{build(preset, name)}/{name}"


def protocol_seeds(options: argparse.Namespace, preset: str, count: int, progress: Result) -> Step:
    first = max(progress.next_seed, 1)
    seeds = f"{first}..{first + count - 1}"
    result = run_json(program("cohort-sim", preset), "run", "--profile", progress.variant, "--seeds", seeds, "--jobs",
                      str(options.jobs), "--keep-going", "--json")
    sums = result["sums"]
    figures = (f"seeds {seeds}: {sums['events']} events, {sums['site_crashes']} site crashes, {sums['process_crashes']} process "
               f"crashes, {sums['partitions']} partitions")
    failures = [f"seed {failure['seed']} ({failure['violations'][0]['property']})" for failure in result["failures"]]
    return Step(figures, failures, count if progress.unit == "seeds" else math.ceil(result["seconds"]), first + count)


def plant_seeds(options: argparse.Namespace, preset: str, count: int, progress: Result) -> Step:
    """Runs `count` seeds at a time until every required count is above zero. Under sanitizers, runs them only once."""
    simulator = program("cohort-plant-sim", preset)
    first = end = max(progress.next_seed, FIRST_PLANT_SEED)
    began = time.monotonic()
    counts: collections.Counter[str] = collections.Counter()
    while True:
        result = run_json(simulator, "run", "--seed", str(end), "--count", str(count), "--jobs", str(options.jobs), "--keep-going", "--json")
        end += count
        counts.update(result["counts"])
        missing = [f"no {name}" for name, times in counts.items() if times == 0]
        failures = [f"seed {failure['seed']} ({failure['checker']})" for failure in result["failures"]]
        if failures or not missing or preset != "release":
            break
        if end - first >= MAX_PLANT_SEEDS_PER_STEP:
            failures = missing
            break
    (ROOT / f"build/{progress.proof}-coverage.txt").write_text("".join(f"{times:>9}  {name}\n" for name, times in sorted(counts.items())))
    figures = f"seeds {first}..{end - 1}: {counts['lot steps']} lot steps, {len(missing)} of {len(counts)} counts are zero"
    return Step(figures, failures, math.ceil(time.monotonic() - began), end)


def history_seeds(progress: Result) -> Step:
    first = max(progress.next_seed, FIRST_HISTORY_SEED)
    seeds = f"{first}..{first + 49}"
    began = time.monotonic()
    text, failures = run("env", f"COHORT_HISTORY_SEEDS={seeds}", "QTEST_FUNCTION_TIMEOUT=3600000", program("tst_history_model"),
                         "members_matchTheModel")
    failed = [f"seed {seed}" for seed in "".join(re.findall(r"failed seeds:([ \d]+)", text)).split()]
    return Step(f"seeds {seeds}", failed or failures, math.ceil(time.monotonic() - began), first + 50)


def run_tests(*words: str) -> Step:
    return run_script(r"\d+% tests passed.* out of \d+", *words)


def sanitizers(_: Result) -> Step:
    step = run_tests("tests/sanitizers/run", "--seeds", "100")
    if step.failures:
        return step
    build("release", "cohort-sim")
    for preset in ("asan", "release"):
        build(preset, "cohort-plant-sim")
    return Step(f"{step.figures}; 100 seeds; digests compared", run("tests/sim/same-digests", "build/asan", "build/release", echo=True)[1])


def fuzz(options: argparse.Namespace, _: Result) -> Step:
    step = run_script(r"\d+ targets, .*", "tests/fuzz/run", "--seconds", str(options.seconds))
    step.amount = options.seconds
    return step


def explore(options: argparse.Namespace, progress: Result) -> Step:
    scope, words = list(SCOPES.items())[progress.passed]
    text, failures = run(program("cohort-sim"), "explore", "--must-complete", "--quiet", "--jobs", str(min(options.jobs, 8)), *words.split())
    if "(exhaustive)" not in text or len(text.splitlines()) > 1:
        failures.append(scope)
    return Step(f"{scope}: " + "".join(re.findall(r"\d+ states \(.*", text)), failures)


def campaign(options: argparse.Namespace, progress: Result) -> Step:
    text, failures = run(program("cohort-sim"), "coverage", "--commit", progress.commit, "--jobs", str(options.jobs))
    summary = text.rstrip().rpartition("\n")[2]
    if re.findall(r"\d+", summary) != ["0"] * 4:
        failures.append(summary or "no summary")
    return Step(summary, failures + re.findall(r"(?m)^(\w+: seed \d+) FAILED", text))


def run_round(progress: Result, *words: str) -> Step:
    """Runs all scenarios of the lab, or all drills. A skipped one counts as failed."""
    result = run_json(*words, "--json", "--seed", str(progress.passed + 1))
    return Step(f"{result['passed']} passed", [f"{entry['name']} ({entry['why']})" for entry in result["runs"] if entry["state"] != "passed"])


def lab(progress: Result) -> Step:
    return run_round(progress, *AS_ROOT, program("cohort-lab"), "--directory", "build/lab")


def drills(progress: Result) -> Step:
    return run_round(progress, program("cohort-drills"), "--project", str(ROOT), "--programs", str(ROOT / build("release", "cohort-drills")),
                     "--directory", "build/drills")


def load(options: argparse.Namespace, _: Result) -> Step:
    records = run_json("tests/bench/run", "--only", "load", "--minutes", str(options.minutes), "--json")
    changes = [record["changes"] for record in records if record["section"] == "load"]
    if len(changes) != 1:
        raise Unusable("tests/bench/run reported no result for the section 'load'")
    figures = f"{changes[0]} views changed"
    return Step(figures, [figures] if changes[0] else [], options.minutes)


def upgrade(options: argparse.Namespace, script: str, progress: Result) -> Step:
    programs = ["--new", str(ROOT / build("release", "host-programs")), *(["--old", options.old] if options.old else [])]
    return run_plant_script(script, "--release", progress.variant, *programs)


def limits(_: Result) -> Step:
    return run_plant_script("tests/soak/limits", "--programs", str(ROOT / build("release", "host-programs")), "--minutes", "60")


def clock(progress: Result) -> Step:
    kind, first, count = CLOCK_STEPS[progress.passed]
    result = run_json(program("cohort-clock-proof"), kind, "--first", str(first), "--count", str(count))
    failures = [f"{kind} {failure}" for failure in result["failed"]]
    if kind == "histories":
        return Step(f"{result['answers']} answers without a majority, {result['wrong']} times reported", failures)
    failures += [f"fewer than 100000 readings with {fault}" for fault, checks in result["checks_by_fault"].items() if checks < 100000]
    return Step(f"{result['checks']} readings, {result['misses']} without the true time", failures)


def lint(_: Result) -> Step:
    build("release", "header_check")
    return Step("all lines written since release 0.1", run("tests/lint/run", echo=True)[1])


def debian13(progress: Result) -> Step:
    command = DEBIAN_COMMANDS[progress.passed]
    return Step(command, run_tests(*AS_ROOT, "tests/soak/on-debian", "trixie", command).failures)


def all_proofs(options: argparse.Namespace) -> list[Proof]:
    """Returns every proof at the size that the options select."""
    bind = functools.partial
    seconds = 60 * options.minutes
    threaded_tests = [f"tests/unit/{folder}" for folder in ("store", "net", "client_adapters", "daemon")]
    return [
        Proof("lint", ALL_CODE, lint),
        Proof("tests", EVERYTHING, lambda _: run_tests("tests/run", "--all")),
        Proof("sanitizers", (*SERVICES, "console", "deploy/driver", "tests", ":!tests/release", ":!tests/upgrade"), sanitizers),
        Proof("tsan", (*PLATFORM, "tests/sanitizers", *threaded_tests), lambda _: run_tests("tests/sanitizers/run", "--preset", "tsan")),
        Proof("fuzz", (*SERVICES, "tests/fuzz", ":!services/programs/cli"), bind(fuzz, options), options.seconds, "seconds per target"),
        Proof("plant", PLANT_SIM, bind(plant_seeds, options, "release", 500), seconds, "seconds"),
        Proof("plant_asan", PLANT_SIM, bind(plant_seeds, options, "asan", 30), seconds, "seconds"),
        Proof("history", (*PLATFORM, "sensors", "tests/unit/history"), history_seeds, seconds, "seconds"),
        Proof("seeds", SIMULATED, bind(protocol_seeds, options, "release", 500), options.count, "seeds", options.profile),
        Proof("asan", SIMULATED, bind(protocol_seeds, options, "asan", 100), seconds, "seconds", options.profile),
        Proof("explore", SIMULATED, bind(explore, options), len(SCOPES), "scopes"),
        Proof("campaign", SIMULATED, bind(campaign, options)),
        Proof("clock", (*BUILD, "platform/base", "sensors/clock", "sensors/reconcile", "tests/soak/clock*"), clock, len(CLOCK_STEPS), "steps"),
        Proof("lab", (*PLATFORM, "tests/lab"), lab, options.times, "rounds"),
        Proof("load", (*PLATFORM, "tests/bench"), bind(load, options), options.minutes, "minutes"),
        Proof("drills", (*LIVE_PLANT, "tests/drills", "tests/peers"), drills, options.times, "rounds"),
        *(Proof("upgrade", (*LIVE_PLANT, "tests/upgrade"), bind(upgrade, options, "tests/upgrade/run"), variant=release)
          for release in RELEASES if options.release in (None, release)),
        *(Proof("no_end_events", (*LIVE_PLANT, "tests/upgrade", "tests/deploy"), bind(upgrade, options, "tests/upgrade/no_end_events"),
                variant=release) for release in ["0.2"] if options.release in (None, release)),
        Proof("damage", (*LIVE_PLANT, "tests/lab/damaged_files", "tests/lab/one_machine.py"),
              lambda _: run_script(r"\d+ of \d+ cases", "tests/lab/damaged_files", build("release", "cohort-line"), "--flips", "5")),
        Proof("limits", (*LIVE_PLANT, "tests/soak/limits"), limits),
        Proof("debian13", ALL_CODE, debian13, len(DEBIAN_COMMANDS), "commands"),
    ]
