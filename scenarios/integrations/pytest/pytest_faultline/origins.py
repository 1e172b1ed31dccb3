"""Finds out where an exception comes from: which exceptions it wraps, and which packages it has passed through."""

import sys
import traceback
from collections.abc import Callable, Iterator

# Redis clients and network clients, by their top-level packages.
CLIENTS = frozenset(
    {"redis", "valkey", "coredis", "aioredis", "glide", "glide_shared", "glide_sync", "kombu"}
    | {"http", "urllib", "urllib3", "requests", "httpx", "httpcore", "aiohttp"}
)

Links = Callable[[BaseException], list[BaseException]]


def package_of(module: object) -> str:
    return str(module).partition(".")[0]


def packages_of(error: BaseException) -> list[str]:
    """The package of each frame that the exception has reached, from where it was caught to where it was raised."""
    return [package_of(frame.f_globals.get("__name__")) for frame, _ in traceback.walk_tb(error.__traceback__)]


def is_standard(package: str) -> bool:
    return package in sys.stdlib_module_names


def members(error: BaseException) -> list[BaseException]:
    return list(error.exceptions) if isinstance(error, BaseExceptionGroup) else []


def causes(error: BaseException) -> list[BaseException]:
    """The members of a group, and the exception that `from` names."""
    return members(error) + ([] if error.__cause__ is None else [error.__cause__])


def contexts(error: BaseException) -> list[BaseException]:
    """The causes, and the exception that was being handled, even if `from None` hides it."""
    return causes(error) + ([] if error.__context__ is None else [error.__context__])


def reachable(error: BaseException, links: Links) -> Iterator[BaseException]:
    """Yields the exception and all that its links lead to. Links can form a cycle."""
    seen, waiting = set(), [error]
    while waiting:
        if id(one := waiting.pop()) not in seen:
            seen.add(id(one))
            waiting += links(one)
            yield one
