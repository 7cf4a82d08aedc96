"""Common SEMI E30 equipment behavior: variables, event reports, alarms, traces, recipes and control state."""
import argparse
import asyncio
import json
import pathlib
import signal
import time
from collections.abc import Callable
from dataclasses import dataclass, field

from secs import U1, U4, Aborted, Item, Link, NoSuchFunction, NoSuchStream

REMOTE = 5
MOST_TRACES, MOST_TRACED = 4, 8


@dataclass
class Manual:
    """The tables from a tool's manual."""
    model: str
    revision: str
    device: int
    variables: dict[int, tuple[str, str, Item]]  # name, unit, and initial value or getter
    values: dict[int, str]  # data variables, valid only in events
    events: dict[int, str]
    alarms: dict[int, str]
    recipes: dict[str, Item]
    longest_name: int  # maximum length of a recipe name
    control_state: int  # ID of the control state variable
    off_line: int  # control state value for off-line
    control_events: dict[int, int]  # event ID by new control state
    event_values: dict[int, list[int]] = field(default_factory=dict)  # variables that the tool lists for each event


def ids(item: Item) -> list[int]:
    """Parses IDs, which hosts send as either a list or an array."""
    return list(item) if isinstance(item, (list, tuple)) else [item]


def clock() -> str:
    now = time.time()
    return time.strftime("%Y%m%d%H%M%S", time.gmtime(now)) + f"{int(now * 100) % 100:02}"


