"""Runs the shipped bay on this machine, with a choice of release for each site."""
import json
import os
import re
import subprocess
import threading
import time
from collections import Counter
from collections.abc import Callable
from typing import Any, TextIO

from process_plant import Failure, Plant, fresh, read, until

TIMEOUT_S = 180
PASSWORD = "correct horse battery"
#: The tool that is made to fail. Its lots go to the other tool in its family.
FAILED_TOOL = "MET2"
SENSORS = ("MET1.temperature", "VEH1.battery")


class BayPlant(Plant):
    """A plant whose services run under remote execution. Leaving the context stops all processes gracefully."""

    own_process_groups = True
    port_offset = 700

    def __init__(self, text: str, folder: str, old: str, new: str, out: TextIO) -> None:
        sites = [int(number) for number in re.findall(r"(?m)^number = (\d+)", text)]
        super().__init__(old, fresh(os.path.join(folder, "plant")), sites)
        self.old, self.new = old, new
        self.out = out
        self.started = time.monotonic()
        self.site_programs = dict.fromkeys(sites, old)
        self.figures: dict[str, float] = {}
        text = re.sub(r"(?m)^port = (\d+)", lambda port: f"port = {int(port[1]) + self.port_offset}", text)
        self.write_plant_file(text.replace('"bay-data"', '"data"').replace("clock_factor = 600 ", "clock_factor = 2000 "))
        self.services = set(re.findall(r'(?m)^\[\[services\]\]\nname = "([\w-]+)"', text))
        self.stations = re.findall(r'(?m)^\[\[stations\]\]\nname = "(\w+)"', text)

    def __exit__(self, *_: object) -> None:
        self.terminate(list(self.running), 10)

    def say(self, text):
        print(f"{time.monotonic() - self.started:6.1f} s  {text}", file=self.out, flush=True)

    # ---- processes

    def program_at(self, site: int, name: str) -> str:
        """Returns the path of a program in the site's current release."""
        return os.path.join(self.site_programs[site], name)

    def start_daemon(self, site: int, *options: str) -> None:
        self.start(f"daemon-{site}", self.program_at(site, "cohortd"), "--site", str(site), *options)

    def start_remote_execution(self, site: int) -> None:
        self.until("", lambda: self.try_ask_at(site, "sites"))
        self.start(f"services-{site}", self.program_at(site, "cohort-remote-execution"), "--site", str(site))

    def restart(self, site: int, programs: str) -> None:
        for name in (f"services-{site}", f"daemon-{site}"):
            if not self.terminate([name], 20):
                raise Failure(f"{name} did not exit")
        self.site_programs[site] = programs
        self.start_daemon(site)
        self.start_remote_execution(site)
        self.wait_for_services(site)
        self.say(f"site {site} has the {'new' if programs == self.new else 'old'} release; {self.finished()} lots are finished")

    def begin(self) -> None:
        self.start_stations(self.stations)
        for site in self.sites:
            self.start_daemon(site)
        for site in self.sites:
            self.start_remote_execution(site)
        for site in self.sites:
            self.wait_for_services(site)
        # A service joins its group before it accepts commands.
        self.until("the plant is running the old release",
                   lambda: all(self.try_ask_at(self.sites[0], *query) is not None for query in OutageMonitor.QUERIES.values()))

    # ---- queries

    def try_ask_at(self, site: int, *words: str, timeout_s: int = 20) -> list[Any] | None:
        """Runs the site's own `cohort --json` and returns the parsed objects, or None on failure."""
        return self.ask("--site", str(site), "--timeout", str(timeout_s), *words, program=self.program_at(site, "cohort"))

    def ask_at(self, site: int, *words: str, text: str = "") -> list[Any]:
        """Runs the site's own `cohort --json` with `text` as its input and returns the parsed objects. Raises Failure on failure."""
        code, output, errors = self.run("--json", "--site", str(site), "--timeout", "20", *words,
                                        given=text, program=self.program_at(site, "cohort"))
        if code != 0:
            raise Failure(f"cohort {' '.join(words)} at site {site}: {errors.strip()}")
        return [json.loads(line) for line in output.splitlines()]

    def check_running(self) -> None:
        for name, process in self.running.items():
            if process.poll() is not None:
                raise Failure(f"{name} exited unexpectedly: see {self.path(name + '.out')}")

    def until(self, what: str, condition: Callable[[], object]) -> None:
        """Waits for the condition. Fails early if a process exits."""
        def poll() -> bool:
            if condition():
                return True
            self.check_running()
            return False
        until(what, poll, TIMEOUT_S, interval_s=0.2)
        if what:
            self.say(what)

    def wait_for_services(self, site):
        """Waits until every service has a member at the site."""
        def all_running():
            groups = self.try_ask_at(site, "groups")
            here = {group["name"] for group in (groups or [{"groups": []}])[0]["groups"]
                    if any(member["process"].startswith(f"{site}.") for member in group["members"])}
            return self.services <= here
        self.until(f"site {site} has all its services", all_running)

    # ---- plant state

    def populate(self, lots):
        """Creates and logs in an administrator, starts lots, and raises and acknowledges an alarm."""
        site = self.sites[0]
        self.ask_at(site, "users", "add", "anna", "--roles", "admin", text=f"{PASSWORD}\n{PASSWORD}\n")
        self.ask_at(site, "login", "anna", text=f"{PASSWORD}\n")
        self.ask_at(site, "lots", "release", "A", "--count", str(lots))
        # A station serves one connection at a time, and the plant may be using it.
        fail = [os.path.join(self.old, "cohort-secs"), "ask", "--port", str(self.port_of(FAILED_TOOL)),
                'S2F41 W <L <A "FAIL"> <L>>.']
        self.until(f"{FAILED_TOOL} has failed", lambda: subprocess.run(fail, capture_output=True, check=False).returncode == 0)
        self.until(f"{FAILED_TOOL} has an alarm", lambda: self.alarms(site))
        self.ask_at(site, "alarms", "acknowledge", self.alarms(site)[0][0], "--by", "anna")
        start = int(time.time())
        end = start + 3
        self.window = [time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(moment)) for moment in (start, end)]
        self.until("three seconds of readings are stored", lambda: all(self.has_readings_after(site, end) for site in self.sites))

    def has_readings_after(self, site, time_s):
        newest = {line["sensor"]: line.get("newest", {}).get("time_ns", 0) for line in self.ask_at(site, "history", "list")}
        return all(newest.get(sensor, 0) > time_s * 10**9 for sensor in SENSORS)

    def port_of(self, station):
        return int(re.search(rf'name = "{station}"[^\[]*?\nport = (\d+)', read(self.file))[1])

    def alarms(self, site):
        return [(alarm["alarm"], alarm["state"]) for alarm in self.ask_at(site, "alarms")[0]["alarms"] if FAILED_TOOL in alarm["alarm"]]

    def snapshot(self):
        """Returns the state that an upgrade must preserve, after checking that all sites agree on it."""
        known = {}
        for site in self.sites:
            readings = [(line["sensor"], line["count"]["value"], line["start"]["value"])
                        for line in self.ask_at(site, "history", "aggregate", *SENSORS, "--function", "count,start",
                                                "--from", self.window[0], "--to", self.window[1])]
            known[site] = {"users": [(user["user"], user["roles"]) for user in self.ask_at(site, "users")[0]["users"]],
                           "who is logged in": self.ask_at(site, "whoami")[0]["user"], "alarms": self.alarms(site), "readings": readings}
        if any(known[site] != known[self.sites[0]] for site in self.sites):
            raise Failure(f"the sites disagree: {known}")
        return known[self.sites[0]]

    def wait_for_same_readings(self):
        """Waits until all members of the sensors service have identical readings."""
        def same():
            members = self.try_ask_at(self.sites[0], "history", "members") or []
            return len(members) == len(self.sites) and len({member["digest"] for member in members}) == 1
        self.until("all members of sensors hold the same readings", same)

    def finished(self):
        for site in self.sites:
            if lots := self.try_ask_at(site, "lots", "list"):
                return sum(lot["state"] == "finished" for lot in lots[0]["lots"])
        return 0

    def check_every_step_once(self, lots):
        """Checks that every lot ran every step exactly once, using the stations' own records."""
        started = Counter()
        stations = os.path.join(self.folder, "data", "stations")
        for station in os.listdir(stations):
            path = os.path.join(stations, station, "memory.jsonl")
            if not os.path.exists(path):
                continue
            with open(path, encoding="utf-8") as file:
                records = [json.loads(line) for line in file]
            for record in records:
                job = record.get("job", {})
                if record["record"] == "started" and "from" not in job and job.get("recipe") not in ("store", "retrieve"):
                    started.update((lot, job["step"]) for lot in job["lots"])
        steps = {step for _, step in started}
        twice = {work: count for work, count in started.items() if count != 1}
        if twice or len(started) != lots * len(steps):
            raise Failure(f"not every lot went through every step once: {len(started)} steps of {lots} lots; more than once: {twice}")
        self.say(f"{lots} lots went through {len(steps)} steps each, every step once")
        self.figures["steps"] = len(started)


class OutageMonitor:
    """Polls several services through any available site and records each one's longest outage."""

    QUERIES = {"scheduling": ("lots", "list"), "alarms": ("alarms",), "operators": ("users",), "sensors": ("history", "list")}

    def __init__(self, plant):
        self.plant = plant
        self.outages = dict.fromkeys(self.QUERIES, 0.0)
        self.stopping = threading.Event()
        self.threads = [threading.Thread(target=self._ask, args=(service,)) for service in self.QUERIES]

    def __enter__(self):
        for thread in self.threads:
            thread.start()
        return self

    def __exit__(self, *_):
        self.stopping.set()
        for thread in self.threads:
            thread.join()

    def _ask(self, service):
        answered = time.monotonic()
        while not self.stopping.wait(0.3):
            responded = any(self.plant.try_ask_at(site, *self.QUERIES[service], timeout_s=1) for site in self.plant.sites)
            now = time.monotonic()
            self.outages[service] = max(self.outages[service], now - answered)
            if responded:
                answered = now
