"""Validates a plant file and distributes it with the files that it names. Used by deploy/hosts."""
import dataclasses
import hashlib
import ipaddress
import os
import shlex
import shutil
import subprocess
import tomllib
from collections.abc import Iterator
from pathlib import Path

from remote_host import CONFIG, DATA, PLANT, DeployError, Host, LocalHost, Table, report_error

#: The service that reads each [gateways.*] table.
GATEWAY_SERVICES = {"mes": "mes-gateway", "history": "history-gateway", "mqtt": "mqtt-gateway", "terminal": "terminal-gateway",
                    "notification": "alarm-notification", "forwarding": "history-forwarding"}
#: Gateway keys that name a file, in addition to those that end in "_file".
FILE_KEYS = ("accounts", "authority", "certificate", "key")


class UsageError(Exception):
    """An invalid argument or plant file, detected before any host is changed."""


@dataclasses.dataclass
class NamedFile:
    """A file that the plant file refers to."""
    name: str
    #: The sites that read the file.
    sites: list[int]
    mode: str = "0600"
    #: None if the file is not distributed, so each host must have its own.
    content: bytes | None = None

    @property
    def host_path(self) -> str:
        return os.path.normpath(os.path.join(CONFIG, self.name))


def parse_toml(path: Path) -> Table:
    try:
        return tomllib.loads(path.read_bytes().decode("utf-8-sig"))
    except OSError as error:
        raise UsageError(f"cannot read {path}: {error.strerror}") from error
    except UnicodeDecodeError as error:
        line = error.object.count(b"\n", 0, error.start) + 1
        raise UsageError(f"{path}:{line}: invalid character encoding; save the file as UTF-8") from error
    except tomllib.TOMLDecodeError as error:
        raise UsageError(f"{path}: {error}") from error


def validate(path: Path, table: Table) -> list[str]:
    """Runs `cohort plant check` and returns its warnings. Without that program, checks only the keys that deployment relies on."""
    built = [file for preset in ("quick", "release") if (file := Path(__file__).resolve().parents[1] / f"build/{preset}/bin/cohort").exists()]
    if program := str(max(built, key=os.path.getmtime)) if built else shutil.which("cohort"):
        checked = subprocess.run([program, "plant", "check", path], capture_output=True, errors="replace", check=False)
        if checked.returncode != 0:
            raise UsageError(checked.stderr.strip() or f"{program} plant check failed with status {checked.returncode}")
        return [line.removeprefix("cohort: ") for line in checked.stderr.splitlines()]
    report_error(f"warning: {path} is only partly checked, because the cohort program is not installed on this machine")
    return []


def require_keys(path: Path, table: Table) -> None:
    """Checks the keys that deployment and backups rely on."""
    sections = {**table, "plant": [table.get("plant")], "sites": table.get("sites") or [None]}
    required: dict[str, dict[str, type]] = {
        "plant": {"name": str}, "sites": {"number": int, "address": str}, "services": {"name": str, "sites": list},
        "stations": {"name": str}, "programs": {"file": str, "sites": list}}
    for section, keys in required.items():
        for entry in sections.get(section, []):
            for key, kind in keys.items():
                if not isinstance(entry, dict) or not isinstance(entry.get(key), kind):
                    raise UsageError(f"{path}: {section}.{key} is missing or has the wrong type")


def is_loopback(address: str) -> bool:
    return address == "::1" or address.startswith("127.")


def gateway_file_names(table: Table, only: tuple[str, ...] = ()) -> Iterator[str]:
    """Yields the files that a gateway's table names. `only` restricts the result to these keys."""
    for key, value in table.items():
        if key in ("rules", "sinks"):
            for entry in value:
                yield from gateway_file_names(entry, only)
        elif only and key not in only:
            continue
        elif key in FILE_KEYS or key.endswith("_file"):
            yield value
        elif key == "command":
            yield from value[:1]


