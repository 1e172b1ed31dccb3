"""The entries of the option `accept`: their type, their validation, and what each has met in a sweep."""

import json
import math
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import TypedDict

from .command import FaultlineError

OUTAGES = ("restarted", "resetTwice", "demoted", "silent", "resharded", "down", "frozen", "emptied")

_KEYS = ("fault", "at", "script", "from_seconds", "error", "reason")


class _Required(TypedDict):
    reason: str


class Accept(_Required, total=False):
    """A failure that `every_fault` accepts. `at` is a pattern of `at_command`; `error` is searched in the message.

    An entry without `fault` needs `error`, and matches only a failed recovery or a block that is too slow.
    """

    fault: str
    at: str
    script: str
    from_seconds: float
    error: str | re.Pattern[str]


def quoted(text: str) -> str:
    """Returns a Python literal, which is raw if that is easier to read."""
    if "\\" in text and text.isprintable() and '"' not in text and not text.endswith("\\"):
        return f'r"{text}"'
    return json.dumps(text, ensure_ascii=False) if text.isprintable() else repr(text)


@dataclass
class Entry:
    name: str
    fault: str | None
    at: str | None
    error: re.Pattern[str] | None
    reason: str
    place: dict[str, object]
    """The entry as `/sweep/begin` takes it."""
    is_used: bool = False
    has_passed: bool = False
    other_errors: list[str] = field(default_factory=list)

    def staleness(self) -> str:
        """Says why the entry has matched no failure."""
        if self.fault is None:
            why = "Without `fault`, it matches only `Unrecovered` and `TooSlow`. If the bug is fixed, remove the entry."
            return f"{self.name} (any fault) matches no failure.\n{why}"
        if self.other_errors:
            why = f"Its fault failed with another error: {self.other_errors[0]}"
        elif self.has_passed:
            why = "Its fault was tried and passed. If the bug is fixed, remove the entry."
        else:
            why = "Its fault was never tried, or did not apply. Correct `fault` and `at`, or remove the entry."
        place = "" if self.fault in OUTAGES else f" at {self.at or 'any command'}"
        return f"{self.name} ({self.fault}{place}) matches no failure.\n{why}"


def _entry(name: str, given: object) -> Entry:
    if not isinstance(given, Mapping):
        raise FaultlineError(f"every_fault: {name} must be a dict with `fault` and `reason`")
    for key, value in given.items():
        if key not in _KEYS:
            raise FaultlineError(f"every_fault: {name} has the unknown key {key!r}; use {', '.join(_KEYS)}")
        if key == "from_seconds":
            if not isinstance(value, (int, float)) or not 0 < value < math.inf:
                raise FaultlineError(f"every_fault: {name}.{key} must be a positive number, not {value!r}")
        elif not isinstance(value.pattern if key == "error" and isinstance(value, re.Pattern) else value, str):
            raise FaultlineError(f"every_fault: {name}.{key} must be a string, not {value!r}")
    if "fault" not in given and given.keys() - {"reason"} != {"error"}:
        raise FaultlineError(
            f"every_fault: {name} needs a `fault`, such as 'replyLost'; for a failed recovery, `error` alone is enough"
        )
    if not given.get("reason", "").strip():
        raise FaultlineError(f"every_fault: {name} needs a `reason` that says why the failure is acceptable")
    if given.get("error") == "":
        raise FaultlineError(f"every_fault: {name}.error is empty; leave it out to accept any error")
    try:
        error = re.compile(given["error"]) if "error" in given else None
    except re.error as problem:
        raise FaultlineError(f"every_fault: {name}.error is not a regular expression: {problem}") from None
    place = {key: given[key] for key in ("fault", "at", "script") if key in given}
    if "from_seconds" in given:
        place["fromMs"] = round(given["from_seconds"] * 1000)
    return Entry(name, given.get("fault"), given.get("at"), error, given["reason"].strip(), place)


def entries_of(accept: Iterable[Accept]) -> list[Entry]:
    """Raises `FaultlineError` for a malformed entry. The simulator checks the values of `fault` and `at`."""
    if isinstance(accept, (str, Mapping)) or not isinstance(accept, Iterable):
        raise FaultlineError("every_fault: accept must be a list of dicts")
    return [_entry(f"accept[{index}]", given) for index, given in enumerate(accept)]
