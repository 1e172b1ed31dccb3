"""Tests of `accept`. test/realtime/pytestAccept.test.ts has the result that each must have."""

import contextlib
import re
import secrets
import time
import unittest

import pytest
from counter import KNOWN, connect, rounds
from redis import Redis
from redis.backoff import NoBackoff
from redis.exceptions import NoScriptError
from redis.retry import Retry

EVENTS = []


@pytest.fixture(scope="module")
def wide():
    EVENTS.append("wide")


@pytest.fixture
def narrow(wide, tmp_path):
    EVENTS.append("up")
    yield tmp_path
    EVENTS.append("down")


class TestClass:
    def test_fresh(self, faultline, narrow):
        assert not vars(self) and not list(narrow.iterdir())
        self.used = (narrow / "used").touch()
        for _, count in rounds(faultline):
            assert count == 1
        assert EVENTS == ["wide", "up", "down", "up"]


def test_two_loops(faultline_session):
    for error in ("^assert 2 == 1", re.compile("ASSERTIONERROR", re.I)):
        for _, count in rounds(faultline_session, [KNOWN | {"error": error}]):
            assert count == 1


def test_second_loop(faultline):
    for _, count in rounds(faultline):
        assert count == 1
    for _, count in rounds(faultline, []):
        assert count == 1


def test_other_error(faultline):
    for _, count in rounds(faultline, [KNOWN | {"error": "401"}]):
        assert count == 1


def test_never_tried(faultline):
    for _, count in rounds(faultline, [KNOWN, KNOWN | {"at": "DEL a"}]):
        assert count == 1


def test_without_fault(faultline):
    for _, count in rounds(faultline):
        assert count == 2


def test_after_loop(faultline):
    for _, count in rounds(faultline):
        assert count == 1
    raise ValueError("afterwards")


def test_collected(faultline):
    """The round with the problem has passed in the first call."""
    problems = []
    for fault, count in rounds(faultline, keys="ba"):
        if "INCRBY b" in repr(fault):
            problems.append("a mail was lost")
        else:
            assert count == 1
    assert problems == []


def test_no_repetition(faultline, kinds=[]):  # noqa: B006
    """Without code after the loop, no round that has passed runs again."""
    for fault, count in rounds(faultline, keys="ba"):
        kinds.append(fault.kind)
        assert len(kinds) <= 4
        assert count == 1 or "INCRBY b" in repr(fault)


def test_measured(faultline):
    for _, count in rounds(faultline, []):
        if count > 1:
            raise ValueError(f"lost 5000000000 in 0.{secrets.randbelow(10**9):09} s")


def test_each_problem(faultline):
    """An entry without `fault` matches neither the other script nor the assertion."""
    client, known = connect(faultline), {"error": "EVAL a got NOSCRIPT", "reason": "known"}
    for fault in faultline.every_fault(kinds=["restarted"], accept=[known]):
        shas = {"a": client.script_load("return 1"), "b": client.script_load("return 2")}
        with fault:
            client.get("a")
        for key, sha in shas.items():
            with contextlib.suppress(NoScriptError):
                client.evalsha(sha, 1, key)
        assert fault.kind is None, "EVAL a got NOSCRIPT"


def test_any_fault(faultline):
    client = connect(faultline)
    for fault in faultline.every_fault(kinds=["restarted", "resetTwice"], timeout=1):
        worker = Redis(*faultline.addresses["n1"], retry=Retry(NoBackoff(), 0)).pubsub()
        worker.subscribe(news=print)
        worker.run_in_thread(0.05, daemon=True, exception_handler=lambda _, __, thread: thread.stop())
        while client.pubsub_numsub("news")[0][1] == 0:
            time.sleep(0.01)
        with fault:
            client.get("a")


def test_after_break(faultline, calls=[]):  # noqa: B006
    calls.append(1)
    for fault, _ in rounds(faultline):
        if fault.kind:
            break
    assert len(calls) > 1


def test_misuse(faultline):
    for fault, _ in rounds(faultline):
        if fault.kind:
            faultline.every_fault()


