#!/usr/bin/env python3
"""Goal: a saved chart holds the lots of a drifting tool once, despite a killed member and a restart of the service.
Method: runs the commands of docs/guide/control-charts.md on real processes. Usage: test_control_charts.py PROGRAM_FOLDER"""
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "lab"))
from process_plant import Plant, enter_own_network, plant_text, until  # noqa: E402

SITES = [1, 2, 3]
SERVICES = ["news", "operators", "alarms", "sensors", "scheduling", "processing", "transport"]
STATIONS = {"MET1": "metrology", "ETC1": "etch", "V1": "vehicle"}
SENSOR = "MET1.measured_thickness"
FAB = """
[fab]
layout.areas = ["In", "Bay", "Out"]
layout.paths = [{ between = ["In", "Bay"], minutes = 1 }, { between = ["Bay", "Out"], minutes = 1 }]
families = [
  { name = "metrology", kind = "metrology", area = "Bay" },
  { name = "etch", kind = "etcher", area = "Bay" },
  { name = "vehicle", kind = "transporter", area = "In" },
]
recipes = [
  { name = "measure", family = "metrology", minutes = 5, measures = { name = "thickness", unit = "nm", low = 395, high = 405 } },
  { name = "etch", family = "etch", minutes = 5 },
]
routes = [{ name = "main", steps = ["measure", "etch"] }]
products = [{ name = "A", route = "main", weekly_lots = 84 }]
"""


def start_plant(plant: Plant) -> None:
    text = plant_text("charts", SITES, 7461).replace("clock_factor = 1", "clock_factor = 3600")
    for service in [*SERVICES, "charts"]:
        text += f'[[services]]\nname = "{service}"\nsites = {SITES if service == "charts" else [1]}\n'
    for port, (name, family) in enumerate(STATIONS.items(), 7561):
        text += f'[[stations]]\nname = "{name}"\nfamily = "{family}"\naddress = "127.0.0.1"\nport = {port}\n'
    plant.write_plant_file(text + FAB)
    plant.start_daemons()
    plant.start_stations(STATIONS)
    plant.start_services(SERVICES, [1])
    for site in SITES:
        plant.start_services(["charts"], [site])


class ControlChartsTest(unittest.TestCase):
    def setUp(self) -> None:
        self.plant = self.enterContext(Plant(PROGRAMS, self.enterContext(tempfile.TemporaryDirectory()), SITES))
        start_plant(self.plant)
        # Keep the lots in the plant until they are checked.
        self.cohort("stations set ETC1 scheduled-down --reason test")

    def cohort(self, line: str) -> str:
        return self.plant.do(*line.split())

    def query(self, line: str) -> dict[str, Any]:
        first: dict[str, Any] = (self.plant.ask(*line.split()) or [{}])[0]
        return first

    def measure(self, lots: int, total: int) -> None:
        self.cohort(f"lots start A --count {lots}")
        until(f"{total} runs are charted", lambda: len(self.query(f"charts plot {SENSOR}").get("runs", [])) == total)

    def test_drifting_tool(self) -> None:
        self.measure(3, 3)
        self.assertIn("at least 10 usable runs and has 3", self.plant.run("charts", "save", "thickness", SENSOR)[2])
        self.measure(9, 12)
        self.assertIn("Cpk", self.cohort(f"charts plot {SENSOR} --lsl 395 --usl 405"))
        self.cohort(f"charts save thickness {SENSOR} --rules 1 --hold")

        until("the tool accepts the command to drift", lambda: self.drift() == 0)
        self.plant.stop(["charts-1"])
        self.measure(1, 13)
        until("the lot is held", lambda: self.query("charts list").get("holds") == 1)
        until("the alarm is listed", lambda: "chart.thickness.violation" in self.cohort("alarms"))
        self.assertIn("control chart thickness", self.cohort("lots show A-013"))

        self.plant.stop(["charts-2", "charts-3"])
        self.measure(1, 14)
        until("the lot waits", lambda: "control chart thickness" in self.cohort("lots why A-014"))
        self.cohort("lots waive-check A-014 --reason urgent")
        self.plant.start_services(["charts"], SITES)
        until("the missed run is checked", lambda: self.query("charts list").get("holds") == 2)
        status = self.query("charts list")
        self.assertEqual([status["checked_runs"], status["violations"], status["failed_holds"]], [2, 2, 0])
        self.assertRegex(self.cohort("charts show thickness"), "A-014 .* rule 1")
        self.assertRegex(self.cohort("charts show thickness"), "Excursion .*: A-013, A-014")
        excursion = self.query("charts show thickness")["excursions"][0]
        self.assertEqual([lot["name"] for lot in excursion["lots"]], ["A-013", "A-014"])
        self.cohort("charts remove thickness")
        self.assertIn("no saved charts", self.cohort("charts list"))

    def drift(self) -> int:
        self.plant.launch("drift", [PROGRAMS / "cohort-secs", "ask", "--port", "7561", 'S2F41 W <L <A "DRIFT"> <L>>.'])
        return self.plant.running.pop("drift").wait()


if __name__ == "__main__":
    enter_own_network()
    PROGRAMS = Path(sys.argv.pop(1)).resolve()
    unittest.main()
