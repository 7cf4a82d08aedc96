"""Opens the databases in a backup and checks their contents (platform/store/README.md). Used by plant_backup.py."""
import sqlite3
import urllib.parse
from contextlib import closing
from pathlib import Path

#: Number of commits that a store has of each of its histories. History "0" stands for the commits of releases before 0.5.
Commits = dict[str, int]

MASK = (1 << 64) - 1


class Damaged(Exception):
    """A database that cannot be trusted, with the reason."""


def digest_of(data: bytes) -> int:
    """Returns the 64-bit FNV-1a hash."""
    digest = 0xCBF29CE484222325
    for byte in data:
        digest = (digest ^ byte) * 0x100000001B3 & MASK
    return digest


def check_records(database: sqlite3.Connection) -> None:
    checksums: dict[str, int] = {}
    for name, number, digest, record in database.execute("SELECT 'checksum', number, digest, record FROM records UNION ALL "
                                                         "SELECT 'checksum of ' || log, number, digest, record FROM log_records"):
        checksums[name] = checksums.get(name, 0) + number + (digest & 0xFFFFFFFF)
        if digest_of(record) != digest & MASK and not name.startswith("checksum of aside "):
            raise Damaged(f"record {number} has changed")
    stored = dict(database.execute("SELECT name, value FROM counters WHERE name GLOB 'checksum*' AND value != 0").fetchall())
    if stored and stored != checksums:
        raise Damaged("records are missing or changed")


def check_archive(database: sqlite3.Connection) -> None:
    last_number = last_digest = 0
    for number, digest, content in database.execute("SELECT number, digest, content FROM entries ORDER BY number"):
        if number == last_number + 1 and digest_of(last_digest.to_bytes(8, "little") + content) != digest & MASK:
            raise Damaged(f"entry {number} has changed")
        last_number, last_digest = number, digest & MASK


def check_database(path: Path) -> Commits:
    """Returns the commits if the file is a daemon's store. Raises Damaged. Requires: the file has no write-ahead log."""
    try:
        with closing(sqlite3.connect(f"file:{urllib.parse.quote(bytes(path))}?immutable=1", uri=True)) as database:
            if (problem := database.execute("PRAGMA integrity_check(1)").fetchone()[0]) != "ok":
                raise Damaged(problem.splitlines()[-1])
            tables = {name for name, in database.execute("SELECT name FROM sqlite_schema")}
            if path.name == "lots.db" and "entries" in tables:
                check_archive(database)
            if "log_records" in tables:
                check_records(database)
            if path.name != "cohortd.db":
                return {}
            if "records" not in tables or not database.execute("SELECT 1 FROM records").fetchone():
                raise Damaged("it has no records")
            counters = database.execute("SELECT substr(name, 12), value FROM counters WHERE name GLOB 'commits of *'").fetchall()
            return dict(counters) or {"0": 0}
    except (sqlite3.Error, UnicodeError, TypeError) as error:
        raise Damaged(str(error)) from error


def covers(newer: Commits, older: Commits) -> bool:
    """Returns whether a store has every commit that another one has."""
    return all(newer.get(history, -1) >= commits for history, commits in older.items())
