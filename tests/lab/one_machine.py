"""The example manual line under `cohort plant run`, with a clock that a test can set."""
import os
import signal
import subprocess
from pathlib import Path
from typing import Any

from process_plant import TIMEOUT_S, Plant, StrPath, answers, read, until

EXAMPLE = (Path(__file__).resolve().parents[2] / "deploy/config/manual-line.toml").read_text().replace("manual-line-", "")
#: For each operation of the example: its tool, and the options of its track-in and track-out.
OPERATIONS = {"10": ("WET-1", "", ""), "20": ("FURNACE-1", "", "--value thickness@1=99,100,101,102,98"),
              "30": ("COATER-1", "--material resist=R-1", ""), "40": ("ALIGNER-1", "", ""), "50": ("WET-1", "", "--value pattern=pass")}
DAY_S = 24 * 3600


class OneMachine(Plant):
    def __init__(self, programs: StrPath, folder: StrPath, text: str = EXAMPLE) -> None:
        super().__init__(programs, folder, [1])
        self.write_plant_file(text)
        self.site = Path(self.site_path(1))
        self.clock = Path(self.path("clock"))
        self.variables: dict[str, str] = {}
        self.cohort = str(Path(programs, "cohort"))
        self.false_clock = str(Path(programs, "libcohort-false-clock.so"))

    def use_false_clock(self) -> None:
        """Lets set_clock() affect the programs that start from now on."""
        self.clock.write_text("0")
        self.variables = {"LD_PRELOAD": self.false_clock, "COHORT_FALSE_CLOCK": str(self.clock)}

    def set_clock(self, days_ahead: float) -> None:
        with self.clock.open("r+") as file:
            file.write(str(int(days_ahead * DAY_S)).ljust(20))

    @property
    def output(self) -> str:
        """What `cohort plant run` has printed since its last start."""
        return read(self.path("run.out"))

    def boot(self, awaited: str = "is ready") -> bool:
        """Starts the plant, and returns whether it printed that text instead of a failure."""
        Path(self.path("run.out")).unlink(missing_ok=True)
        self.launch("run", [self.cohort, "plant", "run", self.file], **self.variables)
        until(f"the plant prints '{awaited}'", lambda: awaited in self.output or "cannot start" in self.output)
        return awaited in self.output

    def shut_down(self, number: signal.Signals = signal.SIGTERM) -> None:
        process = self.running.pop("run")
        process.send_signal(number)
        process.wait(TIMEOUT_S)
        until("the daemon has exited", lambda: not answers(self.site_path(1, "cohortd.sock")))

    def call(self, line: str) -> tuple[int, str]:
        """Runs `cohort` once, and returns its exit status and all its output."""
        done = subprocess.run([self.cohort, "--config", self.file, *line.split()], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, errors="replace", env=os.environ | self.variables, cwd=self.path(), timeout=TIMEOUT_S, check=False)
        return done.returncode, done.stdout

    def must(self, line: str, status: int = 0) -> str:
        actual, output = self.call(line)
        assert actual == status, f"cohort {line}: status {actual}: {output}"
        return output

    def process(self, lot: str, *operations: str) -> None:
        for op in operations:
            tool, track_in, track_out = OPERATIONS[op]
            self.must(f"lots track-in {lot} --station {tool} --op {op} --traveler-checked {track_in}")
            self.must(f"lots track-out {lot} --op {op} {track_out}")

    def lot(self, name: str) -> dict[str, Any]:
        first: dict[str, Any] = (self.ask("lots", "show", name) or [{}])[0]
        return first

    def active_alarms(self) -> dict[str, str]:
        reply = (self.ask("alarms") or [{}])[0]
        return {row["alarm"]: row["text"] for row in reply.get("alarms", []) if row["active"]}

    def await_alarm(self, name: str) -> str:
        until(f"the alarm {name} is active", lambda: name in self.active_alarms())
        return self.active_alarms()[name]
