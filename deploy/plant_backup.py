"""Creates, verifies and restores backups of a plant. Used by deploy/hosts and local_plant.py.

A backup is a folder with each site's archive and history files (site_archive.py), the configuration, and a manifest. The
manifest holds the plant's name, the sites' addresses and commits, and the archives' checksums. Backups from releases 0.1
and 0.2 have no manifest."""
import contextlib
import json
import os
import shlex
import shutil
import tempfile
import time
from pathlib import Path

from plant_files import Plant, UsageError, parse_toml
from remote_host import PLANT, DeployError, Host, LocalHost, Table, for_each, report, report_error, require_all
from site_archive import SiteBackup, archive_name, history_folders, history_stream, read_earlier_files, verify_site, write_archive
from site_copy import SavedFiles, SiteCopy
from store_check import Commits, Damaged, check_database, covers

MANIFEST = "backup.json"

#: Only an unpacked backup is ever stored in restore-N, so that folder is safe to delete. Prints the disk's free and total bytes.
PREPARE = """cd {data}
rm -rf restore-{number}
mkdir -m 0700 restore-{number}
mkdir -m 0750 restore-{number}/site-{number}
df -B1 --output=avail,size . | tail -n 1"""

EXTRACT = """umask 027
tar -C {data}/restore-{number} -xp {options}"""

#: The marker tells the scheduling service that its data was restored (docs/rules/jobs.md).
FINISH = """cd {data}
echo {restore_id} > restore-{number}/site-{number}/restored
{owner} restore-{number}/site-{number}
sync -f restore-{number}"""

#: Prints the new location of the previous data, if there was any.
REPLACE = """cd {data}
if [ -e site-{number} ]; then
  kept=site-{number}.before
  count=1
  while [ -e $kept ]; do count=$((count + 1)); kept=site-{number}.before.$count; done
  mv -T site-{number} $kept
  echo {data}/"$kept"
fi"""

MOVE_IN = """
mv -T restore-{number}/site-{number} site-{number}
rmdir restore-{number}"""

#: Remote execution reads this file for its alarm and its metric.
NOTE_BACKUP = """cd {data}/site-{number}
echo {now_ns} > last-backup.new
chmod 644 last-backup.new
mv last-backup.new last-backup"""


def script_for(host: Host, template: str, **values: str) -> str:
    return template.format(data=shlex.quote(host.data), number=host.number, **values)


def addresses_of(plant: Table) -> Table:
    return {str(site["number"]): [site.get(key) for key in ("address", "port", "second_address", "second_port")] for site in plant["sites"]}


