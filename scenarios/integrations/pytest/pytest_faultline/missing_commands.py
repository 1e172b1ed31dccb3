"""Fails a test whose clients have sent a command that the servers lack, even if its error was caught."""

import contextlib
from collections.abc import Iterable

import pytest

from .command import FaultlineError
from .deployment import Faultline
from .fault import Json, Misuse

MARKER = "faultline_missing_commands"


class MissingCommand(Misuse):
    """It is not the failure of a round, so `accept` does not cover it."""


def take(deployments: Iterable[Faultline]) -> list[Json]:
    """Returns the missing commands since the previous call. A deployment that has stopped has none."""
    commands: list[Json] = []
    for deployment in deployments:
        with contextlib.suppress(FaultlineError):
            commands += deployment._request("/missing-commands", {})["commands"]
    return commands


def failure_of(item: pytest.Item, deployments: Iterable[Faultline]) -> MissingCommand | None:
    """Takes the missing commands, and returns the failure for those that the test's markers do not list."""
    expected = {str(name).upper() for marker in item.iter_markers(MARKER) for name in marker.args}
    texts = [command["text"] for command in take(deployments) if command["name"] not in expected]
    return MissingCommand("\n\n".join(texts)) if texts else None
