"""Installs a one-machine plant as the systemd service cohort-plant. Used by local_plant.py."""
import json
import os
import re
import shlex
import shutil
import subprocess
import time
import tomllib
from pathlib import Path

from plant_backup import REPLACE, script_for
from plant_files import Plant, UsageError
from remote_host import DATA, PLANT, START_TIMEOUT_S, DeployError, LocalHost, report

UNIT = "cohort-plant.service"
DEFAULT_BACKUPS = "/var/backups/cohort"


def is_service(path: Path) -> bool:
    return path.resolve() == Path(PLANT).resolve()


def require_root_and_package() -> None:
    if os.geteuid() != 0:
        raise UsageError("this command changes a system service, so it needs root; run it with sudo")
    if not shutil.which("systemctl") or subprocess.run(["systemctl", "cat", UNIT], capture_output=True, check=False).returncode != 0:
        raise UsageError(f"systemd does not know {UNIT}; install the package cohort first")


def set_key(text: str, table: str, key: str, value: str) -> str:
    """Sets a key in the text of a plant file, and keeps all else. Adds the table if it is missing."""
    expected = tomllib.loads(text)
    line = f"{key} = {json.dumps(value, ensure_ascii=False)}"
    if table in expected:
        text = re.sub(rf"(?ms)(^\s*\[{table}\].*?^\s*){key}\s*=[^\r\n]*", lambda found: found[1] + line, text, count=1)
    else:
        text += f"\n[{table}]\n{line}\n"
    expected.setdefault(table, {})[key] = value
    if tomllib.loads(text) != expected:
        raise UsageError(f"cannot set {table}.{key} in the plant file; write it on a line of its own below [{table}]")
    return text


def prepare_backup_folder(host: LocalHost, folder: Path) -> None:
    if folder.is_relative_to(DATA):
        raise UsageError(f"{folder} is inside the plant's data folder; choose a folder on another disk")
    quoted = shlex.quote(str(folder))
    # The root of a newly mounted disk is empty, and belongs to root.
    if not folder.exists() or all(entry.name == "lost+found" for entry in folder.iterdir()):
        host.run(f"create {folder}", f"install -d -m 0700 -o cohort -g cohort {quoted}")
    if host.try_run(f"runuser -u cohort -- test -w {quoted}") is None:
        raise DeployError(f"the user cohort cannot write to {folder}; name a new folder outside /home with --backup-to, "
                          f"or run: chown -R cohort {quoted}")


def start_service(host: LocalHost, cohort: str) -> None:
    """Starts the service, also at every boot, and waits until the plant accepts commands."""
    host.run("start the service", f"install -d -m 0750 -o cohort -g cohort {DATA}\nchown -R cohort:cohort {DATA}\n"
             f"systemctl enable --quiet {UNIT}\nsystemctl restart {UNIT}")
    deadline = time.monotonic() + START_TIMEOUT_S
    while host.try_run(f"{shlex.quote(cohort)} --config {PLANT} --timeout 5 lots list --limit 1") is None:
        if time.monotonic() > deadline or host.try_run(f"systemctl is-active --quiet {UNIT}") is None:
            log = host.try_run(f"journalctl -q -n 10 -o cat -u {UNIT}") or ""
            raise DeployError("\n    ".join(["the service is installed, but the plant has not started:", *log.splitlines()]))
        time.sleep(0.5)
    report(f"the plant is running as the service {UNIT}, and starts at boot")


def install_service(plant: Plant, backups: Path | None, cohort: str) -> None:
    """Copies the plant's files to the system's folders, moves its data there, and starts it."""
    require_root_and_package()
    source = plant.hosts[0]
    host = LocalHost(source.site, [], "", DATA)
    site = f"site-{host.number}"
    has_moved_data = Path(source.data).resolve() != Path(DATA).resolve() and Path(source.data, site).exists()
    if not is_service(plant.path) and (Path(PLANT).exists() or (has_moved_data and Path(DATA, site).exists())):
        raise DeployError(f"this machine already has a plant in {PLANT} or {DATA}. To change that plant, edit its file and run "
                          "`cohort plant apply`; to replace it, stop it and move both away")
    if source.is_running() and (has_moved_data or not is_service(plant.path)):
        raise DeployError(f"the plant {plant.name} is still running; stop it first")
    configured = Path(plant.table.get("backup", {}).get("directory", ""))
    backups = backups or (configured if configured.is_absolute() else Path(DEFAULT_BACKUPS))
    text = set_key(plant.text.decode("utf-8-sig"), "plant", "data_directory", DATA)
    plant.text = set_key(text, "backup", "directory", str(backups)).encode()
    prepare_backup_folder(host, backups)
    if has_moved_data:
        copy = f"{DATA}/{site}.new"
        host.run("copy the data", f"mkdir -p {DATA}\nrm -rf {copy}\ncp -a {shlex.quote(source.data)}/{site} {copy}\nsync -f {copy}")
    plant.configure(host)
    if has_moved_data:
        host.run("copy the data", f"mv -T {DATA}/{site}.new {DATA}/{site}")
        # Otherwise the old plant file would start a second plant with the same lots.
        kept = source.run("set the old data aside", script_for(source, REPLACE))
        report(f"moved the data to {DATA}; the old copy is in {kept}")
    report(f"from now on, the plant file is {PLANT}; if you have set COHORT_CONFIG, unset it")
    start_service(host, cohort)
    if subprocess.run(["runuser", "-u", "cohort", "--", cohort, "--config", PLANT, "plant", "backup"], stdout=2, cwd="/", check=False).returncode:
        raise DeployError("the plant is running, but its first backup has failed")
    report("to let a user run cohort and the console: sudo adduser NAME cohort")
