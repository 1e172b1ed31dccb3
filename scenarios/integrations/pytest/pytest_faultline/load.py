"""A function that is called again and again on a thread, and whose results the simulator measures."""

import asyncio
import inspect
import threading
import time
from collections.abc import Awaitable, Callable

from .command import FaultlineError

# A function whose calls fail only now and then has recovered after three of its longest pauses between failures.
_QUIET_SECONDS_MIN = 0.5
_QUIET_SECONDS_MAX = 6.0
_FIRST_RESULT_SECONDS_MAX = 2.0


async def _awaited(result: Awaitable[object]) -> None:
    await result


class Load:
    """What `Faultline.keep_calling` returns. A `with` block stops it at its end."""

    def __init__(
        self,
        function: Callable[[], object],
        name: str,
        report: Callable[[str], None],
        *,
        interval: float,
        timeout: float,
    ) -> None:
        """Returns when the first call has ended, so that a fault that follows finds the work under way."""
        if not callable(function):
            raise FaultlineError(f"keep_calling: expected a function, got a {type(function).__name__}; use a lambda")
        self.name = name
        self.successes = 0
        self.failures = 0
        self.last_error: Exception | None = None
        """What the latest failed call raised."""
        self._report = report
        self._timeout = timeout
        self._changed = threading.Condition()
        self._is_stopped = False
        self._fatal: BaseException | None = None
        self._failed_at: float | None = None
        self._quiet_seconds = _QUIET_SECONDS_MIN
        self._success_began_at = 0.0
        threading.Thread(target=self._run, args=(function, interval), name=f"faultline: {name}", daemon=True).start()
        with self._changed:
            self._changed.wait_for(
                lambda: self._is_stopped or self.successes + self.failures, _FIRST_RESULT_SECONDS_MAX
            )

    def __enter__(self) -> Load:
        return self

    def __exit__(self, kind: object, *_: object) -> None:
        __tracebackhide__ = True
        if kind is None:
            self.settle()
        self.stop()

    def settle(self) -> None:
        """Waits until calls succeed again, or for the timeout. Raises the function's failed assertion, if any."""
        __tracebackhide__ = True
        since = time.monotonic()

        def has_recovered() -> bool:
            quiet_from = 0.0 if self._failed_at is None else self._failed_at + self._quiet_seconds
            return self._is_stopped or self._success_began_at >= max(since, quiet_from)

        with self._changed:
            self._changed.wait_for(has_recovered, self._timeout)
        self.check()

    def check(self) -> None:
        """Raises the function's failed assertion, once."""
        __tracebackhide__ = True
        fatal, self._fatal = self._fatal, None
        if fatal is not None:
            raise fatal

    def stop(self) -> None:
        """Makes no further calls. One that is under way is left to end by itself."""
        with self._changed:
            if not self._is_stopped:
                self._tell("finished")
            self._is_stopped = True
            self._changed.notify_all()

    def _run(self, function: Callable[[], object], interval: float) -> None:
        # An asynchronous client belongs to the loop in which it first connects.
        loop = asyncio.new_event_loop()
        while not self._is_stopped:
            began_at = time.monotonic()
            try:
                if inspect.isawaitable(result := function()):
                    loop.run_until_complete(_awaited(result))
            except BaseException as error:
                self._ended(began_at, interval, error)
            else:
                self._ended(began_at, interval, None)
        loop.close()

    def _ended(self, began_at: float, interval: float, error: BaseException | None) -> None:
        with self._changed:
            if self._is_stopped:
                return
            now = time.monotonic()
            self._tell("ok" if error is None else "failed")
            if error is None:
                self.successes += 1
                self._success_began_at = began_at
            elif isinstance(error, Exception) and not isinstance(error, AssertionError):
                if self._failed_at is not None and self._success_began_at > self._failed_at:
                    self._quiet_seconds = min(_QUIET_SECONDS_MAX, max(self._quiet_seconds, 3 * (now - self._failed_at)))
                self.failures += 1
                self.last_error, self._failed_at = error, now
            else:
                self._fatal, self._is_stopped = error, True
            self._changed.notify_all()
            self._changed.wait_for(lambda: self._is_stopped, began_at + interval - now)

    def _tell(self, result: str) -> None:
        try:
            self._report(result)
        except FaultlineError as error:
            self._fatal, self._is_stopped = error, True
