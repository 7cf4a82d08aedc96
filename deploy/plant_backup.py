"""Creates, verifies and restores backups of a plant. Used by deploy/hosts.

A backup is a folder with an archive for each site, the configuration, and a manifest. The manifest holds the plant's
name, the sites' addresses and the archives' checksums. Backups from releases 0.1 and 0.2 have no manifest."""
import gzip
import hashlib
import json
import os
import tarfile
import tempfile
import time
import zlib
from pathlib import Path, PurePosixPath

from plant_files import Plant, UsageError, parse_toml
from remote_host import DATA, PLANT, DeployError, Host, Table, for_each, report, report_error, require_all

MANIFEST = "backup.json"

#: The group logs are copied before the site's own storage, so that no log refers to a view that the site does not know.
#: The lot archive comes last, because it must hold every lot that has left scheduling's checkpoint.
SAVE = """cd {data}/site-{number}
[ -f cohortd.db ] || {{ echo "the site has no data" >&2; exit 1; }}
to=$(mktemp -d -p {data})
trap 'rm -rf "$to"' EXIT
find . -type f ! -path './log/*' ! -path './history/*' ! -name '*-wal' ! -name '*-shm' ! -name '*.lock' ! -name clock \
  ! -name space ! -name reserve ! -name cohortd.db ! -name lots.db >"$to/.files"
echo ./cohortd.db >>"$to/.files"
if [ -f lots.db ]; then echo ./lots.db >>"$to/.files"; fi
while read -r file; do
  mkdir -p "$to/site-{number}/$(dirname "$file")"
  case $file in
    *.db) sqlite3 -cmd '.timeout 10000' "$file" ".backup '$to/site-{number}/$file'" ;;
    *) cp -p "$file" "$to/site-{number}/$file" ;;
  esac
done <"$to/.files"
tar -C "$to" -cz site-{number}"""

#: Only an unpacked archive is ever stored in restore-N, so that folder is safe to delete.
UNPACK = """cd {data}
rm -rf restore-{number}
mkdir -m 0700 restore-{number}
mkdir -m 0750 restore-{number}/site-{number}
{extract}
chown -R cohort:cohort restore-{number}/site-{number}
sync -f restore-{number}"""

#: Prints the new location of the previous data, if there was any.
REPLACE = """cd {data}
if [ -e site-{number} ]; then
  kept=site-{number}.before
  count=1
  while [ -e $kept ]; do count=$((count + 1)); kept=site-{number}.before.$count; done
  mv -T site-{number} $kept
  echo {data}/$kept
fi
mv -T restore-{number}/site-{number} site-{number}
rmdir restore-{number}"""


def archive_name(host: Host) -> str:
    return f"site-{host.number}.tar.gz"


def addresses_of(plant: Table) -> Table:
    return {str(site["number"]): [site.get(key) for key in ("address", "port", "second_address", "second_port")] for site in plant["sites"]}


def verify_archive(path: Path, host: Host) -> str:
    """Returns the archive's SHA-256. Raises DeployError unless it is intact and holds exactly this site's folder."""
    root = f"site-{host.number}"
    try:
        with gzip.open(path) as stream, tarfile.TarFile(fileobj=stream) as archive:
            members = list(archive)
            while stream.read(1 << 20):  # The gzip checksum follows the end of the tar data.
                pass
    except (OSError, EOFError, tarfile.TarError, zlib.error) as error:
        raise DeployError(f"{path} is damaged or unreadable: {error}" if path.exists() else f"{path} is missing") from error
    for member in members:
        parts = PurePosixPath(member.name).parts
        if parts[:1] != (root,) or ".." in parts or not (member.isfile() or member.isdir()):
            raise DeployError(f"{path} is not a backup of site {host.number}: it contains {member.name!r}")
    if not any(PurePosixPath(member.name).parts == (root, "cohortd.db") and member.size for member in members):
        raise DeployError(f"{path} is incomplete: it has no cohortd.db")
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


def publish(staging: Path, folder: Path) -> None:
    """Moves all files into `folder` once they are on disk."""
    files = [path for path in staging.rglob("*") if path.is_file()]
    for path in files:
        with path.open("rb") as file:
            os.fsync(file.fileno())
    for path in files:
        target = folder / path.relative_to(staging)
        target.parent.mkdir(parents=True, exist_ok=True)
        path.replace(target)


