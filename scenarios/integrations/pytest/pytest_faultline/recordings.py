"""The files that a failing test leaves: the runs of its failures, and its full report."""

import contextlib
import hashlib
import os
import re
import shlex
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest

from .command import FaultlineError, command

_NAME_LENGTH_MAX = 180


class Recordings:
    def __init__(self, item: pytest.Item) -> None:
        name = re.sub(r"[^\w.-]+", "-", item.nodeid).strip("-")[-_NAME_LENGTH_MAX:]
        # Node IDs that differ only in punctuation have the same name.
        self._stem = f"{name}-{hashlib.sha256(item.nodeid.encode()).hexdigest()[:8]}"
        self._directory: Path = item.config.rootpath / item.config.getini("faultline_failures")
        self._start = item.config.invocation_params.dir

    def remove(self) -> None:
        """Removes the files of this test's earlier run."""
        own = re.compile(re.escape(self._stem) + r"(?:(?:\.\d+)?\.json|\.txt)")
        with contextlib.suppress(OSError):
            for name in filter(own.fullmatch, os.listdir(self._directory)):
                (self._directory / name).unlink()

    def write(self, suffix: str, text: str) -> str:
        """Returns the file's path as the user sees it. Raises `OSError`."""
        path = self._directory / f"{self._stem}{suffix}"
        path.parent.mkdir(parents=True, exist_ok=True)
        partial = path.with_suffix(".part")
        partial.write_text(text, encoding="utf-8", errors="backslashreplace")
        partial.replace(path)
        return os.path.relpath(path, self._start)

    def save(self, saved_run: Callable[[], str], number: int | None = None) -> str:
        """Saves the run of a sweep's failure with this number, or of the whole test. Returns a text for the report."""
        try:
            shown = self.write(".json" if number is None else f".{number}.json", saved_run())
            replay = self._replay(shown) if number is None else ""
        except (FaultlineError, OSError) as error:
            return f"The run was not saved: {error}"
        return f"{replay}The run is saved. To see it in a browser: faultline view {shlex.quote(shown)}"

    def _replay(self, path: str) -> str:
        words = [*command(), "replay", path]
        replay = subprocess.run(words, cwd=self._start, capture_output=True, encoding="utf-8", check=False)
        return f"{(replay.stdout or replay.stderr).strip()}\n\n"
