"""Builds and unpacks the package of an earlier release."""
import glob
import os
import subprocess
import sys

#: The commit of each release, oldest first.
RELEASES = {"0.1": "27fe7dc", "0.2": "0a4dde65", "0.3": "3d414700", "0.4": "1b73a661"}


class BuildError(Exception):
    """The release could not be built."""


def old_programs(project: str, folder: str, release: str) -> str:
    """Returns the folder with a release's programs. On first use, checks out and builds the release under `folder`."""
    source = os.path.join(folder, f"release-{release}")
    unpacked = os.path.join(folder, f"package-{release}")
    programs = os.path.join(unpacked, "usr", "bin")
    if os.path.isdir(programs):
        return programs
    if not os.path.isdir(source):
        _run(project, "git", "worktree", "prune")
        _run(project, "git", "worktree", "add", "--quiet", "--detach", source, RELEASES[release])
    _run(source, "deploy/package")
    packages = glob.glob(os.path.join(glob.escape(source), "build", "release", "package", "cohort_*.deb"))
    if len(packages) != 1:
        raise BuildError(f"deploy/package in {source} has made {len(packages)} packages named cohort, not one")
    # An interrupted run must not leave a folder that looks complete.
    _run(source, "dpkg-deb", "--extract", packages[0], unpacked + ".part")
    os.rename(unpacked + ".part", unpacked)
    return programs


def released_bay(project: str, release: str) -> str:
    """Returns the text of the bay's plant file as the release shipped it."""
    return subprocess.check_output(["git", "show", f"{RELEASES[release]}:deploy/config/bay.toml"], cwd=project, text=True)


def _run(where: str, *words: str) -> None:
    if subprocess.run(words, cwd=where, stdout=sys.stderr, check=False).returncode != 0:
        raise BuildError(f"'{' '.join(words)}' failed in {where}")
