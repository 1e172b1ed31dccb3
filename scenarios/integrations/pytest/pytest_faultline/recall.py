"""Calls a test again with fresh fixtures. This is the only file that uses private members of pytest's items."""

import copy
from collections.abc import Callable
from functools import partial
from typing import Any, Literal

import pytest

Call = pytest.CallInfo[None]
Phase = Literal["setup", "call", "teardown"]


def unittest_error(item: pytest.Item) -> BaseException | None:
    """A `unittest.TestCase` gives its exception to the item, and does not raise it."""
    errors = getattr(item, "_excinfo", None)
    return errors[0].value if errors else None


def guarded(function: Callable[[], None], when: Phase = "call") -> Call:
    return Call.from_call(function, when, (pytest.exit.Exception, KeyboardInterrupt))


def run_phase(item: pytest.Item, when: Phase, **arguments: object) -> Call:
    hook = getattr(item.ihook, f"pytest_runtest_{when}")
    return guarded(partial(hook, item=item, **arguments), when)


def refresh(item: pytest.Item) -> list[BaseException | None]:
    """Tears down the function-scoped fixtures, and sets them up again. Returns the error of each of the two."""
    # With a sibling as the next test, the fixtures of wider scopes stay.
    teardown = run_phase(item, "teardown", nextitem=copy.copy(item))
    item.ihook.pytest_runtest_makereport(item=item, call=teardown)
    function: Any = item
    function._initrequest()
    function._report_sections.clear()
    if isinstance(item.parent, pytest.Class):
        function._obj = None
        vars(item).pop("_instance", None)
    # The runner's own teardown follows in any case, and needs a setup before it.
    setup = run_phase(item, "setup")
    item.ihook.pytest_runtest_makereport(item=item, call=setup)
    return [call.excinfo.value if call.excinfo else None for call in (teardown, setup)]
