#!/usr/bin/env python3
"""Writes the configuration of a workstation's bundle, and prints the plant's name. Called by deploy/certificates.

usage: workstation_bundle.py PLANT_FILE BUNDLE_FOLDER"""
import json
import pathlib
import re
import shutil
import sys
import tomllib
from typing import Any

#: Tables that clients read. The others can contain secrets, such as a webhook's URL.
CLIENT_TABLES = ["plant", "sites", "workstations", "services", "programs", "stations", "people", "fab"]
HOST_KEYS = ["tls_directory", "operators"]


def format_key(key: str) -> str:
    return key if re.fullmatch(r"[A-Za-z0-9_-]+", key) else format_value(key)


def format_pairs(table: dict[str, Any]) -> list[str]:
    return [f"{format_key(key)} = {format_value(value)}" for key, value in table.items()]


def format_value(value: Any) -> str:
    if isinstance(value, dict):
        return "{ " + ", ".join(format_pairs(value)) + " }"
    if isinstance(value, list):
        return "[" + ", ".join(map(format_value, value)) + "]"
    if isinstance(value, (str, bool)):
        return json.dumps(value, ensure_ascii=False).replace("\x7f", "\\u007f")
    return str(value)


def format_client_file(plant: dict[str, Any]) -> str:
    settings = {key: value for key, value in plant["plant"].items() if key not in HOST_KEYS}
    # Clients store nothing there, but a relative path could exceed the length limit wherever the bundle is installed.
    tables = plant | {"plant": settings | {"data_directory": "/var/lib/cohort"}}
    lines = ["# Generated from the plant file for one workstation."]
    for name in CLIENT_TABLES:
        value = tables.get(name, [])
        for table in value if isinstance(value, list) else [value]:
            lines += ["", f"[[{name}]]" if isinstance(value, list) else f"[{name}]", *format_pairs(table)]
    return "\n".join(lines) + "\n"


def copy_profiles(plant: dict[str, Any], source: pathlib.Path, bundle: pathlib.Path) -> None:
    for profile in {station["profile"] for station in plant.get("stations", []) if "profile" in station}:
        target = (bundle / profile).resolve()
        if not target.is_relative_to(bundle.resolve()):
            raise ValueError(f"profile {profile} is outside the plant file's folder")
        target.parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(source / profile, target)


def main() -> None:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    path, bundle = map(pathlib.Path, sys.argv[1:])
    try:
        plant = tomllib.loads(path.read_text(encoding="utf-8-sig"))
        if "workstations" not in plant:
            raise ValueError("workstations are not enabled; add the [workstations] table and the service workstation-gateway")
        copy_profiles(plant, path.parent, bundle)
        (bundle / "plant.toml").write_text(format_client_file(plant), encoding="utf-8")
        (bundle / "workstation-bundle").write_text("This file tells Cohort to connect through the workstation gateways.\n")
        print(plant["plant"]["name"])
    except OSError as error:
        sys.exit(f"certificates: {error.filename}: {error.strerror}")
    except ValueError as error:
        sys.exit(f"certificates: {path}: {error}")
    except (AttributeError, KeyError, TypeError):
        sys.exit(f"certificates: {path} is not a valid plant file; run cohort plant check")


if __name__ == "__main__":
    main()
