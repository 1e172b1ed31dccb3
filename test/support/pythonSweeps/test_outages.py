"""Tests of the faults in which Redis is full, away or empty. test/realtime/pytestOutages.test.ts has their results."""

import contextlib
import math
import threading
import time

import pytest
from redis import OutOfMemoryError, Redis, RedisError, ResponseError
from redis.backoff import ConstantBackoff, NoBackoff
from redis.retry import Retry

AWAY = ["down", "frozen"]
LIBRARY = "#!lua name=shop\nredis.register_function('price', function() return 1 end)"


@pytest.fixture
def client(faultline):
    return Redis(*faultline.addresses["n1"], retry=Retry(NoBackoff(), 0))


@pytest.fixture
def patient(faultline):
    return Redis(*faultline.addresses["n1"], socket_timeout=None, retry=Retry(ConstantBackoff(0.05), -1))


def test_full(faultline, client):
    errors = []
    for fault in faultline.every_fault(kinds=["full"]):
        with fault:
            client.get("a")
            client.set("a", 1)
        errors.append(type(fault.error))
        assert client.set("b", 1)
    assert errors == [type(None), OutOfMemoryError]


def test_fails_with_swallowed_write(faultline, client):
    for fault in faultline.every_fault(kinds=["full"]):
        with fault, contextlib.suppress(RedisError):
            client.set("a", 1)
        assert client.get("a") == b"1"


def test_worker(faultline, patient):
    for fault in faultline.every_fault(kinds=AWAY, within=math.inf, timeout=0.3):
        with fault:
            patient.set("a", 1)
        assert patient.get("a") == b"1"


@pytest.mark.parametrize(
    "entries", [[{"fault": kind} for kind in AWAY], [{"error": r"^TooSlow: While Redis .* waited more than 200 ms$"}]]
)
def test_accepted_wait(faultline, patient, entries):
    accept = [entry | {"reason": "a batch job"} for entry in entries]
    for fault in faultline.every_fault(kinds=AWAY, within=0.2, accept=accept):
        with fault:
            patient.set("a", 1)


def test_loading(faultline, client):
    """The client sees each state of the first restart, and none of the second."""
    states = []
    for fault in faultline.every_fault(kinds=["restarted"]):
        seen = []
        with fault:
            while True:
                try:
                    client.get("a")
                    break
                except RedisError as error:
                    seen.append(type(error).__name__)
                    time.sleep(0.02)
        states.append(set(seen))
    assert states == [set(), {"ConnectionError", "BusyLoadingError"}, set()]


@pytest.mark.parametrize("how", ["raises", "asserts", "blocks", "polls"])
def test_missing_data(faultline, patient, how, calls=[]):  # noqa: B006
    """The last round needs no further call of the test."""
    assert how not in calls
    calls.append(how)
    for fault in faultline.every_fault(kinds=["emptied"], timeout=0.3):
        patient.rpush("jobs", 1, 2)
        with fault:
            job = patient.blpop("jobs")[1] if how == "blocks" else patient.lpop("jobs")
            if how == "raises":
                int(job)
        while how == "polls" and patient.llen("jobs") == 0:
            time.sleep(0.02)
        assert patient.llen("jobs") == 1


def test_code_after_loop(faultline, client):
    kinds = []
    for fault in faultline.every_fault(kinds=["full", "emptied"]):
        client.set("a", 1)
        with fault:
            client.set("b", 1)
        assert client.get("a") == b"1"
        kinds.append(fault.kind)
    assert kinds == [None, "full"]


def read_group(faultline, client, creates):
    for fault in faultline.every_fault(kinds=["emptied"]):
        client.xgroup_create("orders", "shipping", mkstream=True)
        client.xgroup_create("audit", "readers", mkstream=True)
        with fault:
            try:
                client.xreadgroup("shipping", "me", {"orders": ">"})
            except ResponseError:
                if creates:
                    client.xgroup_create("orders", "shipping", mkstream=True)
                raise
        assert client.xpending("audit", "readers")["pending"] == 0


def test_fails_with_lost_group(faultline, client):
    read_group(faultline, client, creates=False)


def test_created_group(faultline, client):
    read_group(faultline, client, creates=True)


def test_fails_with_lost_function(faultline, client):
    for fault in faultline.every_fault(kinds=["emptied"]):
        client.function_load(LIBRARY)
        with fault:
            client.fcall("price", 0)


def test_fails_with_dead_listener(faultline, client):
    def listen(pubsub):
        with contextlib.suppress(RedisError):
            while True:
                pubsub.get_message(timeout=1)

    for fault in faultline.every_fault(kinds=["emptied"], timeout=0.5):
        pubsub = Redis(*faultline.addresses["n1"], retry=Retry(NoBackoff(), 0)).pubsub()
        pubsub.subscribe("news")
        threading.Thread(target=listen, args=[pubsub], daemon=True).start()
        while client.pubsub_numsub("news")[0][1] == 0:
            time.sleep(0.01)
        with fault:
            client.get("a")


def test_unchecked(faultline, client):
    for fault in faultline.every_fault(kinds=["full", "emptied"], recovery=False):
        with fault:
            client.set("a", 1)


def test_fails_without_fallback(faultline, client):
    for fault in faultline.every_fault(kinds=["full", "down", "emptied"], optional=True):
        client.set("price", 5)
        with fault:
            client.set("total", int(client.get("price")))


def test_fallback(faultline, client):
    for fault in faultline.every_fault(kinds=["full", "down", "emptied"], optional=True):
        client.set("price", 5)
        with fault, contextlib.suppress(RedisError):
            client.set("total", int(client.get("price") or 5))


def test_odd_message(faultline, client):
    for fault in faultline.every_fault(kinds=["down"]):
        with fault:
            try:
                client.get("a")
            except RedisError as error:
                raise RuntimeError("\0\x1b 연결 \udc80" + "x" * 100_000) from error


@pytest.mark.parametrize(
    ("options", "problem"),
    [
        ({"kinds": ["downAtStart"]}, "only simulate"),
        ({"within": 0}, "within must be a positive number"),
        ({"within": math.nan}, "within must be a positive number"),
    ],
)
def test_refused(faultline, options, problem):
    with pytest.raises(Exception, match=problem):
        faultline.every_fault(**options)
