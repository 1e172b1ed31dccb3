"""Tests of `every_fault` and `at_command`. test/realtime/pytestSweeps.test.ts has the result that each must have."""

import contextlib
import json

import pytest
from redis import ConnectionError, Redis, Sentinel
from redis.backoff import NoBackoff
from redis.retry import Retry

LOST = ["requestLost", "replyLost"]


def connect(faultline, retries=1):
    return Redis(*faultline.addresses["n1"], retry=Retry(NoBackoff(), retries))


def primary(faultline):
    return Sentinel(faultline.sentinels).master_for(faultline.sentinel_name, retry=Retry(NoBackoff(), 1))


@pytest.fixture
def client(faultline):
    return connect(faultline)


def test_idempotent(faultline):
    client, kinds = Redis(*faultline.addresses["n1"], socket_timeout=1, retry=Retry(NoBackoff(), 0)), []
    for fault in faultline.every_fault(lengths=[0.05]):
        assert client.dbsize() == 0
        with fault:
            client.sadd("orders", 1)
        assert client.scard("orders") == 1 or fault.error is not None
        kinds.append(fault.kind)
    assert kinds[:5] == [None, *LOST, "delayed", "full"]
    assert kinds[5:] == ["restarted", "restarted", "resetTwice", "down", "frozen", "emptied"]


def test_errors_are_kept(faultline):
    client, seen = connect(faultline, retries=0), []
    for fault in faultline.every_fault(kinds=LOST):
        with fault:
            try:
                client.incr("a")
            finally:
                client.ping()  # A client that has reconnected is not waited for.
        seen.append((type(fault.error), client.get("a")))
    assert seen == [(type(None), b"1"), (ConnectionError, None), (ConnectionError, b"1")]


@pytest.mark.parametrize("repeats", [2, None])
def test_repeats(faultline, client, repeats):
    for fault in faultline.every_fault(kinds=["requestLost"], repeats=repeats):
        with fault:
            for number in range(4):
                client.set(f"item:{number}", 1)


def test_retried(faultline, client):
    for fault in faultline.every_fault(kinds=[*LOST, "full"]):
        client.set("stock", 5)
        with fault:
            client.decr("stock")
        if fault.error is None:
            assert client.get("stock") == b"4"


def test_repeated(faultline, client):
    client.set("stock", 5)
    faultline.at_command("DECRBY stock", "replyLost")
    assert client.decr("stock") == 3


def test_assertion_in_block(faultline, client):
    for fault in faultline.every_fault(kinds=["replyLost"]):
        with fault:
            client.set("lock:1", 1)
            assert client.set("lock:2", 1, nx=True)


def test_outcome_in_block(faultline, client):
    for fault in faultline.every_fault(kinds=["delayed"], lengths=[0.05]):
        with fault:
            client.incr("a")
            if fault.kind:
                pytest.fail("my own verdict")


@pytest.mark.faultline("sentinel")
def test_lost_write(faultline):
    for fault in faultline.every_fault(kinds=["primaryLost"]):
        with fault:
            primary(faultline).set("order", "paid")
        assert primary(faultline).get("order") == b"paid"


@pytest.mark.faultline("sentinel")
@pytest.mark.parametrize("is_guarded", [True, False])
def test_unreplaced(faultline, is_guarded):
    for fault in faultline.every_fault(kinds=["primaryLost", "requestLost"]):
        client = primary(faultline)
        client.ping()
        faultline.kill("s2")
        faultline.kill("s3")
        with fault:
            client.set("a", 1)
            if fault.kind != "primaryLost":
                client.get("a")
            client.close()
        if fault.error is None or not is_guarded:
            assert client.get("a") == b"1"


def test_error_without_fault(faultline, client):
    for fault in faultline.every_fault():
        with fault:
            client.incr("a")
            raise ValueError("a plain bug")


