"""What a sweep that passes leaves open: one line for what was not tried, and one for what was not judged."""

import re

from .accept import OUTAGES
from .fault import Json

_NEW_CONNECTION = " for a connection that the block opens (use each client before the block)"
_OF_FAULT = re.compile(rf"({'|'.join([*OUTAGES, 'primaryLost', 'full'])})((?:, since| for) .*)")


def _listed(words: list[str]) -> str:
    return " and ".join(filter(None, [", ".join(words[:-1]), words[-1]]))


def _merged(phrases: list[str]) -> list[str]:
    """Faults that were not tried for the same reason share a phrase."""
    faults: dict[str, list[str]] = {}
    for phrase in dict.fromkeys(phrases):
        match = _OF_FAULT.fullmatch(phrase)
        faults.setdefault(match[2] if match else phrase, []).extend([match[1]] if match else [])
    return [(_listed(names) if names else "") + rest for rest, names in faults.items()]


class Remarks:
    def __init__(self) -> None:
        self._not_tried: list[str] = []
        self._not_judged: list[str] = []
        self._endings: list[str] = []

    def add_round(self, result: Json) -> None:
        """Takes the reply of `/sweep/end`."""
        self._not_tried += result.get("notTried", ())
        self._not_judged += result.get("notJudged", ())

    def add_void(self, kind: str, why: str) -> None:
        self._not_tried.append(f"{kind}, since {why}")

    def add_new_connection(self, kind: str) -> None:
        self._not_tried.append(kind + _NEW_CONNECTION)

    def add_ending(self, place: str) -> None:
        """Notes where an accepted failure has ended the loop's body."""
        self._endings.append(place)

    def lines(self, lost: str | None) -> list[str]:
        """`lost` counts the rounds that the test's last call has not run."""
        not_judged = list(dict.fromkeys(self._not_judged))
        if self._endings:
            not_judged.append(f"any assertions after an accepted failure ({', '.join(dict.fromkeys(self._endings))})")
        if lost is not None:
            not_judged.append(f"what the test's variables had collected in {lost}, since it was called again")
        kinds = {"Not tried": _merged(self._not_tried), "Not judged": not_judged}
        return [f"{kind}: {'; '.join(phrases)}." for kind, phrases in kinds.items() if phrases]
