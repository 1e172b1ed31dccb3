"""Ends code that waits for data which the outage `emptied` has removed. It would block its test for ever."""

import signal
import threading
from typing import Any

from .verdicts import Failed


class Stalled(Failed):
    """Code has waited too long after the data was lost. It is an outcome, which `except Exception` does not catch."""


class Watchdog:
    """Raises `Stalled` on the main thread. Only a signal interrupts a blocking call, so it does nothing on Windows."""

    def __init__(self) -> None:
        self._timer: threading.Timer | None = None
        self._handler: Any = None

    def start(self, seconds: float) -> None:
        if not hasattr(signal, "pthread_kill") or threading.current_thread() is not threading.main_thread():
            return

        def stall(*_: object) -> None:
            __tracebackhide__ = True
            if self._timer is not None:
                raise Stalled("every_fault: the test still waits after `emptied`, perhaps for the data of its set-up")

        # pytest-timeout uses SIGALRM.
        self._handler = signal.signal(signal.SIGUSR2, stall)
        self._timer = threading.Timer(seconds, signal.pthread_kill, (threading.get_ident(), signal.SIGUSR2))
        self._timer.daemon = True
        self._timer.start()

    def stop(self) -> None:
        timer, self._timer = self._timer, None
        if timer is not None:
            timer.cancel()
            timer.join()
            signal.signal(signal.SIGUSR2, signal.SIG_DFL if self._handler is None else self._handler)
