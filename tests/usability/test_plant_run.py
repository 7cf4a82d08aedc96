#!/usr/bin/env python3
"""Goal: `cohort plant run` runs a manual line, keeps its data through stops and kills, and can be given tools and hosts later.
Method: follows docs/guide/one-machine.md on real processes. Usage: test_plant_run.py PROGRAM_FOLDER [TEST...]"""
import os
import re
import signal
import socket
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "lab"))
from process_plant import TIMEOUT_S, Plant, answers, enter_own_network, read, until  # noqa: E402

PROJECT = Path(__file__).resolve().parents[2]
EXAMPLE = (PROJECT / "deploy/config/manual-line.toml").read_text().replace("manual-line-data", "data")
MORE_SITES = "".join(f'[[sites]]\nnumber = {site}\nname = "s{site}"\naddress = "127.0.0.{site}"\nport = 7401\n' for site in (2, 3))


class PlantRunTest(unittest.TestCase):
    def setUp(self) -> None:
        self.plant = self.enterContext(Plant(PROGRAMS, self.enterContext(tempfile.TemporaryDirectory()), [1]))
        self.plant.write_plant_file(EXAMPLE)

    def output(self) -> str:
        return read(self.plant.path("run.out"))

    def start(self, *wrapper: str) -> None:
        before = self.output().count("is ready")
        self.plant.launch("run", [*wrapper, PROGRAMS / "cohort", "--config", self.plant.file, "plant", "run"])
        until("the plant is ready", lambda: self.output().count("is ready") > before or self.plant.running["run"].poll() is not None)
        self.assertIsNone(self.plant.running["run"].poll(), self.output())

    def stop(self, number: signal.Signals) -> int:
        process = self.plant.running.pop("run")
        process.send_signal(number)
        return process.wait(TIMEOUT_S)

    def do(self, line: str, status: int = 0) -> str:
        """Runs a command once. A plant that has reported ready must not need retries."""
        actual, output, errors = self.plant.run(*line.split())
        self.assertEqual(actual, status, f"{line}: {output}{errors}")
        return output + errors

    def lot(self, *options: str) -> dict[str, Any]:
        first: dict[str, Any] = (self.plant.ask(*options, "lots", "show", "L1") or [{}])[0]
        return first

    def test_start_warns_only_if_the_plant_file_is_not_in_effect(self) -> None:
        for text in (EXAMPLE, EXAMPLE.replace("edition = 2027\n", "")):
            self.plant.write_plant_file(text)
            self.start()
            self.assertEqual(self.stop(signal.SIGINT), 0)
        self.assertNotIn("not in effect", self.output())
        self.plant.write_plant_file(EXAMPLE)
        os.utime(self.plant.file, (1e9, 1e9))
        self.start()
        self.assertIn("not in effect", self.output())

    def test_data_survives_stops_and_kills(self) -> None:
        self.plant.write_plant_file(re.sub(r'.*"(processing|emulsion)".*\n', "", EXAMPLE))
        self.do("plant check --strict")
        self.start()
        self.assertIn(f"export COHORT_CONFIG={self.plant.file}", self.output())
        self.do("lots start Diode --lot L1")
        self.do("lots track-in L1 --station WET-1 --op 10")
        self.assertIn("already running", self.do("plant run", 1))
        self.assertEqual(self.stop(signal.SIGINT), 0)
        self.assertFalse(answers(self.plant.site_path(1, "cohortd.sock")))

        self.start()
        self.do("lots track-out L1 --op 10")
        self.stop(signal.SIGKILL)
        self.start()
        self.assertEqual(self.lot()["step"], 2)

        os.kill(int(read(self.plant.site_path(1, "cohortd.lock"))), signal.SIGKILL)
        until("the daemon is restarted", lambda: "cohortd was killed by signal 9; restarting it" in self.output())
        self.plant.do("lots", "track-in", "L1", "--station", "FURNACE-1", "--op", "20", "--traveler-checked")
        self.assertEqual(self.stop(signal.SIGTERM), 0)

    def test_plant_with_a_slow_disk_accepts_its_first_command(self) -> None:
        self.start()
        self.do("lots start Diode --lot L1")
        self.stop(signal.SIGTERM)
        slow_store = self.plant.site_path(1, "cohortd.db-wal")
        self.start("strace", "--daemonize", "--follow-forks", "--seccomp-bpf", "--output=/dev/null", f"--trace-path={slow_store}",
                   "--trace=fdatasync", "--inject=fdatasync:delay_enter=200ms")
        self.do("lots start Diode --lot L2")
        self.assertEqual(self.stop(signal.SIGINT), 0)

    def deploy(self, command: str) -> None:
        subprocess.run([PROJECT / "deploy/hosts", "--local", self.plant.file, command, self.plant.path("backup")], check=True,
                       env={**os.environ, "PATH": f"{PROGRAMS}:{os.environ['PATH']}"})

    def test_restored_plant_waits_for_an_engineer(self) -> None:
        track_in = "lots track-in L1 --station WET-1 --op 10 --traveler-checked"
        self.start()
        self.do("lots start Diode --lot L1")
        self.deploy("backup")
        self.stop(signal.SIGTERM)
        self.deploy("restore")
        self.start()
        self.assertIn("cohort plant resume", self.do(track_in, 1))
        self.assertIn("the plant is paused", self.do("lots why L1"))
        until("the alarm is raised", lambda: "plant.paused" in self.plant.run("alarms")[1])
        self.do("plant apply --yes")
        self.do("plant resume --reason checked")
        self.stop(signal.SIGTERM)
        self.start()
        self.do(track_in)

    def test_unsuitable_plants_are_refused(self) -> None:
        with socket.create_server(("127.0.0.1", 7401)):
            self.assertRegex(self.do("plant run", 1), r"(?s)7401.*in use.*cannot start the plant")
        for text, message in ((EXAMPLE + MORE_SITES, "has 3 sites"), (EXAMPLE.replace("clock_factor = 1", "clock_factor = 60"), "in real time"),
                              (re.sub(r'.*"remote-execution".*\n', "", EXAMPLE), "'remote-execution' is missing")):
            self.plant.write_plant_file(text)
            self.assertIn(message, self.do("plant run", 2))

    def test_tool_is_connected_while_the_plant_runs(self) -> None:
        self.start()
        self.do("lots start Diode --lot L1")
        self.do("lots track-in L1 --station WET-1 --op 10")
        self.do("lots track-out L1 --op 10")
        # The waiting lot's room disappears, and its next step loses a measurement.
        text = EXAMPLE.replace('"furnace"\nmanual = true', '"furnace"\naddress = "127.0.0.1"\nport = 7501').replace("minutes = 180", "minutes = 0.01")
        self.plant.write_plant_file(re.sub(r'measures = .*"thickness".*\n', "", text.replace("Wet room", "Wet bay")))
        self.plant.start_stations(["FURNACE-1"])
        self.assertIn("station FURNACE-1: manual changed from yes to no", self.do("plant apply --yes"))
        self.assertEqual(self.lot()["state"], "waiting")
        self.do("lots track-in L1 --station FURNACE-1 --op 20")
        until("the tool has run the step", lambda: self.lot()["step"] == 3)
        self.assertEqual(self.lot()["state"], "waiting")

    def test_edited_instructions_reach_lots_in_wip(self) -> None:
        self.start()
        self.do("lots start Diode --lot L1")
        self.plant.write_plant_file(EXAMPLE.replace("Rinse and dry.", "Rinse twice."))
        self.assertIn("instructions of step 1 (op 10, RCA) changed", self.do("plant apply --yes"))
        self.assertIn("Rinse twice.", self.do("lots track-in L1 --station WET-1 --op 10"))

    def test_hand_loaded_tool_runs_on_the_confirmed_port(self) -> None:
        # The mock rejects unannounced carriers, and this profile announces only those on port 2.
        profile = (PROJECT / "tests/peers/etcher_300mm.toml").read_text().replace("etch-oxide", "OXIDE-100")
        Path(self.plant.path("oryx.toml")).write_text(profile + 'steps.announce = [{ use = "bind-carrier", when = { port = 2 } }]\n')
        self.plant.launch("tool", [sys.executable, "-B", PROJECT / "tests/peers/etcher_300mm.py", "--port", "7501", "--wafer-s", "0.01"])
        self.start()
        self.plant.write_plant_file(EXAMPLE.replace('"furnace"\nmanual = true', '"furnace"\naddress = "127.0.0.1"\nport = 7501\nprofile = "oryx.toml"'))
        self.do("plant apply --yes")
        self.do("lots start Diode --lot L1 --step 2")
        track_in = "lots track-in L1 --station FURNACE-1 --op 20"
        until("the plant knows the tool's ports", lambda: "allowed: 1 to 2" in self.do(track_in + " --port 3", 1))
        self.assertIn("confirm it with --port", self.do(track_in, 1))
        self.do(track_in + " --port 2")
        until("the tool has finished", lambda: self.plant.run("lots", "track-out", "L1", "--op", "20", "--value", "thickness=99,99,99,99,99")[0] == 0)
        self.assertEqual(len(read(self.plant.path("wafers.jsonl")).splitlines()), 25)
        self.assertEqual((self.lot()["step"], self.lot()["state"]), (3, "waiting"))

    def test_plant_grows_to_three_sites(self) -> None:
        self.start()
        self.do("lots start Diode --lot L1")
        self.assertEqual(self.stop(signal.SIGTERM), 0)
        moved = EXAMPLE.replace("127.0.0.1", "127.0.0.9")
        self.plant.write_plant_file(moved)
        self.assertEqual(self.plant.run("--site", "1", "--adopt-addresses", program="cohortd")[0], 0)
        self.start()
        for site in (2, 3):
            self.do(f"sites add {site} 127.0.0.{site}:7401 --reason growth")
        self.assertEqual(self.stop(signal.SIGTERM), 0)

        # This is the order in which deploy/hosts restarts the first site and adds the others.
        self.plant.write_plant_file(moved.replace("sites = [1]", "sites = [1, 2, 3], minimum = 2") + MORE_SITES)
        for site in (1, 2, 3):
            self.plant.start(f"daemon-{site}", "cohortd", "--site", str(site), *(["--join"] if site > 1 else []))
            until(f"the daemon of site {site} answers", lambda: answers(self.plant.site_path(site, "cohortd.sock")))
            self.plant.start(f"services-{site}", "cohort-remote-execution", "--site", str(site))
            until(f"scheduling runs at site {site}", lambda: "joined '" in read(self.plant.site_path(site, "log", "scheduling.log")))
            until(f"site {site} knows the lot", lambda: self.lot("--site", str(site)))
        self.plant.stop(["daemon-1", "services-1"])
        self.plant.do("--site", "2", "lots", "track-in", "L1", "--station", "WET-1", "--op", "10", "--traveler-checked")


if __name__ == "__main__":
    enter_own_network()
    PROGRAMS = Path(sys.argv.pop(1)).resolve()
    unittest.main()
