"""Applies exceptions.toml to a release's recorded answers. The recorded files never change."""
import fnmatch
import tomllib

from compare import ANY, shape

COMMON_KEYS = {"release", "question", "field", "kind", "reason"}
KEYS_BY_KIND = {"text": COMMON_KEYS, "storage": COMMON_KEYS, "corrected": COMMON_KEYS | {"was", "now"},
                "default": COMMON_KEYS | {"was", "now", "option"}}


def parse_exceptions(text, releases):
    """Returns the exceptions in `text`. Raises ValueError if one is incomplete."""
    exceptions = tomllib.loads(text).get("exception", [])
    for number, exception in enumerate(exceptions, 1):
        keys = KEYS_BY_KIND.get(exception.get("kind"))
        if keys is None:
            raise ValueError(f"exception {number}: kind must be one of {', '.join(KEYS_BY_KIND)}")
        if set(exception) != keys or not exception["reason"].strip():
            raise ValueError(f"exception {number} needs a reason and exactly these keys: {', '.join(sorted(keys))}")
        if exception["release"] not in releases:
            raise ValueError(f"exception {number}: release must be one of {', '.join(releases)}")
    return exceptions


def amend(value, path, exception):
    """Returns `value` with the exception applied to the field at `path`, in every element of the lists on the way."""
    if isinstance(value, list):
        return [amend(element, path, exception) for element in value]
    if path:
        has_field = isinstance(value, dict) and path[0] in value
        return {**value, path[0]: amend(value[path[0]], path[1:], exception)} if has_field else value
    if exception["kind"] == "text":
        return {ANY: "str"} if isinstance(value, str) else value
    if exception["kind"] == "storage":
        return shape(value)
    return exception["now"] if value == exception["was"] else value


def expected_answers(recorded, release, exceptions):
    """Returns what the present version must answer. Raises ValueError if an exception of the release has no effect."""
    for number, exception in enumerate(exceptions, 1):
        if exception["release"] != release:
            continue
        amended = {question: amend(answer, exception["field"], exception) if fnmatch.fnmatchcase(question, exception["question"]) else answer
                   for question, answer in recorded.items()}
        if amended == recorded:
            raise ValueError(f"exception {number} matches no recorded answer: correct it or remove it")
        if "option" in exception:
            amended |= {f"{question} {exception['option']}": answer for question, answer in recorded.items() if answer != amended[question]}
        recorded = amended
    return recorded
