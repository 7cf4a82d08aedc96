"""Installs a one-machine plant as a service, cuts its power, and restores it on an empty machine (docs/guide/one-machine.md)."""
import json
import subprocess
import time
from pathlib import Path

from plant_hosts import PlantHost

EXAMPLE = Path(__file__).resolve().parents[2] / "deploy/config/manual-line.toml"
BACKUPS = "/mnt/second disk/cohort"
PATIENCE_S = 60


def must(host: PlantHost, command: str, data: bytes = b"") -> bytes:
    done = subprocess.run([*host.ssh_words(), f"root@{host.address}", command], input=data, capture_output=True, check=False)
    if done.returncode != 0:
        raise SystemExit(f"{host.name}: `{command}` exited with status {done.returncode}:\n{done.stdout[-2000:]!r}\n{done.stderr.decode()}")
    return done.stdout


def await_success(host: PlantHost, command: str) -> None:
    deadline = time.monotonic() + PATIENCE_S
    while host.ssh(command, check=False).returncode != 0:
        if time.monotonic() > deadline:
            must(host, command)
        time.sleep(0.5)


def require_lots(host: PlantHost, *expected: str) -> None:
    await_success(host, "cohort lots list")
    lots = sorted(lot["lot"] for lot in json.loads(must(host, "cohort --json lots list"))["lots"])
    if lots != list(expected):
        raise SystemExit(f"{host.name} has the lots {lots}; expected {expected}")


def try_line_service(first: PlantHost, empty: PlantHost, package: str) -> None:
    for host in (first, empty):
        must(host, "cat >/tmp/cohort.deb && dpkg -i /tmp/cohort.deb", Path(package).read_bytes())
    must(first, "cat >line.toml", EXAMPLE.read_bytes())
    must(first, "systemd-run --unit trial cohort plant run $PWD/line.toml")
    await_success(first, "cohort --config line.toml lots list")
    must(first, "cohort --config line.toml lots start Diode --lot L1 && systemctl stop trial")

    must(first, f"mkdir -p '{BACKUPS}'")
    must(first, f"cohort plant install line.toml --backup-to '{BACKUPS}'")
    require_lots(first, "L1")
    must(first, "! timeout 20 cohort plant run line.toml")
    must(first, "cohort --config line.toml lots list 2>&1 | grep 'installed as a service'")
    must(first, "cohort lots start Diode --lot L2 && cohort plant backup && cohort lots start Diode --lot L3")
    first.power_off()
    first.power_on()
    require_lots(first, "L1", "L2", "L3")
    must(first, "cohort --strict report")
    must(first, "runuser -u cohort -- cohort plant backup --scheduled")

    must(empty, "tar -x -C /", must(first, "tar -c -C / mnt"))
    must(empty, f"cohort plant restore '{BACKUPS}'")
    require_lots(empty, "L1", "L2", "L3")
    must(empty, "cohort plant lost-periods | grep restore && systemctl is-enabled cohort-plant")
    must(empty, "runuser -u cohort -- cohort plant backup --scheduled")

    must(first, "systemctl stop cohort-plant && mv /var/lib/cohort /var/lib/away && systemctl start cohort-plant")
    await_success(first, "journalctl -q -u cohort-plant | grep 'plant restore'")
    must(first, "systemctl stop cohort-plant && cohort plant restore")
    require_lots(first, "L1", "L2", "L3")
    print("a line runs as a service, survives a power cut, and is restored on an empty machine", flush=True)