def sync(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def publish(staging: Path, folder: Path) -> None:
    """Moves the backup into `folder` once it is on disk, and then deletes the history files of the backup that it replaces."""
    for path in staging.rglob("*"):
        sync(path)
    # The archive of a site that has left the plant stays, and needs its files.
    replaced = [path for path in history_folders(folder) if (staging / f"{path.stem}.tar.gz").exists()]
    for path in history_folders(staging):
        path.rename(folder / path.name)
    sync(folder)
    for path in [path for path in staging.rglob("*") if path.is_file()]:
        target = folder / path.relative_to(staging)
        target.parent.mkdir(parents=True, exist_ok=True)
        path.replace(target)
    sync(folder)
    for path in replaced:
        shutil.rmtree(path)


def check_copies(host: Host, saved: SavedFiles, manifest: Table) -> None:
    """Opens the databases that were copied. Adds the site's commits and the names of damaged files to the manifest."""
    for name in saved.files:
        path = saved.folder / name
        # A file that is shared with an earlier backup was checked then.
        if not name.endswith(".db") or path.stat().st_nlink > 1:
            continue
        try:
            commits = check_database(path)
        except Damaged as error:
            if name == "cohortd.db":
                raise DeployError(f"{host.name}: cannot back up the site, because its cohortd.db is unusable: {error}") from error
            report_error(f"{host.name}: {name} is damaged: {error}")
            manifest["damaged"].append(f"site-{host.number}/{name}")
            continue
        if commits:
            manifest["commits"][str(host.number)] = commits


def save_site(host: Host, staging: Path, previous: Path, is_incremental: bool, manifest: Table) -> None:
    """Writes a site's archive and history files into `staging`, verifies them, and describes them in the manifest."""
    folder = Path(tempfile.mkdtemp(prefix=f"site-{host.number}.history-", dir=staging))
    copy = SiteCopy(host, folder, read_earlier_files(previous, host))
    try:
        saved = copy.run()
        size = sum((folder / name).stat().st_size for name in saved.files)
        check_copies(host, saved, manifest)
        write_archive(staging / archive_name(host), host, saved, is_incremental)
        manifest["sha256"][archive_name(host)] = verify_site(staging / archive_name(host), host).sha256
    except DeployError:
        (staging / archive_name(host)).unlink(missing_ok=True)
        shutil.rmtree(folder)
        raise
    if not is_incremental:
        shutil.rmtree(folder)
    names = archive_name(host) + f" and {folder.name}" * is_incremental
    report(f"{host.name}: {names}, {size / 1e6:.1f} MB; copied {copy.received_bytes / 1e6:.1f} MB from the host")


def read_manifest_file(folder: Path) -> Table:
    """Returns a backup's manifest, or an empty table if it is missing or damaged."""
    try:
        return dict(json.loads((folder / MANIFEST).read_bytes()))
    except (OSError, ValueError, TypeError):
        return {}


def supersedes(newer: Table, older: Table) -> bool:
    """Returns whether the backup with the manifest `newer` continues the other one. One site suffices, because disks get replaced."""
    commits: dict[str, Commits] = newer.get("commits", {})
    return any(covers(own, older["commits"][site] if "commits" in older else {"0": 0})
               for site, own in commits.items() if site in older.get("commits", commits))


def find_reason_to_keep(folder: Path, manifest: Table, is_partial: bool) -> str:
    """Returns why the new backup must not replace the one in `folder`, or an empty string."""
    if not any(folder.glob("site-*.tar.gz")):
        return ""
    if is_partial or manifest["damaged"]:
        return "the new one is partial"
    earlier = read_manifest_file(folder)
    return "" if supersedes(manifest, earlier) else "it has records that the plant no longer has"


def note_good_backup(host: Host) -> None:
    with contextlib.suppress(DeployError):  # The backup is good even if the host's disk is full.
        host.run("record the backup", script_for(host, NOTE_BACKUP, now_ns=str(time.time_ns())))


def choose_incremental(plant: Plant, folder: Path, previous: Path | None, layout: str | None) -> bool:
    """Returns whether the history goes beside the archives. Scripts for release 0.3 copy only the archives, so its plants keep their layout."""
    if layout or previous:
        return layout != "single"
    if "edition" not in plant.table["plant"] and not {"review_quality_holds", "pause_after_restore"} & plant.table.get("fab", {}).keys():
        report_error("warning: copying all history into site-*.tar.gz, because the plant file has no edition. To copy only what has changed, "
                     "add --layout incremental; to hide this warning, add --layout single")
        return False
    if any(folder.glob("site-*.tar.gz")) and not history_folders(folder):
        report_error("warning: site-*.tar.gz no longer holds the history. Copy the whole backup folder, or add --layout single")
    return True


def create_backup(plant: Plant, folder: Path, previous: Path | None, layout: str | None, is_generation: bool = False) -> None:
    """Backs up every reachable host. Then raises DeployError if the backup is not good, unless the caller keeps generations."""
    if previous and not any(previous.glob("site-*.tar.gz")):
        raise UsageError(f"--previous: there is no backup in {previous}")
    if any(isinstance(host, LocalHost) and folder.resolve().is_relative_to(Path(host.data).resolve()) for host in plant.hosts):
        raise UsageError(f"{folder} is inside the plant's data folder; choose a folder on another disk")
    is_incremental = choose_incremental(plant, folder, previous, layout)
    os.umask(0o077)
    folder.mkdir(parents=True, exist_ok=True)
    configuration = {file.name: file.content for file in plant.named_files() if file.content is not None}
    manifest: Table = {"plant": plant.name, "plant_file": str(plant.path.absolute()), "created": time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime()),
                       "addresses": addresses_of(plant.table), "sha256": {}, "commits": {}, "damaged": []}
    base = previous or folder
    if read_manifest_file(base).get("damaged"):
        base = folder / "none"
    with tempfile.TemporaryDirectory(prefix=".incomplete-", dir=folder) as temporary:
        staging = Path(temporary)
        saved = for_each(plant.hosts, lambda host: save_site(host, staging, base, is_incremental, manifest))
        if not saved:
            raise DeployError("no host was backed up")
        if reason := find_reason_to_keep(folder, manifest, saved != plant.hosts):
            report(f"keeping the earlier backup in {folder}, because {reason}")
            folder = Path(tempfile.mkdtemp(prefix=time.strftime("partial-%Y%m%d-%H%M-"), dir=folder))
        for name, content in {**configuration, "plant.toml": plant.text, MANIFEST: json.dumps(manifest, indent=2).encode() + b"\n"}.items():
            (staging / name).parent.mkdir(parents=True, exist_ok=True)
            (staging / name).write_bytes(content)
        publish(staging, folder)
    if is_generation:
        return
    report(f"backed up {len(saved)} of {len(plant.hosts)} sites to {folder}")
    require_all(plant.hosts, saved, "not backed up")
    if manifest["damaged"]:
        raise DeployError(f"damaged: {', '.join(manifest['damaged'])}")
    if reason:
        raise DeployError("the earlier backup was not replaced; restore it, or move it away")
    for host in saved:
        note_good_backup(host)


