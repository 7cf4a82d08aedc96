"""Runs the long proofs step by step. Started by tests/soak/run."""
import argparse
import os
import subprocess
import sys

import gate
from proofs import RELEASES, ROOT, all_proofs
from record import Record, Unusable

FULL_SIZE = {"count": 50000, "minutes": 60, "times": 10, "seconds": 60}
GATE_SIZE = {"count": 2000, "minutes": 5, "times": 1, "seconds": 15}


def positive(text: str) -> int:
    if not text.isdecimal() or int(text) < 1:
        raise argparse.ArgumentTypeError(f"'{text}' is not a whole number above zero")
    return int(text)


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="tests/soak/run", description=__doc__, add_help=False)
    parser.add_argument("proofs", nargs="*", metavar="PROOF")
    for name in FULL_SIZE:
        parser.add_argument(f"--{name}", type=positive)
    parser.add_argument("--profile", default="swarm")
    parser.add_argument("--jobs", type=positive, default=min(len(os.sched_getaffinity(0)), 64))
    parser.add_argument("--release", choices=RELEASES)
    parser.add_argument("--old", metavar="FOLDER")
    options = parser.parse_args()
    is_gate = "release" in options.proofs
    if is_gate and (options.profile != "swarm" or any(getattr(options, name) for name in (*FULL_SIZE, "release", "old"))):
        parser.error("the release gate has a fixed size; its only option is --jobs")
    for name, size in (GATE_SIZE if is_gate or not options.proofs else FULL_SIZE).items():
        setattr(options, name, getattr(options, name) or size)
    if options.old and not options.release:
        options.release = RELEASES[-1]
    if "no_end_events" in options.proofs and options.release not in (None, "0.2"):
        parser.error("the proof no_end_events upgrades only from release 0.2; use --release 0.2")
    names = [*dict.fromkeys(proof.name for proof in all_proofs(options)), "all", "release"]
    for name in options.proofs:
        if name not in names:
            parser.error(f"unknown proof '{name}'; choose from {', '.join(names)}")
    return options


def main() -> int:
    options = parse()
    record = Record(ROOT)
    proofs = all_proofs(options)
    if not options.proofs:
        gate.report(record, proofs)
        return 0
    if subprocess.run(["deploy/setup", "--quiet"], cwd=ROOT, check=False).returncode != 0:
        return 2
    chosen = [proof for name in options.proofs for proof in proofs if name in (proof.name, "all", "release")]
    for proof in chosen:
        gate.run(record, proof)
    return 0 if gate.report(record, chosen) else 1


if __name__ == "__main__":
    try:
        sys.exit(main())
    except Unusable as error:
        print(f"tests/soak/run: {error}", file=sys.stderr)
        sys.exit(2)
    except KeyboardInterrupt:
        sys.exit(130)
