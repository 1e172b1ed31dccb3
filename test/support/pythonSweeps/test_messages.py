"""The printed pattern of an error matches the next run's error, and no other."""

import ast
import datetime
import re
import secrets
import time
import uuid

import pytest
from pytest_faultline.accept import quoted
from pytest_faultline.messages import is_match, message_of, pattern_of

VALUES = [
    object,
    uuid.uuid4,
    time.time_ns,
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
        ("at 1799179589.5", "at 1799179601.123456", True),
        ("kX3_fQ9zLm-2TbVw8RpYsA", "aaBcdefgh-ijklmnopqr_s", True),
        ("a\x1b[0m\ud800", "a\x1b[0m\ud800", True),
        ("{b'a', b'b'}", "{b'a', b'c'}", False),
        ("assert 200 == 401", "assert 500 == 401", False),
        ("assert 10000000 == 0", "assert 20000000 == 0", False),
        ("PAYMENT_NOT_RECORDED", "PAYMENT_CHARGED_TWICE", False),
    ],
)
def test_pair(first, second, is_same):
    assert is_match(printed(ValueError(first)), ValueError(second)) == is_same
