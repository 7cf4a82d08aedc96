#!/usr/bin/env python3
"""Goal: the live benchmark notices a wrong run. Method: checks a correct lot, then the same lot with one error at a time."""
import dataclasses
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "lab"))
from live_audit import Job, check_lot, check_track_outs, expected_visits  # noqa: E402

ROUTE = {"steps": ["a", "b", "a"], "step_rules": [{"step": 2, "sampling_percent": 0, "wait_after_minutes": 1}, {"step": 3, "same_tool_as": 1}]}
FIRST = Job(0, 1, "A-1", "k-1", 0, 10_000)
LAST = Job(0, 3, "A-1", "k-2", 70_000, 80_000)


def problems(jobs: list[Job], history: list[Job]) -> str:
    entries = [{"step": job.step, "station": job.station, "key": job.key, "started_ms": job.start_ms, "completed_ms": job.end_ms} for job in history]
    return "\n".join(check_lot(list(expected_visits({"lot": "L1", "step": ""}, ROUTE)), jobs, {"state": "finished", "history": entries}))


class LiveAuditTest(unittest.TestCase):
    def test_correct_lot_passes(self) -> None:
        self.assertEqual(problems([FIRST, LAST], [FIRST, LAST]), "")

    def test_missing_repeated_and_unsampled_steps_fail(self) -> None:
        for jobs in ([FIRST], [LAST], [FIRST, FIRST, LAST], [FIRST, dataclasses.replace(FIRST, step=2), LAST]):
            self.assertIn("the tools ran", problems(jobs, jobs))

    def test_wrong_history_fails(self) -> None:
        self.assertIn("the history has", problems([FIRST, LAST], [FIRST, dataclasses.replace(LAST, key="k-9")]))

    def test_missing_and_repeated_track_outs_fail(self) -> None:
        details = [{"history": [{"station": "A-1", "key": f"k-{order}", "completed_ms": order} for order in (1, 2, 3)]}]
        for orders, expected in (([1, 2, 3], 0), ([2, 3], 0), ([1, 3], 1), ([1, 2, 2, 3], 1), ([], 3)):
            entries = [{"plant_ms": order, "body": {"order": order}} for order in orders]
            self.assertEqual(len(list(check_track_outs(details, entries))), expected)

    def test_broken_rules_fail(self) -> None:
        for job, expected in ((dataclasses.replace(LAST, station="A-2"), "dedicated"), (dataclasses.replace(LAST, start_ms=60_000), "timed wait")):
            self.assertIn(expected, problems([FIRST, job], [FIRST, job]))


if __name__ == "__main__":
    unittest.main()
