"""The printed pattern of an error matches the next run's error, and no other."""

import ast
import datetime
import re
import secrets
import time
import uuid

import pytest
from pytest_faultline.accept import quoted
from pytest_faultline.messages import is_match, may_vary, message_of, pattern_of

VALUES = [
    object,
    uuid.uuid4,
    time.time,
    time.time_ns,
    lambda: int(time.time()),
    lambda: f"order-{time.time_ns() // 1000}",
    lambda: f"{time.time_ns() // 10**6}ms",
    datetime.datetime.now,
    lambda: uuid.uuid4().hex.encode(),
    lambda: secrets.token_hex(32),
    lambda: f"{int(time.time() * 1000)}-{secrets.randbelow(20)}",
    lambda: datetime.datetime.now().isoformat(),
    lambda: f"Error 111 connecting to 127.0.0.1:{secrets.randbelow(65536)}.",
    lambda: ("127.0.0.1", secrets.randbelow(65536)),
    lambda: {uuid.uuid4().hex, uuid.uuid4().hex, "a"},
    lambda: "한글 \"quoted\" 'too' \\ \t (a|b)*",
]


def printed(error):
    return re.compile(ast.literal_eval(quoted(pattern_of(message_of(error)))))


@pytest.mark.parametrize("value", VALUES)
def test_next_run(value):
    for _ in range(50):
        pattern = printed(ValueError(f"got {value()!r} twice"))
        assert is_match(pattern, ValueError(f"got {value()!r} twice"))
        assert not is_match(pattern, ValueError(f"got {value()!r} twice more"))
        assert not is_match(pattern, TypeError(f"got {value()!r} twice"))


@pytest.mark.parametrize(
    ("first", "second", "is_same"),
    [
        ("{b'a', b'b'}", "{b'b', b'a'}", True),
        ("at NOW.5", "at SOON.123456", True),
        ("at NOW", "at 5000000000", False),
        ("assert 5000000000 == 0", "assert 6000000000 == 0", False),
        ("assert 5000000000000000000 == 0", "assert -300000000000000000 == 0", False),
        ("assert 0.30000000000000004 == 0.3", "assert 99.70000000000002 == 0.3", False),
        ("assert 1.2345678901234e-05 == 0", "assert 1.9345678901234e-05 == 0", False),
        ("balance_5000000000000", "balance_6000000000000", False),
        ("exited\n12:00:01 INFO started", "exited\n12:07:44 WARN slow", True),
        ("kX3_fQ9zLm-2TbVw8RpYsA", "aaBcdefgh-ijklmnopqr_s", True),
        ("a\x1b[0m\ud800", "a\x1b[0m\ud800", True),
        ("{b'a', b'b'}", "{b'a', b'c'}", False),
        ("assert 200 == 401", "assert 500 == 401", False),
        ("assert 10000000 == 0", "assert 20000000 == 0", False),
        ("PAYMENT_NOT_RECORDED", "PAYMENT_CHARGED_TWICE", False),
    ],
)
def test_pair(first, second, is_same):
    first = first.replace("NOW", str(int(time.time())))
    second = second.replace("SOON", str(int(time.time()) + 12))
    assert is_match(printed(ValueError(first)), ValueError(second)) == is_same


def test_another_round():
    first, second = "took 0.123456 s for 5000000000", "took 1.2e-05 s for 5000000000"
    assert may_vary(first) and not may_vary(f"assert 2 == 1 at {time.time()} for {uuid.uuid4()}")
    assert re.search(pattern_of(first, second), "took 7 s for 5000000000")
    assert not re.search(pattern_of(first, second), "took 7 s for 6000000000")
    assert pattern_of(first, "another error") == pattern_of(first)