def test_not_resumed(faultline, calls=[]):  # noqa: B006
    calls.append(1)
    for _, count in rounds(faultline) if len(calls) == 1 else ():
        assert count == 1


def test_leaked_state(faultline, counts=[]):  # noqa: B006
    for _, count in rounds(faultline):
        counts.append(count)
        assert max(counts) == 1


def test_skip_after_failure(faultline):
    for _, count in rounds(faultline, []):
        assert count == 1
    pytest.skip()


def test_skip(faultline):
    for fault, _ in rounds(faultline):
        if fault.kind:
            pytest.skip()


@pytest.mark.xfail(strict=True, raises=AssertionError)
def test_xfail(faultline):
    for _, count in rounds(faultline, []):
        assert count == 1


def test_teardown(faultline, request):
    for _, count in rounds(faultline):
        if count > 1:
            request.addfinalizer(lambda: 1 / 0)
        assert count == 1


def test_subtest(faultline, subtests):
    for _, count in rounds(faultline):
        with subtests.test():
            assert count == 1
        assert count == 1


def test_thread(faultline):
    def work():
        raise AssertionError("on the thread")

    for _, count in rounds(faultline):
        if count > 1:
            load = faultline.keep_calling(work)
            while load._fatal is None:
                time.sleep(0.01)
        assert count == 1


def test_long_values(faultline):
    """pytest shows all of these values only with -vv."""
    whole = r"^AssertionError: mine: assert \[0, 1, .*, 50, .*, 99\] == \[\]$"
    for _, count in rounds(faultline, [KNOWN | {"error": whole}]):
        assert list(range(100 * (count - 1))) == [], "mine"


def test_script_and_length(faultline):
    """The first script fails with both delays, and the second with the longer one."""
    known = {"fault": "delayed", "at": "EVAL k", "script": "06d3d9", "from_seconds": 0.3, "reason": "known"}
    client = connect(faultline)
    for fault in faultline.every_fault(kinds=["delayed"], lengths=[0.1, 0.3], accept=[known]):
        with fault:
            client.eval("return 0", 1, "k")
            client.eval("return 1", 1, "k")
        if fault.kind and (fault._planned["script"] == "06d3d9" or fault._planned["forMs"] == 300):
            raise ValueError("late")


def test_many(faultline):
    for _, count in rounds(faultline, [], [*"abcdefg", "item:1", "item:2"]):
        assert count == 1


@pytest.mark.parametrize(
    ("entry", "problem"),
    [
        (KNOWN | {"eror": "a"}, "unknown key 'eror'"),
        (KNOWN | {"fault": "killed"}, r"accept\[0\].fault"),
        (KNOWN | {"at": "GET a b"}, r"accept\[0\].at.*one key pattern"),
        (KNOWN | {"error": "("}, "not a regular expression"),
        (KNOWN | {"error": ""}, "is empty"),
        (KNOWN | {"error": re.compile(b"a")}, "must be a string"),
        (KNOWN | {"reason": " "}, "needs a `reason`"),
        ({"reason": "known"}, "needs a `fault`"),
        ({"at": "GET a", "error": "a", "reason": "known"}, "needs a `fault`"),
        ("replyLost", "must be a dict"),
    ],
)
def test_malformed(faultline, entry, problem):
    with pytest.raises(Exception, match=problem):
        faultline.every_fault(accept=[entry])


class TestUnittest(unittest.IsolatedAsyncioTestCase):
    @pytest.fixture(autouse=True)
    def _deployment(self, faultline):
        self.faultline = faultline

    def test_accepted(self):
        for _, count in rounds(self.faultline):
            self.assertEqual(count, 1)

    async def test_reported(self):
        for _, count in rounds(self.faultline, keys="ab"):
            self.assertEqual(count, 1)

    def test_cleanup(self):
        for _, count in rounds(self.faultline):
            if count > 1:
                self.addCleanup(self.fail, "in the cleanup")
            self.assertEqual(count, 1)


def test_caught(faultline):
    client = connect(faultline)
    with contextlib.suppress(AssertionError):
        for fault in faultline.every_fault(kinds=["replyLost"], accept=[KNOWN]):
            with fault:
                assert client.incr("a") == 1