def read_manifest(plant: Plant, folder: Path) -> tuple[str, Table, Table | None]:
    """Returns the backup's plant name, addresses (empty if unknown) and checksums (None if unknown)."""
    path = folder / MANIFEST
    try:
        if path.exists():
            manifest = json.loads(path.read_bytes())
            return manifest["plant"], dict(manifest["addresses"]), dict(manifest["sha256"])
        path = folder / "plant.toml"
        if not path.exists() or path.samefile(plant.path):  # A plant file that is in use may have been edited.
            return plant.name, {}, None
        table = parse_toml(path)
        return table["plant"]["name"], addresses_of(table), None
    except (ValueError, KeyError, TypeError, UsageError) as error:
        raise DeployError(f"{path} is damaged; move it elsewhere to restore without it") from error


def verify_backup(plant: Plant, folder: Path, hosts: list[Host]) -> tuple[dict[int, SiteBackup], bool]:
    """Verifies the backups of these hosts. Returns them by site, and whether the plant's addresses may have changed since."""
    if not folder.is_dir():
        raise DeployError(f"cannot read the backup: {folder} is not a folder")
    name, addresses, checksums = read_manifest(plant, folder)
    if name != plant.name:
        raise DeployError(f"{folder} is a backup of the plant {name}, but {plant.path} describes {plant.name}")
    if omitted := sorted(addresses.keys() - addresses_of(plant.table).keys()):
        report_error(f"warning: sites in the backup but not in {plant.path} are not restored: {', '.join(omitted)}")
    backups = {}

    def verify(host: Host) -> None:
        path = folder / archive_name(host)
        backups[host.number] = verify_site(path, host)
        if checksums is not None and backups[host.number].sha256 != checksums.get(path.name):
            raise DeployError(f"{path} belongs to a different backup: its checksum does not match {MANIFEST}")
        report(f"{path}: verified")

    if for_each(hosts, verify) != hosts:
        raise DeployError("no host was changed. Use another backup, or add --empty-site N to let site N copy its data from the others")
    return backups, any(addresses.get(site) != address for site, address in addresses_of(plant.table).items())


