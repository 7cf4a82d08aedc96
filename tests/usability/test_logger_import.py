#!/usr/bin/env python3
"""Goal: logger files import as they are and export with the same values, and a rejected import stores nothing.
Method: runs `cohort history` against a one-site plant, with small files in the styles of HOBO and Campbell loggers.
Usage: test_logger_import.py PROGRAM_FOLDER"""
import csv
import json
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "lab"))
from process_plant import Plant, enter_own_network, plant_text  # noqa: E402

HOBO = '''"Plot Title: Bay 4"
"#","Date Time, GMT+01:00","Temp, °C (LGR S/N: 7, SEN S/N: 7)","RH, %()","Stopped (LGR S/N: 7)"
1,03/12/24 12:30:00 AM,21.125,40.5,
2,03/13/24 12:30:00 PM,21.250,41.5,
3,03/13/24 12:30:07 PM,,,Logged
'''
TOA5 = '''"TOA5","Subfab","CR1000"
"TIMESTAMP","TC(1)","TC_TMx","pH"
"TS","Deg C","Deg C",""
"","Max","TMx","Smp"
"2024-{month}-13 09:00:00",22.5,"2024-{month}-13 08:15:00",6.75
'''


class LoggerImport(unittest.TestCase):
    plant: Plant

    @classmethod
    def setUpClass(cls) -> None:
        folder = cls.enterClassContext(tempfile.TemporaryDirectory())
        cls.plant = cls.enterClassContext(Plant(sys.argv[1], folder, [1]))
        cls.plant.write_plant_file(plant_text("import", [1], 7461) + '[[services]]\nname = "sensors"\nsites = [1]\n')
        cls.plant.start_daemons()
        cls.plant.start_services(["sensors"], [1])
        cls.plant.do("history", "list")

    def write(self, name: str, text: str, encoding: str = "utf-8") -> str:
        Path(self.plant.path(name)).write_text(text, encoding=encoding)
        return self.plant.path(name)

    def exported(self, station: str) -> set[str]:
        path = self.plant.path("export.csv")
        self.plant.do("history", "export", path, "--from", "2024-01-01T00:00:00Z")
        with open(path, encoding="utf-8", newline="") as file:
            return {f"{row['time'][5:16]} {row['quantity']}={row['value']}{row['unit']}" for row in csv.DictReader(file)
                    if row["station"] == station and row["quality"] == "good"}

    def test_hobo_file_needs_only_a_station(self) -> None:
        file = self.write("hobo.csv", HOBO, "latin-1")
        status, output, report = self.plant.run("--json", "--strict", "history", "import", file, "--station", "Bay")
        self.assertEqual(status, 0, report)
        self.assertEqual(json.loads(output)["readings"], 6)
        self.assertIn("E 'Stopped (LGR S/N: 7)': not used", report)
        self.assertEqual(self.exported("Bay"), {"03-11T23:30 Temp=21.125°C", "03-11T23:30 RH=40.5%", "03-13T11:30 Temp=21.25°C", "03-13T11:30 RH=41.5%"})

    def test_several_files_form_one_import(self) -> None:
        files = [self.write(month + ".dat", TOA5.format(month=month)) for month in ("03", "04")]
        output = self.plant.do("history", "import", *files, "--station", "Subfab", "--zone", "Europe/Berlin")
        self.assertIn("4 readings imported", output)
        self.assertEqual(self.exported("Subfab"), {"03-13T08:00 TC(1)=22.5°C", "03-13T08:00 pH=6.75", "04-13T07:00 TC(1)=22.5°C", "04-13T07:00 pH=6.75"})

    def test_option_without_effect_is_a_warning(self) -> None:
        file = self.write("long.csv", "sensor,time,value,station,quantity\nx,2024-03-13T08:00Z,1,Strict,x\n")
        for options in ("--zone Z", "--decimal comma", "--date-order dmy", "--sheet A", "--repeated-hour first", "--station A", "--columns x --station A"):
            with self.subTest(options):
                status, _, report = self.plant.run("history", "import", file, *options.split(), "--dry-run")
                self.assertEqual(status, 0, report)
                self.assertIn(f"warning: {options.split()[0]} has no effect", report)
                self.assertEqual(self.plant.run("--strict", "history", "import", file, *options.split())[0], 2)
        self.assertEqual(self.exported("Strict"), set())

    def test_saved_layout_reads_the_next_log_without_warnings(self) -> None:
        log = "Var;Stamp;X\n" + "".join(f"{tag};DAY/03/2024 08:0{minute};{minute},5\n" for minute, tag in enumerate("abab"))
        layout = self.plant.path("layout.toml")
        first = ("history", "import", self.write("first.csv", log.replace("DAY", "13")), "--station", "Scada", "--zone", "Z", "--dry-run")
        self.assertEqual(self.plant.run("--strict", *first)[0], 2)
        self.assertEqual(self.plant.run(*first, "--save-layout", first[2])[0], 2)
        self.plant.do(*first, "--save-layout", layout)
        self.plant.do("--strict", "history", "import", "--layout", layout, "--time-column", "B", self.write("next.csv", log.replace("DAY", "04")))
        self.assertEqual(self.exported("Scada"), {f"03-04T08:0{minute} X={minute}.5" for minute in range(4)})
        self.assertIn("Scada.b.X", self.plant.do("history", "list"))

    def test_one_bad_file_rejects_the_whole_import(self) -> None:
        good = self.write("good.csv", "time,a\n2024-03-13T08:00Z,1\n")
        cases = {"no room": "time," + ",".join(map(str, range(1100))) + "\n2024-03-13T08:00Z" + ",1" * 1100,
                 "maximum is 16": "time,b [standard litres per minute]\n2024-03-13T08:00Z,1",
                 "1 line is invalid": 'time,b,c\n2024-03-13T08:00Z,"1,200","1,300"'}
        for message, text in cases.items():
            for mode in (["--dry-run"], []):
                status, _, report = self.plant.run("history", "import", good, self.write("bad.csv", text), "--station", "Rig", *mode)
                self.assertEqual(status, 1, message)
                self.assertIn(message, report)
        self.assertEqual(self.exported("Rig"), set())


if __name__ == "__main__":
    enter_own_network()
    unittest.main(argv=sys.argv[:1])