def create_backup(plant: Plant, folder: Path) -> None:
    """Backs up every reachable host, then raises DeployError if any host was missed."""
    os.umask(0o077)
    folder.mkdir(parents=True, exist_ok=True)
    configuration = {file.name: file.content for file in plant.named_files() if file.content is not None}
    checksums = {}
    with tempfile.TemporaryDirectory(prefix=".incomplete-", dir=folder) as temporary:
        staging = Path(temporary)

        def download(host: Host) -> None:
            path = staging / archive_name(host)
            try:
                with path.open("wb") as file:
                    host.stream("back up the site", SAVE.format(data=DATA, number=host.number), None, file)
                checksums[path.name] = verify_archive(path, host)
            except DeployError:
                path.unlink()
                raise
            report(f"{host.name}: {path.name}, {path.stat().st_size / 1e6:.1f} MB")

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


def verify_backup(plant: Plant, folder: Path, hosts: list[Host]) -> bool:
    """Verifies the archives of these hosts. Returns whether the plant's addresses may have changed since the backup."""
    if not folder.is_dir():
        raise DeployError(f"cannot read the backup: {folder} is not a folder")
    name, addresses, checksums = read_manifest(plant, folder)
    if name != plant.name:
        raise DeployError(f"{folder} is a backup of the plant {name}, but {plant.path} describes {plant.name}")
    if omitted := sorted(addresses.keys() - addresses_of(plant.table).keys()):
        report_error(f"warning: sites in the backup but not in {plant.path} are not restored: {', '.join(omitted)}")

    def verify(host: Host) -> None:
        path = folder / archive_name(host)
        checksum = verify_archive(path, host)
        if checksums is not None and checksum != checksums.get(path.name):
            raise DeployError(f"{path} belongs to a different backup: its checksum does not match {MANIFEST}")
        report(f"{path}: verified")

    if for_each(hosts, verify) != hosts:
        raise DeployError("no host was changed. Use another backup, or add --empty-site N to let site N copy its data from the others")
    return any(addresses.get(site) != address for site, address in addresses_of(plant.table).items())


def unpack_on_all_hosts(plant: Plant, folder: Path, empty_sites: list[int]) -> None:
    """Unpacks each archive next to the site's data. If that fails on any host, frees the space on all of them."""
    def unpack(host: Host) -> None:
        if host.number in empty_sites:
            host.run("create an empty site folder", UNPACK.format(data=DATA, number=host.number, extract=""))
            return
        with (folder / archive_name(host)).open("rb") as archive:
            host.run("unpack the archive", UNPACK.format(data=DATA, number=host.number, extract=f"tar -C restore-{host.number} -xz"), archive)
        report(f"{host.name}: unpacked")

    if for_each(plant.hosts, unpack) != plant.hosts:
        for_each(plant.hosts, lambda host: host.run("remove the unpacked archive", f"rm -rf {DATA}/restore-{host.number}"))
        raise DeployError("no site's data was replaced; fix the problem and run the command again")


def restore_backup(plant: Plant, folder: Path, empty_sites: list[int]) -> None:
    """Replaces the data of all sites and leaves them stopped. Keeps their previous data."""
    if not set(empty_sites) < {host.number for host in plant.hosts}:
        raise UsageError(f"--empty-site must name sites in {plant.path}, and leave at least one to restore")
    has_moved = verify_backup(plant, folder, [host for host in plant.hosts if host.number not in empty_sites])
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
        kept = host.run("replace the site's data", REPLACE.format(data=DATA, number=host.number))
        report(f"{host.name}: {'emptied' if host.number in empty_sites else 'restored'}" + (f"; previous data moved to {kept}" if kept else ""))
        if has_moved:
            plant.configure(host)
            report(host.run("change the addresses", f"runuser -u cohort -- cohortd --config {PLANT} --site {host.number} --adopt-addresses"))

    # An unreachable host may still be running, or may return later with newer data.
    require_all(plant.hosts, for_each(plant.hosts, require_ready), "no host was changed, because a restore needs all hosts; not ready")
    unpack_on_all_hosts(plant, folder, empty_sites)
    require_all(plant.hosts, for_each(plant.hosts, replace), "repeat the restore before starting any site; not restored")
