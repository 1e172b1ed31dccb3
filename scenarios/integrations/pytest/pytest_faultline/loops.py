"""The loops of one test, across all its calls."""

from collections import Counter
from collections.abc import Callable, Hashable

from .fault import misuse
from .sweep import Sweep


class Loops:
    def __init__(self, first: Callable[[], list[str]] = list) -> None:
        self.first = first
        """Returns the digests of the faults with which a sweep begins."""
        self._sweeps: dict[tuple[Hashable, int], Sweep] = {}
        self._visits: Counter[Hashable] = Counter()
        self._interrupted: Sweep | None = None
        self.latest: Sweep | None = None

    @property
    def sweeps(self) -> list[Sweep]:
        return list(self._sweeps.values())

    @property
    def is_running(self) -> bool:
        return self.latest is not None and self.latest.is_running

    def open(self, site: Hashable, create: Callable[[], Sweep]) -> Sweep:
        """Returns the sweep that an earlier call of the test has begun at this place in the code, or a new one."""
        __tracebackhide__ = True
        if self.is_running:
            misuse("an earlier loop has not ended; loops cannot be nested or left early")
        self._visits[site] += 1
        key = (site, self._visits[site])
        if key not in self._sweeps:
            self._check_resumed()
            self._sweeps[key] = create()
        sweep = self.latest = self._sweeps[key]
        sweep.is_running = True
        if sweep is self._interrupted:
            self._interrupted = None
        return sweep

    def take(self, error: BaseException) -> bool:
        """Returns whether the exception is the failure of a round, so that the next call can resume its loop."""
        if self.latest is None or not self.latest.take(error):
            return False
        self._interrupted = self.latest
        self._visits.clear()
        return True

    def check(self) -> None:
        """Fails the test unless every round has run."""
        __tracebackhide__ = True
        if self.is_running:
            misuse("the loop was left before its end, so not every fault was tried; remove `break` or `return`")
        self._check_resumed()

    def _check_resumed(self) -> None:
        __tracebackhide__ = True
        if self._interrupted is not None:
            misuse("the test was called again to resume its loop, but did not reach that loop")
