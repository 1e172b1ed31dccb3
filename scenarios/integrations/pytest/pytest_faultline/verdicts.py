"""Recognises the exceptions that are never an answer to a fault, whatever else has happened in the round."""

import unittest

import pytest

from .command import FaultlineError
from .origins import CLIENTS, causes, contexts, is_standard, members, packages_of, reachable

# What Python raises for a mistake in a program. A subclass is an error that someone has chosen to raise.
_MISTAKES = frozenset(
    {TypeError, AttributeError, KeyError, IndexError, NameError, UnboundLocalError}
    | {ZeroDivisionError, RecursionError, SyntaxError, ImportError, ModuleNotFoundError}
)


def _is_mistake(error: BaseException) -> bool:
    """The standard library raises on behalf of its caller, as in `json.loads(None)`."""
    packages = [one for one in packages_of(error) if not is_standard(one)]
    return type(error) in _MISTAKES and CLIENTS.isdisjoint(packages[-1:])


def is_failure(error: BaseException) -> bool:
    """Whether the exception is or wraps a failed assertion, an error of Faultline, or a mistake outside a client."""
    checks = (AssertionError, pytest.fail.Exception, FaultlineError)
    # A mistake that is only the context has been handled, as in `try: cache[key]`, `except KeyError: client.get(key)`.
    return any(isinstance(one, checks) for one in reachable(error, contexts)) or any(
        map(_is_mistake, reachable(error, causes))
    )


def is_stop(error: BaseException) -> bool:
    """Like `is_interruption`, but `pytest.fail` is a failure, unless it is `pytest.xfail`."""
    failed = isinstance(error, pytest.fail.Exception) and not isinstance(error, pytest.xfail.Exception)
    return not failed and is_interruption(error)


def is_interruption(error: BaseException) -> bool:
    """Whether the exception ends the test or the process, as a skip or Ctrl-C does. A group counts as its members."""
    stops = (pytest.exit.Exception, unittest.SkipTest)
    return any(not isinstance(one, Exception) or isinstance(one, stops) for one in reachable(error, members))
