#!/usr/bin/env python3
"""Goal: commands never destroy a file, and never drop readings, results or options without saying so.
Method: runs the real programs on a one-site plant. Usage: test_silent_loss.py PROGRAM_FOLDER [TEST...]"""
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "lab"))
from process_plant import Plant, enter_own_network, until  # noqa: E402

RANGE = "--from 2026-03-02T07:00:00Z --to 2026-03-02T09:00:00Z"


class SilentLossTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.plant = cls.enterClassContext(Plant(PROGRAMS, str(cls.folder), [1]))
        cls.file = cls.folder / "plant.toml"
        cls.plant.do("plant", "new", str(cls.file))
        cls.file.write_text(cls.file.read_text().replace('"plant-data"', '"data"'))
        cls.plant.start_daemons()
        cls.plant.start_services(["news", "operators", "alarms", "sensors"], [1])
        until("the sensor store responds", lambda: cls.plant.run("history", "list")[0] == 0)

    def cohort(self, line: str, status: int = 0) -> str:
        result = subprocess.run([Path(PROGRAMS, "cohort"), "--config", self.file, *line.split()], cwd=self.folder, env=self.plant.environment,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=60)
        self.assertEqual(result.returncode, status, result.stdout)
        return result.stdout

    def test_failed_export_keeps_the_existing_file(self) -> None:
        (self.folder / "old.csv").write_text("old")
        self.cohort("history export old.csv No.such", 1)
        self.assertEqual((self.folder / "old.csv").read_text(), "old")

    def test_plant_file_is_not_overwritten(self) -> None:
        (self.folder / "link.csv").symlink_to(self.file)
        for line in ("record export ./plant.toml", "history export link.csv", "recipes upload Etcher1 etch-oxide --file plant.toml"):
            self.assertIn("would overwrite the input file", self.cohort(line, 2))

    def test_strict_refuses_before_changing_the_plant(self) -> None:
        line = "history sensors add Lab.pH --station Lab --quantity pH --reason new --expect x"
        self.assertIn("treats warnings as errors", self.cohort(line + " --strict", 2))
        self.assertNotIn("Lab.pH", self.cohort("history list"))
        self.assertIn("warning: --expect has no effect", self.cohort(line))
        self.assertIn("Lab.pH", self.cohort("history list"))

    def test_plant_check_rejects_readings_that_cannot_be_stored(self) -> None:
        (self.folder / "other.toml").write_text(self.file.read_text().replace('name = "Etcher1"', 'name = "Etcher1"\nprofile = "tool.toml"'))
        for name, unit, error in (("s", "u" * 16, ""), ("s", "u" * 17, "unit is 17 bytes"), ("s" * 57, "Pa", "name is 65 bytes")):
            (self.folder / "tool.toml").write_text(f'[[readings]]\nvariable = 1\nsensor = "{name}"\nunit = "{unit}"\n')
            self.assertIn(error or "no errors", self.cohort("plant check other.toml", 2 if error else 0))

    def test_full_store_answers_completely_raises_an_alarm_and_recovers(self) -> None:
        names = [f"Rig.c{i}" for i in range(16384 - len(self.cohort("--json history list").splitlines()))]
        for first in range(0, len(names), 1024):
            rows = "".join(f"{name},2026-03-02T08:00:00Z,-1.5,V,Rig,+5V\n" for name in names[first:first + 1024])
            (self.folder / "rig.csv").write_text("sensor,time,value,unit,station,quantity\n" + rows)
            self.cohort("history import rig.csv")
        self.assertEqual(self.cohort(f"history aggregate {' '.join(names[:130])} {RANGE}").count("Rig.c"), 130)
        self.assertIn("the maximum is 64", self.cohort(f"history interval {' '.join(names[:65])} {RANGE}", 1))
        self.assertIn("the first 1 of 2 readings", self.cohort(f"history interval Rig.c0 Rig.c1 --limit 1 {RANGE}"))
        for option, cell, guarded in (("", ",'+5V", 1), ("--raw", ",+5V", 0)):
            export = f"history export out.csv Rig.c0 {RANGE} {option}"
            self.assertEqual(self.cohort(f"--strict {export}").count("apostrophe to 1 cell "), guarded)
            self.assertRegex(self.cohort(f"--json {export}"), rf'"guarded_cells": ?{guarded}\b')
            self.assertIn(cell, (self.folder / "out.csv").read_text())

        self.plant.start_stations(["Furnace1"])
        until("the alarm is raised", lambda: "station.Furnace1.readings" in self.plant.run("alarms")[1])
        self.cohort("history withdraw --import 1 --reason wrong")
        until("the furnace is recorded", lambda: "Furnace1.temperature" in self.cohort("history list"))
        self.assertEqual(set(self.cohort("history list").split()) & set(names), set(names[1024:]))


if __name__ == "__main__":
    enter_own_network()
    PROGRAMS = str(Path(sys.argv.pop(1)).resolve())
    unittest.main()
