"""Tests of `accept` with other plugins. test/realtime/pytestAccept.test.ts has the result that each must have."""

import asyncio
import signal

import pytest
from counter import rounds


@pytest.mark.parametrize("is_hard", [False, True])
def test_check(faultline, check, is_hard):
    for _, count in rounds(faultline):
        check.equal(count, 1)
        assert count == 1 or not is_hard


@pytest.mark.parametrize("is_hard", [False, True])
def test_assume(faultline, is_hard):
    for _, count in rounds(faultline):
        pytest.assume(count == 1)
        assert count == 1 or not is_hard


@pytest.mark.timeout(100, method="signal")
def test_timeout(faultline):
    for fault, _ in rounds(faultline):
        if fault.kind:
            signal.raise_signal(signal.SIGALRM)


@pytest.mark.asyncio
async def test_async(faultline):
    for _, count in rounds(faultline):
        await asyncio.sleep(0)
        assert count == 1


@pytest.mark.flaky(reruns=1)
def test_rerun(faultline):
    for _, count in rounds(faultline, keys="ab"):
        assert count == 1
