"""Writes, reads and verifies one site's part of a backup. Used by plant_backup.py.

The archive site-N.tar.gz holds the site's state in a folder site-N. History grows large and mostly stays the same, so its
files lie beside the archive in site-N.history-*, where they can be hard links to an earlier backup. The archive's first
member lists them. A single archive, as releases 0.1 to 0.3 wrote it, has no such list and holds everything."""
import dataclasses
import gzip
import io
import json
import os
import tarfile
import zlib
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path, PurePosixPath
from typing import IO

from remote_host import DeployError, Host, report_error
from site_copy import SavedFile, SavedFiles, is_relative_name, sha256_of

READ_ERRORS = (OSError, EOFError, tarfile.TarError, zlib.error, ValueError, KeyError, TypeError, AttributeError)


@dataclasses.dataclass
class SiteBackup:
    """A verified backup of one site."""
    archive: Path
    sha256: str
    history: SavedFiles
    #: Bytes after unpacking.
    size: int


def archive_name(host: Host) -> str:
    return f"site-{host.number}.tar.gz"


def index_name(host: Host) -> str:
    """Returns the name of the list of history files. It lies outside site-N, so that release 0.3 refuses the archive."""
    return f"site-{host.number}.history.json"


def history_folders(folder: Path) -> list[Path]:
    return [path for path in folder.glob("site-*.history-*") if path.is_dir()]


def is_history(name: str) -> bool:
    return "/" in name or name.startswith("lots.db")


def add_file(archive: tarfile.TarFile, host: Host, saved: SavedFiles, name: str) -> None:
    member = tarfile.TarInfo(f"site-{host.number}/{name}")
    with (saved.folder / name).open("rb") as file:
        status = os.fstat(file.fileno())
        member.size, member.mtime, member.mode = status.st_size, int(status.st_mtime), saved.files[name].mode
        archive.addfile(member, file)


def write_archive(path: Path, host: Host, saved: SavedFiles, is_incremental: bool) -> None:
    """Moves the files into an archive, except for the history of an incremental backup."""
    history = {name: dataclasses.asdict(file) for name, file in saved.files.items() if is_incremental and is_history(name)}
    with tarfile.open(path, "w:gz", compresslevel=6) as archive:
        if is_incremental:
            index = json.dumps({"folder": saved.folder.name, "files": history}, indent=1).encode()
            member = tarfile.TarInfo(index_name(host))
            member.size = len(index)
            archive.addfile(member, io.BytesIO(index))
        for name in sorted(saved.files.keys() - history.keys()):
            add_file(archive, host, saved, name)
            (saved.folder / name).unlink()


def read_index(path: Path, host: Host) -> SavedFiles:
    """Returns the history files that an archive lists. Raises one of READ_ERRORS if it is damaged."""
    with tarfile.open(path, "r:gz") as archive:
        member = archive.next()
        if not member or member.name != index_name(host) or not (file := archive.extractfile(member)):
            return SavedFiles(path.parent)
        index = json.load(file)
    if invalid := [name for name in (index["folder"], *index["files"]) if not is_relative_name(name)]:
        raise ValueError(f"it lists the file {invalid[0]!r}")
    return SavedFiles(path.parent / index["folder"], {name: SavedFile(**values) for name, values in index["files"].items()})


def read_earlier_files(folder: Path, host: Host) -> SavedFiles:
    """Returns the site's history files in an earlier backup, or no files if there is no usable backup."""
    path = folder / archive_name(host)
    try:
        if path.exists():
            return read_index(path, host)
    except READ_ERRORS as error:
        report_error(f"warning: copying all files from {host.name}, because {path} is damaged or unreadable: {error}")
    return SavedFiles(folder)


def verify_history(history: SavedFiles) -> int:
    """Returns the size of the files. Raises DeployError unless all are intact."""
    size = 0
    for name, file in history.files.items():
        path = history.folder / name
        try:
            if sha256_of(path) != file.sha256:
                raise DeployError(f"{path} is damaged: its checksum does not match")
            size += path.stat().st_size
        except FileNotFoundError as error:
            raise DeployError(f"{path} is missing; a backup consists of its whole folder") from error
        except OSError as error:
            raise DeployError(f"{path} is unreadable: {error.strerror}") from error
    return size


def verify_site(path: Path, host: Host) -> SiteBackup:
    """Raises DeployError unless the archive and its history files are intact and hold exactly this site's folder."""
    root = f"site-{host.number}"
    try:
        with gzip.open(path) as stream, tarfile.TarFile(fileobj=stream) as archive:
            members = list(archive)
            while stream.read(1 << 20):  # The gzip checksum follows the end of the tar data.
                pass
        history = read_index(path, host)
    except READ_ERRORS as error:
        raise DeployError(f"{path} is damaged or unreadable: {error}" if path.exists() else f"{path} is missing") from error
    if members and members[0].name == index_name(host) and members[0].isfile():
        del members[0]
    for member in members:
        parts = PurePosixPath(member.name).parts
        if parts[:1] != (root,) or ".." in parts or not (member.isfile() or member.isdir()):
            raise DeployError(f"{path} is not a backup of site {host.number}: it contains {member.name!r}")
    if not any(PurePosixPath(member.name).parts == (root, "cohortd.db") and member.size for member in members):
        raise DeployError(f"{path} is incomplete: it has no cohortd.db")
    return SiteBackup(path, sha256_of(path), history, sum(member.size for member in members) + verify_history(history))


@contextmanager
def history_stream(history: SavedFiles, host: Host) -> Iterator[IO[bytes]]:
    """Yields a pipe that carries the history files as a tar stream. Raises DeployError afterwards if any was not sent."""
    def send(descriptor: int) -> None:
        with open(descriptor, "wb") as pipe, tarfile.open(fileobj=pipe, mode="w|") as archive:
            for name in history.files:
                add_file(archive, host, history, name)

    reader, writer = os.pipe()
    with ThreadPoolExecutor(1) as executor, open(reader, "rb") as stream:
        sending = executor.submit(send, writer)
        yield stream
        # tar does not read the padding after the last file.
        is_complete = not stream.read(1 << 20).strip(b"\0")
    if (error := sending.exception()) or not is_complete:
        raise DeployError(f"{host.name}: cannot send the history files: {error or 'the transfer ended early'}")
