"""Ctrl-C in a later call of a test. test/realtime/pytestAccept.test.ts has the result that it must have."""

from counter import rounds


def test_interrupt(faultline):
    for _, count in rounds(faultline):
        assert count == 1
    raise KeyboardInterrupt
