"""Command lines that reach each file argument, and the expected response to each kind of bad path.

Placeholders: {path} is the bad path, {plant} the file of a running plant, {edited} a copy of that file with Case.edit applied,
{tests} the tests folder of the source tree, {log} a valid sensor log, {tool_port} the port of a mock tool, and {port} an unused port."""
import dataclasses

#: The path is a valid output: the program must write to it.
WRITTEN = "written"
#: The path is a valid input: the program must get as far as connecting to the tool.
CONNECTS = "connects"
#: The path can be opened: the program must get as far as the unknown lot, and leave the file as it was.
REACHES_LOT = "reaches the lot"

# Each table maps a kind of path to one of the outcomes above, or to a pattern for the cause in the error message.
INPUT = {"folder": "is a folder|a directory", "missing": "no such file|does not exist", "empty": "is empty",
         "unreadable": "permission denied", "binary": "is binary"}
UNOPENABLE = {kind: INPUT[kind] for kind in ("folder", "missing", "unreadable")}
OUTPUT = INPUT | {"empty": WRITTEN, "binary": WRITTEN}
NOT_A_FOLDER = dict.fromkeys(("empty", "unreadable", "binary"), "not a (folder|directory)")
INPUT_FOLDER = NOT_A_FOLDER | {"folder": "missing|no such file", "missing": INPUT["missing"]}
OUTPUT_FOLDER = NOT_A_FOLDER | {"folder": WRITTEN, "missing": WRITTEN}
HISTORY = INPUT | {"empty": "no records", "binary": r":1: \w"}
PROFILE = INPUT | {"empty": CONNECTS}  # Every key of a profile has a default.


@dataclasses.dataclass
class Case:
    line: str
    expected: dict = dataclasses.field(default_factory=INPUT.copy)
    status: int | None = 2  # None if the program logs a warning and keeps running.
    file_name: str = "sample.csv"
    edit: tuple = ("", "")  # Text in the plant file, and its replacement.


def only(expected, *kinds):
    return {kind: expected[kind] for kind in kinds}


SIMULATE = "cohort simulate {plant} --days 2 --seeds 1"
CONVERT = "cohort plant convert {tests}/bench/small-fab.toml"
DEMO = "cohort-demo --no-console --no-tour --lots 1"
COVERAGE = "cohort-sim coverage --commit none --seeds 1 --jobs 1"
SCENARIO = "{tests}/scenarios/disks/two_of_three_found_nothing.txt"