def unpack(host: Host, backup: SiteBackup | None, restore_id: int) -> None:
    """Unpacks a backup next to the site's data, or creates an empty folder there."""
    if isinstance(host, LocalHost):
        Path(host.data).mkdir(parents=True, exist_ok=True)
    free, total = map(int, host.run("prepare the restore", script_for(host, PREPARE)).split())
    if backup:
        # With less than this reserve, the restored site would delete history (docs/operations.md#disk-space).
        needed = backup.size + min(total // 10, 1 << 30)
        if free < needed:
            raise DeployError(f"{host.name}: the restore needs {needed / 1e6:.0f} MB in {host.data}, but {free / 1e6:.0f} MB are free; "
                              f"move site-{host.number}.before* or site-{host.number} to another disk")
        with backup.archive.open("rb") as archive:
            host.run("unpack the archive", script_for(host, EXTRACT, options=f"-z --exclude=site-{host.number}.history.json"), archive)
        if backup.history.files:
            with history_stream(backup.history, host) as stream:
                host.run("unpack the history files", script_for(host, EXTRACT, options=""), stream)
    owner = "chown -R cohort:cohort"
    if isinstance(host, LocalHost):
        owner = '[ "$(id -u)" != 0 ] || chown -R --reference=.'
    host.run("finish unpacking", script_for(host, FINISH, owner=owner, restore_id=str(restore_id)))
    if backup:
        report(f"{host.name}: unpacked")


def unpack_on_all_hosts(plant: Plant, backups: dict[int, SiteBackup]) -> None:
    """If unpacking fails on any host, frees the space on all of them."""
    restore_id = time.time_ns()
    if for_each(plant.hosts, lambda host: unpack(host, backups.get(host.number), restore_id)) != plant.hosts:
        for_each(plant.hosts, lambda host: host.run("remove the unpacked archive", script_for(host, "rm -rf {data}/restore-{number}")))
        raise DeployError("no site's data was replaced; fix the problem and run the command again")


def replace_data(host: Host, outcome: str) -> None:
    kept = host.run("replace the site's data", script_for(host, REPLACE + MOVE_IN))
    report(f"{host.name}: {outcome}" + (f"; previous data moved to {kept}" if kept else ""))


def restore_on_this_machine(plant: Plant, backups: dict[int, SiteBackup], has_moved: bool) -> None:
    host = plant.hosts[0]
    unpack_on_all_hosts(plant, backups)
    replace_data(host, "restored")
    if has_moved:
        report("the site's address may have changed since the backup; as the plant's user, first run: "
               f"cohortd --config {shlex.quote(str(plant.path))} --site {host.number} --adopt-addresses")


def restore_backup(plant: Plant, folder: Path, empty_sites: list[int]) -> None:
    """Replaces the data of all sites and leaves them stopped. Keeps their previous data."""
    if not set(empty_sites) < {host.number for host in plant.hosts}:
        raise UsageError(f"--empty-site must name sites in {plant.path}, and leave at least one to restore")
    if isinstance(plant.hosts[0], LocalHost) and plant.hosts[0].is_running():
        raise DeployError(f"the plant {plant.name} is still running; stop it first")
    backups, has_moved = verify_backup(plant, folder, [host for host in plant.hosts if host.number not in empty_sites])
    manifest = read_manifest_file(folder)
    if "created" in manifest:
        report(f"restoring the backup of {manifest['created']}; all later entries are lost")
    for name in manifest.get("damaged", []):
        report_error(f"warning: {name} was already damaged when this backup was made")
    if isinstance(plant.hosts[0], LocalHost):
        restore_on_this_machine(plant, backups, has_moved)
        return
    if has_moved:
        plant.require_deployable()

    def require_ready(host: Host) -> None:
        if host.is_running():
            raise DeployError(f"{host.name} is still running. A single site recovers its data from the others. "
                              f"If all sites have lost their data, first run: deploy/hosts {plant.path} stop")
        if has_moved:
            plant.require_host_files(host)
            if "--adopt-addresses" not in (host.try_run("cohortd --help") or ""):
                raise DeployError(f"{host.name}: restoring at new addresses requires Cohort 0.3 or later; install it first")

    def replace(host: Host) -> None:
        # A daemon that keeps failing is not "active", but systemd would start it again at any moment.
        host.run("stop the site", f"systemctl stop {host.services} {host.daemon}")
        replace_data(host, "emptied" if host.number in empty_sites else "restored")
        if has_moved:
            plant.configure(host)
            report(host.run("change the addresses", f"runuser -u cohort -- cohortd --config {PLANT} --site {host.number} --adopt-addresses"))

    # An unreachable host may still be running, or may return later with newer data.
    require_all(plant.hosts, for_each(plant.hosts, require_ready), "no host was changed, because a restore needs all hosts; not ready")
    unpack_on_all_hosts(plant, backups)
    require_all(plant.hosts, for_each(plant.hosts, replace), "repeat the restore before starting any site; not restored")
