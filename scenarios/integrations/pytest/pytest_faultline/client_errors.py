"""Notices that a Redis or network client has raised an error to its caller, even if the caller has caught it.

Python has no hook for caught exceptions that leaves debuggers and coverage alone. So the clients' exception classes
note their instances during a block, and each traceback then shows how far its exception came.
"""

import errno
import socket
from typing import Any

from .origins import CLIENTS, contexts, is_standard, package_of, packages_of, reachable

_NETWORK_ERRNOS = frozenset(
    {errno.ECONNRESET, errno.ECONNREFUSED, errno.ECONNABORTED, errno.EPIPE, errno.ETIMEDOUT}
    | {errno.EHOSTUNREACH, errno.ENETUNREACH}
)


def _exception_classes() -> set[type[Exception]]:
    """The exception classes of the clients that have been imported."""
    found: set[type[Exception]] = set()
    waiting: list[type[Exception]] = [Exception]
    while waiting:
        subclasses = set(type.__subclasses__(waiting.pop())) - found
        found |= subclasses
        waiting += subclasses
    return {one for one in found if package_of(one.__module__) in CLIENTS}


def _is_of_socket(error: BaseException) -> bool:
    if isinstance(error, TimeoutError) and error.args == ("timed out",):
        return True
    return isinstance(error, socket.gaierror) or (isinstance(error, OSError) and error.errno in _NETWORK_ERRNOS)


def _has_left_client(error: BaseException) -> bool:
    """An error that a client has caught itself, for example to retry, was never its caller's to answer."""
    packages = [one for one in packages_of(error) if one in CLIENTS or not is_standard(one)]
    if not packages or packages[0] in CLIENTS:
        return False
    is_clients = package_of(type(error).__module__) in CLIENTS and not CLIENTS.isdisjoint(packages)
    return is_clients or _is_of_socket(error)


class ClientErrors:
    """Collects the errors that clients create on any thread, from its creation until `stop`."""

    def __init__(self) -> None:
        self._created: list[BaseException] = []
        self._inits: dict[Any, Any] = {}
        for kind in _exception_classes():
            self._watch(kind)

    def _watch(self, kind: Any) -> None:
        own = vars(kind).get("__init__")

        def init(error: Any, /, *arguments: object, **keywords: object) -> None:
            self._created.append(error)
            (own.__get__(error) if own else super(kind, error).__init__)(*arguments, **keywords)

        try:
            kind.__init__ = init
        except TypeError:
            return  # The class of an extension module is immutable. Its errors count only if they are chained.
        self._inits[kind] = own

    def stop(self, error: BaseException | None) -> bool:
        """Returns whether a client has raised an error to its caller. `error` is what has ended the block."""
        for kind, own in self._inits.items():
            if own is None:
                del kind.__init__
            else:
                kind.__init__ = own
        # A traceback keeps its frames alive, and with them their connections.
        created, self._created, self._inits = self._created, [], {}
        return error is not None and any(map(_has_left_client, [*created, *reachable(error, contexts)]))
