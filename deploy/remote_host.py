"""One host of a plant, over ssh. Used by deploy/hosts."""
import dataclasses
import json
import shlex
import subprocess
import sys
import time

CONFIG = "/etc/cohort"
PLANT = f"{CONFIG}/plant.toml"
#: How long a host may take until its site and all its services are back.
PATIENCE_S = 120
#: Whoever cannot be reached by then is told of.
CONNECT_S = 10


class Trouble(Exception):
    """What went wrong, where, and what to do: for people."""


@dataclasses.dataclass
class Host:
    """A site of the plant file, and the host that it is to run on."""
    site: dict
    ssh: list
    user: str

    @property
    def name(self):
        return f"{self.site.get('name', '?')} (site {self.site['number']}, {self.site['address']})"

    @property
    def daemon(self):
        return f"cohortd@{self.site['number']}.service"

    @property
    def services(self):
        return f"cohort-remote-execution@{self.site['number']}.service"

    def try_run(self, command, data=None, text=True):
        """Runs a shell line at the host as root; returns what subprocess.run does."""
        shell = ["sh", "-c", shlex.quote(command)]
        words = shell if self.user == "root" else ["sudo", "-n", *shell]
        options = ["-o", "BatchMode=yes", "-o", f"ConnectTimeout={CONNECT_S}"]
        return subprocess.run([*self.ssh, *options, f"{self.user}@{self.site['address']}", *words],
                              input=data, capture_output=True, text=text, check=False)

    def run(self, command, data=None, text=True):
        """The same; returns its output. Raises Trouble where it fails."""
        done = self.try_run(command, data, text)
        if done.returncode == 0:
            return done.stdout
        said = done.stderr if text else done.stderr.decode(errors="replace")
        said = "\n    ".join(said.strip().splitlines()[-5:]) or f"exit code {done.returncode}"
        raise Trouble(f"{self.name}: {command.splitlines()[0][:100]}\n    {said}")

    def write(self, path, data, mode="0640"):
        """Puts a file there, readable by the plant's user and nobody else; whole or not at all."""
        new = shlex.quote(path + ".new")
        self.run(f"umask 077 && cat >{new} && chown cohort:cohort {new} && chmod {mode} {new} && mv {new} {shlex.quote(path)}",
                 data, text=False)

    def ask(self, question):
        """What this site's daemon answers to `cohort --json QUESTION`; nothing: it does not."""
        asked = f"cohort --config {PLANT} --site {self.site['number']} --json --timeout 5 {question}"
        done = self.try_run(asked)
        if done.returncode != 0:
            return None
        return [json.loads(line) for line in done.stdout.splitlines()]

    def runs(self):
        return self.try_run(f"systemctl is-active --quiet {self.daemon}").returncode == 0

    def lacks(self, plant):
        """Why the site does not do yet what the plant file says; empty: it does."""
        answer = self.ask("sites")
        if not answer:
            return "daemon not responding"
        if not answer[0]["serving"]:
            return "not serving: no quorum"
        groups = self.ask("groups")
        if not groups:
            return "daemon not responding"
        number = self.site["number"]
        members = {group["name"]: [member["process"] for member in group["members"]] for group in groups[0]["groups"]}
        for service in plant.get("services", []):
            here = any(process.startswith(f"{number}.") for process in members.get(service["name"], []))
            if number in service["sites"] and not here:
                return f"service {service['name']} is not running"
        return ""

    def until_whole(self, plant):
        """Waits until it does. Raises Trouble after PATIENCE_S, with the last words of its log."""
        end = time.monotonic() + PATIENCE_S
        while lack := self.lacks(plant):
            if time.monotonic() > end:
                log = self.try_run(f"journalctl -q -n 10 -o cat -u {self.daemon} -u {self.services}").stdout.strip()
                raise Trouble(f"{self.name}: timed out after {PATIENCE_S} s: {lack}\n    " + log.replace("\n", "\n    "))
            time.sleep(1)


def say(text):
    print(text, flush=True)


def complain(text):
    print(f"hosts: {text}", file=sys.stderr, flush=True)
