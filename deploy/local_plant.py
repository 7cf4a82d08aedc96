"""Carries out `cohort plant backup`, `restore`, `reset`, `accept-loss` and `install` (docs/guide/one-machine.md)."""
import argparse
import contextlib
import json
import os
import shlex
import shutil
import sqlite3
import subprocess
import sys
import tempfile
from argparse import Namespace
from pathlib import Path

sys.dont_write_bytecode = True
import remote_host  # noqa: E402
from backup_generations import add_generation, choose_generation, give_to  # noqa: E402
from plant_backup import REPLACE, read_manifest_file, restore_backup, script_for, verify_backup  # noqa: E402
from plant_files import Plant, UsageError  # noqa: E402
from plant_service import install_service, is_service, require_root_and_package, start_service  # noqa: E402
from remote_host import PLANT, DeployError, LocalHost, Table, report, report_error  # noqa: E402
from site_copy import open_copy  # noqa: E402
from store_check import Damaged, check_database  # noqa: E402

#: The endings that SQLite appends to a database's name for its files.
STORE_SUFFIXES = ("", "-wal", "-shm")


def load_plant(path: Path) -> Plant:
    """Reads the plant file without checking its model, so that a draft with an error does not stop the backups."""
    plant = Plant(path, [], "", is_checked=False)
    if len(plant.hosts) != 1:
        raise UsageError(f"this command is for a plant with one site, but {path} has {len(plant.hosts)}; use deploy/hosts")
    plant.use_this_machine()
    return plant


def configured_folder(plant: Plant) -> Path | None:
    folder = plant.table.get("backup", {}).get("directory")
    return Path(os.path.abspath(plant.path.parent / folder)) if folder else None


def require_folder(plant: Plant, options: Namespace) -> Path:
    if folder := options.folder or configured_folder(plant):
        return folder
    raise UsageError(f"name a folder, or set backup.directory in {plant.path}")


def backup(options: Namespace) -> Table:
    plant = load_plant(options.file)
    folder = require_folder(plant, options)
    generation = add_generation(plant, folder, folder == configured_folder(plant), options.scheduled)
    report(f"backed up and verified: {generation}")
    return {"backup": str(generation)}


def restore_plant_file(generation: Path, path: Path | None) -> Path:
    """Copies the plant file and the files that it names from a backup. Returns the plant file's path."""
    original = Path(read_manifest_file(generation).get("plant_file", "plant.toml"))
    path = path or (original if is_service(original) else Path(original.name).absolute())
    saved = load_plant(generation / "plant.toml")
    verify_backup(saved, generation, saved.hosts)
    if path.exists():
        if path.read_bytes() != saved.text:
            raise UsageError(f"{path} exists, and differs from the backup's plant file; to use it, add --config {path}")
    elif is_service(path):
        require_root_and_package()
        saved.configure(saved.hosts[0])
    else:
        for file in saved.named_files():
            if file.content is not None and not (target := path.parent / file.name).exists():
                target.parent.mkdir(parents=True, exist_ok=True)
                target.write_bytes(file.content)
                target.chmod(int(file.mode, 8))
        path.write_bytes(saved.text)
    report(f"the plant file is {path}")
    return path


def confirm_restore(plant_file: Path, generation: Path, options: Namespace) -> None:
    """Asks a user at a terminal, if the plant has an edition."""
    if sys.stdin.isatty() and sys.stderr.isatty() and "edition" in (plant := load_plant(plant_file)).table["plant"]:
        created = read_manifest_file(generation).get("created", generation)
        confirm_while_stopped(plant, options, f"The plant {plant.name} will return to the backup of {created}; all later entries are lost.")


def restore(options: Namespace) -> Table:
    if options.file and options.file.exists():
        plant = load_plant(options.file)
        generation = choose_generation(require_folder(plant, options), plant.name)
        confirm_restore(options.file, generation, options)
    elif options.folder:
        generation = choose_generation(options.folder, None)
        confirm_restore(generation / "plant.toml", generation, options)
        plant = load_plant(restore_plant_file(generation, options.file))
    else:
        raise UsageError("there is no plant file; name the folder of the backups, which contain it")
    if is_service(plant.path):
        require_root_and_package()
    restore_backup(plant, generation, [])
    if is_service(plant.path):
        if (folder := configured_folder(plant)) and folder.is_dir():
            give_to(Path(PLANT).stat(), folder)  # The user cohort may have another ID than on the old machine.
        start_service(local_host(plant), options.cohort)
    else:
        report(f"start the plant with: cohort plant run {shlex.quote(str(plant.path))}")
    report("a plant with an edition starts paused; to go on, run: cohort plant resume --reason TEXT")
    report("then enter the later steps from the travelers, and close the period that the alarm names")
    return {"restored": str(generation), "config": str(plant.path)}


def local_host(plant: Plant) -> LocalHost:
    host = plant.hosts[0]
    assert isinstance(host, LocalHost)
    return host


