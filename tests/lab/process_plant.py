"""The harness for Python tests that run a plant of real processes."""
import contextlib
import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Callable, Iterable, Sequence
from typing import Any, Self, TypeVar

T = TypeVar("T")
StrPath = str | os.PathLike[str]

TIMEOUT_S = 40
#: Services that hold the plant's state but do not move lots.
KEEPERS = ["news", "scheduling", "alarms", "operators", "recorder", "sensors"]
WORKERS = ["emulsion", "processing", "transport"]


class Failure(SystemExit):
    """A failed check. If uncaught, it prints its message and ends the test with exit status 1."""


def enter_own_network() -> None:
    """Re-executes this program in a loopback-only network namespace, whose processes all end with it. Falls back to the host's
    network if namespaces are unavailable."""
    if "COHORT_OWN_NETWORK" in os.environ:
        return
    os.environ["COHORT_OWN_NETWORK"] = "1"
    user = [] if os.geteuid() == 0 else ["--user", "--map-root-user"]
    pid_options: list[list[str]] = [["--pid", "--fork", "--kill-child", "--mount-proc"], []]
    for apart in pid_options:
        words = ["unshare", "--net", *user, *apart]
        begin = ["sh", "-c", 'PATH=$PATH:/usr/sbin:/sbin; ip link set lo up && exec "$@"', "sh"]
        if subprocess.run([*words, *begin, "true"], capture_output=True, check=False).returncode == 0:
            os.execvp(words[0], [*words, *begin, sys.executable, *sys.argv])


def until(what: str, condition: Callable[[], T | None], timeout_s: float = TIMEOUT_S, interval_s: float = 0.05) -> T:
    """Polls the condition and returns its first true value."""
    end = time.monotonic() + timeout_s
    while True:
        found = condition()
        if found:
            return found
        if time.monotonic() > end:
            raise Failure(f"timed out after {timeout_s} s waiting until {what}")
        time.sleep(interval_s)


def read(path: StrPath) -> str:
    with contextlib.suppress(FileNotFoundError), open(path, encoding="utf-8", errors="replace") as file:
        return file.read()
    return ""


def answers(path: str) -> bool:
    """Returns whether a process is listening on the Unix socket."""
    with socket.socket(socket.AF_UNIX) as probe:
        return probe.connect_ex(path) == 0


def plant_text(name: str, sites: Iterable[int], port: int) -> str:
    """Returns a plant file for a real-time plant whose sites listen on separate loopback addresses."""
    tables = (f'[[sites]]\nnumber = {site}\nname = "s{site}"\naddress = "127.0.0.{site}"\nport = {port}\n' for site in sites)
    return f'[plant]\nname = "{name}"\nclock_factor = 1\ndata_directory = "data"\n' + "".join(tables)


class Plant:
    """Runs the plant defined by FOLDER/plant.toml. Leaving the `with` block kills its processes.

    A `program` argument is either a name in the `programs` folder or an absolute path."""

    #: Whether each process leads its own process group. Such processes do not receive Ctrl+C from the terminal.
    own_process_groups = False

    def __init__(self, programs: StrPath, folder: StrPath, sites: Sequence[int]) -> None:
        self.programs = os.path.realpath(programs)
        self.folder = os.path.realpath(folder)
        self.sites = sites
        self.file = self.path("plant.toml")
        self.running: dict[str, subprocess.Popen[bytes]] = {}
        self.environment = {**os.environ, "COHORT_SESSION": os.path.join(self.folder, "session"),
                            "XDG_CONFIG_HOME": os.path.join(self.folder, "settings")}

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()

    def path(self, *names: str) -> str:
        return os.path.join(self.folder, *names)

    def site_path(self, site: int, *names: str) -> str:
        return self.path("data", f"site-{site}", *names)

    def write_plant_file(self, text: str) -> None:
        with open(self.file, "w", encoding="utf-8") as file:
            file.write(text)

    def launch(self, name: str, command: Sequence[StrPath], **environment: str) -> None:
        """Starts any command with additional environment variables, and appends its output to NAME.out."""
        with open(self.path(name + ".out"), "ab") as output:
            self.running[name] = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output, stderr=output, cwd=self.folder,
                                                  env=self.environment | environment, start_new_session=self.own_process_groups)

    def start(self, name: str, program: str, *words: str) -> None:
        """Starts a Cohort program with this plant's file."""
        self.launch(name, [os.path.join(self.programs, program), "--config", self.file, *words])

    def start_daemons(self, sites: Sequence[int] | None = None) -> None:
        for site in sites or self.sites:
            self.start(f"daemon-{site}", "cohortd", "--site", str(site))
        for site in sites or self.sites:
            until(f"the daemon of site {site} answers", lambda: answers(self.site_path(site, "cohortd.sock")))

    def start_services(self, services: Iterable[str], sites: Sequence[int], *options: str) -> None:
        """Starts the services directly instead of through remote execution, so that no others run."""
        begun = {}
        for service in services:
            for site in sites:
                log = self.site_path(site, "log", service + ".log")
                begun[service, site, log] = read(log).count("joined '")
                self.start(f"{service}-{site}", "cohort-" + service, "--site", str(site), *options)
        for (service, site, log), before in begun.items():
            until(f"{service} of site {site} has joined its group; its log is {log}",
                  lambda: read(log).count("joined '") > before)

    def start_stations(self, names: Iterable[str]) -> None:
        for name in names:
            self.start("station-" + name, "cohort-station", "--station", name)

    def stop(self, names: Sequence[str] | None = None) -> None:
        """Kills the processes, like a power failure."""
        for name in names or list(self.running):
            self.running[name].kill()
            self.running.pop(name).wait()

    def terminate(self, names: Sequence[str], timeout_s: float) -> bool:
        """Stops the processes gracefully, as systemd does. Returns False if any had to be killed after the timeout."""
        processes = [self.running.pop(name) for name in names]
        for process in processes:
            process.terminate()
        graceful = True
        for process in processes:
            try:
                process.wait(timeout_s)
            except subprocess.TimeoutExpired:
                kill = os.killpg if self.own_process_groups else os.kill
                kill(process.pid, signal.SIGKILL)
                graceful = False
        return graceful

    def run(self, *words: str, given: str = "", program: str = "cohort") -> tuple[int, str, str]:
        """Runs `cohort` and returns its exit status, stdout and stderr."""
        command = [os.path.join(self.programs, program), "--config", self.file, *words]
        done = subprocess.run(command, input=given, capture_output=True, text=True, check=False, env=self.environment)
        return done.returncode, done.stdout, done.stderr

    def ask(self, *words: str, program: str = "cohort") -> list[Any] | None:
        """Runs `cohort --json` and returns the parsed objects, or None on failure."""
        code, said, _ = self.run("--json", *words, program=program)
        return None if code != 0 else [json.loads(line) for line in said.splitlines()]

    def do(self, *words: str, given: str = "") -> str:
        """Runs `cohort`, retrying while the service is unreachable."""
        end = time.monotonic() + TIMEOUT_S
        while True:
            code, said, why = self.run(*words, given=given)
            if code == 0:
                return said
            if code != 3 or time.monotonic() > end:
                raise Failure(f"cohort {' '.join(words)} ended with {code}: {why}")
            time.sleep(0.2)


def fresh(folder: StrPath) -> str:
    shutil.rmtree(folder, ignore_errors=True)
    os.makedirs(folder)
    return os.fspath(folder)
