"""Simulates a reader's terminals: one for ordinary commands, and one for each long-running program."""
import os
import re
import signal
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

import pexpect

#: Commands are retried for this long, because a plant that has just started may not be ready.
TIMEOUT_S = 30.0
PASSWORD = "a good password"
#: Each command runs in a new shell that restores the previous shell's variables and working directory.
SHELL = """
state=$1/.shell
[[ -e $state ]] && source "$state" 2>/dev/null
eval "$2"
code=$?
[[ $3 == background ]] && exit $code  # Its variables are out of date by now.
{ declare -p | grep -vE '^declare -[a-zA-Z]*r'; printf 'cd %q\\n' "$PWD"; } >"$state"
exit $code
"""


class StepError(Exception):
    """A command did not behave as the page describes."""


#: The quality of a reading varies between runs, so comparisons ignore these words.
QUALITIES = {"good", "uncertain", "partial", "bad"}


def words(line: str) -> set[str]:
    """Returns the significant words of a line, ignoring numbers, times and names that contain digits."""
    names = [name for name in re.findall(r"[\w.:+-]+", line) if not re.search(r"\d", name)]
    return {word.lower() for word in re.findall(r"[^\W\d_]{3,}", " ".join(names))} - QUALITIES


def find_missing_line(expected: list[str], printed: str) -> str:
    """Returns the first expected line that has no similar line in the output, or an empty string."""
    lines = [words(line) for line in printed.splitlines()]
    for line in expected:
        wanted = words(line)
        if wanted and not any(len(wanted & line_words) * 3 >= len(wanted) * 2 for line_words in lines):
            return line
    return ""


class Reader:
    def __init__(self, folder: Path):
        self.folder = folder
        self.background: list[tuple[subprocess.Popen[bytes], Path]] = []
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith(("COHORT", "QT_"))}

    def words(self, command: str) -> list[str]:
        return ["-c", SHELL, "bash", str(self.folder), command]

    def run_once(self, command: str) -> tuple[int, str]:
        """Runs a command and answers its prompts. Returns its exit status and output."""
        shell = pexpect.spawn("/bin/bash", self.words(command), cwd=str(self.folder), env=self.environment,
                              encoding="utf-8", codec_errors="replace", timeout=60, dimensions=(50, 250))
        printed = ""
        answers = {0: PASSWORD, 1: "yes"}
        while True:
            asked = shell.expect([r"[Pp]assword[^\r\n]*: $", "Type yes to continue: ", pexpect.EOF, pexpect.TIMEOUT])
            printed += shell.before if isinstance(shell.before, str) else ""
            if asked not in answers:
                break
            shell.sendline(answers[asked])
        shell.close(force=True)
        if asked == 3:
            raise StepError(f"did not exit within a minute:\n{printed}")
        return shell.exitstatus if shell.exitstatus is not None else 128, printed.replace("\r\n", "\n")

    def type(self, command: str, expected: list[str]) -> None:
        """Retries a command until it succeeds with the expected output. Raises StepError on timeout."""
        end = time.monotonic() + TIMEOUT_S
        first = ""
        while True:
            code, printed = self.run_once(command)
            missing = find_missing_line(expected, printed)
            if code == 0 and not missing:
                return
            first = first or (f"exited with {code}" if code else f"prints nothing like '{missing}'") + f":\n{printed}"
            if time.monotonic() > end:
                raise StepError(first)
            time.sleep(0.5)

    def start(self, command: str, until: str) -> None:
        """Starts a long-running command in its own terminal and waits for it to print `until`."""
        log = self.folder / f".terminal-{len(self.background)}"
        with log.open("wb") as out:
            program = subprocess.Popen(["/bin/bash", *self.words(command), "background"], cwd=self.folder, env=self.environment,
                                       stdin=subprocess.PIPE, stdout=out, stderr=out, start_new_session=True)
        self.background.append((program, log))
        self.wait_for(lambda text: until in text, f"'{until}'")

    def wait_for(self, condition: Callable[[str], bool], what: str) -> None:
        program, log = self.background[-1]
        end = time.monotonic() + 2 * TIMEOUT_S
        while not condition(log.read_text(errors="replace")):
            if program.poll() is not None or time.monotonic() > end:
                raise StepError(f"does not print {what}:\n{log.read_text(errors='replace')}")
            time.sleep(0.05)

    def send_input(self, line: str, expected: list[str]) -> None:
        """Types a line into the program that was started last."""
        program, log = self.background[-1]
        before = len(log.read_text(errors="replace"))
        assert program.stdin
        program.stdin.write(line.encode() + b"\n")
        program.stdin.flush()
        self.wait_for(lambda text: "\n" in text[before:] and not find_missing_line(expected, text[before:]), f"{expected}")

    def stop(self) -> None:
        """Sends Ctrl-C to the most recently started program."""
        program, _ = self.background.pop()
        if program.poll() is None:
            os.killpg(program.pid, signal.SIGINT)
        try:
            program.wait(TIMEOUT_S)
        except subprocess.TimeoutExpired:
            os.killpg(program.pid, signal.SIGKILL)
            raise StepError("did not exit on Ctrl-C") from None

    def stop_all(self) -> None:
        while self.background:
            self.stop()
