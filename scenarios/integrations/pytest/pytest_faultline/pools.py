"""Connects the pools of redis-py and valkey-py before an outage, since the reset has closed their connections.

An outage shows nothing to a client that connects only afterwards. In a running service, its pool would be connected.
"""

import contextlib
import gc
import sys
import threading
import weakref
from typing import Any

_MODULES = ("redis.connection", "valkey.connection")
_CLASSES = ("ConnectionPool", "BlockingConnectionPool")


class Pools:
    """The pools that the test's thread uses in a block, from the creation of this object until `stop`."""

    def __init__(self) -> None:
        self._used: weakref.WeakSet[Any] = weakref.WeakSet()
        self._thread = threading.current_thread()
        classes = [getattr(sys.modules.get(module), name, None) for module in _MODULES for name in _CLASSES]
        self._releases = {kind: vars(kind)["release"] for kind in classes if kind and "release" in vars(kind)}
        for kind, release in self._releases.items():
            self._watch(kind, release)

    def _watch(self, kind: Any, own: Any) -> None:
        def release(pool: Any, /, *arguments: object, **keywords: object) -> object:
            if threading.current_thread() is self._thread:
                self._used.add(pool)
            return own.__get__(pool)(*arguments, **keywords)

        kind.release = release

    def stop(self) -> None:
        for kind, own in self._releases.items():
            kind.release = own
        self._releases = {}

    def connect(self) -> None:
        """Gives an open connection to each pool that still exists. It sends nothing but the handshake."""
        if self._used:
            gc.collect()
        for pool in list(self._used):
            # A pool that cannot connect leaves the outage untried, which the result then says.
            with contextlib.suppress(Exception):
                pool.release(pool.get_connection())

    def replaces(self, earlier: Pools) -> bool:
        """Whether the block has used a new pool in place of one that still exists, and was connected in vain."""
        return bool(earlier._used - self._used) and bool(self._used - earlier._used)
