"""Finds out which of a test's listeners can run while the test waits for the end of a round."""

import asyncio
import sys
import threading
import time
import traceback

from .origins import CLIENTS, package_of

_READING = frozenset({"get_message", "get_sharded_message", "listen"})
_SAMPLES = 100
_SAMPLE_SECONDS = 0.001


def is_in_event_loop() -> bool:
    try:
        asyncio.get_running_loop()
    except RuntimeError:
        return False
    return True


def count_readers() -> int:
    """The number of other threads that read a subscription. One that polls can be missed, which only skips a check."""
    others = [one for one in threading.enumerate() if one is not threading.current_thread()]
    if all(one.name.startswith("faultline") for one in others):
        return 0
    readers = set()
    for _ in range(_SAMPLES):
        for thread, innermost in sys._current_frames().items():
            for frame, _line in traceback.walk_stack(innermost):
                if frame.f_code.co_name in _READING and package_of(frame.f_globals.get("__name__")) in CLIENTS:
                    readers.add(thread)
        time.sleep(_SAMPLE_SECONDS)
    return len(readers)
