#!/usr/bin/env python3
"""Goal: a plant that runs in real time shows and accepts dates in its time zone, and keeps them across a restart.
Method: runs the commands of docs/guide/command-line.md on real processes. Usage: test_dates.py PROGRAM_FOLDER"""
import datetime
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "lab"))
from process_plant import Plant, enter_own_network, plant_text, until  # noqa: E402

SERVICES = ["news", "operators", "recorder", "scheduling"]
TAIPEI = datetime.timezone(datetime.timedelta(hours=8))
FAB = """
[[stations]]
name = "ETC1"
family = "etch"
address = "127.0.0.1"
port = 7561
[[stations]]
name = "V1"
family = "vehicle"
address = "127.0.0.1"
port = 7562
[fab]
layout.areas = ["In", "Bay", "Out"]
layout.paths = [{ between = ["In", "Bay"], minutes = 1 }, { between = ["Bay", "Out"], minutes = 1 }]
families = [{ name = "etch", kind = "etcher", area = "Bay" }, { name = "vehicle", kind = "transporter", area = "In" }]
recipes = [{ name = "etch", family = "etch", minutes = 5 }]
routes = [{ name = "main", steps = ["etch"] }]
products = [{ name = "A", route = "main", weekly_lots = 84 }]
"""


def day(offset: int) -> str:
    return str(datetime.datetime.now(TAIPEI).date() + datetime.timedelta(days=offset))


class DatesTest(unittest.TestCase):
    def setUp(self) -> None:
        self.plant = self.enterContext(Plant(PROGRAMS, self.enterContext(tempfile.TemporaryDirectory()), [1]))

    def configure(self, zone: str, factor: int = 1) -> None:
        text = plant_text("dates", [1], 7461).replace("clock_factor = 1", f'clock_factor = {factor}\ntime_zone = "{zone}"')
        self.plant.write_plant_file(text + "".join(f'[[services]]\nname = "{name}"\nsites = [1]\n' for name in SERVICES) + FAB)

    def start(self) -> None:
        self.plant.start_daemons()
        self.plant.start_services(SERVICES, [1])
        until("scheduling is open", lambda: self.plant.ask("lots"))

    def lot(self) -> dict[str, Any]:
        first: dict[str, Any] = (self.plant.ask("lots", "show", "L") or [{}])[0]
        return first

    def assert_fails(self, status: int, message: str, *words: str) -> None:
        actual, _, errors = self.plant.run(*words)
        self.assertIn(message, errors)
        self.assertEqual(actual, status)

    def test_real_time_plant(self) -> None:
        self.configure("Asia/Taipei")
        self.start()
        due, later = day(10), day(20)
        until("the plant is at its newest level", lambda: self.plant.run("lots", "start", "A", "--lot", "L", "--due", due)[0] == 0)
        self.assertEqual(self.lot()["due_utc"], f"{due}T15:59:59Z")
        started = datetime.datetime.fromisoformat(self.lot()["released_utc"])
        self.assertLess(abs(datetime.datetime.now(datetime.UTC) - started), datetime.timedelta(minutes=5))
        self.assertIn(f"{due} 23:59:59 +08:00", self.plant.do("lots"))

        self.plant.do("lots", "expedite", "L", "--due", f"{later} 17:00")
        self.plant.do("lots", "hold", "L", "--reason", "test")
        for command in ["lots", "lots show L", "lots why L", "lots eta", "stations", "stations show ETC1",
                        "report", "audit", "news", "record", "record at now", f"shift --from {day(-1)} --to {day(0)}"]:
            with self.subTest(command):
                output = self.plant.do(*command.split())
                self.assertIn("+08:00", output)
                self.assertNotRegex(output, r"\d d \d\d:\d\d|due_ms|due \d+ ms")
        self.assert_fails(2, "is not a valid time", "lots", "expedite", "L", "--due", "03/04/2027")
        self.assert_fails(1, "within the next year", "lots", "expedite", "L", "--due", day(-2))
        self.assert_fails(1, "not both", "lots", "expedite", "L", "--due", due, "--due-in", "4")

        self.plant.stop()
        self.configure("UTC")
        self.start()
        self.assertIn(f"{later} 09:00:00 UTC", self.plant.do("lots"))

    def test_fast_plant(self) -> None:
        self.configure("Asia/Taipei", factor=60)
        self.start()
        self.assert_fails(1, "runs in real time", "lots", "start", "A", "--due", day(10))
        self.plant.do("lots", "start", "A", "--lot", "L")
        self.assertIn("plant time 0 d ", self.plant.do("lots"))
        self.assertNotIn("due_utc", self.lot())

    def test_unknown_zone(self) -> None:
        self.configure("Asia/Taipeh")
        self.assert_fails(2, "key 'plant.time_zone': 'Asia/Taipeh' is not a known time zone", "plant", "check")
        self.start()
        self.assert_fails(0, "dates are in UTC", "lots")


if __name__ == "__main__":
    enter_own_network()
    PROGRAMS = Path(sys.argv.pop(1)).resolve()
    unittest.main()
