"""Selects the upgrade notes that affect a plant. Used by deploy/hosts; docs/guide/upgrading.md has the full notes."""
import re
from collections.abc import Callable, Iterator

from plant_files import Plant, UsageError, parse_toml
from remote_host import DeployError, Host, Table, report, report_error

Version = tuple[int, int]
#: Older than every release, so that no note is left out.
UNKNOWN_VERSION = (0, 0)
#: Parsed tool profiles by file name.
Profiles = dict[str, Table]


def read_versions(hosts: list[Host]) -> list[Version]:
    """Returns the version of each reachable host that has Cohort. Releases 0.1 and 0.2 both report 0.1."""
    versions = []
    for host in hosts:
        try:
            if text := host.try_run("cohortd --version"):
                # A stopped site's data may be older than its programs, for example after an interrupted upgrade.
                match = re.search(r"(\d+)\.(\d+)", text) if host.is_running() else None
                versions.append((int(match[1]), int(match[2])) if match else UNKNOWN_VERSION)
        except DeployError:
            continue  # The command itself reports unreachable hosts.
    return versions


def read_profiles(plant: Plant) -> Profiles:
    profiles = {}
    for name in sorted({station["profile"] for station in plant.table.get("stations", []) if "profile" in station}):
        try:
            profiles[name] = parse_toml(plant.path.parent / name)
        except UsageError as error:
            report_error(f"warning: the upgrade notes do not cover {name}: {error}")
    return profiles


def has_event(profile: Table, meaning: str) -> bool:
    return any(event.get("means") == meaning for event in profile.get("events", []))


def ends_jobs_when_idle(profile: Table) -> bool:
    return "state" in profile.get("job", {}) and not has_event(profile, "job-complete") and "recover" not in profile.get("steps", {})


def restart_notes(plant: Plant, profiles: Profiles) -> Iterator[str]:
    for name, profile in profiles.items():
        if ends_jobs_when_idle(profile):
            stations = ", ".join(station["name"] for station in plant.table["stations"] if station.get("profile") == name)
            yield (f"{name} has no job-complete event, so a host restart during a job can hold its lots. First set {stations} to "
                   "scheduled-down with 'cohort stations set', and wait for the running jobs to end.")


def profile_notes_for_0_3(profiles: Profiles) -> Iterator[str]:
    for name, profile in profiles.items():
        if ends_jobs_when_idle(profile) and not has_event(profile, "job-aborted"):
            yield (f"{name} needs job.idle_means_complete = true, or every lot is held after its job. Release 0.2 rejects that key, "
                   "so deploy it with 'install', not beforehand with 'configure'.")
        if has_event(profile, "measured"):
            yield f"{name}: limits apply to each wafer, and missing values hold the lot. If the tool samples wafers, set job.measured_wafers."
    if profiles:
        yield "Lots are held if the end of a job cannot be attributed to that job (docs/rules/jobs.md)."


def gateway_notes_for_0_3(plant: Plant) -> Iterator[str]:
    gateways = plant.table.get("gateways", {})
    mqtt = gateways.get("mqtt")
    if mqtt and "client_id" not in mqtt and (plant.table["plant"].get("id") or mqtt.get("prefix") not in (None, f"cohort/{plant.name}")):
        yield (f"The MQTT client ID gains a checksum; the gateway uses the old ID only if the broker refuses the new one. If the broker "
               f"grants topics by client ID, set gateways.mqtt.client_id = \"cohort-{plant.name}\" and deploy it with 'install'.")
    sinks = {sink.get("to") for sink in gateways.get("forwarding", {}).get("sinks", [])}
    if "sparkplug" in sinks:
        yield "Sparkplug sinks send uncertain readings with quality 500 instead of 64, and percent-encode '/' in device IDs."
    if "postgresql" in sinks:
        yield "If a PostgreSQL database does not use UTF-8, non-ASCII sensor names are converted, or rejected if that is impossible."
    if "mes" in gateways:
        yield "The MES gateway returns 409 instead of 200 if a new request uses an existing lot name."


def notes_for_0_3(plant: Plant, profiles: Profiles) -> Iterator[str]:
    yield from profile_notes_for_0_3(profiles)
    yield from gateway_notes_for_0_3(plant)
    stations = plant.table.get("stations", [])
    if "sample_interval_ms" in plant.table["plant"] or any("count" in station for station in stations):
        yield "Upgrade every host before you use stations[].count or plant.sample_interval_ms."
    if any("profile" not in station for station in stations):
        yield "Upgrade Cohort's station programs too, because the plant reads their job records after a restore."
    files = plant.named_files() + [file for file in plant.certificates(plant.hosts[0]) if file.name.endswith("members.secret")]
    if copied := sorted({file.name for file in files if file.content is not None} - profiles.keys()):
        yield f"These files replace the hosts' copies, so make sure that they are current: {', '.join(copied)}."
    services = {service["name"] for service in plant.table.get("services", [])}
    if "sensors" in services:
        yield "CSV exports add an apostrophe to text that starts with =, +, - or @. Pass --raw if a script reads the file."
    if "scheduling" in services:
        yield "The scheduling log moves to cohortd.db, so back up entire site folders. Job keys change to TAG-NUMBER."
    if "alarms" in services:
        yield "If the hosts' time zone is not UTC, acknowledge and shelve alarms with the old console until all hosts are upgraded."
    yield "Keep the old key names until every host is upgraded. Most messages and some exit statuses change; scripts should use --json."


