"""The failures that the live benchmark injects. Each function returns a description; the caller restarts what has stopped."""
import contextlib
import os
import shutil
import subprocess
import time
from collections.abc import Callable, Iterator

from live_plant import SERVICES, SITES, TIMEOUT_S, LivePlant
from process_plant import enter_own_network, until

#: A fault receives the number of times that it has been injected before.
Fault = Callable[[LivePlant, int], str]
NFT = shutil.which("nft", path=os.environ["PATH"] + ":/usr/sbin:/sbin") or ""
OUTAGE_S = 1


def enter_network() -> bool:
    """Enters a private network namespace. Returns True if links can be cut there, without touching the host's firewall."""
    outer = os.environ.setdefault("COHORT_OUTER_NETWORK", os.readlink("/proc/self/ns/net"))
    enter_own_network()
    is_private = os.readlink("/proc/self/ns/net") != outer
    return is_private and bool(NFT) and subprocess.run([NFT, "list", "tables"], capture_output=True, check=False).returncode == 0


@contextlib.contextmanager
def packet_filter(*rules: str) -> Iterator[None]:
    lines = ["table ip bench {", "chain input {", "type filter hook input priority 0;", *rules, "}", "}", ""]
    subprocess.run([NFT, "-f", "-"], input="\n".join(lines), text=True, check=True)
    try:
        yield
    finally:
        subprocess.run([NFT, "delete", "table", "ip", "bench"], check=True)


def kill(plant: LivePlant, names: list[str]) -> None:
    plant.stop(names)
    time.sleep(OUTAGE_S)


def kill_member(plant: LivePlant, turn: int) -> str:
    """Kills the member that has run the longest, which usually leads its service."""
    service = SERVICES[(SERVICES.index("scheduling") - turn) % len(SERVICES)]
    name = next(name for name in plant.running if name.startswith(service))
    kill(plant, [name])
    return f"killed {name}"


def kill_site(plant: LivePlant, turn: int) -> str:
    site = SITES[turn % len(SITES)]
    kill(plant, [name for name in plant.running if name.endswith(f"-{site}")])
    return f"killed site {site}"


def kill_stations(plant: LivePlant, _: int) -> str:
    kill(plant, ["stations"])
    return "killed all stations"


def isolate_site(plant: LivePlant, turn: int) -> str:
    """Cuts a site off until the others have excluded it. It can still reach the stations."""
    site, other = (SITES[(turn + offset) % len(SITES)] for offset in (1, 2))
    members = [f"{service}-{site}" for service in SERVICES]
    port = plant.config["sites"][0]["port"]
    with packet_filter(*(f"ip {address} 127.0.0.{site} tcp {end} {port} drop" for address in ("saddr", "daddr") for end in ("sport", "dport"))):
        until(f"site {site} is excluded", lambda: site not in plant.view(other), TIMEOUT_S, 0.3)
    until(f"the members of site {site} have exited", lambda: set(members) <= set(plant.exited()))
    plant.stop(members)
    until(f"site {site} has rejoined", lambda: site in plant.view(other), TIMEOUT_S, 0.1)
    return f"cut off site {site}"


def reset_station_links(plant: LivePlant, _: int) -> str:
    """Resets every HSMS link that carries a message during the outage."""
    ports = ", ".join(f"{entry['port']}-{entry['port'] + entry['count'] - 1}" for entry in plant.config["stations"])
    with packet_filter("tcp flags rst accept", *(f"tcp {end} {{ {ports} }} reject with tcp reset" for end in ("sport", "dport"))):
        time.sleep(OUTAGE_S)
    return "reset the active station links"


def fault_cycle(can_cut_links: bool, kills_stations: bool) -> list[Fault]:
    links: list[Fault] = [reset_station_links, kill_member, isolate_site] if can_cut_links else []
    return [kill_member, kill_site, *links, *[kill_stations] * kills_stations]
