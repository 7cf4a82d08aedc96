"""Converts the manual in the source tree into the version that the packages install.

Paths are replaced by their installed names, and links to pages that are not installed become plain text. Put text that applies
only to a checkout between these comments; the packages show the text of the second comment instead:

    <!-- checkout -->
    `deploy/package` prints the paths of the packages.
    <!-- package: You have them already. -->
"""
import pathlib
import posixpath
import re

#: The pages for administrators, operators and integrators. The packages install them in a single folder.
PAGES = {
    "deploy/packaging/README.md": "README.md",
    "docs/concepts.md": "concepts.md",
    "docs/glossary.md": "glossary.md",
    "docs/demo.md": "demo.md",
    "docs/operations.md": "operations.md",
    "docs/troubleshooting.md": "troubleshooting.md",
    "docs/security.md": "security.md",
    "docs/formats/config.md": "config.md",
    "docs/formats/tool-profile.md": "tool-profile.md",
    "docs/formats/tool-conversations.md": "tool-conversations.md",
    "docs/formats/tool-messages.md": "tool-messages.md",
    "docs/formats/line-sheets.md": "line-sheets.md",
    "docs/guide/pilot-line.md": "pilot-line.md",
    "docs/guide/travelers.md": "travelers.md",
    "docs/guide/operate.md": "operate.md",
    "docs/guide/experiments.md": "experiments.md",
    "docs/guide/recalls.md": "recalls.md",
    "docs/guide/terminal.md": "terminal.md",
    "docs/guide/lot-records.md": "lot-records.md",
    "docs/guarantees.md": "guarantees.md",
    "docs/rules/lots.md": "lots.md",
    "docs/rules/process.md": "process.md",
    "docs/rules/changes.md": "changes.md",
    "docs/rules/jobs.md": "jobs.md",
    "docs/formats/calendar.md": "calendar.md",
    "docs/formats/simulation.md": "simulation-models.md",
    "docs/simulation.md": "simulation.md",
    "docs/formats/tables.md": "tables.md",
    "docs/reference/causes.md": "causes.md",
    "docs/guide/command-line.md": "command-line.md",
    "docs/guide/console.md": "console.md",
    "docs/guide/figures.md": "figures.md",
    "docs/guide/shift.md": "shift.md",
    "docs/guide/runs.md": "runs.md",
    "docs/guide/control-charts.md": "control-charts.md",
    "docs/guide/planning.md": "planning.md",
    "docs/guide/deployment.md": "deployment.md",
    "docs/guide/upgrading.md": "upgrading.md",
    "docs/guide/editions.md": "editions.md",
    "docs/guide/workstations.md": "workstations.md",
    "docs/guide/tool-access.md": "tool-access.md",
    "docs/guide/equipment.md": "equipment.md",
    "docs/guide/forwarding.md": "forwarding.md",
    "docs/guide/gateways.md": "gateways.md",
    "docs/guide/monitoring.md": "monitoring.md",
    "docs/guide/history.md": "history.md",
    "docs/guide/log-files.md": "log-files.md",
    "docs/guide/retention.md": "retention.md",
    "docs/guide/one-machine.md": "one-machine.md",
    "docs/guide/operators.md": "operators.md",
    "docs/reference/alarms.md": "alarms.md",
    "docs/reference/openapi.json": "openapi.json",
}
FOLDER = "/usr/share/doc/cohort"
#: Patterns for source-tree paths, and their installed equivalents.
NAMES = (
    (r'(?m)^ *export PATH="\$PWD/build/(?:quick|release)/bin:\$PATH".*\n', ""),
    (r' PATH="\$PWD/build/(?:quick|release)/bin:\$PATH"', ""),
    (r"\bdeploy/(accounts|certificates|demo|hosts)\b", r"cohort-\1"),
    (r"\bbuild/(?:quick|release)/bin/", ""),
    (r"\bdeploy/config/", "/usr/share/cohort/"),
    (r"\bbuild/demo\b", "~/.local/state/cohort/demo"),
    (r"\bbuild/(my-|equipment|coater|\w+\.(?:csv|html))", r"\1"),
)
#: Matches paths that exist only in a checkout.
CHECKOUT_ONLY = re.compile(r"(?<![\w/.~-])(?:build|cmake|console|deploy|docs|platform|sensors|services|stations|tests)/[\w.*-]+"
                           r"|\$PWD/build|\b[\w-]+\.(?:cpp|h)\b|\btst_\w+")
LINK = r"\[([^\]]*)\]\(([^)\s]*)\)"


def with_installed_names(text: str) -> str:
    for source, page in PAGES.items():
        text = text.replace(source, f"{FOLDER}/{page}")
    for pattern, name in NAMES:
        text = re.sub(pattern, name, text)
    return text


def installed_page(source: str, text: str) -> str:
    """Converts one page. `source` is its path in the checkout."""

    def target_of(target: str) -> str:
        """Returns the link's installed target, or an empty string if the target is not installed."""
        path, _, anchor = target.partition("#")
        if not path or ":" in path:
            return target
        resolved = posixpath.normpath(posixpath.join(posixpath.dirname(source), path))
        resolved = with_installed_names(resolved) if resolved.startswith("deploy/config/") else PAGES.get(resolved, "")
        return f"{resolved}#{anchor}" if resolved and anchor else resolved

    def link(match: re.Match[str]) -> str:
        words, resolved = match[1], target_of(match[2])
        if words.endswith(".md"):
            words = resolved.split("#")[0]
        return f"[{words}]({resolved})" if resolved else words

    def remark(match: re.Match[str]) -> str:
        """Drops a parenthesized link if its target is not installed."""
        return match[0] if target_of(match[2]) else ""

    text = re.sub(r"<!-- checkout -->\n.*?<!-- package:\s*(.*?)\s*-->\n", lambda match: match[1] + "\n" if match[1] else "", text,
                  flags=re.DOTALL)
    text = re.sub(r"^!\[.*\]\(.*\)\n+", "", text, flags=re.MULTILINE)  # the packages have no pictures
    text = re.sub(r"^<!--.*?-->\n+", "", text, flags=re.MULTILINE | re.DOTALL)
    text = re.sub(rf" \({LINK}\)", remark, text)
    text = re.sub(LINK, link, text)
    text = re.sub(r"\n{3,}", "\n\n", text)
    return with_installed_names(text)


def find_broken_references(source: str, text: str) -> list[str]:
    """Returns an error message for each reference to a file that is not installed."""
    return [f"{source}: the packages have no {match}: put the sentence between <!-- checkout --> and <!-- package: ... --> "
            "(deploy/packaging/pages.py)" for match in sorted(set(CHECKOUT_ONLY.findall(text)))]


def installed_pages(project: pathlib.Path) -> tuple[dict[str, str], list[str]]:
    """Returns the converted pages by installed name, and any errors."""
    pages = {}
    errors = []
    for source, name in PAGES.items():
        text = (project / source).read_text(encoding="utf-8")
        if name.endswith(".md"):
            text = installed_page(source, text)
            errors += find_broken_references(source, text)
        pages[name] = text
    return pages, errors
