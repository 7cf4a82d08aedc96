#!/usr/bin/env python3
"""Goal: a line on one machine notices every loss, survives a wrong clock, and backs itself up.
Method: follows docs/guide/one-machine.md on real processes. Usage: test_one_machine.py PROGRAM_FOLDER [TEST...]"""
import json
import os
import pty
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "lab"))
from one_machine import EXAMPLE, OneMachine  # noqa: E402
from process_plant import enter_own_network, until  # noqa: E402

PROJECT = Path(__file__).resolve().parents[2]
REPORTS = ("lots trace --station WET-1", "lots traveler L1 --html t.html", "report", "shift --from 1h", "audit export", "record export r.jsonl --from 1h",
           "history export h.csv", "lots show L1", "audit verify")


class OneMachineTest(unittest.TestCase):
    def setUp(self) -> None:
        self.plant = self.enterContext(OneMachine(PROGRAMS, self.enterContext(tempfile.TemporaryDirectory())))
        self.plant.use_false_clock()
        self.backups = Path(self.plant.path("backups"))
        self.start()
        self.plant.must("lots start Diode --lot L1 --wafers 2 --due-in 30d")
        self.plant.process("L1", "10")

    def start(self) -> None:
        self.assertTrue(self.plant.boot(), self.plant.output)

    def restart(self) -> None:
        self.plant.shut_down()
        self.start()

    def generations(self) -> list[int]:
        return sorted(int(path.name[:4]) for path in self.backups.glob("0*"))

    def test_lost_period_is_named_until_it_is_closed(self) -> None:
        plant = self.plant
        plant.must("lots start Diode --lot OLD")
        plant.must("lots cancel OLD --reason unused")
        self.assertIn("same disk", plant.must("plant backup"))
        plant.process("L1", "20")
        plant.must("lots start Diode --lot NEW")
        self.assertRegex(plant.must("plant restore", 1), "^[^\n]*still running")
        plant.shut_down()
        self.assertIn("restoring the backup of 20", plant.must("plant restore"))
        self.start()
        self.assertIn("cohort plant resume", plant.output)
        text = plant.await_alarm("plant.lost-period-1")
        self.assertRegex(text, r"entries from 20.* UTC to 20.* UTC may be missing")
        for line in REPORTS:
            with self.subTest(line):
                self.assertIn(text, plant.must(line))
                self.assertIn(text, plant.must(f"--strict {line}", 1))
        self.assertIn("INCOMPLETE", Path(plant.path("t.html")).read_text())
        plant.must("--strict lots traveler OLD --html old.html")
        plant.must("--strict lots trace --station WET-1 --to 1h")
        plant.must("--strict history export h.csv --from 2h --to 1h")
        self.assertIn("paused", plant.must("plant close-period 1 --reason early", 1))
        plant.must("plant resume --reason checked")
        plant.process("L1", "20")
        self.assertIn(text, plant.must("lots trace --material R-LOST", 1))
        paper_time = "{}T{}Z".format(*re.findall(r"([\d-]+) ([\d:]+) UTC", text)[1])
        plant.must("lots start Diode --lot NEW")
        self.assertIn("before the lot's previous entry", plant.must("lots track-in NEW --station WET-1 --op 10 --at 2020-01-01T00:00:00Z --reason paper", 1))
        plant.must(f"lots track-in NEW --station WET-1 --op 10 --at {paper_time} --reason paper")
        plant.must(f"lots track-out NEW --op 10 --at {paper_time} --reason paper")
        self.restart()
        self.assertIn(text, plant.output)
        plant.must("plant close-period 1 --reason entered")
        plant.must("plant close-period 1 --reason again", 1)
        for line in REPORTS:
            self.assertNotIn("may be missing, because", plant.must(line))
        until("the alarm clears", lambda: "plant.lost-period-1" not in plant.active_alarms())
        self.assertRegex(plant.must("plant lost-periods"), r"1 +restore .* entered")
        plant.must("audit verify")

    def test_unusable_store_is_refused_until_the_loss_is_accepted(self) -> None:
        plant = self.plant
        plant.must("plant backup")
        plant.shut_down()
        self.assertIn("is usable", plant.must("plant accept-loss --yes", 1))
        os.truncate(plant.site / "cohortd.db", 0)
        for _ in range(2):
            self.assertFalse(plant.boot())
            self.assertRegex(plant.output, r"(?s)is empty.*from 20.* to 20.*plant restore.*plant accept-loss")
        self.assertIn("unusable", plant.must("plant backup", 1))
        plant.must("plant accept-loss", 2)
        plant.must("plant accept-loss --yes")
        self.start()
        self.assertIn("data was lost", plant.await_alarm("plant.lost-period-1"))
        plant.write_plant_file(EXAMPLE.replace("interval_hours", "keep = 2\ninterval_hours"))
        for _ in range(3):
            self.assertIn("records that the plant no longer has", plant.must("plant backup"))
        self.assertEqual(self.generations(), [1, 3, 4])
        plant.shut_down()
        self.assertIn("0001-", plant.must("plant restore", 1))
        plant.must(f"plant restore {next(self.backups.glob('0001-*'))}")
        self.start()
        self.assertEqual(plant.lot("L1")["step"], 2)

    def test_hosts_script_keeps_a_backup_that_knows_more(self) -> None:
        def back_up() -> int:
            return subprocess.run([PROJECT / "deploy/hosts", "--local", self.plant.file, "backup", self.backups], check=False).returncode

        self.assertEqual((back_up(), back_up()), (0, 0))
        manifest = (self.backups / "backup.json").read_bytes()
        self.plant.shut_down()
        self.plant.must("plant reset --yes")
        self.start()
        self.assertEqual(back_up(), 1)
        self.assertEqual((self.backups / "backup.json").read_bytes(), manifest)

    def test_missing_folder_is_refused_only_with_the_edition(self) -> None:
        plant = self.plant
        plant.shut_down()
        shutil.rmtree(plant.path("data"))
        self.assertFalse(plant.boot())
        self.assertIn("disk is mounted", plant.output)
        plant.must("plant reset --yes")
        self.start()
        self.assertIn("no lost periods", plant.must("plant lost-periods"))
        plant.shut_down()
        shutil.rmtree(plant.path("data"))
        plant.write_plant_file(EXAMPLE.replace("edition = 2027\n", ""))
        self.start()
        self.assertIn("data folder was missing", plant.await_alarm("plant.lost-period-1"))
        plant.must("lots start Diode --lot L1")
        plant.process("L1", "10")
        plant.must("--strict lots trace --station WET-1")

    def answer(self, line: str, typed: str) -> tuple[int, str]:
        """Runs cohort at a terminal, with standard output redirected. Returns its status and what the terminal shows."""
        master, device = pty.openpty()
        with open(master, "r+b", buffering=0) as terminal, open(device, "rb") as user:
            terminal.write(typed.encode())
            done = subprocess.run([self.plant.cohort, "--config", self.plant.file, *line.split()],
                                  stdin=user, stdout=subprocess.DEVNULL, stderr=user, timeout=60, check=False)
            os.set_blocking(master, False)
            return done.returncode, (terminal.read(65536) or b"").decode()

    def test_restore_and_reset_ask_at_a_terminal(self) -> None:
        self.plant.must("plant backup")
        self.plant.shut_down()
        for line, typed in (("plant reset", "\x04"), ("plant reset", "y\n"), ("plant restore", "\x04"), ("plant restore", "no\n")):
            with self.subTest(line=line, typed=typed):
                status, shown = self.answer(line, typed)
                self.assertRegex(shown, '(?s)Type yes to continue: .*no change was made, because the answer was not "yes"')
                self.assertEqual((status, list(Path(self.plant.path()).rglob("*.before*"))), (1, []))
        status, shown = self.answer("plant restore", "YES\n")
        self.assertEqual((status, "all later entries are lost" in shown), (0, True), shown)
        self.assertEqual(self.answer("plant restore --yes", "no\n")[0], 0)
        self.plant.write_plant_file(EXAMPLE.replace("edition = 2027\n", ""))
        self.assertNotIn("Type yes", self.answer("plant restore", "no\n")[1])

    def test_backup_restores_on_an_empty_machine(self) -> None:
        self.plant.must("plant backup")
        self.plant.shut_down()
        self.plant = self.enterContext(OneMachine(PROGRAMS, self.enterContext(tempfile.TemporaryDirectory())))
        os.unlink(self.plant.file)
        self.assertIn("Type yes", self.answer(f"plant restore {self.backups}", "no\n")[1])
        self.assertFalse(os.path.exists(self.plant.file))
        subprocess.run([self.plant.cohort, "plant", "restore", self.backups], cwd=self.plant.path(), stdin=subprocess.DEVNULL, check=True)
        self.start()
        self.assertEqual(self.plant.lot("L1")["step"], 2)
        self.plant.await_alarm("plant.lost-period-1")

    def test_backups_run_unattended_and_a_failure_raises_an_alarm(self) -> None:
        plant = self.plant
        plant.set_clock(1)
        until("the first backup is made", lambda: self.generations() == [1] and (plant.site / "last-backup").exists())
        self.backups.rename(plant.path("unmounted"))
        plant.set_clock(2.5)
        self.assertRegex(plant.await_alarm("site.1.backup"), r"last good one is 3[56] h old")
        Path(plant.path("unmounted")).rename(self.backups)
        plant.set_clock(3)
        until("the next backup is made", lambda: self.generations() == [1, 2])
        until("the alarm clears", lambda: "site.1.backup" not in plant.active_alarms())

    def test_plant_waits_for_a_clock_that_is_behind(self) -> None:
        plant = self.plant
        due = plant.lot("L1")["due_utc"][:16]
        plant.shut_down()
        plant.set_clock(-27 * 365)
        self.assertTrue(plant.boot("cohort plant confirm-clock"), plant.output)
        self.assertIn("the last entry is dated", plant.must("lots start Diode", 3))
        plant.set_clock(0)
        until("the plant is ready", lambda: "is ready" in plant.output)
        self.assertEqual(plant.lot("L1")["due_utc"][:16], due)
        self.assertIn("no lost periods", plant.must("plant lost-periods"))
        plant.must("plant confirm-clock --reason needless", 1)

    def test_plant_recovers_from_a_clock_that_was_ahead(self) -> None:
        plant = self.plant
        due = plant.lot("L1")["due_utc"][:16]
        plant.must("lots start Diode --lot L2")
        plant.shut_down()
        plant.set_clock(10 * 365)
        self.start()
        plant.process("L2", "10")
        plant.shut_down()
        plant.set_clock(0)
        self.assertTrue(plant.boot("cohort plant confirm-clock"), plant.output)
        plant.must("plant confirm-clock --reason checked")
        until("the plant is ready", lambda: "is ready" in plant.output)
        self.assertEqual(plant.lot("L1")["due_utc"][:16], due)
        self.assertIn("clock was set back", plant.await_alarm("plant.lost-period-1"))
        plant.must("plant close-period 1 --reason checked")
        self.assertIn("L2", plant.must("--strict lots trace --station WET-1 --from 1h --to now"))
        self.restart()

    def test_only_apply_changes_the_model(self) -> None:
        draft = EXAMPLE.replace("minutes = 180", "minutes = 18")
        self.plant.write_plant_file(draft)
        self.restart()
        self.assertIn("not in effect", self.plant.output)
        self.plant.await_alarm("plant.file")
        self.assertIn("OXIDE-100", self.plant.must("plant apply --yes"))
        self.plant.write_plant_file(EXAMPLE.replace("[fab]\n", "[fab]\nrequire_apply = false\n"))
        self.restart()
        self.assertIn("none", self.plant.must("plant apply --dry-run"))

    def test_idle_line_commits_nothing(self) -> None:
        def state() -> tuple[int, str]:
            return json.loads(self.plant.must("--json lots list"))["plant_time_ms"], (self.plant.site / "cohortd.mark").read_text()

        def is_quiet() -> bool:
            time_ms, mark = state()
            until("three seconds have passed", lambda: state()[0] > time_ms + 3000, interval_s=0.5)
            return state()[1] == mark

        until("the plant is quiet", is_quiet)
        self.plant.shut_down(signal.SIGKILL)
        self.start()
        self.assertEqual(self.plant.lot("L1")["step"], 2)


if __name__ == "__main__":
    PROGRAMS = os.path.abspath(sys.argv[1])
    enter_own_network()
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