class Equipment:
    """Base class for tools. Method sXfY returns the reply to message SxFy."""

    def __init__(self, manual: Manual, book: pathlib.Path):
        self.manual, self.book = manual, book
        self.values: dict[int, Item] = {number: value for number, (_, _, value) in manual.variables.items()}
        self.recipes = dict(manual.recipes)
        self.reports: dict[int, list[int]] = {}
        self.links: dict[int, list[int]] = {}
        self.enabled: set[int] = set()
        self.enabled_alarms: set[int] = set()
        self.standing_alarms: set[int] = set()
        self.traces: dict[int, asyncio.Task[None]] = {}
        self.notice_s = 0.0
        self.link = Link(manual.device, self.answer)

    # ---- events and alarms

    def raise_event(self, event: int, values: dict[int, Item] | None = None) -> None:
        self.values |= values or {}
        if event in self.enabled:
            self.send_report(6, 11, [U4(0), U4(event), self.reports_of(event)])

    def send_report(self, stream: int, function: int, item: Item) -> None:
        """Sends a message, or drops it if no host is connected."""
        self.link.send(stream, function, item, wants_reply=True)

    def reports_of(self, event: int) -> Item:
        return [[U4(report), [self.value(one) for one in self.reports[report]]] for report in self.links.get(event, [])]

    def alarm(self, number: int, is_active: bool) -> None:
        (self.standing_alarms.add if is_active else self.standing_alarms.discard)(number)
        if number in self.enabled_alarms and not self.is_off_line():
            self.send_report(5, 1, self.alarm_item(number))

    def alarm_item(self, number: int) -> Item:
        return [bytes([0x86 if number in self.standing_alarms else 0x06]), U4(number), self.manual.alarms[number]]

    def note(self, **wafer: str | int) -> None:
        """Appends one processed wafer to the tool's log."""
        with self.book.open("a", encoding="utf-8") as book:
            print(json.dumps(wafer), file=book)

    def value(self, number: int) -> Item:
        value = self.values.get(number, [])
        return value() if callable(value) else value

    def is_off_line(self) -> bool:
        return bool(self.values[self.manual.control_state] == self.manual.off_line)

    def set_control_state(self, state: int) -> None:
        event = self.manual.control_events[state]
        if state == REMOTE:
            self.values[self.manual.control_state] = U1(state)
        self.raise_event(event)
        self.values[self.manual.control_state] = U1(state)

    # ---- host requests

    def answer(self, stream: int, function: int, item: Item) -> Item:
        if self.is_off_line() and (stream, function) not in ((1, 13), (1, 17)):
            raise Aborted
        handler: Callable[[Item], Item] | None = getattr(self, f"s{stream}f{function}", None)
        if handler:
            return handler(item)
        raise NoSuchFunction if any(name.startswith(f"s{stream}f") for name in dir(self)) else NoSuchStream

    def s1f1(self, _: Item) -> Item:
        return [self.manual.model, self.manual.revision]

    def s1f3(self, item: Item) -> Item:
        return [self.value(one) if one in self.manual.variables else [] for one in item or self.manual.variables]

    def s1f11(self, item: Item) -> Item:
        known = self.manual.variables
        return [[U4(one), *known.get(one, ("", ""))[:2]] for one in item or known]

    def s1f13(self, _: Item) -> Item:
        return [b"\0", [self.manual.model, self.manual.revision]]

    def s1f15(self, _: Item) -> Item:
        self.set_control_state(self.manual.off_line)
        return b"\0"

    def s1f17(self, _: Item) -> Item:
        if not self.is_off_line():
            return b"\2"
        self.set_control_state(REMOTE)
        return b"\0"

    def s1f21(self, item: Item) -> Item:
        return [[U4(one), self.manual.values.get(one, ""), ""] for one in item or self.manual.values]

    def s1f23(self, item: Item) -> Item:
        values = self.manual.event_values
        return [[U4(one), self.manual.events.get(one, ""), [U4(value) for value in values.get(one, [])]] for one in item or self.manual.events]

    def s2f17(self, _: Item) -> Item:
        return clock()

    def s2f23(self, item: Item) -> Item:
        number, period, samples, group, wanted = item
        seconds = int(period[:2]) * 3600 + int(period[2:4]) * 60 + int(period[4:6])
        if number in self.traces:
            self.traces.pop(number).cancel()
        if samples == 0:
            return b"\0"
        if len(wanted) > MOST_TRACED or len(self.traces) >= MOST_TRACES:
            return b"\1" if len(wanted) > MOST_TRACED else b"\2"
        if seconds < 1 or any(one not in self.manual.variables for one in wanted):
            return b"\3" if seconds < 1 else b"\4"
        if group != 1:
            return b"\5"
        self.traces[number] = asyncio.create_task(self.trace(number, seconds, samples, wanted))
        return b"\0"

    async def trace(self, number: int, seconds: int, samples: int, wanted: list[int]) -> None:
        for sample in range(1, samples + 1):
            await asyncio.sleep(seconds)
            self.link.send(6, 1, [U4(number), U4(sample), clock(), [self.value(one) for one in wanted]], wants_reply=True)

    def s2f33(self, item: Item) -> Item:
        """Defines reports atomically. An empty list deletes existing definitions and their links."""
        wanted = {report: variables for report, variables in item[1]}
        if any(variables and report in self.reports for report, variables in wanted.items()):
            return b"\3"
        if any(one not in self.manual.variables and one not in self.manual.values for variables in wanted.values() for one in variables):
            return b"\4"
        self.reports = {report: variables for report, variables in (self.reports | wanted).items() if variables and wanted}
        self.links = {event: [one for one in reports if one in self.reports] for event, reports in self.links.items()}
        return b"\0"

    def s2f35(self, item: Item) -> Item:
        for event, reports in item[1]:
            if event not in self.manual.events or any(report not in self.reports for report in reports):
                return b"\4" if event not in self.manual.events else b"\5"
            if reports and self.links.get(event):
                return b"\3"
        self.links |= dict(item[1])
        return b"\0"

    def s2f37(self, item: Item) -> Item:
        wanted = set(item[1] or self.manual.events)
        if not wanted <= set(self.manual.events):
            return b"\1"
        self.enabled = self.enabled | wanted if item[0] else self.enabled - wanted
        return b"\0"

    def s5f3(self, item: Item) -> Item:
        wanted = set(ids(item[1]) or self.manual.alarms)
        if not wanted <= set(self.manual.alarms):
            return b"\1"
        self.enabled_alarms = self.enabled_alarms | wanted if item[0][0] & 0x80 else self.enabled_alarms - wanted
        return b"\0"

    def s5f5(self, item: Item) -> Item:
        return [self.alarm_item(one) for one in ids(item) or self.manual.alarms]

    def s6f15(self, item: Item) -> Item:
        return [U4(0), U4(item), self.reports_of(item)]

    def s7f1(self, item: Item) -> Item:
        return b"\3" if len(item[0]) > self.manual.longest_name else b"\0"

    def s7f3(self, item: Item) -> Item:
        """Stores a recipe if its body has the tool's own format."""
        name, body = item
        if len(name) > self.manual.longest_name or not isinstance(body, type(next(iter(self.manual.recipes.values())))):
            return b"\4" if len(name) > self.manual.longest_name else b"\5"
        self.recipes[name] = body
        return b"\0"

    def s7f5(self, item: Item) -> Item:
        return [item, self.recipes[item]] if item in self.recipes else []

    def s7f17(self, item: Item) -> Item:
        if any(one not in self.recipes for one in item):
            return b"\4"
        self.recipes = {name: body for name, body in self.recipes.items() if item and name not in item}
        return b"\0"

    def s7f19(self, _: Item) -> Item:
        return list(self.recipes)

    # ---- operator panel

    def abort_pressed(self) -> None:
        """Simulates the operator aborting the current job."""

    def recipes_edited(self) -> None:
        """Simulates the operator editing every recipe."""
        for name, body in self.recipes.items():
            self.recipes[name] = body[:-1] + (b"\x2a" if isinstance(body, bytes) else "*")


