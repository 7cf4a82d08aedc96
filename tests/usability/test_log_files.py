#!/usr/bin/python3
"""Goal: a log can be examined without a plant, as the README says, and with the same results as in a plant.
Method: runs the real programs in an empty folder, and compares their answers with those of a one-site plant.
Usage: test_log_files.py PROGRAM_FOLDER"""
import json
import os
import select
import shlex
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "tests/lab"), str(ROOT / "tests/guides")]
from page import parse_steps  # noqa: E402
from process_plant import Plant, enter_own_network, plant_text, until  # noqa: E402

SAMPLE = "deploy/config/etch-log.csv"
RUNS = "--run-column Wafer --step-column Step"


class LogFiles(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.temporary = self.folder / "it's $temporary"
        for name in (self.temporary, "build/release"):
            (self.folder / name).mkdir(parents=True)
        programs = Path(sys.argv[1]).resolve()
        (self.folder / "build/release/bin").symlink_to(programs)
        (self.folder / "deploy").symlink_to(ROOT / "deploy")
        self.environment = {"PATH": f"{programs}:{os.environ['PATH']}", "HOME": str(self.folder), "TMPDIR": str(self.temporary),
                            "XDG_RUNTIME_DIR": str(self.folder), "QT_QPA_PLATFORM": "offscreen", "LANG": "C.UTF-8"}

    def shell(self, command: str, status: int = 0) -> subprocess.CompletedProcess[str]:
        done = subprocess.run(["bash", "-c", command], cwd=self.folder, env=self.environment, stdin=subprocess.DEVNULL, capture_output=True,
                              text=True, timeout=120, check=False)
        self.assertEqual(done.returncode, status, f"{command}\n{done.stdout}{done.stderr}")
        self.assertEqual(list(self.temporary.iterdir()), [], command)
        return done

    def answers(self, command: str) -> list[Any]:
        return [json.loads(line) for line in self.shell(f"cohort --json {command}").stdout.splitlines()]

    def test_readme(self) -> None:
        commands = [step.text.partition(" #")[0] for step in parse_steps(ROOT / "README.md") if SAMPLE in step.text]
        self.assertEqual(len(commands), 3)
        compare, chart, console = commands
        output = self.shell(compare + " --strict").stdout
        self.assertIn("2 of 30 runs flagged", output)
        self.assertRegex(output, r"W27 .*Log\.Pressure")
        self.assertRegex(output, r"W29 .*Log\.RF power")
        self.assertRegex(self.shell(chart + " --strict").stdout, r"W27 .*rule")
        self.shell(console + " --tour pictures")
        self.assertEqual(sorted(path.name for path in (self.folder / "pictures").iterdir()), ["charts.png", "history.png"])

    def test_answers_equal_those_of_a_plant(self) -> None:
        with tempfile.TemporaryDirectory() as folder, Plant(sys.argv[1], folder, [1]) as plant:
            plant.write_plant_file(plant_text("logs", [1], 7467) + '[[services]]\nname = "sensors"\nsites = [1]\n')
            plant.start_daemons()
            plant.start_services(["sensors"], [1])
            until("runs are available", lambda: plant.run("history", "runs")[0] == 0)
            plant.do("history", "import", str(ROOT / SAMPLE), "--station", "Log", *RUNS.split())
            for command in ("history compare --station Log", "history compare --run W29", "charts plot Log.Pressure --lsl 9 --usl 13",
                            "history plot Log.Pressure --from 2026-03-02T08:01:00Z --to 2026-03-02T08:09:00Z"):
                expected = [json.loads(line) for line in plant.do("--json", *command.split()).splitlines()]
                self.assertTrue(expected)
                self.assertEqual(self.answers(f"{command} --file {SAMPLE} {RUNS}"), expected, command)

    def test_dry_run(self) -> None:
        self.assertRegex(self.shell(f"cohort history import {SAMPLE} {RUNS} --dry-run").stdout, r"2160 readings from 3 sensors .*new runs: 30")
        self.assertIn("--dry-run", self.shell(f"cohort history import {SAMPLE}", 2).stderr)

    def test_plot_covers_all_files_beyond_the_stores_queue(self) -> None:
        for day in (0, 1):
            rows = (f"2026-03-0{2 + day} {i // 3600:02}:{i // 60 % 60:02}:{i % 60:02},{i % 7}\n" for i in range(60_000))
            (self.folder / f"day{day}.csv").write_text("Time,Gas flow [sccm]\n" + "".join(rows))
        self.environment["COHORT_CONFIG"] = "no-such-plant.toml"
        [plot] = self.answers("history plot gas-flow --file day*.csv --station Lab --zone Z")
        self.assertEqual((plot["sensor"], sum(point["count"] for point in plot["points"])), ("Lab.Gas flow", 120_000))

    def test_times_without_a_zone_are_not_guessed_in_silence(self) -> None:
        (self.folder / "a.csv").write_text("Time,Flow\n2026-03-02 08:00:00,1\n2026-03-02 08:00:01,2\n")
        self.assertRegex(self.shell("cohort history plot Flow --file a.csv").stderr, r"warning: .*--zone")
        self.shell("cohort history plot Flow --file a.csv --strict", 2)
        self.assertIn("--zone", self.shell("cohort history import a.csv --dry-run", 1).stderr)

    def test_refusals_say_what_to_do(self) -> None:
        (self.folder / "a.csv").write_text("Time,Flow\n2026-03-02T08:00:00Z,1\n2026-03-02T08:00:01Z,2\n")
        for command, status, advice in (("cohort history plot Flwo --file a.csv", 1, "Log.Flow"),
                                        ("cohort history compare --file a.csv", 1, "--run-column"),
                                        ("cohort charts plot Flow --file a.csv", 1, "--run-column"),
                                        ("cohort history compare a.csv", 2, "--file"),
                                        ("cohort history plot Flow --zone Z", 2, "requires --file"),
                                        ("cohort history --archive db plot Flow --file a.csv", 2, "--archive"),
                                        ("TMPDIR=missing cohort history plot Flow --file a.csv", 1, "TMPDIR"),
                                        ("cohort-console a.csv --demo three-sites", 2, "--demo"),
                                        ("cohort-console --demo three-sites --zone Z", 2, "FILE")):
            self.assertIn(advice, self.shell(command, status).stderr, command)

    def test_interrupted_command_leaves_no_files(self) -> None:
        # The output exceeds the pipe's capacity, so the command is still running when it is interrupted.
        words = shlex.split(f"cohort history plot Pressure --file {SAMPLE} {RUNS} --width 1000 --height 100 --json")
        with subprocess.Popen(words, cwd=self.folder, env=self.environment, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, pipesize=4096,
                              start_new_session=True) as process:
            self.assertTrue(select.select([process.stdout], [], [], 60)[0])
            self.assertEqual(len(list(self.temporary.iterdir())), 1)
            os.killpg(process.pid, signal.SIGKILL)
        until("the temporary folder is gone", lambda: not any(self.temporary.iterdir()))


if __name__ == "__main__":
    enter_own_network()
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
