"""Generates troff man pages from a program's --help-json or a script's --help."""
import re
from typing import Any, NamedTuple

#: User commands go in section 1. Daemons and administration commands go in section 8.
USER_PROGRAMS = ("cohort", "cohort-check", "cohort-console", "cohort-demo", "cohort-plan", "cohort-secs")

#: A command or option in the output of --help-json (platform/config/program_flags.h).
HelpNode = dict[str, Any]


class Page(NamedTuple):
    name: str
    section: int
    text: str


def escape(text: str) -> str:
    """Escapes troff's special characters."""
    text = text.replace("\\", "\\e").replace("-", "\\-").replace("'", "\\(aq")
    return re.sub(r"^([. ])", r"\\&\1", text, flags=re.MULTILINE)


def bold(text: str) -> str:
    return f"\\fB{escape(text)}\\fR"


def first_sentence(about: str) -> str:
    """Returns the summary for the NAME section and for command lists."""
    return re.split(r"\.(?: |$)|[;:]", about.strip().replace("\n", " "), maxsplit=1)[0]


def value_of(option: HelpNode) -> str:
    """Formats an option's value as FILE, or FILE ... if it can repeat. Returns an empty string for a flag."""
    name = option.get("value", "").split(":")[0]
    return f"\\fI{escape(name)}\\fR" + (" ..." if option.get("repeats") else "") if name else ""


def visible_names(option: HelpNode) -> list[str]:
    """Returns an option's short names and its standard long name. The other long names are released spellings."""
    names = option.get("names", [])
    return [name for name in names if not name.startswith("--")] + [name for name in names if name.startswith("--")][:1]


def option_lines(option: HelpNode) -> list[str]:
    names = ", ".join(bold(name) for name in visible_names(option))
    choices = [choice for choice in option.get("choices", []) if choice not in option.get("about", "")]
    notes = {"One of: {}.": choices and ", ".join(option["choices"]), "Default: {}.": option.get("default"),
             "Environment: {}.": option.get("environment"), "Required.": option.get("required")}
    details = [note.format(value) for note, value in notes.items() if value]
    about = option.get("about", "").strip()
    if about and details and about[-1] not in ".?!":
        about += "."
    return [".TP", f"{names} {value_of(option)}".strip(), escape(" ".join([about, *details])) or "\\&"]


def options_of(command: HelpNode) -> list[HelpNode]:
    """Returns the command's options except --help."""
    return [option for option in command.get("options", []) if "--help" not in option.get("names", [])]


def subcommands(command: HelpNode) -> list[HelpNode]:
    """Returns the subcommands without their aliases."""
    return [entry for entry in command.get("commands", []) if "alias_of" not in entry]


def footer_lines(command: HelpNode) -> list[str]:
    return [".PP", escape(command["footer"].strip()).replace("\n", "\n.br\n")] if "footer" in command else []


def synopsis(path: str, command: HelpNode) -> str:
    words = [bold(path), "[\\fIOPTION\\fR ...]"] if options_of(command) else [bold(path)]
    for option in command.get("options", []):
        if "names" not in option:
            words.append(value_of(option) if option.get("required") else f"[{value_of(option)}]")
    if "commands" in command:
        words.append("\\fICOMMAND\\fR")
    return " ".join(words)


def command_lines(path: str, command: HelpNode) -> list[str]:
    """Formats all subcommands and their options, recursively."""
    lines = []
    for inner in subcommands(command):
        inner_path = f"{path} {inner['name']}"
        lines += [f".SS {escape(inner_path)}", synopsis(inner_path, inner), ".PP", escape(inner.get("about", "").strip())]
        for option in options_of(inner):
            lines += option_lines(option)
        lines += footer_lines(inner) + command_lines(inner_path, inner)
    return lines


def format_section(heading: str, lines: list[str]) -> list[str]:
    return [f".SH {heading}", *lines] if lines else []


def page(name: str, section: int, about: str, body: list[str]) -> Page:
    lines = [f".TH {name.upper()} {section} \"\" Cohort", ".nh", ".ad l",
             *format_section("NAME", [f"{escape(name)} \\- {escape(first_sentence(about))}"]),
             *body,
             *format_section("FILES", [".TP", "/usr/share/doc/cohort/README.md", "Index of the manual, with examples."]),
             *format_section("SEE ALSO", ["\\fBcohort\\fR(1), \\fBcohort\\-demo\\fR(1), \\fBcohort\\-hosts\\fR(8)"])]
    return Page(name, section, "\n".join(lines) + "\n")


def command_page(path: str, command: HelpNode, commands: list[str]) -> Page:
    """Builds a command's page. `commands` holds the lines of its COMMANDS section."""
    description = [escape(command["about"].strip()).replace("\n", "\n.br\n"), *footer_lines(command)]
    options = [line for option in options_of(command) for line in option_lines(option)]
    section = 1 if path.split(" ")[0] in USER_PROGRAMS else 8
    return page(path.replace(" ", "-"), section, command["about"],
                [*format_section("SYNOPSIS", [synopsis(path, command)]), *format_section("DESCRIPTION", description), *format_section("OPTIONS", options),
                 *format_section("COMMANDS", commands)])


def program_pages(program: HelpNode) -> list[Page]:
    """Builds the program's page and, for `cohort`, one page per top-level command."""
    name = program["name"]
    if name != "cohort":
        return [command_page(name, program, command_lines(name, program))]
    listed = []
    pages = []
    for command in subcommands(program):
        path = f"{name} {command['name']}"
        listed += [".TP", bold(path), f"{escape(first_sentence(command['about']))}: {bold(path.replace(' ', '-'))}(1)."]
        pages.append(command_page(path, command, command_lines(path, command)))
    return [command_page(name, program, listed), *pages]


def script_page(name: str, help_text: str) -> Page:
    """Builds a page that shows the script's help verbatim."""
    about = next(line for line in help_text.splitlines() if line and not line.startswith("usage:"))
    return page(name, 8, about, format_section("DESCRIPTION", [".nf", escape(help_text.strip("\n")), ".fi"]))