def confirm_while_stopped(plant: Plant, options: Namespace, consequence: str) -> None:
    if is_service(plant.path):
        require_root_and_package()
    if plant.hosts[0].is_running():
        raise DeployError(f"the plant {plant.name} is still running; stop it first")
    if options.yes:
        return
    if not sys.stdin.isatty():
        raise UsageError(f"{consequence} Without a terminal, confirm with --yes")
    print(f"{consequence} Type yes to continue: ", end="", file=sys.stderr, flush=True)
    try:
        answer = input()
    except (KeyboardInterrupt, EOFError):
        answer = ""
        print(file=sys.stderr)
    if answer.lower() != "yes":
        raise DeployError('cancelled; no change was made, because the answer was not "yes"')


def request_empty_start(plant: Plant, reason: str, cohort: str) -> None:
    """Tells the daemon to start without the store that its commit marks describe."""
    host = local_host(plant)
    site = Path(host.data, f"site-{host.number}")
    site.mkdir(parents=True, exist_ok=True)
    (site / "start-empty").write_text(reason + "\n")
    give_to(site.parent.stat(), site)
    if is_service(plant.path):
        start_service(host, cohort)
    else:
        report(f"start the plant with: cohort plant run {shlex.quote(str(plant.path))}")


def reset(options: Namespace) -> Table:
    plant = load_plant(options.file)
    confirm_while_stopped(plant, options, f"The plant {plant.name} will start without any lots, users or history.")
    host = plant.hosts[0]
    kept = host.run("set the data aside", script_for(host, REPLACE)) if Path(host.data).is_dir() else ""
    if kept:
        report(f"the previous data is in {kept}")
    request_empty_start(plant, "new", options.cohort)
    return {"previous_data": kept}


def is_usable(store: Path) -> bool:
    with tempfile.TemporaryDirectory(dir=store.parent) as folder:
        for suffix in STORE_SUFFIXES[:2]:
            with contextlib.suppress(FileNotFoundError):
                shutil.copy(f"{store}{suffix}", folder)
        try:
            with contextlib.closing(open_copy(Path(folder, store.name))) as database:
                database.execute("PRAGMA wal_checkpoint(TRUNCATE)")
            return bool(check_database(Path(folder, store.name)))
        except (Damaged, sqlite3.Error):
            return False


def accept_loss(options: Namespace) -> Table:
    plant = load_plant(options.file)
    store = Path(plant.hosts[0].data, f"site-{plant.hosts[0].number}", "cohortd.db")
    if store.exists() and not plant.hosts[0].is_running() and is_usable(store):
        raise DeployError(f"{store} is usable, so there is no loss to accept. To discard it anyway, run: cohort plant reset")
    confirm_while_stopped(plant, options, f"The plant {plant.name} will start without its lots and users, and record the loss.")
    kept = ""
    if store.parent.is_dir():
        kept = tempfile.mkdtemp(prefix=f"{store.parent.name}.damaged-", dir=store.parent.parent)
        for suffix in STORE_SUFFIXES:
            with contextlib.suppress(FileNotFoundError):
                Path(f"{store}{suffix}").rename(Path(kept, store.name + suffix))
        report(f"the unusable store is in {kept}")
    request_empty_start(plant, "loss", options.cohort)
    report("the plant has no users until you add them again")
    return {"previous_data": kept}


def install(options: Namespace) -> Table:
    if options.folder and options.folder.exists() and not options.folder.is_dir():
        raise UsageError(f"{options.folder} is not a folder; name a folder for the backups")
    report(f"installing {options.file}" + (f", with backups in {options.folder}" if options.folder else ""))
    checked = subprocess.run([options.cohort, "plant", "check", options.file], stdout=subprocess.DEVNULL, check=False)
    if checked.returncode != 0:
        raise UsageError("nothing was installed")
    plant = load_plant(options.file)
    if plant.table["plant"]["clock_factor"] != 1:
        raise UsageError(f"{plant.path}: a service runs in real time; set plant.clock_factor to 1")
    install_service(plant, options.folder, options.cohort)
    return {"config": PLANT}


COMMANDS = {"backup": backup, "restore": restore, "reset": reset, "accept-loss": accept_loss, "install": install}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("command", choices=COMMANDS)
    parser.add_argument("--cohort", required=True)
    for option in ("--file", "--folder"):
        parser.add_argument(option, type=lambda text: Path(os.path.abspath(text)))
    for flag in ("--scheduled", "--yes", "--json"):
        parser.add_argument(flag, action="store_true")
    options = parser.parse_args()
    remote_host.program_name = "cohort"
    try:
        with contextlib.redirect_stdout(sys.stderr if options.json else sys.stdout):
            result = COMMANDS[options.command](options)
    except (UsageError, DeployError, OSError) as error:
        report_error(f"{error.filename}: {error.strerror}" if isinstance(error, OSError) and error.filename else error)
        return 2 if isinstance(error, UsageError) else 1
    except KeyboardInterrupt:
        report_error("interrupted; run the command again to complete it")
        return 1
    if options.json:
        print(json.dumps(result))
    return 0


if __name__ == "__main__":
    sys.exit(main())
