"""Extracts the programs' options, arguments and commands from their --help-json output, which includes the hidden aliases."""
import json
import os
import re
import subprocess

PROGRAMS = ["cohortd", "cohort", "cohort-station", "cohort-secs", "cohort-plan", "cohort-sensors", "cohort-news", "cohort-alarms",
            "cohort-clock", "cohort-operators", "cohort-mes-gateway", "cohort-history-gateway", "cohort-mqtt-gateway",
            "cohort-alarm-notification", "cohort-history-forwarding", "cohort-recorder", "cohort-remote-execution",
            "cohort-scheduling", "cohort-emulsion", "cohort-processing", "cohort-transport", "cohort-console", "cohort-demo",
            "cohort-check", "cohort-charts", "cohort-workstation-gateway"]
SCRIPTS = ["deploy/demo", "deploy/setup", "deploy/accounts", "deploy/certificates", "deploy/hosts", "deploy/package", "deploy/build"]


def help_of(command, environment=None, option="--help"):
    done = subprocess.run([*command, option], capture_output=True, text=True, check=False, env=environment, timeout=60)
    return done.stdout


def of_command(name, command, found):
    """Adds a row for each option and argument of a command and its subcommands, in the notation of the released --help."""
    found.append((name, "", ""))
    arguments = 0
    for option in command.get("options", []):
        names = option.get("names", [])
        takes = option.get("type", "") + ("=" + option["default"] if "default" in option and "type" in option else "")
        if option.get("required"):
            takes += " REQUIRED" + (f" Spellings:{','.join(names)}" if len(names) > 1 else "")
        if not names:
            arguments += 1  # identified by position, because the names may change
            names = [f"argument {arguments}"]
        found += [(name, each, takes.strip()) for each in names if each != "-h"]
    for inner in command.get("commands", []):
        of_command(f"{name} {inner['name']}", inner, found)


def options_of(programs, project):
    environment = {**os.environ, "QT_QPA_PLATFORM": "offscreen"}
    found = []
    for program in PROGRAMS:
        path = os.path.join(programs, program)
        if os.path.exists(path):
            of_command(program, json.loads(help_of([path], environment, "--help-json")), found)
    for script in SCRIPTS:
        text = help_of([os.path.join(project, script)]) if script != "deploy/demo" else ""
        found.append((script, "", ""))
        found += [(script, option, "") for option in sorted(set(re.findall(r"(?<![\w-])--[a-z][a-z-]+", text)))]
        found += [(script, word, "") for word in re.findall(r"^  ([a-z][a-z-]*) [A-Z]", text, re.MULTILINE)]
    return found


def choices(takes):
    listed = re.search(r"\{([^}]*)\}", takes)
    return set(listed[1].split(",")) if listed else set()


def limits(takes):
    between = re.search(r"\[(\S+) - (\S+)\]", takes)
    return (float(between[1]), float(between[2])) if between else (float("-inf"), float("inf"))


def narrower(was, now):
    """Describes how an option has become more restrictive, or returns an empty string."""
    def takes_value(text):
        # A recorded flag with long names is followed by its description, which starts in lower case.
        return bool(re.sub(r"^[a-z].*|\(Env:\w+\)|REQUIRED|(Needs|Excludes|Spellings):.*", "", text).strip())
    if takes_value(was) != takes_value(now):
        return "it takes a value now" if takes_value(now) else "it takes no value any more"
    if choices(now) and not choices(was) <= choices(now):
        return "it does not take " + ", ".join(sorted(choices(was) - choices(now))) + " any more"
    (low, high), (least, most) = limits(was), limits(now)
    if least > low or most < high:
        return f"it takes {least} to {most}, and took {low} to {high}"
    default = re.compile(r"^\w+=(\S+)")
    if default.search(was) and default.findall(was) != default.findall(now):
        return f"without it {default.findall(was)[0]} counted, and does not any more"
    return "now required" if "REQUIRED" in now and "REQUIRED" not in was else ""


def faults_of_options(was, now):
    today = {(command, option): takes for command, option, takes in now}
    found = []
    for command, option, takes in was:
        if (command, option) not in today:
            found.append(f"{command} {option}".rstrip() + " was removed")
        elif why := narrower(takes, today[command, option]):
            found.append(f"{command} {option}: {why}")
    known = {(command, option) for command, option, _ in was}
    for (command, option), takes in today.items():
        # A new spelling of a released option is not a new option.
        spellings = (takes.partition("Spellings:")[2] or option).split(",")
        if "REQUIRED" in takes and (command, "") in known and not any((command, each) in known for each in spellings):
            found.append(f"{command} {option} is new and required, which breaks existing callers")
    return found
