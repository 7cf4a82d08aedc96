"""Runs commands on a plant's hosts over SSH. Used by deploy/hosts."""
import dataclasses
import hashlib
import io
import json
import secrets
import shlex
import subprocess
import sys
import tempfile
import time
import tomllib
from collections.abc import Callable
from typing import IO, Any, Protocol

CONFIG = "/etc/cohort"
PLANT = f"{CONFIG}/plant.toml"
DATA = "/var/lib/cohort"
#: Maximum time for a site and all its services to start.
START_TIMEOUT_S = 120
#: Give up after 10 s without a connection, or 30 s of silence on an established one.
SSH_OPTIONS = ["-o", "BatchMode=yes", "-o", "ConnectTimeout=10", "-o", "ServerAliveInterval=10"]
NO_QUORUM = "not serving: no quorum"

Table = dict[str, Any]

#: Prefix of the error messages.
program_name = "hosts"


class DeployError(Exception):
    """A failure, with a message for the administrator."""


class CommandFailed(DeployError):
    """A command that ran on its host and returned a non-zero status."""


class Sink(Protocol):
    """Receives a command's output line by line."""

    def write(self, line: bytes, /) -> object: ...


def copy_between_markers(source: IO[bytes], marker: bytes, target: Sink) -> bool:
    """Copies the bytes between two occurrences of `marker`, which ends with a newline. Returns whether both were found."""
    count = 0
    for line in source:
        if count == 1:
            target.write(line.removesuffix(marker))
        count += line.endswith(marker)
    return count == 2


