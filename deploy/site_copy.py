"""Copies the files of a running site from its host, without writing to the host's disk. Used by plant_backup.py."""
import dataclasses
import hashlib
import os
import secrets
import shlex
import shutil
import sqlite3
import tempfile
import urllib.parse
from collections.abc import Callable
from contextlib import closing
from pathlib import Path, PurePosixPath
from typing import IO

from remote_host import DeployError, Host, report_error

CATALOGUE = "sensors/sensors.v4/catalogue.db"
#: Files that are copied after all others, in this order. No group log may refer to a view that cohortd.db does not know,
#: and the lot archive must hold every lot that has left scheduling's checkpoint.
LAST_FILES = ("cohortd.db", "lots.db")
#: Maximum number of passes over files that are created and deleted while they are copied.
MAX_PASSES = 4
#: A file that was modified more recently than this can change again without getting a new modification time.
SETTLING_TIME_S = 2

#: Prints the time, and then each file's inode, size, modification time, mode and name.
LIST = r"""[ -f cohortd.db ] || { echo "the site has no data" >&2; exit 1; }
date +%s.%N
find . -ignore_readdir_race \( -path ./log -o -path ./history \) -prune -o -type f ! -name '*-shm' ! -name '*.lock' ! -name partial.tmp \
  ! -name clock ! -name space ! -name reserve ! -name '*.mark' ! -name 'cohortd.db.*' ! -name last-backup ! -name backup-folder \
  -printf '%i %s %T@ %m %P\0'"""

#: Sends a database while sqlite3 holds a read transaction on it. During that transaction, every page that a checkpoint
#: overwrites stays in the WAL, so the file and a later copy of the WAL form a snapshot. The writer can still restart a
#: WAL that was fully checkpointed; this changes the WAL's header.
SEND_DATABASE = """cat "./$file" || exit
header() { head -c 32 "./$file-wal" 2>/dev/null | od -v; }
for attempt in 1 2 3; do
  before=$(header)
  echo "$marker wal"
  if [ -e "./$file-wal" ]; then head -c "$(stat -c %s "./$file-wal")" "./$file-wal" || continue; fi
  if [ "$(header)" = "$before" ]; then echo "$marker end"; exit; fi
done"""

#: Sends the files that are named on standard input. A file that cannot be read lacks its "end" marker.
SEND = """while IFS= read -r file && read -r uri; do
  export file
  echo "$marker file"
  case $file in
    *.db) sqlite3 -bail -init /dev/null "$uri" '.timeout 10000' 'BEGIN' 'SELECT 1 FROM sqlite_master WHERE rowid < 0' \\
            '.system sh -c '\\''"$send_database"'\\' </dev/null && continue ;;
    *) cat "./$file" && echo "$marker end" && continue ;;
  esac
  [ ! -e "./$file" ] || { echo "cannot read $PWD/$file" >&2; exit 1; }
done"""


@dataclasses.dataclass(frozen=True)
class HostFile:
    """A file on the host."""
    inode: int
    mode: int
    #: The inode, size and modification time of the file and its WAL. Empty if they were modified a moment ago.
    version: str


@dataclasses.dataclass(frozen=True)
class SavedFile:
    """A file in a backup."""
    sha256: str
    mode: int
    #: HostFile.version before the file was copied.
    version: str


@dataclasses.dataclass
class SavedFiles:
    """A folder of copied files, by their paths in the site's folder."""
    folder: Path
    files: dict[str, SavedFile] = dataclasses.field(default_factory=dict)


def sha256_of(path: Path) -> str:
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


def is_relative_name(name: str) -> bool:
    """Returns whether the path stays inside its folder, and fits on one line."""
    path = PurePosixPath(name)
    return bool(path.parts) and not path.is_absolute() and ".." not in path.parts and "\n" not in name


def identity(files: dict[str, HostFile], name: str) -> int | None:
    """Returns a value that changes if the file is created or deleted, or if a database is replaced."""
    if name not in files:
        return None
    return files[name].inode if name.endswith(".db") else 0