#: Arguments for which default_case() is not enough.
ARGUMENT_CASES = {
    "cohort --config": [Case("cohort --config {path} " + command) for command in ("sites", "plant check", "simulate", "tool check Ma")],
    "cohort --socket": [Case("cohort --config {plant} --socket {path} sites",
                             dict.fromkeys(INPUT, "not a socket") | {"missing": "no daemon is listening"}, 3),
                        Case("cohort --config {plant} --socket {path} sites", {"missing": "longer than 107"}, 3, "x" * 102)],
    "cohort plant new FILE": [Case("cohort plant new {path}", dict.fromkeys(INPUT, "already exists") | only(INPUT, "missing"), 1)],
    "cohort plant convert MODEL": [Case("cohort plant convert {path} --output live.toml")],
    "cohort plant convert --smt2020": [Case("cohort plant convert --smt2020 {path} --output live.toml", INPUT_FOLDER)],
    "cohort plant convert --sheets": [Case("cohort plant convert --sheets {path} --output live.toml",
                                           INPUT | {"folder": "no files", "binary": "binary"})],
    "cohort plant convert --output": [Case(CONVERT + " --output {path}", OUTPUT, 1)],
    "cohort plant convert --lots": [Case(CONVERT + " --output live.toml --lots {path}", OUTPUT, 1)],
    "cohort plant check FILE": [Case("cohort plant check {path}"), Case("cohort plant check --simulation {path}")],
    "cohort plant run FILE": [Case("cohort plant run {path}")],
    "cohort plant install FILE": [Case("cohort plant install {path}")],
    # The plant has three sites, so nothing can be installed on this machine. tests/deploy/run installs a plant.
    "cohort plant install --backup-to": [Case("cohort plant install {tests}/../deploy/config/minifab.toml --backup-to {path}",
                                              NOT_A_FOLDER | dict.fromkeys(("folder", "missing"), "installing"))],
    "cohort plant terminal --certificate": [Case("cohort --config {plant} plant terminal --open localhost --certificate {path} --key {plant}")],
    "cohort plant terminal --key": [Case("cohort --config {plant} plant terminal --open localhost --certificate {plant} --key {path}")],
    "cohort plant backup FOLDER": [Case("cohort --config {plant} plant backup {path}", OUTPUT_FOLDER, 1)],
    "cohort plant restore FOLDER": [Case("cohort --config {plant} plant restore {path}", dict.fromkeys(INPUT, "no backup"), 1)],
    "cohort tool learn --messages": [Case("cohort tool learn --port {tool_port} --messages {path}",
                                          INPUT | dict.fromkeys(("empty", "binary"), "no SML messages"))],
    "cohort tool check PROFILE": [Case("cohort tool check --port {tool_port} {path}", PROFILE)],
    "cohort tool trial PROFILE": [Case("cohort tool trial --yes --port {tool_port} --carrier C --recipe R {path}", PROFILE)],
    "cohort audit verify FILES": [Case("cohort audit verify {path}", UNOPENABLE),
                                  Case("cohort audit verify {path}", only(INPUT, "empty"), 0),
                                  Case("cohort audit verify {path}", {"binary": "verification failed"}, 1)],
    "cohort shift --html": [Case("cohort --config {plant} shift --html {path}", OUTPUT, 1)],
    "cohort lots import FILE": [Case("cohort --config {plant} lots import {path}", INPUT | {"binary": "UTF-8|headings"})],
    "cohort lots traveler --html": [Case("cohort --config {plant} lots traveler L1 --html {path}", OUTPUT, 1)],
    "cohort lots certificate --html": [Case("cohort --config {plant} lots certificate L1 --html {path}", OUTPUT, 1)],
    "cohort lots export FILE": [Case("cohort --config {plant} lots export {path}", OUTPUT, 1)],
    "cohort report --html": [Case("cohort --config {plant} report --html {path}", OUTPUT, 1)],
    "cohort stations labels --html": [Case("cohort --config {plant} stations labels --html {path}", OUTPUT, 1)],
    "cohort record export FILE": [Case("cohort --config {plant} record export {path}", OUTPUT, 1)],
    "cohort recipes upload --file": [Case("cohort --config {plant} recipes upload Etcher1 etch-oxide --file {path}", OUTPUT, 1)],
    "cohort history export FILE": [Case("cohort --config {plant} history export {path}", OUTPUT, 1)],
    "cohort history import FILE": [Case("cohort --config {plant} history import {path}", only(INPUT, "missing")),
                                   Case("cohort --config {plant} history import {path}",
                                        only(INPUT, "folder", "unreadable", "empty") | {"binary": "UTF-8"}, 1)],
    "cohort history import --layout": [Case("cohort --config {plant} history import {log} --layout {path}")],
    "cohort history import --save-layout": [Case("cohort --config {plant} history import {log} --station Log --dry-run --save-layout {path}", OUTPUT, 1)],
    "cohort simulate --report": [Case(SIMULATE + " --report {path}", OUTPUT, 1)],
    "cohort simulate --starts": [Case("cohort --config {plant} simulate --live --starts {path}")],
    "cohort simulate --tables": [Case(SIMULATE + " --tables {path}", OUTPUT_FOLDER, 1)],
    "cohort simulate --write-plant": [Case(SIMULATE + " --write-plant {path}", OUTPUT, 1)],
    "cohort-check FILE": [Case("cohort-check {path}", HISTORY)],
    "cohort-console --demo": [Case("cohort-console --demo {path}", INPUT | {"binary": r"line 1: \w"})],
    "cohort-console --record": [Case("cohort-console --config {plant} --record {path}", OUTPUT)],
    "cohort-console --tour": [Case("cohort-console --demo three-sites --tour {path}", OUTPUT_FOLDER)],
    "cohort-demo --plant": [Case(DEMO + " --directory run --plant {path}")],
    "cohort-demo --project": [Case(DEMO + " --directory run --project {path}", INPUT_FOLDER)],
    "cohort-demo --programs": [Case(DEMO + " --directory run --plant {plant} --programs {path}", INPUT_FOLDER)],
    "cohort-demo --directory": [Case(DEMO + " --plant {plant} --directory {path}", OUTPUT_FOLDER)],
    "cohort-plan --config": [Case("cohort-plan --config {path}")],
    "cohort-secs coater --kept": [Case("cohort-secs coater --port {port} --kept {path}", OUTPUT | {"missing": WRITTEN, "binary": "not a database"})],
    "cohort-sim check files": [Case("cohort-sim check {path}", HISTORY)],
    "cohort-sim run --require": [Case("cohort-sim run --seeds 1 --require {path}")],
    "cohort-sim probes --require": [Case("cohort-sim probes --seeds 1 --require {path}")],
    "cohort-sim replay --history": [Case("cohort-sim replay 1 --profile calm --history {path}", OUTPUT)],
    "cohort-sim scenario --history": [Case("cohort-sim scenario --history {path} " + SCENARIO, OUTPUT)],
    "cohort-sim shrink --out": [Case("cohort-sim shrink --tries 1 --out {path} --scenario " + SCENARIO, OUTPUT)],
    "cohort-sim coverage --require": [Case(COVERAGE + " --require {path}")],
    "cohort-sim coverage --registry": [Case(COVERAGE + " --require {tests}/sim/probes.req --registry {path}")],
    "cohort-sim coverage --out": [Case(COVERAGE + " --require {tests}/sim/probes.req --mutant-seeds 0 --out {path}", OUTPUT)],
    "cohort-station --config": [Case("cohort-station --station Etcher1 --config {path}")],
}
for command, files in (("cohort history plot", "P --file"), ("cohort history compare", "--file"), ("cohort charts plot", "P --file"), ("cohort-console", "")):
    ARGUMENT_CASES[f"{command} {'--file' if files else 'FILE'}"] = [Case(f"{command} {files} {{path}}", INPUT | {"binary": "UTF-8"}, 1 if files else 2)]
    ARGUMENT_CASES[f"{command} --layout"] = [Case(f"{command} {files} {{log}} --layout {{path}}")]
    ARGUMENT_CASES[f"{command} --save-layout"] = [Case(f"{command} {files} {{log}} --save-layout {{path}}", OUTPUT, 1 if files else 2)]