@dataclasses.dataclass
class Host:
    """A site in the plant file, and the means to reach its host."""
    site: Table
    ssh: list[str]
    user: str
    #: The plant's data folder on the host.
    data: str = DATA

    @property
    def number(self) -> int:
        return self.site["number"]

    @property
    def name(self) -> str:
        return f"{self.site.get('name', '?')} (site {self.number}, {self.site['address']})"

    @property
    def daemon(self) -> str:
        return f"cohortd@{self.number}.service"

    @property
    def services(self) -> str:
        return f"cohort-remote-execution@{self.number}.service"

    def shell_command(self, script: str) -> list[str]:
        sudo = [] if self.user == "root" else ["sudo", "-n"]
        return [*self.ssh, *SSH_OPTIONS, f"{self.user}@{self.site['address']}", *sudo, "sh", "-c", shlex.quote(script)]

    def stream(self, action: str, script: str, source: IO[bytes] | None, target: Sink) -> None:
        """Runs a shell script as root. `action` completes "cannot ..." in the error message.

        Raises CommandFailed if the script fails, and DeployError if the connection does."""
        # Login shells may print text before and after the command.
        marker = secrets.token_hex(16)
        framed = f"echo {marker}; echo {marker} >&2; (set -e\n{script}\n); status=$?; echo {marker}; exit $status"
        command = self.shell_command(framed)
        with tempfile.TemporaryFile() as errors:
            with subprocess.Popen(command, stdin=source or subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=errors) as process:
                assert process.stdout
                complete = copy_between_markers(process.stdout, f"{marker}\n".encode(), target)
            errors.seek(0)
            lines = errors.read().decode(errors="replace").split(marker)[-1].strip().splitlines()
        reason = "\n    ".join(lines[-8:]) or f"exit status {process.returncode}"
        if not complete and process.returncode == 0:
            reason = "the output is incomplete; the account needs a login shell, and SSH must not allocate a terminal"
        if not complete or process.returncode != 0:
            raise (CommandFailed if complete else DeployError)(f"{self.name}: cannot {action}: {reason}")

    def run(self, action: str, script: str, source: IO[bytes] | None = None) -> str:
        """Like stream(), but returns the output."""
        output = io.BytesIO()
        self.stream(action, script, source, output)
        return output.getvalue().decode(errors="replace").strip()

    def try_run(self, script: str) -> str | None:
        """Like run(), but returns None if the script fails. A failed connection still raises DeployError."""
        try:
            return self.run("connect", script)
        except CommandFailed:
            return None

    def write(self, path: str, data: bytes, mode: str) -> None:
        """Atomically replaces a file owned by the plant's user. Different previous contents are kept as PATH~."""
        with tempfile.TemporaryFile() as source:
            source.write(data)
            source.seek(0)
            # To `cat`, a dropped connection looks like the end of the file, hence the checksum.
            self.run(f"write {path}", f"""umask 077
file={shlex.quote(path)}
cat >"$file.new"
echo "{hashlib.sha256(data).hexdigest()}  $file.new" | sha256sum --check --quiet
chown cohort:cohort "$file.new"
chmod {mode} "$file.new"
if [ -e "$file" ] && ! cmp -s "$file" "$file.new"; then ln -f "$file" "$file~"; fi
mv -T "$file.new" "$file" """, source)

    def query(self, command: str) -> Table | None:
        """Returns the site's reply to `cohort --json COMMAND`, or None if the daemon does not respond."""
        output = self.try_run(f"cohort --config {PLANT} --site {self.number} --json --timeout 5 {command}")
        return json.loads(output.splitlines()[0]) if output else None

    def is_running(self) -> bool:
        return self.try_run(f"systemctl is-active --quiet {self.daemon}") is not None

    def installed_plant(self) -> Table:
        """Returns the host's own plant file, which during an update may not list newly added services yet."""
        try:
            return tomllib.loads(self.run("read the plant file", f"cat {PLANT}").removeprefix("\ufeff"))
        except tomllib.TOMLDecodeError as error:
            raise DeployError(f"{self.name}: {PLANT}: {error}") from error

    def clock_offset(self) -> float:
        """Returns how many seconds the host's clock is ahead of the local one."""
        def sample() -> float:
            return float(self.run("read the clock", "date +%s.%N")) - time.time()

        # Login time does not matter, but a delayed reply makes the clock look slow.
        offset = sample()
        return offset if offset > -0.1 else max(offset, sample())

    def find_problem(self, plant: Table) -> str:
        """Returns why the site is unhealthy, or an empty string if it is serving and runs all its services."""
        sites = self.query("sites")
        if sites and not sites["serving"]:
            return NO_QUORUM
        groups = sites and self.query("groups")
        if not groups:
            return "daemon not responding"
        local = {group["name"] for group in groups["groups"] for member in group["members"]
                 if member["process"].startswith(f"{self.number}.")}
        for service in plant.get("services", []):
            if self.number in service["sites"] and service["name"] not in local:
                return f"service {service['name']} is not running"
        return ""

    def wait_until_healthy(self, plant: Table) -> None:
        """Raises DeployError, with the end of the host's log, after START_TIMEOUT_S."""
        deadline = time.monotonic() + START_TIMEOUT_S
        while problem := self.find_problem(plant):
            if time.monotonic() > deadline:
                log = self.try_run(f"journalctl -q -n 10 -o cat -u {self.daemon} -u {self.services}") or ""
                raise DeployError("\n    ".join([f"{self.name}: timed out after {START_TIMEOUT_S} s: {problem}", *log.splitlines()]))
            time.sleep(0.5)


class LocalHost(Host):
    """The site of a one-machine plant, which `cohort plant run` starts. Scripts run as the current user."""

    def shell_command(self, script: str) -> list[str]:
        return ["sh", "-c", script]

    def is_running(self) -> bool:
        lock = shlex.quote(f"{self.data}/site-{self.number}/cohortd.lock")
        return self.try_run(f"[ ! -e {lock} ] || flock -n {lock} true") is None


def for_each(hosts: list[Host], action: Callable[[Host], object]) -> list[Host]:
    """Applies an action to every host, reporting failures as they occur. Returns the hosts on which it succeeded."""
    succeeded = []
    for host in hosts:
        try:
            action(host)
            succeeded.append(host)
        except DeployError as error:
            report_error(error)
    return succeeded


def require_all(hosts: list[Host], succeeded: list[Host], label: str) -> None:
    """Raises a DeployError that lists the hosts missing from `succeeded`, if there are any."""
    if failed := [host.name for host in hosts if host not in succeeded]:
        raise DeployError(f"{label}: {', '.join(failed)}")


def report(text: str) -> None:
    print(text, flush=True)


def report_error(text: object) -> None:
    print(f"{program_name}: {text}", file=sys.stderr, flush=True)
