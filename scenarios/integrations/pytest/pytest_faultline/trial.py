"""All calls of one test, and their single verdict.

A failure in a loop's body ends the call, so the test is called again until its loops are complete. pytest reports only
the verdict. The calls happen while the report of the first is made, which leaves the protocol to other plugins.
"""

import sys
from functools import cached_property

import pytest

from .deployment import Faultline
from .failed_faults import FailedFaults, bails
from .fault import Misuse
from .loops import Loops
from .recall import Call, guarded, refresh, run_phase, unittest_error
from .recordings import Recordings
from .sweep import counted
from .sweep_report import groups_of, sweep_report

# The summary of a sweep is a user property, which reaches the terminal from parallel workers too.
PROPERTY = "faultline"
_RECORDED = (
    "A failure has already reached pytest, as that of a soft assertion, a subtest or a teardown does, so `accept` is "
    "refused for it. Use a plain `assert` in the loop's body."
)


def _has_soft_failure() -> bool:
    """Whether pytest-check or pytest-assume holds a failure. Other plugins show theirs by replacing the exception."""
    checks, assumptions = map(sys.modules.get, ("pytest_check.check_log", "pytest_assume.plugin"))
    return bool(getattr(checks, "any_failures", bool)() or getattr(assumptions, "_FAILED_ASSUMPTIONS", None))


def _add_section(report: pytest.TestReport, text: str) -> None:
    """A section of the traceback also reaches JUnit XML."""
    if hasattr(report.longrepr, "addsection"):
        report.longrepr.addsection("Faultline", text)  # type: ignore[union-attr]
    else:
        report.sections.append(("Faultline", text))


