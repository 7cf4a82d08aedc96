"""A manual line that is converted from its sheets and runs on three local sites."""
import json
import random
import re
import subprocess
import threading
from pathlib import Path
from typing import Any

from process_plant import Failure, Plant, until

SITES = [1, 2, 3]
SERVICES = ["news", "scheduling", "alarms", "operators", "recorder", "sensors", "charts", "processing"]
#: Exit statuses of a command whose service could not be reached, or whose reply was lost.
NO_ANSWER = (3, 4)


class PilotPlant(Plant):
    def __init__(self, programs: Path, folder: Path) -> None:
        super().__init__(programs, folder, SITES)
        self.random = random.Random(1)
        self.kills = 0

    def begin(self, sheets: Path, connected_tool: str = "") -> None:
        """Converts the sheets, grows the plant to three sites, connects the tool to a fast simulated one, and starts everything."""
        subprocess.run([Path(self.programs, "cohort"), "plant", "convert", "--sheets", sheets, "--output", self.file], check=True,
                       capture_output=True)
        text = Path(self.file).read_text(encoding="utf-8").replace("sites = [1]", f"sites = {SITES}")
        text = re.sub(r'(?m)^data_directory = "[^"]*"', 'data_directory = "data"', text)
        text += "".join(f'\n[[sites]]\nnumber = {site}\nname = "s{site}"\naddress = "127.0.0.{site}"\nport = 7401\n' for site in SITES[1:])
        if connected_tool:
            text = re.sub(rf'(name = "{connected_tool}"\nfamily = "[^"]*"\n)manual = true', r'\1address = "127.0.0.1"\nport = 7501', text)
            text = re.sub(rf'(family = "{connected_tool}",?\s+minutes = )[\d.]+', r"\g<1>0.01", text)
        self.write_plant_file(text)
        self.start_stations([connected_tool] if connected_tool else [])
        self.start_daemons()
        self.start_services(SERVICES, SITES)

    def query(self, *words: str) -> dict[str, Any]:
        first: dict[str, Any] = json.loads(self.do("--json", *words).splitlines()[0])
        return first

    def wait_for_level(self, station: str) -> None:
        until("manual jobs are available", lambda: self.ask("stations", "queue", station))

    def run_during_kill(self, *words: str) -> tuple[int, str, str]:
        """Runs a command while a scheduling member or a whole site is killed, and then restarts what was killed."""
        site = self.random.choice(SITES)
        is_whole_site = self.kills % 2 == 1
        services = SERVICES if is_whole_site else ["scheduling"]
        victims = [f"daemon-{site}"] * is_whole_site + [f"{service}-{site}" for service in services]
        killer = threading.Timer(self.random.uniform(0, 0.04), self.stop, [victims])
        killer.start()
        result = self.run(*words)
        killer.join()
        self.kills += 1
        if is_whole_site:
            self.start_daemons([site])
        self.start_services(services, [site])
        return result


def check(condition: bool, message: str) -> None:
    if not condition:
        raise Failure(message)