class Spooling(Equipment):
    """Equipment that spools messages while disconnected, if the host has enabled spooling."""

    def __init__(self, manual: Manual, book: pathlib.Path):
        super().__init__(manual, book)
        self.kept_streams: set[int] = set()
        self.kept: list[tuple[int, int, Item]] = []

    def send_report(self, stream: int, function: int, item: Item) -> None:
        if self.link.host and not self.kept:
            super().send_report(stream, function, item)
        elif stream in self.kept_streams:
            self.kept.append((stream, function, item))

    def s2f43(self, item: Item) -> Item:
        refused = [[U1(stream), b"\2", []] for stream, _ in item if stream not in (5, 6)]
        if not refused:
            self.kept_streams = {stream for stream, _ in item}
        return [bytes([bool(refused)]), refused]

    def s6f23(self, item: Item) -> Item:
        if not self.kept:
            return b"\2"
        kept, self.kept = self.kept, []
        if item == 0:
            asyncio.get_running_loop().call_soon(lambda: [self.link.send(*one, wants_reply=True) for one in kept])
        return b"\0"


def run(make: Callable[[pathlib.Path, float], Equipment], about: str | None) -> None:
    """Parses the command line and runs the tool until it is terminated."""
    parser = argparse.ArgumentParser(description=about, epilog="SIGUSR1 is the panel's ABORT, SIGUSR2 an operator's change to the recipes.")
    parser.add_argument("--port", type=int, default=0, help="TCP port; 0 picks a free port and prints it")
    parser.add_argument("--connect", action="store_true", help="connect to a host on that port instead of listening")
    parser.add_argument("--book", type=pathlib.Path, default=pathlib.Path("wafers.jsonl"), help="log file with one line per wafer")
    parser.add_argument("--wafer-s", type=float, default=0.05, help="seconds per wafer")
    parser.add_argument("--notice-s", type=float, default=0, help="reject carriers announced less than this many seconds before their job")
    options = parser.parse_args()

    async def serve() -> None:
        equipment = make(options.book, options.wafer_s)
        equipment.notice_s = options.notice_s
        asyncio.get_running_loop().add_signal_handler(signal.SIGUSR1, equipment.abort_pressed)
        asyncio.get_running_loop().add_signal_handler(signal.SIGUSR2, equipment.recipes_edited)
        if options.connect:
            await equipment.link.connect(options.port)
        print(f"listens on port {await equipment.link.listen(options.port)}", flush=True)
        await asyncio.Event().wait()

    asyncio.run(serve())