class Trial:
    def __init__(self, item: pytest.Item) -> None:
        self.item = item
        self._history = FailedFaults(item)
        self.loops = Loops(self._history.load if bails() else list)
        self.deployment: Faultline | None = None
        """That of the fixture `faultline` in the current call."""
        self.is_calling = False
        self.is_judging = False
        self.has_recorded_failure = False
        """Whether the runner has a failure that was not raised in the test's body."""
        self._properties = len(item.user_properties)
        self._calls = 0
        self._raised: BaseException | None = None
        self._first_failure: tuple[Call, list[tuple[str, str]]] | None = None
        self._notes: list[str] = []

    @cached_property
    def _recordings(self) -> Recordings:
        return Recordings(self.item)

    def begin_call(self, has_deployment: bool) -> None:
        self.is_calling = True
        self._calls += 1
        if self._calls == 1 and has_deployment:
            self._recordings.remove()

    def end_call(self, error: BaseException | None) -> bool:
        """Returns whether the body has raised nothing."""
        self.is_calling, self._raised = False, error or unittest_error(self.item)
        for sweep in self.loops.sweeps:
            sweep.stop_watching()
        self.has_recorded_failure |= _has_soft_failure()
        return self._raised is None

    def check_loads(self) -> None:
        """Raises an assertion that has failed on the thread of `keep_calling`."""
        __tracebackhide__ = True
        for load in self.deployment.loads if self.deployment else ():
            load.check()

    def judge(self, call: Call, report: pytest.TestReport) -> pytest.TestReport:
        """Takes the first call and its report, and returns the report of all calls. Changes `call` to match it."""
        if not self.loops.sweeps:
            if report.failed and self.deployment is not None:
                report.sections.append(("Faultline", self._recordings.save(self.deployment.saved_run)))
            return report
        last = call
        while self._take(last):
            last = self._resume(last, report)
            if self._is_first_failure(last):
                break
            report = self._report(last)
        stop, ending = last.stop, []
        if report.failed and last.excinfo is not None and not self._is_first_failure(last):
            ending = self._ending()
        elif (verdict := self._verdict(last)) is not None:
            last, report = verdict, self._report(verdict)
            report.sections = self._first_failure[1] if self._first_failure else report.sections
        call.excinfo = last.excinfo
        if self._first_failure is not None or report.passed:
            self._history.save([digest for sweep in self.loops.sweeps for digest in sweep.suspects])
        if self._calls > 1:
            report.start, report.stop, report.duration = call.start, stop, stop - call.start
        self._describe(report, last, ending)
        return report

    def _report(self, call: Call) -> pytest.TestReport:
        report: pytest.TestReport = self.item.ihook.pytest_runtest_makereport(item=self.item, call=call)
        return report

    def _is_first_failure(self, call: Call) -> bool:
        return self._first_failure is not None and call is self._first_failure[0]

    def _take(self, call: Call) -> bool:
        """Returns whether the call has ended with the failure of a round, and with nothing else."""
        raised, self._raised = self._raised, None
        return (
            raised is not None
            and call.excinfo is not None
            and call.excinfo.value is raised
            and not self.has_recorded_failure
            and self.loops.take(raised)
        )

    def _resume(self, call: Call, report: pytest.TestReport) -> Call:
        """Returns the next call, or what has prevented it or made it needless."""
        if self._first_failure is None and any(sweep.failures for sweep in self.loops.sweeps):
            self._first_failure = call, report.sections
        prepared = guarded(self._save)
        if prepared.excinfo is not None:
            return prepared
        if self.loops.latest is not None and self.loops.latest.is_finished:
            return guarded(self.check_loads)
        # The debugger needs the fixtures of the failure.
        if self._first_failure is not None and self.item.config.getoption("usepdb", False):
            self._notes.append("With --pdb, every_fault stops at the first failure.")
            return call
        if self._first_failure is not None and bails():
            if untried := sum(sweep.untried for sweep in self.loops.sweeps):
                self._notes.append(f"Not tried: {counted(untried, 'other fault')}, since FAULTLINE_BAIL is set.")
            return call
        prepared = guarded(self._refresh)
        return run_phase(self.item, "call") if prepared.excinfo is None else prepared

    def _save(self) -> None:
        for number, (failure, *_) in enumerate(groups_of(self.loops.sweeps), 1):
            if not failure.recording and self.loops.latest is not None:
                failure.recording = self._recordings.save(self.loops.latest.saved_run, number)

    def _refresh(self) -> None:
        __tracebackhide__ = True
        self.check_loads()
        del self.item.user_properties[self._properties :]
        teardown, setup = refresh(self.item)
        self.has_recorded_failure |= teardown is not None
        if (error := teardown or setup) is not None:
            phase = "setup" if teardown is None else "teardown"
            raise Misuse(
                f"every_fault: the test cannot be called again, because its {phase} raised {error!r}"
            ) from error

    def _verdict(self, last: Call) -> Call | None:
        """The failure of a test whose last call has passed or was skipped."""
        if self._first_failure is not None:
            return self._first_failure[0]
        if last.excinfo is None and not self.has_recorded_failure and any(one.stale for one in self.loops.sweeps):
            return guarded(lambda: pytest.fail("every_fault: an entry of `accept` matches no failure", pytrace=False))
        return None

    def _ending(self) -> list[str]:
        """Describes an error that has ended the test, and that is not the failure of a round."""
        latest = self.loops.latest or self.loops.sweeps[-1]
        again = (
            f"The test was called {self._calls} times, to resume the loop after each failure. Each call needs the same "
            "state at its start, so keep state in function-scoped fixtures. Its variables miss the rounds that failed."
        )
        is_soft = self.has_recorded_failure and latest.is_complete and not latest.is_running
        return [
            *([] if is_soft else [latest.story()]),
            *([again] if self._calls > 1 else []),
            self._recordings.save(latest.saved_run),
        ]

    def _describe(self, report: pytest.TestReport, last: Call, ending: list[str]) -> None:
        sweeps, is_recorded = self.loops.sweeps, self.has_recorded_failure
        if report.failed or is_recorded:
            has_entries = any(sweep.entries for sweep in sweeps)
            refusal = [_RECORDED] if is_recorded and has_entries else []
            listed = sweep_report(sweeps, self._recordings, self.item.config.invocation_params.dir, not is_recorded)
            tables = ["\n".join(sweep.table) for sweep in sweeps if sweep.table]
            if paragraphs := [*listed, *self._notes, *refusal, *ending, *tables]:
                _add_section(report, "\n\n".join(paragraphs))
        elif last.excinfo is None:
            summaries = [(PROPERTY, sweep.summary()) for sweep in sweeps]
            self.item.user_properties += summaries
            report.user_properties += summaries
