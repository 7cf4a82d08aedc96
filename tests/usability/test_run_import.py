#!/usr/bin/env python3
"""Goal: a tool's log imports as runs that can be compared, exported and withdrawn, and that survive the loss of a member.
Method: runs `cohort history` against a two-site plant with generated logs. If COHORT_TEST_DATA names a folder with
metal-etch and st-wafers, also measures fault detection on those data sets.
Usage: test_run_import.py PROGRAM_FOLDER"""
import csv
import gzip
import json
import os
import shlex
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "lab"))
from process_plant import Plant, enter_own_network, plant_text, read, until  # noqa: E402

METAL_ETCH = Path(os.environ.get("COHORT_TEST_DATA", "")) / "metal-etch/machine.csv"
ST_WAFERS = Path(os.environ.get("COHORT_TEST_DATA", "")) / "st-wafers/d2-sample.csv.gz"
START = "--start 2024-03-02T08:00:00Z"
COLUMNS = f"--run-column Run --step-column Step --lot-column Lot {START}"


def tool_log(runs: int, prefix: str = "R") -> str:
    """Returns a log in which the pressure of run 7 is too high in step 2."""
    rows = (f"{prefix}{run},L{run},{1 + i // 5}.0,{500 * i},{100 + run % 3 + i + (50 if run == 7 and i >= 5 else 0)},300\n"
            for run in range(runs) for i in range(10))
    return "Run,Lot,Step,Time [ms],Pressure [Pa],Power [W]\n" + "".join(rows)


