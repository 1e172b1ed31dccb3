"""Recognises the exceptions that are never an answer to a fault, whatever else has happened in the round."""

import re
import unittest
from typing import TYPE_CHECKING

import pytest

from .command import FaultlineError
from .origins import CLIENTS, causes, contexts, is_standard, members, packages_of, reachable

if TYPE_CHECKING:
    from _pytest.outcomes import Failed as Failed
else:
    Failed = pytest.fail.Exception

# What Python raises for a mistake in a program. A subclass is an error that someone has chosen to raise.
_MISTAKES = frozenset(
    {TypeError, AttributeError, KeyError, IndexError, NameError, UnboundLocalError}
    | {ZeroDivisionError, RecursionError, SyntaxError}
)
# The SQLSTATEs of a syntax error, an ambiguous column, and an undefined column, function and table.
_SQL_STATES = ("42601", "42702", "42703", "42883", "42P01")
# MySQL's numbers for the same. Its drivers pass them as the first argument.
_MYSQL_NUMBERS = (1064, 1052, 1054, 1305, 1146)
# SQLite has one code for most errors.
_SQLITE_MESSAGE = re.compile(
    r'near ".*": syntax error|no such (table|column|function): |has no column named |unrecognized token: '
    r"|^incomplete input$"
)


def _is_wrong_sql(error: BaseException) -> bool:
    """A driver is recognised by its traits: `sqlstate` in psycopg and asyncpg, `pgcode` in psycopg2, `C` in pg8000."""
    first = error.args[0] if error.args else None
    states = [getattr(error, "sqlstate", None), getattr(error, "pgcode", None)]
    states += [first.get("C")] if isinstance(first, dict) else []
    is_of_driver = type(error).__name__ in ("OperationalError", "ProgrammingError")
    return (
        any(isinstance(state, str) and state in _SQL_STATES for state in states)
        or (is_of_driver and isinstance(first, int) and first in _MYSQL_NUMBERS)
        or (is_of_driver and isinstance(first, str) and _SQLITE_MESSAGE.search(first) is not None)
    )


def _is_mistake(error: BaseException) -> bool:
    """The standard library raises on behalf of its caller, as in `json.loads(None)`."""
    if isinstance(error, ImportError) or _is_wrong_sql(error):
        return True
    packages = [one for one in packages_of(error) if not is_standard(one)]
    return type(error) in _MISTAKES and CLIENTS.isdisjoint(packages[-1:])


def is_failure(error: BaseException) -> bool:
    """Whether the exception is or wraps a failed assertion, an error of Faultline, or a mistake in the program."""
    checks = (AssertionError, pytest.fail.Exception, FaultlineError)
    # A mistake that is only the context has been handled, as in `try: cache[key]`, `except KeyError: client.get(key)`.
    return any(isinstance(one, checks) for one in reachable(error, contexts)) or any(
        map(_is_mistake, reachable(error, causes))
    )


def is_timeout(error: BaseException) -> bool:
    """Whether pytest-timeout has raised the exception, or one of its contexts."""
    return any("pytest_timeout" in packages_of(one) for one in reachable(error, contexts))


def is_stop(error: BaseException) -> bool:
    """Like `is_interruption`, but `pytest.fail` is a failure, unless it is `pytest.xfail`."""
    failed = isinstance(error, pytest.fail.Exception) and not isinstance(error, pytest.xfail.Exception)
    return not failed and is_interruption(error)


def is_interruption(error: BaseException) -> bool:
    """Whether the exception ends the test or the process, as a skip or Ctrl-C does. A group counts as its members."""
    stops = (pytest.exit.Exception, unittest.SkipTest)
    return any(not isinstance(one, Exception) or isinstance(one, stops) for one in reachable(error, members))
