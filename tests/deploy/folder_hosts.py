"""Lightweight hosts for testing deploy/hosts. Each is a folder that runs Cohort's real programs; ssh, apt and systemd are stand-ins."""
import os
import sqlite3
import subprocess
from contextlib import closing
from pathlib import Path

#: Maps the host's paths into its folder. The login shell prints text before and after every command.
SSH = r"""#!/bin/bash
while [ "$1" = -o ]; do shift 2; done
export ROOT=$HOSTS/${1##*.}
shift
[ ! -e "$ROOT/down" ] || { echo "ssh: No route to host" >&2; exit 255; }
command=${*//\/etc\/cohort/$ROOT/etc}
command=${command//\/var\/cache/$ROOT}
printf 'Welcome\n\374no newline'
PATH=$ROOT/bin:$HOSTS/bin:$PATH sh -c "${command//\/var\/lib\/cohort/$ROOT/data}"
status=$?
echo Goodbye
exit $status
"""
#: Runs a real program with a copy of the plant file that points to the host's data folder.
PROGRAM = """#!/bin/sh
if [ "$1" = --config ]; then
  sed "s|/var/lib/cohort|$ROOT/data|" "$2" >"$2.$$" && mv "$2.$$" "$2.local" || exit 2
  config=$2.local
  shift 2
  set -- --config "$config" "$@"
fi
exec "$PROGRAMS/${0##*/}" "$@"
"""
#: A unit is active while any of its processes holds its lock file.
SYSTEMCTL = """#!/bin/sh
verb=$1
shift
for unit; do
  case $verb:$unit in
    *:--*|enable:*) continue ;;
    is-active:*) ! flock -n "$ROOT/$unit" true; exit ;;
  esac
  flock -n "$ROOT/$unit" true || kill -TERM "-$(cat "$ROOT/$unit")"
  flock "$ROOT/$unit" true
  [ "$verb" = restart ] || continue
  COHORTD_OPTIONS=
  case $unit in cohortd@*) . "$ROOT/etc/cohortd.env" ;; esac
  exec 9>"$ROOT/$unit"
  flock 9
  setsid sh -c 'until "$@"; do sleep 0.1; done' sh "${unit%@*}" --config "$ROOT/etc/plant.toml" --site "${ROOT##*/}" $COHORTD_OPTIONS >>"$ROOT/journal" 2>&1 &
  echo $! >&9
  exec 9>&-
done
"""
COMMANDS = {"ssh": SSH, "systemctl": SYSTEMCTL, "cohort": PROGRAM, "cohortd": PROGRAM, "cohort-remote-execution": PROGRAM,
            "chown": "#!/bin/sh\n", "sync": "#!/bin/sh\n", "timedatectl": "#!/bin/sh\necho yes\n",
            "journalctl": '#!/bin/sh\ntail "$ROOT/journal"\n', "runuser": '#!/bin/sh\nshift 3\nexec "$@"\n',
            "apt-get": '#!/bin/sh\necho >>"$ROOT/installations"\n',
            "install": '#!/bin/sh\nshift $(($# - 1))\nmkdir -p "$1"\n'}


def write_script(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)
    path.chmod(0o755)


def write_store(site: Path) -> None:
    """Gives a site the smallest cohortd.db that a backup accepts."""
    with closing(sqlite3.connect(site / "cohortd.db")) as database:
        database.executescript("CREATE TABLE IF NOT EXISTS counters (name, value); CREATE TABLE IF NOT EXISTS records AS SELECT 1 AS number")


class FolderHosts:
    """Three hosts. The last byte of an address selects the host, which runs the site with that number."""

    def __init__(self, folder: Path, programs: Path) -> None:
        self.ssh = folder / "bin/ssh"
        self.roots = {number: folder / str(number) for number in (1, 2, 3)}
        self.environment = {**os.environ, "HOSTS": str(folder), "PROGRAMS": str(programs), "PATH": f"{programs}:{os.environ['PATH']}"}
        for name, text in COMMANDS.items():
            write_script(folder / "bin" / name, text)
        for root in self.roots.values():
            (root / "data").mkdir(parents=True)

    def run(self, number: int, command: str) -> str:
        return subprocess.run([self.ssh, f"host.{number}", command], env=self.environment, stdout=subprocess.PIPE, errors="replace", check=True).stdout

    def stop(self) -> None:
        for number, root in self.roots.items():
            (root / "down").unlink(missing_ok=True)
            self.run(number, f"systemctl stop cohort-remote-execution@{number}.service cohortd@{number}.service")