for command in ("track-out", "correct"):
    line = f"cohort --config {{plant}} lots {command} L1 --step 1 --reason typo --values"
    ARGUMENT_CASES[f"cohort lots {command} --values"] = [Case(line + " {path}", INPUT | {"binary": "a binary file"}, 1)]
    ARGUMENT_CASES[f"cohort lots {command} --layout"] = [Case(line + " {log} --layout {path}", INPUT, 1)]
    ARGUMENT_CASES[f"cohort lots {command} --save-layout"] = [Case(line + " {log} --save-layout {path}",
                                                                   UNOPENABLE | dict.fromkeys(("empty", "binary"), REACHES_LOT), 1)]


def default_case(argument):
    """Treats the argument as an input. The case fails if its command line does not reach the code that opens the file."""
    option = argument.name if argument.name.startswith("-") else ""
    site = "--site 1" if option == "--config" else ""
    return Case(f"{argument.command} {site} {option} {{path}}", INPUT_FOLDER if "FOLDER" in argument.type else INPUT)


def add_table(text):
    return "[plant]", text + "\n[plant]"


def plant_file_cases():
    """Yields the cases for files that a plant file names."""
    check = "cohort plant check {edited}"
    member = " --config {edited} --site 1 --verbose"
    profile = ('name = "Etcher1"', 'name = "Etcher1"\nprofile = "{path}"')
    for line, status in ((check, 2), ("cohort --config {edited} tool check Etcher1", 2), ("cohort-processing" + member, 1),
                         ("cohort-station --config {edited} --station Etcher1", 2)):
        yield Case(line, UNOPENABLE | only(INPUT, "binary"), status, edit=profile)

    mes = '[gateways.mes]\nport = {port}\nuser = "mes"\n'
    history = "[gateways.history]\nport = {port}\n"
    mqtt = '[gateways.mqtt]\nhost = "127.0.0.1"\nport = {port}\nuser = "plant"\n'
    sink = '[[gateways.forwarding.sinks]]\nname = "db"\nto = "postgresql"\nhost = "127.0.0.1"\nport = {port}\ndatabase = "db"\nuser = "plant"\n'
    rule = '[[gateways.notification.rules]]\nname = "chat"\nwebhook = "https://127.0.0.1:{port}/"\n'
    client_keys = ("password_file", "authority", "certificate", "key")
    for table, keys in ((mes, ("accounts", "certificate", "key", "password_file")), (history, ("accounts", "certificate", "key")),
                        (mqtt, client_keys), (sink, client_keys), (rule, ("token_file", "authority"))):
        for tested in keys:
            values = "\n".join(key + (' = "{path}"' if key == tested else ' = "{plant}"') for key in keys)
            yield Case(check, INPUT, 0, tested, add_table(table + values))
    yield Case(check, INPUT | dict.fromkeys(("empty", "binary"), "not executable"), 0, "program",
               add_table('[[programs]]\nname = "own"\nsites = [1]\nfile = "{path}"'))

    for program, table in (("cohort-mes-gateway", mes), ("cohort-mqtt-gateway", mqtt), ("cohort-history-forwarding", sink)):
        yield Case(program + member, INPUT, 1, "password", add_table(table + 'password_file = "{path}"'))
    gateway = "cohort-history-gateway" + member
    yield Case(gateway, INPUT, 1, "certificate", add_table(history + 'certificate = "{path}"\nkey = "{plant}"'))
    yield Case(gateway, INPUT | {"empty": "0 accounts", "binary": r":1: \w"}, None, "accounts", add_table(history + 'accounts = "{path}"'))
    yield Case(gateway, only(INPUT, "folder", "unreadable"), None, "members.secret", ("[plant]", history + '[plant]\ntls_directory = "{path.parent}"'))
    yield Case("cohortd" + member, INPUT | dict.fromkeys(("empty", "binary"), "no certificate"), 3, "authority.pem",
               ('data_directory = "../data"', 'data_directory = "data"\ntls = "on"\ntls_directory = "{path.parent}"'))
