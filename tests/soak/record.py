"""Reads and writes docs/soak.tsv, the latest result of each long proof (tests/README.md, "Long proofs")."""
import dataclasses
import fcntl
import hashlib
import os
import subprocess
from collections.abc import Sequence
from pathlib import Path


@dataclasses.dataclass
class Result:
    """One row; the fields are its columns."""
    proof: str
    variant: str
    commit: str = ""
    digest: str = ""  #: Identifies the contents of the tested files, committed or not.
    passed: int = 0  #: Amount of work that has passed with this digest.
    unit: str = ""
    seconds: int = 0
    next_seed: int = 0
    last_step: str = ""
    failures: str = ""


COLUMNS = dataclasses.fields(Result)
HEADER = "\t".join(column.name for column in COLUMNS)


class Unusable(Exception):
    """A proof could not be run or recorded."""


class Record:
    """The results in one checkout."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.path = root / "docs/soak.tsv"

    def commit(self, paths: Sequence[str]) -> str:
        """Returns the current commit, followed by + if any of `paths` has uncommitted changes."""
        return self._git("rev-parse", "--short=8", "HEAD") + ("+" if self._git("status", "--porcelain", "--", *paths) else "")

    def digest(self, paths: Sequence[str]) -> str:
        """Hashes the names and contents of the files that match the git pathspecs."""
        digest = hashlib.sha256()
        for name in sorted(self._git("ls-files", "-z", "--cached", "--others", "--exclude-standard", "--", *paths).split("\0")):
            if (self.root / name).is_file():
                digest.update(name.encode() + hashlib.sha256((self.root / name).read_bytes()).digest())
        return digest.hexdigest()[:10]

    def find(self, proof: str, variant: str) -> Result:
        """Returns the latest result, or an empty one if the proof has never run."""
        return self._read().get((proof, variant), Result(proof, variant))

    def store(self, result: Result) -> None:
        """Replaces the result's row atomically. Different proofs may run at the same time."""
        folder = os.open(self.path.parent, os.O_RDONLY)
        try:
            fcntl.flock(folder, fcntl.LOCK_EX)
            results = self._read() | {(result.proof, result.variant): result}
            rows = ["\t".join(" ".join(str(cell or "-").split()) for cell in dataclasses.astuple(results[key])) for key in sorted(results)]
            temporary = self.path.with_suffix(".new")
            temporary.write_text("\n".join([HEADER, *rows, ""]), encoding="utf-8")
            temporary.replace(self.path)
        finally:
            os.close(folder)

    def _read(self) -> dict[tuple[str, str], Result]:
        lines = self.path.read_text(encoding="utf-8").splitlines()
        if lines[:1] != [HEADER]:
            raise Unusable(f"{self.path}:1: expected the columns {HEADER}")
        results = {}
        for number, line in enumerate(lines[1:], 2):
            try:
                cells = zip(COLUMNS, line.split("\t"), strict=True)
                result = Result(*(column.type() if cell == "-" else column.type(cell) for column, cell in cells))
            except ValueError as error:
                raise Unusable(f"{self.path}:{number}: invalid row; restore it from git") from error
            results[result.proof, result.variant] = result
        return results

    def _git(self, *words: str) -> str:
        return subprocess.check_output(["git", *words], cwd=self.root, text=True).strip()
