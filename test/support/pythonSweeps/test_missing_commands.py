"""Sends commands that the servers lack. The tests whose names begin with `test_fails` must fail."""

import contextlib

import pytest
import redis
from redis.backoff import NoBackoff
from redis.retry import Retry


def connect(deployment):
    return redis.Redis(*deployment.addresses["n1"], retry=Retry(NoBackoff(), 1))


def expire_field(client):
    with contextlib.suppress(redis.ResponseError):
        client.hexpire("h", 10, "f")


@pytest.fixture
def untidy(faultline_session):
    yield
    expire_field(connect(faultline_session))


def test_fails_caught(faultline):
    expire_field(connect(faultline))


def test_fails_uncaught(faultline_session):
    connect(faultline_session).pipeline().execute_command("JSON.GET", "k").execute()


def test_fails_accepted(faultline):
    for fault in faultline.every_fault(kinds=["replyLost"], accept=[{"fault": "replyLost", "reason": "known"}]):
        with connect(faultline) as client:
            with fault:
                if client.incr("a") == 2:
                    expire_field(client)
            assert client.get("a") == b"1"


def test_fails_before_a_reset(faultline):
    for fault in faultline.every_fault(kinds=["replyLost"]):
        with connect(faultline) as client, fault:
            if client.incr("a") == 1:
                expire_field(client)


@pytest.mark.faultline_missing_commands("hexpire")
def test_expected(faultline, untidy):
    expire_field(connect(faultline))


def test_probes_after_the_teardown_of_another_test(faultline_session):
    connect(faultline_session).get("k")


@pytest.mark.faultline("standalone", "--as", "redis-7.4")
def test_later_version(faultline):
    expire_field(connect(faultline))