class RunImport(unittest.TestCase):
    plant: Plant

    @classmethod
    def setUpClass(cls) -> None:
        folder = cls.enterClassContext(tempfile.TemporaryDirectory())
        cls.plant = cls.enterClassContext(Plant(sys.argv[1], folder, [1, 2]))
        cls.plant.write_plant_file(plant_text("runs", [1, 2], 7463) + '[[services]]\nname = "sensors"\nsites = [1, 2]\n')
        cls.plant.start_daemons()
        cls.plant.start_services(["sensors"], [1])
        until("runs are available", lambda: cls.plant.run("history", "runs")[0] == 0)

    def history(self, command: str) -> list[Any]:
        return [json.loads(line) for line in self.plant.do("--json", "history", *shlex.split(command)).splitlines()]

    def write(self, text: str) -> str:
        Path(self.plant.path("log.csv")).write_text(text, encoding="utf-8")
        return shlex.quote(self.plant.path("log.csv"))

    def export(self, options: str) -> list[dict[str, str]]:
        self.history(f"export {shlex.quote(self.plant.path('out.csv'))} {options}")
        return list(csv.DictReader(read(self.plant.path("out.csv")).splitlines()))

    def assert_rejected(self, command: str, message: str) -> None:
        status, _, errors = self.plant.run("history", *shlex.split(command))
        self.assertIn(status, (1, 2))
        self.assertIn(message, errors)

    def test_comparison_finds_the_run_sensor_and_step(self) -> None:
        self.history(f"import {self.write(tool_log(12))} --station A {COLUMNS}")
        flagged = [run for run in self.history("compare --station A") if run["flagged"]]
        self.assertEqual([run["run"] for run in flagged], ["R7"])
        self.assertEqual([(each["sensor"], each["result"]) for each in flagged[0]["sensors"]], [("A.Pressure", "deviating"), ("A.Power", "constant")])
        self.assertEqual([flagged[0]["sensors"][0][key] for key in ("recipe_step", "feature", "value")], ["2", "mean", 158])
        self.assertTrue(flagged[0]["result"].endswith("): mean of A.Pressure in step 2"))
        self.assertEqual(self.history("compare L8 --station A")[0]["left_out"], [{"run": "R7"}])
        self.assertRegex(self.plant.do("history", "compare", "L7", "--station", "A"), r"160 │ +●")
        self.assertIn("too few baseline runs (3 usable", self.history("compare L7 --station A --baseline 'R1*'")[0]["result"])
        self.assert_rejected("compare L77 --station A", "L77")
        self.assert_rejected("compare L7 --station A --sensor A.Presure", "A.Presure")

    def test_reference_set_replaces_the_automatic_baseline(self) -> None:
        self.history(f"import {self.write(tool_log(12))} --station G {COLUMNS} --recipe etch")
        for options, message in (("--first-run R99", "no run 'R99'"), ("--last-run R3", "at least 5 runs"), ("--first-run R9 --last-run R1", "ends after"),
                                 ("--last-run R6 --exclude R7", "'R7' is not among"), ("--recipe clean", "selection has 0")):
            self.assert_rejected(f"save-reference G {options}", message)
        self.assertIn("7 runs, R1 to R8", self.plant.do("--dry-run", "history", *"save-reference G --first-run R1 --last-run R8 --exclude R7".split()))
        self.assertEqual(self.history("references"), [])
        self.history("save-reference G --first-run R1 --last-run R8 --exclude R7")
        self.assertEqual([(each["station"], each["recipe"], each["runs"]) for each in self.history("references")], [("G", "etch", 7)])
        for options, runs, has_reference in (("L11", 7, True), ("L2", 6, True), ("L11 --ignore-reference", 10, False), ("L11 --baseline 'R*'", 11, False)):
            result = self.history(f"compare --station G {options}")[0]
            self.assertEqual((result["baseline_runs"], "reference" in result), (runs, has_reference), options)
        self.assertIn("7 runs of the reference set R1 to R8", self.plant.do("history", "compare", "L7", "--station", "G"))
        self.assert_rejected("remove-reference G", "no reference set")
        self.history("remove-reference G --recipe etch")
        self.assertNotIn("reference", self.history("compare L11 --station G")[0])

    def test_exports(self) -> None:
        self.history(f"import {self.write(tool_log(2))} --station B {COLUMNS}")
        self.assertEqual([row["run"] for row in self.export("--station B --lot L1")], ["R1"] * 20)
        last = self.export("--station B --run R1 --wide")[-1]
        self.assertEqual([last[key] for key in ("lot", "recipe_step", "seconds", "B.Pressure [Pa]", "B.Power [W]")], ["L1", "2", "4.5", "110", "300"])
        step = self.export("B.Pressure --station B --run R1 --statistics")[-1]
        self.assertEqual([float(step[key]) for key in ("recipe_step", "mean", "minimum", "maximum", "deviation")], [2, 108, 106, 110, 2.5 ** 0.5])

    def test_import_can_be_repeated_and_withdrawn(self) -> None:
        command = f"import {self.write(tool_log(3))} --station C {COLUMNS}"
        number = self.history(command)[0]["import"]
        self.assertEqual(self.history(command)[0]["new_runs"], 0)
        self.assert_rejected(command + " --recipe other", "already exists")
        self.history(f"withdraw --import {number} --reason test")
        until("the runs are gone", lambda: self.plant.run("history", "runs", "--station", "C")[0] == 1)
        self.history(command + " --recipe other")
        self.assertEqual([run["recipe"] for run in self.history("runs --station C")], ["other"] * 3)
        self.assert_rejected(f"import {self.write(tool_log(3, 'X'))} --station C {COLUMNS}", "another --start")

    def test_timestamps_and_repeated_steps(self) -> None:
        log = "Time,Run,Step,P\n" + "".join(f"2024-03-02T08:00:0{second}Z,r,{step},{value}\n" for value, (second, step) in enumerate(zip("0122", "abaa")))
        self.history(f"import {self.write(log)} --station D --run-column Run --step-column Step")
        self.assertEqual([(row.get("recipe_step"), row["readings"], "deviation" in row) for row in self.history("runs --station D --statistics")],
                         [(None, 4, True), ("a", 1, False), ("b", 1, False), ("a #2", 2, True)])

    def test_invalid_logs_store_nothing(self) -> None:
        for rows, options, message in (("r,0,a,1", "", "--start"), ("r,-1,a,1", START, "log.csv:2:B"), (",0,a,1", START, "name is missing"),
                                       ("r,0,a,1\nr,1,b,1", START, "'b' here"), ("r" * 65 + ",0,a,1", START, "64 bytes"),
                                       ("r,0,a,1", START + " --step-column Stp", "no column 'Stp'"), ("r,2024-03-02T08:00:00Z,a,1", START, "omit --start")):
            with self.subTest(rows=rows):
                path = self.write(f"Run,Time,Recipe,P\n{rows}\n")
                self.assert_rejected(f"import {path} --station E --run-column Run --recipe-column Recipe {options}", message)
        self.assertEqual(self.history("list --station E"), [])

    def test_joining_member_copies_the_runs(self) -> None:
        self.history(f"import {self.write(tool_log(250))} --station F {COLUMNS}")
        runs = self.history("runs --last 10000")
        self.plant.start_services(["sensors"], [2])
        until("site 2 has caught up", lambda: "is in sync" in read(self.plant.site_path(2, "log", "sensors.log")))
        self.plant.stop(["sensors-1"])
        self.assertEqual(until("site 2 replies", lambda: self.plant.ask("history", "runs", "--last", "10000")), runs)

    def assert_detection(self, runs: list[Any], good_label: str, min_found: int, max_false: int) -> None:
        faulty = [run["flagged"] for run in runs if run["label"] != good_label]
        normal = [run["flagged"] for run in runs if run["label"] == good_label]
        print(f"flagged: {sum(faulty)} of {len(faulty)} faulty runs, {sum(normal)} of {len(normal)} normal runs")
        self.assertGreaterEqual(sum(faulty), min_found)
        self.assertLessEqual(sum(normal), max_false)

    @unittest.skipUnless(METAL_ETCH.is_file(), "set COHORT_TEST_DATA to a folder with metal-etch (tests/README.md)")
    def test_metal_etch_faults(self) -> None:
        # The file lists the faulty runs last. Run numbers give the order of processing.
        header, *rows = read(str(METAL_ETCH)).splitlines()
        path = self.write("\n".join([header, *sorted(rows, key=lambda row: row.split(",")[1])]) + "\n")
        self.history(f"import {path} --station LAM --run-column Run_Name --step-column 'Step Number' --label-column Fault_Name "
                     f"--ignore-columns Time_Step {START}")
        self.assert_detection(self.history("compare --station LAM --last 124"), "Normal", 15, 5)
        runs = [run for group in (29, 31, 33) for run in self.history(f"compare --run '{group}*' --baseline '{group}*' --baseline-label Normal")]
        self.assert_detection(runs, "Normal", 15, 5)

    @unittest.skipUnless(ST_WAFERS.is_file(), "set COHORT_TEST_DATA to a folder with st-wafers (tests/README.md)")
    def test_st_wafer_faults(self) -> None:
        path = self.write(gzip.decompress(ST_WAFERS.read_bytes()).decode().replace("duration_ms", "Time [min]", 1))
        self.history(f"import {path} --station ST --run-column MaterialID --step-column StepID --label-column target --ignore-columns is_test {START}")
        self.assert_detection(self.history("compare --station ST --last 120"), "0", 11, 18)
        self.assert_detection(self.history("compare --station ST --last 120 --baseline-label 0"), "0", 11, 12)


if __name__ == "__main__":
    enter_own_network()
    unittest.main(argv=sys.argv[:1], verbosity=2)
