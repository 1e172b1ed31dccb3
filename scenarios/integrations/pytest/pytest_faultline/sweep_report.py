"""Lists the failures of a test's sweeps, each with the entry of `accept` for it, and the entries that are stale."""

import os
import textwrap
from pathlib import Path

from .accept import quoted
from .failure import Failure
from .recordings import Recordings
from .sweep import Sweep, counted

_SHOWN_MAX = 5
_LINE_LENGTH_MAX = 600
_RECOVERY = "Only an entry whose `error` matches accepts a failed recovery. `recovery=False` turns the check off."
_SLOW = (
    "Bound the client's wait. In redis-py, each retry waits for a whole timeout again, so set all three:\n"
    "  socket_timeout=1, socket_connect_timeout=1, retry=Retry(ConstantBackoff(0.5), 2)\n"
    "A retry can run a write twice. Unless all commands are safe to repeat, use Retry(NoBackoff(), 0).\n"
    "`within` changes the limit, and `within=math.inf` suits a worker that should wait."
)


def _place(alike: list[Failure]) -> dict[str, object]:
    """The narrowest keys of an entry that cover these faults. Those of a broken or slow client can differ."""
    first = alike[0].planned

    def common(name: str) -> str | None:
        value = first.get(name)
        return quoted(value) if value and all(one.planned.get(name) == value for one in alike) else None

    if common("kind") is None:
        return {}
    from_ms = min(one.planned["forMs"] or 0 for one in alike)
    return {
        "fault": common("kind"),
        "at": common("at") or common("atAnyId"),
        "script": common("script"),
        "from_seconds": from_ms > (first.get("shortestMs") or from_ms) and f"{from_ms / 1000:g}",
    }


def _others(alike: list[Failure]) -> list[str]:
    kinds = dict.fromkeys(one.planned["kind"] for one in alike[1:])
    which = "" if kinds.keys() == {alike[0].planned["kind"]} else f" ({', '.join(kinds)})"
    return [f"It fails in the same way in {counted(len(alike) - 1, 'other round')}{which}."] if kinds else []


def _block(number: int, alike: list[Failure], start: Path) -> str:
    first = alike[0]
    values = {
        **_place(alike),
        "error": quoted(first.pattern),
        "reason": quoted(""),
    }
    entry = ", ".join(f'"{key}": {value}' for key, value in values.items() if value)
    lines = [
        *first.story[:1],
        f"{os.path.relpath(first.place[0], start)}:{first.place[1]}: {first.message}",
        *_others(alike),
        *first.story[1:],
        first.recording,
        *([_RECOVERY] if first.is_recovery else []),
        *([_SLOW] if first.is_slow else []),
        "To accept it, add this to `accept`, with a reason:",
        f"  {{{entry}}},",
    ]
    return f"{number}. " + textwrap.indent("\n".join(lines), "   ").lstrip()


def groups_of(sweeps: list[Sweep]) -> list[list[Failure]]:
    """The failures that are alike, in the order in which they were found."""
    groups: dict[object, list[Failure]] = {}
    for sweep in sweeps:
        for failure in sweep.failures:
            groups.setdefault((sweep, failure.likeness), []).append(failure)
    return list(groups.values())


def _cut(line: str) -> str:
    if len(line) <= _LINE_LENGTH_MAX:
        return line
    # A part of an entry could not be pasted.
    return "     (too long; see the full report)" if line.endswith('"reason": ""},') else f"{line[:200]}..."


def sweep_report(sweeps: list[Sweep], recordings: Recordings, start: Path, with_stale: bool) -> list[str]:
    """Returns paragraphs of a bounded length, and saves the rest. Paths are relative to `start`."""
    blocks = [_block(number, alike, start) for number, alike in enumerate(groups_of(sweeps), 1)]
    stale = [one.staleness() for sweep in sweeps if with_stale for one in sweep.stale]
    failed, accepted = sum(sweep.failed for sweep in sweeps), sum(sweep.accepted for sweep in sweeps)
    ways = f", in {counted(len(blocks), 'way')}" if len(blocks) != failed else ""
    others = f" It accepts {counted(accepted, 'other failure')}." if accepted else ""
    head = [f"The test passes without a fault, but fails with {counted(failed, 'fault')}{ways}.{others}"][:failed]
    whole = [*head, *blocks, *stale]
    shown = ["\n".join(map(_cut, one.split("\n"))) for one in [*head, *blocks[:_SHOWN_MAX], *stale[:_SHOWN_MAX]]]
    if shown == whole:
        return shown
    rest = f"Not shown: {len(whole) - len(shown)} more. " if len(shown) < len(whole) else ""
    try:
        path = recordings.write(".txt", "\n\n".join(whole) + "\n")
    except OSError:
        return whole
    return [*shown, f"{rest}The full report is in {path}"]