def reports_values(profile: Table) -> bool:
    return "results" in profile.get("steps", {}) or any("value" in event or "values" in event for event in profile.get("events", []))


def history_notes_for_0_4(plant: Plant) -> Iterator[str]:
    sites: list[int] = next((service["sites"] for service in plant.table.get("services", []) if service["name"] == "sensors"), [])
    if sites:
        yield ("Each host converts its sensor store before its sensor service starts. This takes a few seconds for the default 10 million "
               "readings, and needs free space for a second copy of site-N/sensors until the last host is upgraded.")
        if "max_mb" not in plant.table.get("retention", {}).get("readings", {}):
            yield ("Readings may now fill half of plant.max_disk_mb (2,000 MB by default, instead of about 100 MB), and results a quarter. "
                   "Check the hosts' free space.")
    if len(sites) == 1:
        yield "The sensor service has only one member. If its host is rolled back, the readings since its upgrade are missing until the next upgrade."
    if "retention" in plant.table:
        yield "Release 0.3 rejects the [retention] tables, so a host cannot be rolled back with this plant file. Add them after the last host is upgraded."


def wafer_notes_for_0_4(name: str, profile: Table) -> Iterator[str]:
    events = profile.get("events", [])
    if has_event(profile, "wafer-done"):
        yield (f"{name} has a wafer-done event, so a lot is held if the tool reports too few of its wafers. If the tool does not report "
               "every wafer, change that event to means = \"none\" first, or set job.count_wafers = false after the last host is upgraded.")
    if any("result" in event and event.get("means") in ("wafer-done", "measured") for event in events):
        yield f"{name}: a wafer whose 'result' is not listed in 'success' now holds its lot. Check that list."
    if sum("value" in event for event in events) > 1:
        yield f"{name} has several events with 'value'. If they report the same wafers, only the first is checked; name the quantities with 'values'."
    if "results" in profile.get("steps", {}):
        yield (f"{name}: steps.results now also runs before each job, and unchanged rows do not count. If the tool clears its list for each job "
               "and can repeat a value exactly, set job.clears_results = true after the last host is upgraded.")


def forwarding_notes_for_0_4(plant: Plant) -> Iterator[str]:
    sinks = {sink.get("to") for sink in plant.table.get("gateways", {}).get("forwarding", {}).get("sinks", [])}
    if "postgresql" in sinks:
        yield "If a PostgreSQL sink's user may not create tables, create wafer_values and grant the privileges in docs/guide/forwarding.md."
    if "sparkplug" in sinks:
        yield "A Sparkplug sink's account must be allowed to publish NDEATH, which now tests its access at each connection."


def notes_for_0_4(plant: Plant, profiles: Profiles) -> Iterator[str]:
    yield from forwarding_notes_for_0_4(plant)
    measuring = {recipe.get("family") for recipe in plant.table.get("fab", {}).get("recipes", []) if "measures" in recipe}
    used = {station.get("profile") for station in plant.table.get("stations", []) if station.get("family") in measuring}
    for name, profile in profiles.items():
        if name in used and not reports_values(profile):
            yield (f"{name} describes no measurements, so a third-party tool's lots are held after each recipe that has 'measures'. "
                   "Add 'value' to an event, or remove 'measures'.")
        yield from wafer_notes_for_0_4(name, profile)
    if "retention" in plant.table:
        yield "Remove the [retention] tables until every host is upgraded, because the old release rejects them."
    yield from history_notes_for_0_4(plant)


def notes_for_0_5(plant: Plant, _profiles: Profiles) -> Iterator[str]:
    if "edition" in plant.table["plant"]:
        yield "Remove plant.edition until every host is upgraded, because the old release rejects it."
    yield "Once the last host runs the new release, the plant cannot return to the old one. Take a backup first."


#: The notes for hosts that are older than each version.
NOTES: dict[Version, Callable[[Plant, Profiles], Iterator[str]]] = {(0, 3): notes_for_0_3, (0, 4): notes_for_0_4, (0, 5): notes_for_0_5}


def report_upgrade_notes(plant: Plant) -> None:
    """Prints the notes that apply to the plant's configuration and its oldest host. Changes nothing on the hosts."""
    versions = read_versions(plant.hosts)
    if not versions:
        return
    profiles = read_profiles(plant)
    sections = {"Before any upgrade or restart": list(restart_notes(plant, profiles))}
    for (major, minor), find_notes in NOTES.items():
        if min(versions) < (major, minor):
            sections[f"If you are upgrading from a release before {major}.{minor}"] = list(find_notes(plant, profiles))
    for title, notes in sections.items():
        if notes:
            report("\n  - ".join([f"{title} (see docs/guide/upgrading.md):", *notes]))
