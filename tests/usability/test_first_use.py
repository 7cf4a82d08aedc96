#!/usr/bin/env python3
"""Goal: deploy/cohort and deploy/line build only what they need, and the parts of `cohort` give the same results as the whole.
Method: a copy of deploy/ runs the real programs; a stand-in for deploy/build records the targets that were asked for."""
import os
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.dont_write_bytecode = True
sys.path.insert(0, str(ROOT / "tests/lab"))
from process_plant import enter_own_network  # noqa: E402

LOG = "--file deploy/config/etch-log.csv --run-column Wafer --step-column Step"
FAB = "deploy/config/simulated/minifab.toml"


class FirstUse(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory())) / "a clone"
        shutil.copytree(ROOT / "deploy", self.folder / "deploy")
        (self.folder / "deploy/build").write_text('#!/bin/sh\nshift 3\necho "$@" >>targets\n')
        (self.folder / "build/quick").mkdir(parents=True)
        (self.folder / "build/quick/bin").symlink_to(Path(sys.argv[1]).resolve())
        self.environment = {"PATH": "/usr/bin:/bin", "HOME": str(self.folder), "LANG": "C.UTF-8"}

    def shell(self, command):
        done = subprocess.run(shlex.split(command), cwd=self.folder, env=self.environment, stdin=subprocess.DEVNULL, capture_output=True,
                              text=True, timeout=120, check=False)
        return done.returncode, done.stdout, done.stderr

    def take_targets(self):
        record = self.folder / "targets"
        targets = record.read_text().split() if record.exists() else []
        record.unlink(missing_ok=True)
        return targets

    def run_line(self, *words):
        """Starts a line, stops it once it is ready, and returns its output."""
        with subprocess.Popen(["deploy/line", *words], cwd=self.folder, env=self.environment, stdout=subprocess.PIPE, text=True) as line:
            output = ""
            for text in line.stdout:
                output += text
                if "is ready" in text:
                    line.send_signal(signal.SIGINT)
        self.assertEqual(line.returncode, 0, output)
        self.assertIn("is ready", output)
        return output

    def test_each_part_answers_like_the_whole_command(self):
        for command, target, status in (
                (f"history compare {LOG}", "cohort-logs", 0),
                (f"--json --strict history compare {LOG} --run W29", "cohort-logs", 0),
                ("history plot pressure --file=deploy/config/etch-log.csv", "cohort-logs", 0),
                (f"charts plot Pressure {LOG} --timeout 5", "cohort-logs", 0),
                ("history compare --file missing.csv", "cohort-logs", 1),
                (f"history compare {LOG} --min-limit nan", "cohort-logs", 2),
                ("history compare --help", "cohort-logs", 0),
                (f"simulate {FAB} --weeks 4 --seeds 2 --json", "cohort-models", 0),
                ("simulate --days x", "cohort-models", 2),
                ("plant convert --sheets deploy/config/diode-line --output x.toml --dry-run", "cohort-models", 0),
                ("history compare L1", "cohort", 2),
                ("simulate --live", "cohort", 2),
                ("plant check deploy/config/minifab.toml", "cohort", 0)):
            with self.subTest(command):
                result = self.shell(f"deploy/cohort {command}")
                self.assertEqual(self.take_targets(), [target])
                self.assertEqual(result, self.shell(f"build/quick/bin/cohort {command}"))
                self.assertEqual(result[0], status, result)

    def test_part_refuses_a_command_that_needs_a_plant(self):
        for command in ("cohort-logs history compare L1", "cohort-models simulate --live", "cohort-models simulate --distribute"):
            with self.subTest(command):
                status, _, errors = self.shell(f"build/quick/bin/{command} --config deploy/config/minifab.toml")
                self.assertEqual(status, 2)
                self.assertIn("works only on files", errors)

    def test_line_reports_mistakes_before_the_long_build(self):
        status, _, errors = self.shell("deploy/line missing.xlsx")
        self.assertEqual((status, self.take_targets()), (2, []))
        self.assertIn("missing.xlsx: no such file", errors)
        (self.folder / "flow.csv").write_text("Step,Minutes\n10,30\n")
        self.assertEqual((self.shell("deploy/line flow.csv")[0], self.take_targets()), (2, ["cohort-models"]))

    def test_line_runs_own_sheets_and_starts_again(self):
        (self.folder / "our flow.csv").write_text("Step,Equipment,Minutes\n10,WB1,30\n20,TUBE2,120\n")
        self.assertIn("tools 2", self.run_line("our flow.csv"))
        self.assertEqual(self.take_targets(), ["cohort-models", "cohort-line", "cohort-console"])
        self.assertIn("already matches the sheets", self.run_line("our flow.csv"))

    def test_line_applies_changed_sheets_only_if_confirmed(self):
        sheet, file = self.folder / "flow.csv", self.folder / "build/flow.toml"
        sheet.write_text("Step,Equipment,Minutes\n10,WB1,30\n20,TUBE2,120\n")
        self.run_line("flow.csv")
        before = file.read_text()
        sheet.write_text("Step,Equipment,Minutes\n10,WB1,30\n")
        status, output, errors = self.shell("deploy/line flow.csv")
        self.assertEqual((status, file.read_text()), (2, before))
        self.assertIn("removed", output)
        self.assertIn("--yes", errors)
        self.assertIn("removed", self.run_line("flow.csv", "--yes"))
        self.assertNotEqual(file.read_text(), before)

    def test_line_starts_before_the_console_is_built(self):
        programs = self.folder / "build/quick/bin"
        programs.unlink()
        programs.mkdir()
        for name in ("cohort", "cohort-models"):
            (programs / name).symlink_to(Path(sys.argv[1]).resolve() / name)
        # The console's build ends only when the test writes to this pipe.
        os.mkfifo(self.folder / "pipe")
        (self.folder / "deploy/build").write_text('#!/bin/sh\n[ "$4" != cohort-console ] || exec cat pipe\n')
        self.run_line()
        (self.folder / "pipe").write_text("")

    def test_line_never_converts_other_sheets_into_an_existing_plant(self):
        self.run_line()
        before = (self.folder / "build/my-line.toml").read_text()
        (self.folder / "my-line.csv").write_text("Step,Equipment,Minutes\n10,WB1,30\n")
        status, _, errors = self.shell("deploy/line my-line.csv")
        self.assertEqual((status, (self.folder / "build/my-line.toml").read_text()), (2, before))
        self.assertIn("--output", errors)


if __name__ == "__main__":
    enter_own_network()
    unittest.main(argv=sys.argv[:1])
