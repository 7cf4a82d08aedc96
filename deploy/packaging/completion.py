"""Generates Bash completion from a program's --help-json or a script's --help.

`cohort completion` runs this file with the program's path as its argument."""
import json
import re
import shlex
import subprocess
import sys

sys.dont_write_bytecode = True
from manual import HelpNode, visible_names  # noqa: E402

#: NAME is the program, and NAMES is its name as a shell identifier. An option's value is completed from its
#: choices if it has any; otherwise Bash falls back to file names.
TEMPLATE = """# Completion of NAME for bash.
declare -gA _NAMES_words=(
WORDS)
declare -gA _NAMES_values=(
VALUES)

_NAMES() {
  local path=NAME option='' word
  for word in "${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
    if [[ -n $option ]]; then
      option=''
    elif [[ -n ${_NAMES_values["$path $word"]+takes} ]]; then
      option="$path $word"
    elif [[ -n ${_NAMES_values["NAME $word"]+takes} ]]; then
      option="NAME $word"
    elif [[ -n ${_NAMES_words["$path $word"]+known} ]]; then
      path+=" $word"
    fi
  done
  if [[ -n $option ]]; then
    mapfile -t COMPREPLY < <(compgen -W "${_NAMES_values["$option"]}" -- "$2")
  else
    word=${_NAMES_words["$path"]}
    if [[ $2 == -* ]]; then
      mapfile -t COMPREPLY < <(compgen -W "$word ${_NAMES_words[NAME]}" -- "$2" | sort -u)
    else
      mapfile -t COMPREPLY < <(compgen -X '-*' -W "$word" -- "$2")
    fi
  fi
}
complete -o default -F _NAMES NAME
"""


def collect(path: str, command: HelpNode, words: dict[str, list[str]], values: dict[str, list[str]]) -> None:
    """Collects the words that can follow each command, and the choices for each option."""
    candidates = words.setdefault(path, [])
    for option in command.get("options", []):
        names = option.get("names", [])
        candidates += visible_names(option) or option.get("choices", [])
        for name in names if "value" in option else []:
            values[f"{path} {name}"] = option.get("choices", [])
    for inner in command.get("commands", []):
        # Aliases are not suggested, but their options are still completed.
        if "alias_of" not in inner:
            candidates.append(inner["name"])
        collect(f"{path} {inner['name']}", inner, words, values)


def table(rows: dict[str, list[str]]) -> str:
    return "".join(f"  [{shlex.quote(key)}]={shlex.quote(' '.join(words))}\n" for key, words in rows.items())


def generate_completion(program: HelpNode) -> str:
    words: dict[str, list[str]] = {}
    values: dict[str, list[str]] = {}
    collect(program["name"], program, words, values)
    names = program["name"].replace("-", "_")
    text = TEMPLATE.replace("WORDS)", table(words) + ")").replace("VALUES)", table(values) + ")")
    return text.replace("NAMES", names).replace("NAME", program["name"])


def parse_script_help(name: str, help_text: str) -> HelpNode:
    """Extracts a script's commands and options from the lines of its help that are indented by two spaces."""
    found = re.findall(rf"^  (?:{name} )?(?:[A-Z]\S* )?(--[a-z-]+|[a-z]+)\b( [A-Z'])?", help_text, flags=re.MULTILINE)
    options: list[HelpNode] = [{"names": ["--help"]}]
    for word, takes in found:
        if word.startswith("--"):
            options.append({"names": [word], **({"value": "VALUE"} if takes else {})})
    return {"name": name, "options": options, "commands": [{"name": word} for word, _ in found if not word.startswith("--")]}


if __name__ == "__main__":
    sys.stdout.write(generate_completion(json.loads(subprocess.check_output([sys.argv[1], "--help-json"]))))
