"""The loop of `Faultline.every_fault`: one round without a fault, then one for each fault at each of its commands.

A sweep outlives a call of its test. In each later call, the loop begins with a warm-up round without a fault. It
gives the fresh clients the state that the first round gave the old ones, and shows that the test can be called again.
If code follows the loop, the last call also repeats the rounds that earlier calls have passed, to get their data.
"""

import contextlib
import os
import sys
import time
from collections.abc import Callable, Iterator

from .accept import Entry
from .command import FaultlineError
from .failure import Failure
from .fault import Fault, Hung, Json, Misuse, Request, TooSlow, Unanswerable, Unrecovered, misuse
from .loop_site import Stack, has_code_after_loop, place_in_loop, stack_of
from .messages import is_match, may_vary, message_of
from .origins import contexts, reachable
from .pools import Pools
from .remarks import Remarks
from .verdicts import is_stop, is_timeout

_UNFELT_HINT = " (use the client in the round, before `with fault`)"


def counted(count: int, noun: str) -> str:
    return f"{count} {noun}{'' if count == 1 else 's'}"


def _matches(entry: Entry, error: BaseException) -> bool:
    """Only an entry with `error` matches a failed recovery, and one without `fault` only that or a wait."""
    is_recovery = isinstance(error, Unrecovered)
    if entry.error is None:
        return not is_recovery
    return (is_recovery or isinstance(error, TooSlow) or entry.fault is not None) and is_match(entry.error, error)


def _accepts(covering: list[Entry], error: BaseException) -> bool:
    """Notes the error in each entry."""
    matching = [one for one in covering if _matches(one, error)]
    for entry in covering:
        entry.is_used |= entry in matching
        entry.other_errors.append(message_of(error))
    return bool(matching)


