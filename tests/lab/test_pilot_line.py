#!/usr/bin/env python3
"""Goal: a line runs from its sheets to finished lots, and the plant's records match what its operator did, despite failures.
Method: a scripted operator follows the sheets and keeps notes, on three sites under kills, with one connected tool, an experiment, a
strip and rework, and an undo. Usage: test_pilot_line.py PROGRAM_FOLDER [--published]
--published runs the 243-step flow in COHORT_TEST_DATA instead of the example."""
import collections
import csv
import dataclasses
import os
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path

sys.dont_write_bytecode = True
from pilot_plant import NO_ANSWER, PilotPlant, check  # noqa: E402
from process_plant import enter_own_network, until  # noqa: E402

USES_PER_BATCH = 4


@dataclasses.dataclass
class Plan:
    sheets: Path
    connected_tool: str
    experiment: tuple[str, str, list[int], str]  # Lot, operation, slots, and the operation before which the wafers merge.
    rework: tuple[str, str, list[str]]  # Lot, operation to return to, and the operations that strip the resist.
    commands_per_kill: int


@dataclasses.dataclass
class Box:
    """A lot as the operator's traveler shows it."""
    name: str
    wafers: dict[int, str]
    ahead: list[dict[str, str]]
    done: list[str] = dataclasses.field(default_factory=list)


def read_sheet(path):
    with open(path, encoding="utf-8") as file:
        return list(csv.DictReader(file))