class Plant:
    """A valid plant file and its hosts."""

    def __init__(self, path: Path, ssh: list[str], user: str, is_checked: bool = True) -> None:
        self.path = path
        self.table = parse_toml(path)
        self.warnings = validate(path, self.table) if is_checked else []
        require_keys(path, self.table)
        self.text = path.read_bytes()
        self.name: str = self.table["plant"]["name"]
        self.hosts = [Host(site, ssh, user) for site in self.table["sites"]]

    def use_this_machine(self) -> None:
        """Works on the plant's data folder on this machine, instead of connecting to a host."""
        if len(self.hosts) != 1:
            raise UsageError(f"--local is for a plant with one site, but {self.path} has {len(self.hosts)}")
        if not isinstance(data := self.table["plant"].get("data_directory"), str):
            raise UsageError(f"{self.path}: plant.data_directory is missing or has the wrong type")
        self.hosts = [LocalHost(self.hosts[0].site, [], "", os.path.abspath(self.path.parent / data))]

    def stations_at(self, address: str) -> list[str]:
        """Returns the names of the stations at an address. An entry with a count describes several."""
        names: list[str] = []
        for entry in self.table.get("stations", []):
            if entry.get("address") == address:
                names += [f"{entry['name']}{index + 1}" for index in range(entry["count"])] if "count" in entry else [entry["name"]]
        return names

    def named_files(self) -> list[NamedFile]:
        """Returns the profiles, programs and gateway files. Those found in the plant file's folder include their content."""
        all_sites = [host.number for host in self.hosts]
        profiles = {station["profile"] for station in self.table.get("stations", []) if "profile" in station}
        files = [NamedFile(name, all_sites, "0640") for name in sorted(profiles)]
        files += [NamedFile(program["file"], program["sites"], "0750") for program in self.table.get("programs", [])]
        service_sites = {service["name"]: service["sites"] for service in self.table.get("services", [])}
        for gateway, settings in self.table.get("gateways", {}).items():
            if gateway in ("mes", "history") and (self.path.parent / "mes-accounts").exists():
                settings = {"accounts": "mes-accounts", **settings}
            files += [NamedFile(name, service_sites.get(GATEWAY_SERVICES.get(gateway), [])) for name in gateway_file_names(settings)]
        for file in files:
            file.name = os.path.normpath(file.name)
            local = self.path.parent / file.name
            if not file.name.startswith(("/", "../")) and local.exists():
                file.content = local.read_bytes()
        return files

    def certificates(self, host: Host) -> list[NamedFile]:
        """Returns the files in the host's TLS folder. The authority's key and other sites' keys are never included."""
        folder = self.table["plant"].get("tls_directory", "tls")
        names = [name for name in ("revoked.pem", "members.secret") if (self.path.parent / folder / name).exists()]
        if self.table["plant"].get("tls", "off" if is_loopback(host.site["address"]) else "on") == "on" or "workstations" in self.table:
            names += ["authority.pem", f"site-{host.number}.pem", f"site-{host.number}.key"]
        files = [NamedFile(os.path.join(folder, name), [host.number]) for name in names]
        for file in files:
            if file.host_path.startswith(f"{CONFIG}/"):
                local = self.path.parent / file.name
                if not local.exists():
                    raise UsageError(f"{local} is missing; create it with deploy/certificates, or set plant.tls (docs/security.md)")
                file.content = local.read_bytes()
        return files

    def files_for(self, host: Host) -> list[NamedFile]:
        """Returns every file that a host needs. The plant file is last, so it is never installed without the others."""
        files = [file for file in self.named_files() if host.number in file.sites]
        return [*files, *self.certificates(host), NamedFile(PLANT, [host.number], "0640", self.text)]

    def require_deployable(self) -> None:
        """Raises UsageError unless the plant file is suitable for the packaged installation."""
        for host in self.hosts:
            try:
                address = ipaddress.ip_address(host.site["address"])
            except ValueError as error:
                raise UsageError(f"{self.path}: {error}") from error
            if address.is_loopback:
                raise UsageError(f"{self.path}: {host.name} has a loopback address: this plant is for one machine "
                                 "(deploy/demo runs it); give each site its host's address")
        data = self.table["plant"].get("data_directory", "")
        if data != DATA:
            raise UsageError(f"{self.path}: plant.data_directory is '{data}'; set it to '{DATA}', the folder that the package creates")
        for host in self.hosts:
            self.files_for(host)

    def require_host_files(self, host: Host) -> None:
        """Raises DeployError if a file that is not distributed is missing from the host."""
        missing = [file.host_path for file in self.files_for(host)
                   if file.content is None and host.try_run(f"test -e {shlex.quote(file.host_path)}") is None]
        if missing:
            raise DeployError(f"{host.name}: missing {', '.join(missing)}. Install each file on the host, or put it in "
                              f"the folder of {self.path} and refer to it by a relative path")

    def configure(self, host: Host) -> None:
        """Copies the configuration to a host."""
        self.require_host_files(host)
        files = self.files_for(host)
        folders = {str(folder) for file in files if file.content is not None
                   for folder in Path(file.host_path).parents if folder.is_relative_to(CONFIG)}
        commands = [f"install -d -m 0750 -o root -g cohort {shlex.quote(folder)}" for folder in sorted(folders)]
        host.run(f"prepare {CONFIG}", "\n".join([*commands, f"rm -f {CONFIG}/installed"]))
        for file in files:
            if file.content is not None:
                host.write(file.host_path, file.content, file.mode)

    def digest(self, host: Host) -> str:
        """Returns a hash of the host's whole configuration."""
        digest = hashlib.sha256()
        for file in self.files_for(host):
            digest.update(file.name.encode() + hashlib.sha256(file.content or b"").digest())
        return digest.hexdigest()