def test_nothing_to_answer(faultline, client):
    for fault in faultline.every_fault(kinds=["replyLost"]):
        with fault:
            if client.incr("a") > 1:
                raise RuntimeError("taken twice")


def test_type_error(faultline, client):
    for fault in faultline.every_fault(kinds=["replyLost"]):
        client.rpush("jobs", '{"id": 1}')
        with fault:
            json.loads(client.lpop("jobs"))["id"]


def test_wrapped_assertion(faultline, client):
    for fault in faultline.every_fault(kinds=["replyLost"]):
        client.set("stock", 5)
        with fault:
            try:
                assert client.decr("stock") == 4
            except Exception as error:
                raise RuntimeError("the order failed") from error


def test_swallowed(faultline, client):
    for fault in faultline.every_fault():
        with contextlib.suppress(ValueError), fault:
            client.incr("a")
            raise ValueError


def test_never_entered(faultline, client):
    for _ in faultline.every_fault():
        client.incr("a")


def test_entered_twice(faultline, client):
    for fault in faultline.every_fault():
        for _ in range(2):
            with fault:
                client.incr("a")


def test_left_early(faultline, client):
    for fault in faultline.every_fault():
        with fault:
            client.incr("a")
        break


def test_never_iterated(faultline_session):
    faultline_session.every_fault()


def test_nested(faultline):
    for _ in faultline.every_fault():
        faultline.every_fault()


def test_no_command(faultline, client):
    for fault in faultline.every_fault():
        with fault:
            client.ping()


def test_missed_command(faultline, client):
    for fault in faultline.every_fault():
        with fault:
            client.incr("b" if fault.kind else "a")


def test_hidden_by_accepted(faultline, client):
    for fault in faultline.every_fault(kinds=["restarted"], accept=[{"fault": "restarted", "reason": "known"}]):
        sha = client.script_load("return 1")
        with fault:
            client.evalsha(sha, 0)
        assert fault.error is None


def test_outage_at(faultline):
    faultline.every_fault(accept=[{"fault": "silent", "at": "GET a", "reason": "known"}])


@pytest.mark.faultline("sentinel")
def test_unreplaced_silence(faultline):
    for fault in faultline.every_fault(kinds=["silent"]):
        client = primary(faultline)
        client.ping()
        faultline.inject("command", "n2", argv=["CONFIG", "SET", "replica-priority", "0"])
        faultline.inject("command", "n3", argv=["CONFIG", "SET", "replica-priority", "0"])
        with fault:
            client.set("a", 1)


@pytest.mark.faultline("managed")
def test_idle_pool(faultline):
    client = Redis.from_url(faultline.url)
    for fault in faultline.every_fault(kinds=["demoted", "silent"], timeout=1):
        with fault:
            client.sadd("visitors", "ada")


@pytest.mark.faultline("managed")
@pytest.mark.parametrize("is_kept", [False, True])
def test_new_client(faultline, is_kept):
    """A client of an earlier round does not make the outage count."""
    clients = []
    for fault in faultline.every_fault(kinds=["demoted", "silent"]):
        client = Redis.from_url(faultline.url)
        clients += [client] if is_kept else []
        with fault:
            client.sadd("visitors", "ada")
        assert fault.error is None


@pytest.mark.asyncio
async def test_blocked_loop(faultline, client):
    for fault in faultline.every_fault(kinds=["resetTwice"]):
        pubsub = client.pubsub()
        pubsub.subscribe("news")
        with fault:
            client.set("a", 1)


def test_unknown_kind(faultline, client):
    for fault in faultline.every_fault(kinds=["killed"]):
        with fault:
            client.incr("a")


def test_unfired(faultline, client):
    faultline.at_command("GET a", "delayed", nth=2, seconds=0.05, client="outside")
    client.get("a")
    faultline.heal()


def test_unfired_before_reset(faultline, client):
    faultline.at_command("GET a", "replyLost")
    for fault in faultline.every_fault():
        with fault:
            client.get("a")
