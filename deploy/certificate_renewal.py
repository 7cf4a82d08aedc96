"""Renews the certificates of a running plant. Used by deploy/hosts."""
import os
import shlex
import subprocess
import tempfile
import time
from pathlib import Path

from plant_files import NamedFile, Plant, UsageError, gateway_file_names
from remote_host import CONFIG, DeployError, Host, for_each, report, require_all

CERTIFICATE_TOOL = Path(__file__).resolve().with_name("certificates")
#: A daemon checks its files every 5 s, and then reconnects.
RELOAD_TIME_S = 7


def run_certificate_tool(*arguments: str | Path) -> None:
    done = subprocess.run([CERTIFICATE_TOOL, *arguments], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, errors="replace", check=False)
    if done.returncode != 0:
        raise DeployError(done.stdout.strip())
    if done.stdout:
        report(done.stdout.strip())


def verifies(authority: str, certificate: str, *options: str) -> bool:
    """Returns whether one of the CAs in `authority` has signed `certificate`. Both are PEM texts."""
    with tempfile.NamedTemporaryFile("w") as trusted:
        print(authority, file=trusted, flush=True)
        command = ["openssl", "verify", "-trusted", trusted.name, *options]
        return subprocess.run(command, input=certificate + "\n", capture_output=True, text=True, check=False).returncode == 0


class Renewal:
    def __init__(self, plant: Plant) -> None:
        self.plant = plant
        self.tls_directory: str = plant.table["plant"].get("tls_directory", "tls")
        self.folder = plant.path.parent / self.tls_directory
        self.has_site_certificates = any(file.name.endswith("authority.pem") for file in plant.certificates(plant.hosts[0]))
        #: Whether a host's certificate has expired, so that its peers would reject it after a reconnection.
        self.is_overdue = False

    def list_files(self, host: Host) -> list[NamedFile]:
        """Returns the certificate files that are distributed to a host."""
        names = {os.path.normpath(name) for gateway in self.plant.table.get("gateways", {}).values()
                 for name in gateway_file_names(gateway, only=("authority", "certificate", "key"))}
        files = [file for file in self.plant.named_files() if file.name in names and host.number in file.sites]
        files += [file for file in self.plant.certificates(host) if not file.name.endswith("members.secret")]
        return list({file.host_path: file for file in files if file.content is not None}.values())

    def require_local_files(self) -> None:
        if not self.has_site_certificates:
            if not any(map(self.list_files, self.plant.hosts)):
                raise UsageError(f"there is nothing to renew: TLS is off, and no gateway has certificates in the folder of {self.plant.path}")
        elif any(file.content is None for file in self.plant.certificates(self.plant.hosts[0])):
            raise UsageError(f"plant.tls_directory is outside {CONFIG}, so its files are not distributed; "
                             "run deploy/certificates renew, and copy the files to the hosts")
        elif not (self.folder / "authority.key").exists():
            raise UsageError(f"{self.folder}/authority.key is missing; put the certificate authority's key there for the renewal")

    def check_host(self, host: Host) -> None:
        """Raises DeployError unless the host's files and the local ones trust each other."""
        if not self.has_site_certificates:
            return
        names = ("authority.pem", f"site-{host.number}.pem")
        authority, certificate = (host.run(f"read {name}", f"cat {shlex.quote(os.path.join(CONFIG, self.tls_directory, name))}") for name in names)
        local_authority, local_certificate = ((self.folder / name).read_text(errors="replace") for name in names)
        if not verifies(authority, local_certificate, "-no_check_time") or not verifies(local_authority, certificate, "-no_check_time"):
            raise DeployError(f"nothing was renewed: {host.name} uses another certificate authority than {self.folder}; use the folder "
                              "from which the plant was installed, or see 'To replace the CA' in docs/security.md")
        self.is_overdue |= not verifies(authority, certificate)

    def install(self, host: Host) -> None:
        if self.has_site_certificates:
            run_certificate_tool("site", self.folder, self.plant.name, str(host.number))
        files = self.list_files(host)
        # Transfer everything first, so that a lost connection cannot leave a key without its certificate.
        for file in files:
            host.write(f"{file.host_path}.renewed", file.content or b"", file.mode)
        host.run("replace the certificates", "\n".join(shlex.join(["mv", "-T", f"{file.host_path}.renewed", file.host_path]) for file in files))
        report(f"{host.name}: certificates installed")


def confirm_renewal(host: Host) -> None:
    """Raises DeployError unless the host is healthy and has accepted all its certificate files."""
    host.wait_until_healthy(host.installed_plant())
    for row in (host.query("sites") or {}).get("certificates", []):
        if row.get("site") == host.number and "problem" in row:
            raise DeployError(f"{host.name}: {row['problem']}")


def renew_certificates(plant: Plant) -> None:
    renewal = Renewal(plant)
    renewal.require_local_files()
    reachable = for_each(plant.hosts, lambda host: host.run("connect", "true"))
    if not reachable:
        raise DeployError("nothing was renewed, because no host is reachable")
    for host in reachable:
        renewal.check_host(host)
    running = [host for host in reachable if host.is_running()]
    # After an expiry, no host can reconnect until its peers are renewed too.
    monitored = running if renewal.is_overdue else [host for host in running if not host.find_problem(host.installed_plant())]
    if renewal.has_site_certificates:
        run_certificate_tool("renew-authority", renewal.folder, plant.name)
    for batch in [reachable] if renewal.is_overdue else [[host] for host in reachable]:
        for host in batch:
            renewal.install(host)
        if serving := [host for host in batch if host in monitored]:
            time.sleep(RELOAD_TIME_S)
            for host in serving:
                confirm_renewal(host)
    require_all(plant.hosts, reachable, "not renewed; repeat the command when these hosts are reachable")
    report(f"renewed the certificates of {len(reachable)} hosts")
