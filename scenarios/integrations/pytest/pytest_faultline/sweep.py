"""The loop of `Faultline.every_fault`: one round without a fault, then one for each fault at each of its commands.

A sweep outlives a call of its test. In each later call, the loop begins with a warm-up round without a fault. It
gives the fresh clients the state that the first round gave the old ones, and shows that the test can be called again.
"""

import contextlib
import sys
from collections import Counter
from collections.abc import Callable, Iterator

from .accept import Entry
from .command import FaultlineError
from .failure import Failure
from .fault import Fault, Json, Misuse, Request, Unanswerable, Unrecovered, misuse
from .loop_site import Stack, place_in_loop, stack_of
from .messages import is_match, message_of
from .origins import contexts, packages_of, reachable
from .verdicts import is_stop


def counted(count: int, noun: str) -> str:
    return f"{count} {noun}{'' if count == 1 else 's'}"


def _accepts(covering: list[Entry], error: BaseException) -> bool:
    """Notes the error in each entry. Only an entry with `error` matches a failed recovery."""
    is_recovery = isinstance(error, Unrecovered)
    matching = [one for one in covering if (not is_recovery if one.error is None else is_match(one.error, error))]
    for entry in covering:
        entry.is_used |= entry in matching
        entry.other_errors.append(message_of(error))
    return bool(matching)


class Sweep:
    """The state of one loop, from which the plugin judges and describes the test."""

    def __init__(self, options: Json, entries: list[Entry], clients: int, saved_run: Callable[[], str]) -> None:
        self.saved_run = saved_run
        self.entries = entries
        self.failures: list[Failure] = []
        self.failed = 0
        self.accepted = 0
        self.is_running = False
        """Whether the current call of the test has begun the loop, and not reached its end."""
        self._options = options
        self._clients = clients
        self._plan: Json = {}
        self._has_ended = False
        self._is_outside = False
        self._tried = 0
        self._void: Counter[str] = Counter()
        self._remarks: set[str] = set()
        self._round: Fault | None = None
        self._stack: Stack = {}

    @property
    def untried(self) -> int:
        return int(self._plan.get("faults", 0)) - self._tried

    @property
    def is_complete(self) -> bool:
        return bool(self._plan) and self.untried == 0

    @property
    def stale(self) -> list[Entry]:
        """The entries that have matched no failure, once every fault is tried."""
        return [entry for entry in self.entries if self.is_complete and not entry.is_used]

    def rounds(self, request: Request, reset: Callable[[], None]) -> Iterator[Fault]:
        __tracebackhide__ = True
        begin = {"warmUp": True} if self._plan else self._options
        self._has_ended = False
        while True:
            reset()
            fault = self._round = Fault(request, begin)
            self._stack = stack_of(sys._getframe(1))
            yield fault
            if fault._entries == 0:
                misuse("a round never entered `with fault`, so its fault was not tried")
            if fault._result is None:
                misuse(fault._problem or "an exception left `with fault` and was caught, so the round shows nothing")
            fault._check_answer()
            self._plan = self._plan or fault._result
            for entry in self._end_round(fault):
                entry.has_passed = True
            if self.untried == 0:
                break
            begin = {"number": self._tried + 1}
        self.is_running, self._has_ended = False, True

    def _end_round(self, fault: Fault) -> list[Entry]:
        """Returns the entries that cover its fault."""
        self._round, self._stack = None, {}
        self._tried += fault._planned is not None
        self._remarks.add((fault._result or {}).get("remark", ""))
        self._void.update(filter(None, [fault._why_void]))
        return (
            [] if fault._planned is None or fault._is_void else [self.entries[i] for i in fault._planned["coveredBy"]]
        )

    def take(self, error: BaseException) -> bool:
        """Ends the round with the exception that has ended the test. Returns false if it is not the fault's failure."""
        fault = self._round
        if fault is None or fault._planned is None or fault._result is None or is_stop(error):
            return False
        if any(isinstance(one, Misuse) or "pytest_timeout" in packages_of(one) for one in reachable(error, contexts)):
            return False
        if (place := place_in_loop(error, self._stack)) is None:
            self._is_outside = True
            return False
        if isinstance(error, Unanswerable) and error.__cause__ is not None:
            error = error.__cause__
            place = place_in_loop(error, self._stack) or place
        errors = [error]
        # An accepted error must not hide what the wire shows.
        with contextlib.suppress(FaultlineError):
            errors += [one for one in fault._wire_failures() if one is not error]
        story, covering = fault._story(self._clients), self._end_round(fault)
        unmatched = [one for one in errors if not _accepts(covering, one)]
        if not unmatched:
            self.accepted += 1
        elif not fault._is_void:
            self.failed += 1
            self.failures += [Failure(fault._planned, place, message_of(one), story) for one in unmatched]
        self.is_running = False
        return True

    def summary(self) -> str:
        """One line about a loop that has passed."""
        swept, _, rest = str(self._plan["summary"]).partition(".")
        if self.accepted:
            reasons = "; ".join(dict.fromkeys(" ".join(entry.reason.split()) for entry in self.entries))
            passed = self._tried - self.accepted
            if swept.endswith(")"):
                swept = f"{passed} of {swept}"
            else:
                swept = f"{counted(passed, 'fault')} at {swept.partition(' at ')[2]}"
            swept += f"; accepted {counted(self.accepted, 'failure')} ({reasons})"
        void = [f"Not applicable: {counted(count, 'fault')}, because {why}." for why, count in self._void.items()]
        return " ".join(filter(None, [f"{swept}.{rest}", *void, *sorted(self._remarks)]))

    def story(self) -> str:
        """Says how far the loop came, for a test that has ended with an error other than a fault's failure."""
        fault = self._round
        if not self._plan:
            return "The test failed before every_fault injected any fault."
        if self.is_complete and self._has_ended:
            return f"The test failed after the loop of every_fault, which had tried {self._plan['summary']}"
        if fault is None or "number" not in fault._begin:
            return "This is not the failure of a round with a fault, so `accept` cannot cover it."
        lines = fault._story(self._clients) or ["The round had not entered `with fault`."]
        if self._is_outside:
            lines.append("The error came from outside the body of a `for` loop, so it cannot be accepted or resumed.")
        if later := self.untried - 1:
            lines.append(f"Not tried: {counted(later, 'later fault')}.")
        return "\n".join(
            [f"The test failed in the round of fault {self._tried + 1} of {self._plan['faults']}.", *lines]
        )