def wal_of(path: Path) -> Path:
    return path.with_name(path.name + "-wal")


def open_copy(path: Path) -> sqlite3.Connection:
    database = sqlite3.connect(path, isolation_level=None)
    database.execute("PRAGMA locking_mode = EXCLUSIVE")  # Needs no shared memory, which network file systems lack.
    return database


class Receiver:
    """Splits the output of SEND into files."""

    def __init__(self, paths: list[Path]) -> None:
        self.marker = secrets.token_hex(16)
        self.complete: set[Path] = set()
        self._separator = f"{self.marker} ".encode()
        self._remaining = iter(paths)
        self._path = Path()
        self._file: IO[bytes] | None = None

    def write(self, line: bytes) -> None:
        data, _, word = line.partition(self._separator)
        if self._file:
            self._file.write(data)
        if not word:
            return
        self.close()
        if word == b"file\n":
            self._path = next(self._remaining)
            self._file = self._path.open("xb")
        elif word == b"wal\n":
            self._file = wal_of(self._path).open("wb")
        else:
            self.complete.add(self._path)

    def close(self) -> None:
        if self._file:
            self._file.close()
        self._file = None


class SiteCopy:
    """Copies one site into a folder. Files that have not changed since an earlier backup are taken from there."""

    def __init__(self, host: Host, folder: Path, earlier: SavedFiles) -> None:
        self.host = host
        self.earlier = earlier
        self.saved = SavedFiles(folder)
        self.received_bytes = 0

    def run(self) -> SavedFiles:
        """Raises DeployError if the host or one of its files cannot be read."""
        try:
            self._copy_group(lambda name: name.startswith("sensors/"))
            self._copy_group(lambda name: not name.startswith("sensors/"))
        except sqlite3.Error as error:
            raise DeployError(f"{self.host.name}: cannot back up the site: cannot update a copied database: {error}") from error
        return self.saved

    def _copy_group(self, is_member: Callable[[str], bool]) -> None:
        """Copies files that depend on each other, and repeats this if any were created, replaced or deleted meanwhile."""
        def list_group() -> dict[str, HostFile]:
            return {name: file for name, file in self._list().items() if is_member(name)}

        after = list_group()
        for _ in range(MAX_PASSES):
            before = listed = after
            if CATALOGUE in before:
                # A volume may be newer than the catalogue, but never older.
                self._download({CATALOGUE: dataclasses.replace(before[CATALOGUE], version="")})
                listed = list_group()
            reused = {name for name, file in listed.items() if name != CATALOGUE and self._reuse(name, file)}
            missed = self._download({name: file for name, file in listed.items() if name != CATALOGUE and name not in reused})
            after = list_group()
            changed = {name for name in before.keys() | listed.keys() | after.keys()
                       if not identity(before, name) == identity(listed, name) == identity(after, name)}
            # SEND skips a plain file only if it does not exist, so it has been created again since.
            changed |= {name for name in missed if not name.endswith(".db")}
            if unreadable := sorted(missed - changed):
                raise DeployError(f"{self.host.name}: cannot back up the site: cannot read {', '.join(unreadable)}")
            if not changed and all(after[name] == listed[name] for name in reused):
                break
        if changed:
            report_error(f"warning: {self.host.name}: files were created or deleted during each of {MAX_PASSES} passes. The backup may lack "
                         f"these, whose data the other sites may hold: {', '.join(sorted(changed))}")
        for name in [name for name in self.saved.files if is_member(name) and (name not in after or identity(listed, name) != identity(after, name))]:
            self._discard(name)
        if is_member(CATALOGUE) and CATALOGUE in self.saved.files:
            self._reopen_volumes(unchanged={name for name, file in before.items() if file.version and after.get(name) == file})

    def _reopen_volumes(self, unchanged: set[str]) -> None:
        """Makes the restored store re-read the volumes that may be newer than its catalogue."""
        path = self.saved.folder / CATALOGUE
        with closing(open_copy(path)) as database:
            for (file,) in database.execute("SELECT file FROM volume").fetchall():
                if str(PurePosixPath(CATALOGUE).with_name(file)) not in unchanged:
                    database.execute("UPDATE volume SET is_open = 1 WHERE file = ?", (file,))
        self.saved.files[CATALOGUE] = dataclasses.replace(self.saved.files[CATALOGUE], sha256=sha256_of(path))

    def _in_site_folder(self, script: str) -> str:
        return f"cd {shlex.quote(self.host.data)}/site-{self.host.number}\n{script}"

    def _list(self) -> dict[str, HostFile]:
        with tempfile.TemporaryFile() as output:
            self.host.stream("back up the site", self._in_site_folder(LIST), None, output)
            output.seek(0)
            now, _, listing = os.fsdecode(output.read()).partition("\n")
        rows = {row[4]: row for row in (line.split(" ", 4) for line in listing.split("\0")[:-1])}
        files = {}
        for name, (inode, _, _, mode, _) in rows.items():
            if not is_relative_name(name):
                raise DeployError(f"{self.host.name}: cannot back up the file {name!r}; rename it")
            if name.endswith("-wal"):
                continue
            # Readers create an empty WAL.
            parts = [rows[name], *(row for row in [rows.get(f"{name}-wal")] if row and row[1] != "0")]
            is_settled = all(abs(float(now) - float(row[2])) > SETTLING_TIME_S for row in parts)
            files[name] = HostFile(int(inode), int(mode, 8), " ".join(word for row in parts for word in row[:3]) if is_settled else "")
        return files

    def _discard(self, name: str) -> None:
        self.saved.files.pop(name, None)
        for path in (self.saved.folder / name, wal_of(self.saved.folder / name)):
            path.unlink(missing_ok=True)

    def _make_room(self, name: str) -> Path:
        """Returns the free path for a file. An existing copy is unlinked, because another backup may share it."""
        self._discard(name)
        path = self.saved.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        return path

    def _reuse(self, name: str, file: HostFile) -> bool:
        """Takes an unchanged file from an earlier pass or the earlier backup. Returns False if the file must be downloaded."""
        if not file.version:
            return False
        if (saved := self.saved.files.get(name)) and saved.version == file.version:
            return True
        earlier, source = self.earlier.files.get(name), self.earlier.folder / name
        if not earlier or earlier.version != file.version:
            return False
        if not source.is_file() or sha256_of(source) != earlier.sha256:
            report_error(f"warning: {source} in the earlier backup is missing or damaged; copying it from the host")
            return False
        path = self._make_room(name)
        try:
            os.link(source, path)
        except OSError:  # Another file system, or one without hard links.
            shutil.copyfile(source, path)
        self.saved.files[name] = dataclasses.replace(earlier, mode=file.mode)
        return True

    def _download(self, files: dict[str, HostFile]) -> set[str]:
        """Returns the names of the files that could not be read."""
        if not files:
            return set()
        names = sorted(files.keys() - set(LAST_FILES)) + [name for name in LAST_FILES if name in files]
        paths = {name: self._make_room(name) for name in names}
        with closing(Receiver(list(paths.values()))) as receiver, tempfile.TemporaryFile() as request:
            # With mode=rw, sqlite3 does not create a file that has just been deleted.
            request.writelines(os.fsencode(f"{name}\nfile:{urllib.parse.quote(os.fsencode(name))}?mode=rw\n") for name in names)
            request.seek(0)
            script = f"export marker={receiver.marker} send_database={shlex.quote(SEND_DATABASE)}\n{SEND}"
            self.host.stream("back up the site", self._in_site_folder(script), request, receiver)
        for name, path in paths.items():
            if path not in receiver.complete:
                self._discard(name)
                continue
            self.received_bytes += path.stat().st_size
            if wal_of(path).exists():
                self.received_bytes += wal_of(path).stat().st_size
                with closing(open_copy(path)) as database:
                    database.execute("PRAGMA wal_checkpoint(TRUNCATE)")
                wal_of(path).unlink(missing_ok=True)
            self.saved.files[name] = SavedFile(sha256_of(path), files[name].mode, files[name].version)
        return files.keys() - self.saved.files.keys()
