"""Remembers the faults with which a test has failed. With `FAULTLINE_BAIL=1`, its next sweep begins with them.

Invariant: pytest's cache gets only digests. A missing or damaged entry costs time, and changes no result.
"""

import hashlib
import os

import pytest


def bails() -> bool:
    """Whether a sweep ends at its first failure."""
    return os.environ.get("FAULTLINE_BAIL", "").strip() not in ("", "0")


class FailedFaults:
    def __init__(self, item: pytest.Item) -> None:
        self._cache: pytest.Cache | None = getattr(item.config, "cache", None)
        self._key = f"faultline/failed/{hashlib.sha256(os.fsencode(item.nodeid)).hexdigest()[:16]}"

    def load(self) -> list[str]:
        stored = None if self._cache is None else self._cache.get(self._key, None)
        return [one for one in stored if isinstance(one, str)] if isinstance(stored, list) else []

    def save(self, digests: list[str]) -> None:
        if self._cache is not None and digests != self.load():
            self._cache.set(self._key, digests)
