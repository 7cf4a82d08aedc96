"""Keeps the backups of a one-machine plant as numbered generations in one folder. Used by local_plant.py."""
import dataclasses
import fcntl
import os
import re
import shutil
import time
from pathlib import Path

from plant_backup import MANIFEST, create_backup, note_good_backup, read_manifest_file, supersedes, sync
from plant_files import Plant
from remote_host import DeployError, Table, report

DEFAULT_KEEP = 14
#: The file in the site's folder that names the folder of the scheduled backups, once it has held one.
KNOWN_FOLDER = "backup-folder"


@dataclasses.dataclass
class Generation:
    #: The order of the generations. Their dates depend on a clock that may have been wrong.
    number: int
    path: Path
    #: Empty if the manifest is unreadable.
    manifest: Table

    @property
    def is_good(self) -> bool:
        return bool(self.manifest) and not self.manifest.get("damaged")


def list_generations(folder: Path) -> list[Generation]:
    """Returns the generations of all plants, oldest first."""
    found = [(re.fullmatch(r"(\d{4,})-\d{4}-\d\d-\d\dT\d{4}Z", path.name), path) for path in folder.glob("*")]
    return sorted((Generation(int(name[1]), path, read_manifest_file(path)) for name, path in found if name), key=lambda each: each.number)


def give_to(owner: os.stat_result, path: Path) -> None:
    """Keeps what root has written usable for the plant's user."""
    for each in [path, *path.rglob("*")] if os.geteuid() == 0 else []:
        os.chown(each, owner.st_uid, owner.st_gid, follow_symlinks=False)


def delete_old_generations(generations: list[Generation], keep: int) -> None:
    """Keeps `keep` good generations, and every one that has records that the newest lacks."""
    *earlier, newest = generations
    good = [each for each in earlier if each.is_good]
    unneeded = [each for each in earlier if not each.is_good] + (good[:1 - keep] if newest.is_good else [])
    for each in unneeded:
        if supersedes(newest.manifest, each.manifest):
            doomed = each.path.rename(each.path.with_name(".incomplete"))
            shutil.rmtree(doomed)
    for each in good:
        if not supersedes(newest.manifest, each.manifest):
            report(f"keeping {each.path}, because it has records that the plant no longer has")


def add_generation(plant: Plant, folder: Path, is_configured: bool, is_scheduled: bool) -> Path:
    """Backs up the plant, and deletes the generations that are no longer needed. Returns the new generation's folder."""
    site = Path(plant.hosts[0].data) / f"site-{plant.hosts[0].number}"
    if not (site / "cohortd.db").exists():
        raise DeployError(f"there is nothing to back up: {site / 'cohortd.db'} does not exist")
    known = site / KNOWN_FOLDER
    if is_scheduled and known.exists() and known.read_bytes() == bytes(folder) and not list_generations(folder):
        raise DeployError(f"the earlier backups in {folder} are gone; is its disk mounted?")
    if folder.exists() and not folder.is_dir():
        raise DeployError(f"{folder} is not a folder")
    if not folder.exists():
        folder.mkdir(mode=0o700, parents=True)
        if is_configured:
            give_to(site.stat(), folder)
    lock = os.open(folder, os.O_RDONLY)
    fcntl.flock(lock, fcntl.LOCK_EX)
    staging = folder / ".incomplete"
    shutil.rmtree(staging, ignore_errors=True)
    everything = list_generations(folder)
    own = [each for each in everything if each.manifest.get("plant") == plant.name]
    previous = next((each.path for each in reversed(own) if each.is_good and any(each.path.glob("site-*.tar.gz"))), None)
    number = everything[-1].number + 1 if everything else 1
    target = folder / f"{number:04}-{time.strftime('%Y-%m-%dT%H%MZ', time.gmtime())}"
    try:
        create_backup(plant, staging, previous, "incremental", is_generation=True)
        give_to(folder.stat(), staging)
        staging.rename(target)
    finally:
        shutil.rmtree(staging, ignore_errors=True)
    sync(folder)
    newest = Generation(number, target, read_manifest_file(target))
    delete_old_generations([*own, newest], plant.table.get("backup", {}).get("keep", DEFAULT_KEEP))
    if not newest.is_good:
        raise DeployError(f"the plant's {', '.join(newest.manifest['damaged'])} is damaged; the other files are backed up in {target}")
    if is_configured:
        known.write_bytes(bytes(folder))
        give_to(site.stat(), known)
    note_good_backup(plant.hosts[0])
    return target


def choose_generation(folder: Path, plant_name: str | None) -> Path:
    """Returns the backup to restore: `folder` itself, or its newest generation if that is clearly the best."""
    generations = [each for each in list_generations(folder) if plant_name in (None, each.manifest.get("plant", plant_name))]
    if not generations:
        if not (folder / MANIFEST).exists() and not any(folder.glob("site-*.tar.gz")):
            raise DeployError(f"there is no backup {f'of the plant {plant_name} ' if plant_name else ''}in {folder}")
        return folder
    good = [each for each in generations if each.is_good]
    newest = generations[-1]
    rivals = [each for at, each in enumerate(good)
              if each is not newest and not any(supersedes(later.manifest, each.manifest) for later in good[at + 1:])]
    if rivals:
        reason = "lacks records that an earlier one has, as after a restore, reset or accepted loss" if newest.is_good else "is damaged"
        choices = "".join(f"\n  {each.path}" for each in [*rivals, newest])
        raise DeployError(f"the newest backup {reason}. Name the one to restore; the last is the plant as it ran most recently:{choices}")
    return newest.path
