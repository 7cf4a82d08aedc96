"""Finds the file and folder arguments of all programs in the output of --help-json."""
import dataclasses
import json
import re
import subprocess
from pathlib import Path

PACKAGE_LIST = Path(__file__).resolve().parents[2] / "cmake/Package.cmake"

#: Type names, and names of untyped arguments, that are known not to be paths.
NON_PATHS = set("""
    ADDRESS ALARM AREA BOTTLE CARRIER CHANGE COLUMN DAYS FACTOR FLOAT FUNCTION GROUP HOURS ID INT KIND LENGTH LEVEL LINK LOT MESSAGE
    MINUTES N NAME NUMBER OFFSET OUTCOME PART PATTERN PORT PRODUCT RATE RECIPE RETICLE ROLES RULE SECONDS SEED SENSOR SETTING SINK SITE SLOT STATE
    CHART DATE DEVICE MORE_LOTS LABEL NOTE PLAN RUN SIGMAS STATION TEXT TIME TIMER TRANSACTION UINT USER VALUE VEHICLE WEEKS WORD ZONE
    --address --commit --lot --lots --mutant --name --only --policy --property --quantity --reason --second --seeds --seen --sensor
    --by --state --station --unit --label --baseline-label --exclude --first-run --last-run --run
    COMMAND KEY --attribute --correct --reference --source --to
    EDIT --comment --copy --instructions --mask --material --measure --op --pass --port --recipe --slots --step --switched --value --wafer-id
""".split()) | {"cohort-sim replay --profile", "cohort-sim shrink --profile"}


@dataclasses.dataclass
class Argument:
    command: str
    name: str
    type: str

    @property
    def key(self):
        return f"{self.command} {self.name}"

    @property
    def is_path(self):
        return bool(re.search(r"\b(FILES?|FOLDER|DIR)\b", f"{self.type} {self.name}"))

    @property
    def is_known_non_path(self):
        word = re.match(r"[\w-]*", self.name if self.type.startswith("TEXT") else self.type)[0]
        return word in NON_PATHS or self.key in NON_PATHS


def list_arguments(command, description):
    for option in description.get("options", []):
        if "value" in option and "choices" not in option:
            yield Argument(command, option.get("names", [option["value"]])[-1], option.get("type", option["value"]))
    for subcommand in description.get("commands", []):
        if "alias_of" not in subcommand:
            yield from list_arguments(f"{command} {subcommand['name']}", subcommand)


def discover(program_folder):
    """Returns all arguments that take a free-form value, and the exit statuses in each program's help."""
    arguments = []
    statuses = {}
    packaged = re.search(r"set\(programs ([^)]*)", PACKAGE_LIST.read_text())[1].split()
    for program in [*packaged, "cohort-console", "cohort-sim"]:
        description = json.loads(subprocess.check_output([program_folder / program, "--help-json"]))
        arguments += list_arguments(program, description)
        exit_help = (description["about"] + description.get("footer", "")).partition("Exit ")[2]
        statuses[program] = {int(number) for number in re.findall(r"\s(\d+) ", exit_help)}
    return arguments, statuses
