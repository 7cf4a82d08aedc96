#!/usr/bin/env python3
"""Goal: existing WIP enters a new plant with its IDs and queue times, and every query and printed page uses those IDs.
Method: follows docs/guide/travelers.md on real processes. Usage: test_wip_import.py PROGRAM_FOLDER [TEST...]"""
import datetime
import signal
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "lab"))
from process_plant import TIMEOUT_S, Plant, enter_own_network, read, until  # noqa: E402

EXAMPLE = (Path(__file__).resolve().parents[2] / "deploy/config/manual-line.toml").read_text().replace("manual-line-data", "data")
HOUR_MS = 3_600_000


class WipImportTest(unittest.TestCase):
    def setUp(self) -> None:
        self.plant = self.enterContext(Plant(PROGRAMS, self.enterContext(tempfile.TemporaryDirectory()), [1]))
        self.plant.write_plant_file(EXAMPLE)
        self.start()
        three_hours_ago = datetime.datetime.now(datetime.UTC) - datetime.timedelta(hours=3)
        self.sheet = Path(self.plant.path("wip.csv"))
        self.sheet.write_text("Lot,Product,Next op,Box,Slots,Wafer IDs,Hours since last op,Last op date\n"
                              f'A,Diode,20,BOX-1,"1-2, 6",K1 K2 K6,,{three_hours_ago:%Y-%m-%dT%H:%MZ}\n'
                              "B,Diode,20,BOX-2,1-3,,5,\n")

    def start(self) -> None:
        before = read(self.plant.path("run.out")).count("is ready")
        self.plant.start("run", "cohort", "plant", "run")
        until("the plant is ready", lambda: read(self.plant.path("run.out")).count("is ready") > before)

    def do(self, line: str, status: int = 0) -> str:
        actual, output, errors = self.plant.run(*line.split())
        self.assertEqual(actual, status, f"{line}: {output}{errors}")
        return output + errors

    def lot(self, name: str) -> dict[str, Any]:
        first: dict[str, Any] = (self.plant.ask("lots", "show", name) or [{}])[0]
        return first

    def test_import_is_previewed_confirmed_and_repeatable(self) -> None:
        self.assertRegex(self.do(f"--dry-run lots import {self.sheet}"), r"(?s)A: .*must start op 20 by 2.*B: .*ON HOLD.*'Slots': slots")
        self.assertIn("--yes", self.do(f"lots import {self.sheet}", 2))
        self.assertEqual(self.lot("A"), {})
        self.assertIn("imported: 2 lots", self.do(f"lots import {self.sheet} --yes"))
        lot = self.lot("A")
        self.assertAlmostEqual(lot["deadline_ms"] - lot["plant_time_ms"], HOUR_MS, delta=HOUR_MS / 10)

        run = self.plant.running.pop("run")
        run.send_signal(signal.SIGTERM)
        run.wait(TIMEOUT_S)
        self.start()
        self.assertEqual(self.lot("A")["deadline_ms"], lot["deadline_ms"])
        self.assertIn("imported: 0 lots", self.do(f"lots import {self.sheet} --yes"))
        self.sheet.write_text(self.sheet.read_text().replace("BOX-2", "BOX-3") + "C,Diode,10,,1,,,\n")
        self.assertIn("lot 'B'", self.do(f"lots import {self.sheet} --yes", 1))
        self.assertEqual(self.lot("C"), {})

    def test_ids_appear_everywhere(self) -> None:
        self.do(f"lots import {self.sheet} --yes")
        self.do("lots track-in A --station FURNACE-1 --op 20")
        self.do("lots track-out A --op 20 --value thickness@6=99,100,101,102,103.25")
        self.do("lots split A --slots 6 --child A-1 --reason test")
        self.do("lots label A-1 --box BOX-9 --wafer-id 6=K6b")
        self.assertEqual((self.lot("K6b")["lot"], self.lot("BOX-9")["carrier"]), ("A-1", "BOX-9"))
        self.assertEqual(self.lot("A")["history"][0]["quantities"][0]["values"][0]["wafer"], "K6b")
        self.assertRegex(self.do("lots trace --station FURNACE-1"), r"K6b +A-1 +6 +BOX-9")
        self.do("lots start Diode --lot N --wafers 1 --box BOX-9", 1)
        self.do("lots start Diode --lot N --wafers 1 --box BOX-10 --wafer-id 1=N1")
        self.assertEqual(self.lot("N1")["box"], "BOX-10")

        page = self.plant.path("page.html")
        self.do(f"lots traveler BOX-9 --html {page}")
        self.assertRegex(read(page), r"(?s)<b>A-1</b>.*<b>BOX-9</b>.*K6b.*imported at op 20.*103\.25.*Spin at 3000 rpm")
        self.do("lots edit-route A-1 replace --op 30 --recipe COAT --variant SLOW --instructions Half-speed --reason trial")
        self.do(f"lots traveler A-1 --html {page}")
        self.assertIn("Half-speed", read(page))
        self.do(f"lots traveler A --html {page}")
        self.assertNotIn("Half-speed", read(page))
        self.do(f"stations labels --html {page}")
        self.assertIn("<b>FURNACE-1</b>", read(page))


if __name__ == "__main__":
    enter_own_network()
    PROGRAMS = Path(sys.argv.pop(1)).resolve()
    unittest.main()
