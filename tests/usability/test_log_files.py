#!/usr/bin/python3
"""Goal: a log can be examined without a plant, as the README says, and with the same results as in a plant.
Method: runs the real programs in an empty folder, and compares their answers with those of a one-site plant.
Usage: test_log_files.py PROGRAM_FOLDER"""
import json
import os
import select
import shlex
import signal
import shutil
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
        for name in (self.temporary, "build/quick"):
            (self.folder / name).mkdir(parents=True)
        programs = Path(sys.argv[1]).resolve()
        (self.folder / "build/quick/bin").symlink_to(programs)
        shutil.copytree(ROOT / "deploy", self.folder / "deploy")
        (self.folder / "deploy/build").write_text("#!/bin/sh\n")  # The programs are built already.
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
        self.assertEqual(len(commands), 1)
        compare = commands[0]
        chart = f"deploy/cohort charts plot Pressure --file {SAMPLE} {RUNS}"
        console = f"cohort-console {SAMPLE} {RUNS}"
        output = self.shell(compare + " --strict").stdout
        self.assertIn("2 of 30 runs flagged", output)
        self.assertRegex(output, r"W27 .*Log\.Pressure")
        self.assertRegex(output, r"W29 .*Log\.RF power")
        self.assertRegex(self.shell(chart + " --strict").stdout, r"W27 .*rule")
        self.shell(console + " --tour pictures")
        self.assertEqual(sorted(path.name for path in (self.folder / "pictures").iterdir()), ["charts.png", "history.png", "runs.png"])

    def test_comparison_covers_the_file_and_ends_with_its_groups(self) -> None:
        def power(run: int, second: int) -> str:
            return "NaN" if run == 3 else str((300 if run <= 30 else 150) + (run + second) % 5 / 10)

        rows = (f"r{run},{second},{power(run, second)},10\n" for run in range(1, 67) for second in range(4))
        (self.folder / "change.csv").write_text("Run,Time [s],Power [W],Pressure\n" + "".join(rows))
        command = "history compare --file change.csv --run-column Run"
        counts, change = self.shell(f"cohort {command}").stdout.splitlines()[-2:]
        self.assertIn("1 of 66 runs flagged, 64 passed, 1 incomplete;", counts)
        self.assertEqual(change, "Change  r1–r30, r31–r66: Log.Power 300 → 150 W")
        self.assertIn("(the last of 66 runs)", self.shell(f"cohort {command} --last 5").stdout)
        runs = self.answers(command)
        self.assertEqual({run["run"]: run["outcome"] for run in runs if run["outcome"] != "passed"}, {"r3": "incomplete", "r31": "flagged"})
        self.assertEqual({(run["change"]["run"], round(run["change"]["shifts"][0]["to"])) for run in runs}, {("r31", 150)})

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

    def runs(self, options: str) -> list[str]:
        [chart] = self.answers(f"charts plot P {options}")
        return [run["run"] for run in chart["runs"]]

    def test_slots_that_repeat_in_each_lot_are_separate_runs(self) -> None:
        def write(name: str, rows: list[tuple[str, str]], time: str = "2026-03-02T08:00:{:02}Z", first: int = 0) -> None:
            lines = (f"{time.format(first + i)},{lot},{slot},{i}\n" for i, (lot, slot) in enumerate(rows))
            (self.folder / name).write_text("Time,Lot,Slot,P\n" + "".join(lines))

        columns = "--run-column Slot --lot-column Lot"
        a, b = ([(lot, slot) for slot in "1122"] for lot in "AB")
        write("both.csv", a + b)
        write("elapsed.csv", a + b, "{}")
        write("a.csv", a)
        write("b.csv", b, first=10)
        for files in ("both.csv", "elapsed.csv", "a.csv b.csv"):
            self.assertEqual(self.runs(f"--file {files} {columns}"), ["A/1", "A/2", "B/1", "B/2"], files)
        self.assertEqual(self.runs(f"--file a.csv {columns}"), ["1", "2"])
        self.assertEqual(self.runs("--file a.csv --run-column Lot,Slot"), ["A/1", "A/2"])
        self.assertRegex(self.shell("cohort charts plot P --file both.csv --run-column Slot").stderr, "warning: .*--lot-column")
        write("batch.csv", [(lot, "R") for lot in "ABAB"])
        write("sparse.csv", [("", "R"), ("A", "R"), ("", "R")])
        for name in ("batch.csv", "sparse.csv"):
            self.assertEqual(self.runs(f"--file {name} {columns} --strict"), ["R"], name)
        write("gaps.csv", a + b + [("", "2")])
        self.assertRegex(self.shell(f"cohort charts plot P --file gaps.csv {columns}").stderr, "warning: .*line 10 has no lot")

    def test_out_of_spec_covers_the_runs_after_the_baseline(self) -> None:
        rows = (f"L{lot},{100 + lot % 3 + wafer + (20 if lot >= 27 else 0)}\n" for lot in range(30) for wafer in range(5))
        (self.folder / "a.csv").write_text("Lot,P\n" + "".join(rows))
        command = "charts plot P --file a.csv --lsl 90 --usl 110"
        self.assertRegex(self.shell(f"cohort {command}").stdout, "Note .*--run-column")
        self.assertIn("15 of 150 values (10 %) in all 30 runs", self.shell(f"cohort {command} --run-column Lot").stdout)
        [chart] = self.answers(f"{command} --run-column Lot")
        self.assertEqual((chart["out_of_spec"], chart["capability"]["values"]), ({"count": 15, "values": 150, "exact": True}, 125))

    def test_files_are_read_in_numeric_order_and_reported_once(self) -> None:
        (self.folder / "runs").mkdir()
        (self.folder / "runs/layout.toml").touch()
        for run in (1, 2, 10):
            (self.folder / f"runs/run{run}.csv").write_text("Time [s],P\n0,1\n1,2\n")
        for files in ("runs", "runs/*.csv", "runs/run10.csv runs/run1.csv runs/run2.csv"):
            self.assertEqual(self.runs(f"--file {files} --run-per-file"), ["run1", "run2", "run10"], files)
        self.assertEqual(self.runs("--file runs/run2.csv runs/run1.csv --run-per-file"), ["run2", "run1"])
        (self.folder / "runs/run11.csv").write_text("Time [s],Q\n0,1\n1,2\n")
        report = self.shell("cohort history import runs --run-per-file --start 2026-03-02 --dry-run").stderr
        self.assertEqual((report.count("B 'P'"), report.count("B 'Q'")), (1, 1))
        self.assertIn("2 more files have the same columns as runs/run1.csv", report)
        self.assertIn("layout.toml", report)

    def test_from_and_to_are_in_the_logs_zone(self) -> None:
        (self.folder / "a.csv").write_text("Time,P\n" + "".join(f"2026-03-02 08:{i:02}:30,{i}\n" for i in range(30)))
        (self.folder / "a.toml").write_text('zone = "Europe/Berlin"\n')
        for options in ("", "--zone +05:00", "--layout a.toml"):
            [plot] = self.answers(f"history plot P --file a.csv --from 2026-03-02T08:10:00 --to 2026-03-02T08:15:00 {options}")
            self.assertEqual(sum(point["count"] for point in plot["points"]), 5, options)
        errors = self.shell("cohort history import a.csv --dry-run", 1).stderr
        self.assertEqual((errors.count("has no time zone"), errors.count("--skip-invalid")), (1, 0))

    def test_recipe_step_ignores_case(self) -> None:
        command = f"charts plot Pressure --file {SAMPLE} {RUNS} --recipe-step"
        self.assertEqual(self.answers(f"{command} Etch"), self.answers(f"{command} etch"))

    def test_refusals_say_what_to_do(self) -> None:
        (self.folder / "a.csv").write_text("Time,Flow\n2026-03-02T08:00:00Z,1\n2026-03-02T08:00:01Z,2\n")
        for command, status, advice in (("cohort history plot Flwo --file a.csv", 1, "Log.Flow"),
                                        ("cohort history compare --file a.csv", 1, "--run-column"),
                                        ("cohort charts plot Flow --file a.csv", 1, "--run-column"),
                                        ("cohort history plot Flow --file a.csv --output p.png", 2, "unknown option --output"),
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