class Operator:
    def __init__(self, plant, plan):
        self.plant, self.plan = plant, plan
        self.route = read_sheet(plan.sheets / "routes.csv")
        self.measurements = read_sheet(plan.sheets / "measurements.csv")
        self.uses = collections.Counter()
        self.wafers_by_batch = collections.defaultdict(set)
        self.commands = 0
        self.has_mistyped = False

    def steps_from(self, op):
        return self.route[[step["Op #"] for step in self.route].index(op):]

    def lot(self, box):
        return self.plant.query("lots", "show", box.name)

    def send(self, words, is_done: Callable[[], bool]):
        """Gives a command. If its reply is lost, the operator looks whether it took effect, and otherwise repeats it."""
        self.commands += 1
        run = self.plant.run_during_kill if self.commands % self.plan.commands_per_kill == 0 else self.plant.run
        code, _, errors = run(*words)
        while code in NO_ANSWER:
            if is_done():
                return
            code, _, errors = self.plant.run(*words)
            # The first attempt may have taken effect just before the repetition, which is then refused.
            if code != 0 and is_done():
                return
        check(code == 0, f"cohort {' '.join(words)} ended with {code}: {errors}")

    def value_options(self, box, op, scale=1):
        options = []
        for row in (row for row in self.measurements if row["Op #"] == op):
            if row["Unit"] == "pass/fail":
                options += ["--value", row["Parameter"] + "=pass"]
                continue
            value = str(float(row["Target"] or row["USL"] or row["LSL"] or 1) * scale)
            for slot in list(box.wafers)[:None if row["Wafers"] == "all" else int(row["Wafers"])]:
                options += ["--value", f"{row['Parameter']}@{slot}=" + ",".join([value] * int(row["Sites"]))]
        return options

    def track_out(self, box, op):
        words = ["lots", "track-out", box.name, "--op", op]
        values = self.value_options(box, op)
        mistyped = self.value_options(box, op, 10)
        if box.ahead and mistyped != values and not self.has_mistyped:
            self.has_mistyped = True
            self.plant.do(*words, *mistyped)
            check(self.lot(box)["state"] == "held", f"the mistyped value did not hold {box.name}")
            self.plant.do("lots", "undo-track-out", box.name, "--op", op, "--reason", "typing error")
        self.send(words + values, lambda: self.has_completed(box))

    def recorded_operations(self, box):
        return [row["operation"] for row in self.lot(box).get("history", []) if row["station"] and not row.get("void")]

    def has_completed(self, box):
        return len(self.recorded_operations(box)) == len(box.done)

    def run_step(self, box):
        step = box.ahead.pop(0)
        op, tool, material = step["Op #"], step["Tool"].split(" / ")[0], step["Material"]
        words = ["lots", "track-in", box.name, "--station", tool, "--op", op]
        if material:
            batch = f"{material}-B{self.uses[material] // USES_PER_BATCH}"
            self.uses[material] += 1
            self.wafers_by_batch[batch].update(box.wafers.values())
            words += ["--material", f"{material}={batch}"]
        box.done.append(op)
        self.send(words, lambda: self.lot(box)["state"] in ("reserved", "processing") or self.has_completed(box))
        if tool == self.plan.connected_tool:
            until(f"{tool} has processed {box.name}", lambda: self.has_completed(box))
        else:
            self.track_out(box, op)

    def run_until(self, box, op=None):
        while box.ahead and box.ahead[0]["Op #"] != op:
            self.run_step(box)

    def load_wip(self):
        self.plant.do("lots", "import", str(self.plan.sheets / "wip.csv"), "--yes")
        rows = read_sheet(self.plan.sheets / "wip.csv")
        boxes = {row["Lot"]: Box(row["Lot"], dict(zip(map(int, row["Slots"].split()), row["Wafer IDs"].split())), self.steps_from(row["Next op"]))
                 for row in rows}
        self.plant.do("lots", "start", rows[0]["Product"], "--lot", "NEW", "--wafers", "2")
        return boxes | {"NEW": Box("NEW", {1: "NEW.01", 2: "NEW.02"}, list(self.route))}

    def run_experiment(self, boxes):
        name, op, slots, merge_op = self.plan.experiment
        box = boxes[name]
        self.run_until(box, op)
        child = Box(name + "-X", {slot: box.wafers.pop(slot) for slot in slots}, list(box.ahead), list(box.done))
        self.plant.do("lots", "split", name, "--slots", ",".join(map(str, slots)), "--child", child.name, "--reason", "trial")
        self.plant.do("lots", "edit-route", child.name, "replace", "--op", op, "--variant", "short", "--instructions", "Half the time.",
                      "--reason", "trial")
        for each in (box, child):
            self.run_until(each, merge_op)
        self.plant.do("lots", "merge", child.name, "--into", name, "--reason", "trial complete")
        box.wafers |= child.wafers
        check(any(row.get("recipe", "").endswith("+short") for row in self.lot(child)["history"]), "the variant is not in the history")

    def strip_and_rework(self, boxes):
        name, op, strip_ops = self.plan.rework
        copies = [word for each in strip_ops for word in ("--copy", each)]
        self.plant.do("lots", "edit-route", name, "rework", "--op", op, *copies, "--reason", "bad resist")
        self.plant.do("lots", "release-hold", name, "--reason", "stripped")
        strip = [self.steps_from(each)[0] | {"Op #": f"{op}-R{number}"} for number, each in enumerate(strip_ops, 1)]
        boxes[name].ahead = strip + self.steps_from(op)

    def check_records(self, boxes):
        for box in boxes.values():
            check(self.lot(box)["state"] == "finished", f"{box.name} is not finished")
            recorded = self.recorded_operations(box)
            check(recorded == box.done, f"the history of {box.name} is {recorded}, but its traveler has {box.done}")
        void = sum(bool(row.get("void")) for box in boxes.values() for row in self.lot(box)["history"])
        check(void == 1, f"{void} records are void, instead of one")
        for batch, wafers in self.wafers_by_batch.items():
            traced = {row["wafer"] for row in self.plant.query("lots", "trace", "--material", batch)["wafers"]}
            check(traced == wafers, f"the recall of {batch} lists {sorted(traced)}, but the notes have {sorted(wafers)}")


def main():
    enter_own_network()
    plan = Plan(Path(__file__).resolve().parents[2] / "deploy/config/diode-line", "ETCH-AL", ("D-102", "110", [3, 4], "120"),
                ("D-103", "40", ["80"]), 25)
    if "--published" in sys.argv:
        plan = Plan(Path(os.environ["COHORT_TEST_DATA"], "pilot-line"), "DRY-Metal-1", ("2649-01", "1090", [4, 5, 6], "1120"),
                    ("2651-01", "470", ["510", "520", "530"]), 101)
    with tempfile.TemporaryDirectory() as folder, PilotPlant(Path(sys.argv[1]), Path(folder)) as plant:
        plant.begin(plan.sheets, plan.connected_tool)
        plant.wait_for_level(plan.connected_tool)
        operator = Operator(plant, plan)
        boxes = operator.load_wip()
        operator.run_experiment(boxes)
        operator.strip_and_rework(boxes)
        for box in boxes.values():
            operator.run_until(box)
            print(f"{box.name}: {len(box.done)} steps done", flush=True)
        operator.check_records(boxes)
        check(plant.kills >= 2, "too few processes were killed")
        print(f"Passed: {len(boxes)} lots, {plant.kills} kills, {len(operator.wafers_by_batch)} recalls.")


if __name__ == "__main__":
    main()
