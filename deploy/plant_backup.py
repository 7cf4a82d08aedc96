"""Creates, verifies and restores backups of a plant. Used by deploy/hosts.

A backup is a folder with each site's archive and history files (site_archive.py), the configuration, and a manifest. The
manifest holds the plant's name, the sites' addresses and the archives' checksums. Backups from releases 0.1 and 0.2 have
no manifest."""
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
from site_copy import SiteCopy

MANIFEST = "backup.json"

#: Only an unpacked backup is ever stored in restore-N, so that folder is safe to delete. Prints the disk's free and total bytes.
PREPARE = """cd {data}
rm -rf restore-{number}
mkdir -m 0700 restore-{number}
mkdir -m 0750 restore-{number}/site-{number}
df -B1 --output=avail,size . | tail -n 1"""

EXTRACT = """umask 027
tar -C {data}/restore-{number} -xp {options}"""

#: The marker tells the scheduling service that its data was restored (docs/protocol/job-starts.md).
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
fi
mv -T restore-{number}/site-{number} site-{number}
rmdir restore-{number}"""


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


def save_site(host: Host, staging: Path, previous: Path, is_incremental: bool) -> str:
    """Writes a site's archive and history files into `staging`. Returns the archive's checksum."""
    folder = Path(tempfile.mkdtemp(prefix=f"site-{host.number}.history-", dir=staging))
    copy = SiteCopy(host, folder, read_earlier_files(previous, host))
    try:
        saved = copy.run()
        size = sum((folder / name).stat().st_size for name in saved.files)
        checksum = write_archive(staging / archive_name(host), host, saved, is_incremental)
    except DeployError:
        shutil.rmtree(folder)
        raise
    if not is_incremental:
        shutil.rmtree(folder)
    names = archive_name(host) + f" and {folder.name}" * is_incremental
    report(f"{host.name}: {names}, {size / 1e6:.1f} MB; copied {copy.received_bytes / 1e6:.1f} MB from the host")
    return checksum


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


def create_backup(plant: Plant, folder: Path, previous: Path | None, layout: str | None) -> None:
    """Backs up every reachable host, then raises DeployError if any host was missed."""
    if previous and not any(previous.glob("site-*.tar.gz")):
        raise UsageError(f"--previous: there is no backup in {previous}")
    if any(isinstance(host, LocalHost) and folder.resolve().is_relative_to(Path(host.data).resolve()) for host in plant.hosts):
        raise UsageError(f"{folder} is inside the plant's data folder; choose a folder on another disk")
    is_incremental = choose_incremental(plant, folder, previous, layout)
    os.umask(0o077)
    folder.mkdir(parents=True, exist_ok=True)
    configuration = {file.name: file.content for file in plant.named_files() if file.content is not None}
    checksums = {}
    with tempfile.TemporaryDirectory(prefix=".incomplete-", dir=folder) as temporary:
        staging = Path(temporary)

        def download(host: Host) -> None:
            checksums[archive_name(host)] = save_site(host, staging, previous or folder, is_incremental)

        saved = for_each(plant.hosts, download)
        if not saved:
            raise DeployError("no host was backed up")
        if saved != plant.hosts and any(folder.glob("site-*.tar.gz")):
            report(f"keeping the earlier backup in {folder}, because the new one is partial")
            folder = Path(tempfile.mkdtemp(prefix=time.strftime("partial-%Y%m%d-%H%M-"), dir=folder))
        manifest = json.dumps({"plant": plant.name, "addresses": addresses_of(plant.table), "sha256": checksums}, indent=2) + "\n"
        for name, content in {**configuration, "plant.toml": plant.text, MANIFEST: manifest.encode()}.items():
            (staging / name).parent.mkdir(parents=True, exist_ok=True)
            (staging / name).write_bytes(content)
        publish(staging, folder)
    report(f"backed up {len(saved)} of {len(plant.hosts)} sites to {folder}")
    require_all(plant.hosts, saved, "not backed up")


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
    kept = host.run("replace the site's data", script_for(host, REPLACE))
    report(f"{host.name}: {outcome}" + (f"; previous data moved to {kept}" if kept else ""))


def restore_on_this_machine(plant: Plant, backups: dict[int, SiteBackup], has_moved: bool) -> None:
    host = plant.hosts[0]
    if host.is_running():
        raise DeployError(f"the plant {plant.name} is still running; stop it first")
    unpack_on_all_hosts(plant, backups)
    replace_data(host, "restored")
    if has_moved:
        report("the site's address may have changed since the backup; as the plant's user, first run: "
               f"cohortd --config {shlex.quote(str(plant.path))} --site {host.number} --adopt-addresses")


def restore_backup(plant: Plant, folder: Path, empty_sites: list[int]) -> None:
    """Replaces the data of all sites and leaves them stopped. Keeps their previous data."""
    if not set(empty_sites) < {host.number for host in plant.hosts}:
        raise UsageError(f"--empty-site must name sites in {plant.path}, and leave at least one to restore")
    backups, has_moved = verify_backup(plant, folder, [host for host in plant.hosts if host.number not in empty_sites])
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