class Sweep:
    """The state of one loop, from which the plugin judges and describes the test."""

    def __init__(
        self,
        options: Json,
        entries: list[Entry],
        clients: int,
        saved_run: Callable[[], str],
        is_optional: bool,
        first: list[str],
    ) -> None:
        self.saved_run = saved_run
        self.entries = entries
        self.failures: list[Failure] = []
        self.is_running = False
        """Whether the current call of the test has begun the loop, and not reached its end."""
        self.table: list[str] = []
        """The lines of the table of the outages so far."""
        self.is_finished = False
        """Whether an exception that is no failure has ended the last round, and the test has no code after the loop."""
        self._is_optional = is_optional
        self._usual_seconds = 0.0
        """How long the loop's body has taken without a fault."""
        self._options = options
        self._clients = clients
        self._plan: Json = {}
        self._has_ended = False
        self._is_outside = False
        self._first = first
        """The digests of the faults that come before the others."""
        self._tried: set[int] = set()
        self._verdicts: dict[int, str] = {}
        """Whether each fault has `passed`, has `failed`, is `accepted` or is `void`, by its number."""
        self._completed: set[int] = set()
        """The faults whose latest round has raised nothing."""
        self._in_call: set[int] = set()
        """The faults whose rounds the current call of the test has completed."""
        self._needs_all = False
        """Whether code after the loop has yet to run with the data of all completed rounds."""
        self._unsure: list[Failure] = []
        """The failures of the latest fault, if one more round with it must show which of their numbers vary."""
        self._unsure_number = 0
        self._remarks = Remarks()
        self._pools: Pools | None = None
        """Those of the current call's round without a fault."""
        self._round: Fault | None = None
        self._stack: Stack = {}

    @property
    def failed(self) -> int:
        return self._count("failed")

    @property
    def accepted(self) -> int:
        return self._count("accepted")

    def _count(self, verdict: str) -> int:
        return sum(one == verdict for one in self._verdicts.values())

    @property
    def untried(self) -> int:
        return int(self._plan.get("faults", 0)) - len(self._tried)

    @property
    def suspects(self) -> list[str]:
        """The digests of the faults that have failed, and of those that were to come first but are still untried."""
        digests = dict(enumerate(self._plan.get("digests", []), 1))
        failed = [digests[number] for number, verdict in self._verdicts.items() if verdict == "failed"]
        return failed + [one for number, one in digests.items() if number not in self._tried and one in self._first]

    @property
    def is_complete(self) -> bool:
        return bool(self._plan) and self.untried == 0

    @property
    def stale(self) -> list[Entry]:
        """The entries that have matched no failure, once every fault is tried."""
        return [entry for entry in self.entries if self.is_complete and not entry.is_used]

    def rounds(self, request: Request, reset: Callable[[], None]) -> Iterator[Fault]:
        __tracebackhide__ = True
        begin: Json = {"warmUp": True} if self._plan else self._options
        self._has_ended, self._in_call = False, set()
        while True:
            reset()
            is_outage = "number" in begin and begin["number"] > self._plan["faults"] - self._plan["outages"]
            pools, patience = (
                self._pools if is_outage else None,
                self._options["timeoutMs"] / 1000 + 2 * self._usual_seconds,
            )
            fault = self._round = Fault(request, begin, pools, is_optional=self._is_optional, patience=patience)
            self._stack, began = stack_of(sys._getframe(1)), time.monotonic()
            try:
                yield fault
            finally:
                fault._watchdog.stop()
            if fault._entries == 0:
                misuse("a round never entered `with fault`, so its fault was not tried")
            if fault._result is None:
                misuse(fault._problem or "an exception left `with fault` and was caught, so the round shows nothing")
            fault._check_answer()
            self._plan = self._plan or fault._result
            for entry in self._end_round(fault):
                entry.has_passed = True
            if "number" not in begin:
                self._pools, self._usual_seconds = fault._pools, time.monotonic() - began
            else:
                self._unsure = []
                self._verdicts.setdefault(begin["number"], "passed")
                self._completed.add(begin["number"])
                self._in_call.add(begin["number"])
            if (number := self._next_number()) is None:
                break
            begin = {"number": number}
        self.is_running, self._has_ended, self._needs_all = False, True, False

    def stop_watching(self) -> None:
        """Call it when the test's call has ended, since a loop that is left need not close its generator."""
        if self._round is not None:
            self._round._watchdog.stop()

    def _next_number(self) -> int | None:
        if self._unsure:
            return self._unsure_number
        if self.untried:
            digests = self._plan["digests"]
            left = (number for number in range(1, len(digests) + 1) if number not in self._tried)
            return min(left, key=lambda number: digests[number - 1] not in self._first)
        return min(self._completed - self._in_call, default=None) if self._needs_all and not self.failures else None

    def _end_round(self, fault: Fault) -> list[Entry]:
        """Returns the entries that cover its fault."""
        self._round, self._stack = None, {}
        self.table = self.table if fault._table is None else fault._table
        self._remarks.add_round(fault._result or {})
        if fault._planned is None:
            return []
        self._tried.add(fault._begin["number"])
        kind, why = fault._planned["kind"], fault._why_void
        if why is not None:
            self._verdicts.setdefault(fault._begin["number"], "void")
            self._remarks.add_void(kind, why + (_UNFELT_HINT if fault._is_unfelt else ""))
            return []
        if fault._has_new_pool:
            self._remarks.add_new_connection(kind)
        return [self.entries[index] for index in fault._planned["coveredBy"]]

    def take(self, error: BaseException) -> bool:
        """Ends the round with the exception that has ended the test. Returns false if it is not the fault's failure."""
        fault = self._round
        if fault is None or fault._planned is None or fault._result is None or is_stop(error):
            return False
        if is_timeout(error) or any(isinstance(one, Misuse) for one in reachable(error, contexts)):
            return False
        if (place := place_in_loop(error, self._stack)) is None:
            self._is_outside = True
            return False
        has_more_code, is_excused = has_code_after_loop(error, self._stack), fault._excuses(error)
        self._needs_all |= has_more_code
        has_ended_body = not is_excused and not isinstance(error, (Unanswerable, Hung, Unrecovered, TooSlow))
        if isinstance(error, Unanswerable) and error.__cause__ is not None:
            error = error.__cause__
            place = place_in_loop(error, self._stack) or place
        errors = [] if is_excused else [error]
        # An accepted error must not hide what the wire shows.
        with contextlib.suppress(FaultlineError):
            errors += [one for one in fault._wire_failures() if one is not error]
        story, covering = fault._story(self._clients), self._end_round(fault)
        unmatched = [one for one in errors if not _accepts(covering, one)]
        number = fault._begin["number"]
        self._completed.discard(number)
        self.is_running = False
        if self._unsure:
            for failure, other in zip(self._unsure, unmatched, strict=False):
                failure.another = message_of(other)
            self._unsure = []
        elif not errors:
            self._verdicts.setdefault(number, "passed")
            for entry in covering:
                entry.has_passed = True
            if self.is_complete and not has_more_code:
                self._in_call.add(number)
                self.is_finished = self._has_ended = True
        elif not unmatched:
            self._verdicts[number] = "accepted"
            if has_ended_body:
                self._remarks.add_ending(f"{os.path.basename(place[0])}:{place[1]}")
        elif not fault._is_void:
            self._verdicts[number] = "failed"
            found = [
                Failure(
                    fault._planned,
                    place,
                    message_of(one),
                    story,
                    isinstance(one, Unrecovered),
                    isinstance(one, TooSlow),
                )
                for one in unmatched
            ]
            self.failures += found
            if any(may_vary(one.message) for one in found):
                self._unsure, self._unsure_number = found, number
        return True

    def summary(self) -> str:
        """The headline of a loop that has passed, a line for each kind of remark, and the table of outages."""
        swept, passed = self._swept, self._count("passed")
        if passed < len(self._tried):
            _, _, commands = swept.partition(" at ")
            swept = f"{passed} of {swept}" if swept.endswith(")") else f"{counted(passed, 'fault')} at {commands}"
        if self.accepted:
            reasons = "; ".join(dict.fromkeys(" ".join(entry.reason.split()) for entry in self.entries))
            swept += f"; accepted {counted(self.accepted, 'failure')} ({reasons})"
        lost = len(self._tried) - len(self._in_call)
        return "\n".join([f"{swept}.", *self._remarks.lines(counted(lost, "round") if lost else None), *self.table])

    @property
    def _swept(self) -> str:
        return str(self._plan["summary"]).partition(".")[0]

    def story(self) -> str:
        """Says how far the loop came, for a test that has ended with an error other than a fault's failure."""
        fault = self._round
        if not self._plan:
            return "The test failed before every_fault injected any fault."
        if self.is_complete and self._has_ended:
            return f"The test failed after the loop of every_fault, which had tried {self._swept}."
        if fault is None or "number" not in fault._begin:
            return "This is not the failure of a round with a fault, so `accept` cannot cover it."
        lines = fault._story(self._clients) or ["The round had not entered `with fault`."]
        if self._is_outside:
            lines.append("The error came from outside the body of a `for` loop, so it cannot be accepted or resumed.")
        number = fault._begin["number"]
        if later := self._plan["faults"] - len(self._tried | {number}):
            lines.append(f"Not tried: {counted(later, 'later fault')}.")
        return "\n".join([f"The test failed in the round of fault {number} of {self._plan['faults']}.", *lines])
