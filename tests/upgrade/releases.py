"""The programs of a release: its package, built from its commit, and unpacked."""
import glob
import os
import subprocess
import sys

#: The commit of each release, oldest first.
RELEASES = {"0.1": "27fe7dc", "0.2": "0a4dde65"}


class Unbuilt(Exception):
    """They cannot be had."""


def old_programs(project: str, folder: str, release: str) -> str:
    """Their folder. Checks the commit out below `folder` and builds its package there, unless that was done before."""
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
        raise Unbuilt(f"deploy/package in {source} has made {len(packages)} packages named cohort, not one")
    # An interrupted run must not leave a folder that looks whole.
    _run(source, "dpkg-deb", "--extract", packages[0], unpacked + ".part")
    os.rename(unpacked + ".part", unpacked)
    return programs


def released_bay(project: str, release: str) -> str:
    """Returns the text of the bay's plant file as the release shipped it."""
    return subprocess.check_output(["git", "show", f"{RELEASES[release]}:deploy/config/bay.toml"], cwd=project, text=True)


def _run(where: str, *words: str) -> None:
    if subprocess.run(words, cwd=where, stdout=sys.stderr, check=False).returncode != 0:
        raise Unbuilt(f"'{' '.join(words)}' failed in {where}")
