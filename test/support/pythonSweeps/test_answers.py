"""Tries each combination of what happens in a block, what it then raises, and whether the test reads `fault.error`.

The tables know whether each combination is an acceptable answer to a fault.
"""

import asyncio
import builtins
import contextlib
import json
import socket
import sqlite3
import unittest
from concurrent.futures import ThreadPoolExecutor

import pytest
import redis
import redis.asyncio
from pytest_faultline import Faultline, FaultlineError
from redis.backoff import NoBackoff
from redis.retry import Retry


class OutOfStock(KeyError):
    pass


def connect(address, retries=0):
    return redis.Redis(*address, retry=Retry(NoBackoff(), retries))


# Each event increments a key. It calls `end` if the reply is lost, which shows in an error or in the reply 2.


def retried(address, end):
    with connect(address, retries=1) as client:
        if client.incr("a") == 2:
            end()


def redirected(address, end):
    with connect(address, retries=1) as client:
        if client.incr("a") == 2:
            client.register_script("return 1")()
            end()


def refused(address, end):
    with connect(address, retries=1) as client:
        if client.incr("a") == 2:
            client.pipeline(transaction=False).lpush("a", 1).execute(raise_on_error=False)
            end()


def refused_in_transaction(address, end):
    with connect(address, retries=1) as client:
        if client.incr("a") == 2:
            client.pipeline().lpush("a", 1).execute(raise_on_error=False)
            end()


def handled(address, end):
    try:
        connect(address).incr("a")
    except redis.RedisError:
        end()


def forgotten(address, end):
    with contextlib.suppress(redis.RedisError):
        return connect(address).incr("a")
    end()


def threaded(address, end):
    with ThreadPoolExecutor() as pool:
        if pool.submit(lambda: connect(address).incr("a")).exception():
            end()


def awaited(address, end):
    async def work():
        async with redis.asyncio.Redis(host=address[0], port=address[1], retry=None) as client:
            with contextlib.suppress(redis.RedisError):
                return await client.incr("a")

    if asyncio.run(work()) is None:
        end()


def raw(address, end):
    with socket.create_connection(address) as connection:
        connection.sendall(b"INCR a\r\n")
        try:
            connection.recv(10)
        except OSError:
            end()


# Whether each event leaves something to answer.
EVENTS = {retried: False, redirected: False, refused: True, refused_in_transaction: True, handled: True}
EVENTS |= {forgotten: True, threaded: True, awaited: True, raw: True}


def throw(error):
    raise error


def wrapped(inner, how):
    try:
        inner()
    except BaseException as error:
        if how == "from":
            raise RuntimeError("the order failed") from error
        if how == "context":
            raise RuntimeError("the order failed") from None
        caught = error
    if not hasattr(builtins, "BaseExceptionGroup"):
        raise caught
    raise builtins.BaseExceptionGroup("tasks failed", [RuntimeError("another"), caught])


def sqlite(sql):
    with contextlib.closing(sqlite3.connect(":memory:")) as database:
        database.executescript(f"CREATE TABLE t (id UNIQUE); {sql}")


def driver_error(*arguments, **members):
    throw(type("ProgrammingError", (Exception,), members)(*arguments))


ANSWERS = {
    "duplicate key of SQLite": lambda: sqlite("INSERT INTO t VALUES (1), (1)"),
    "duplicate table of psycopg": lambda: driver_error(sqlstate="42P07"),
    "handled missing table": lambda: wrapped(lambda: sqlite("SELECT * FROM absent"), "context"),
    "own": lambda: throw(RuntimeError("taken twice")),
    "own timeout": lambda: throw(TimeoutError("the job never finished")),
    "own error of the client's class": lambda: throw(redis.ConnectionError("taken twice")),
    "own subclass": lambda: throw(OutOfStock()),
    "handled KeyError": lambda: wrapped(lambda: {}["absent"], "context"),
    "group": lambda: wrapped(lambda: throw(ValueError()), "group"),
}
FAILURES = {
    "assertion": lambda: throw(AssertionError()),
    "assertion from": lambda: wrapped(lambda: throw(AssertionError()), "from"),
    "assertion context": lambda: wrapped(lambda: throw(AssertionError()), "context"),
    "assertion group from": lambda: wrapped(lambda: wrapped(lambda: throw(AssertionError()), "group"), "from"),
    "outcome context": lambda: wrapped(lambda: pytest.fail("mine"), "context"),
    "Faultline": lambda: throw(FaultlineError("no failover")),
    "Faultline from": lambda: wrapped(lambda: throw(FaultlineError("no failover")), "from"),
    "TypeError": lambda: json.loads(None),
    "TypeError from": lambda: wrapped(lambda: len(None), "from"),
    "AttributeError": lambda: None.decode(),
    "KeyError group": lambda: wrapped(lambda: {}["absent"], "group"),
    "IndexError": lambda: [].pop(),
    "NameError": lambda: eval("absent"),
    "missing module": lambda: __import__("absent"),
    "missing name from": lambda: wrapped(lambda: exec("from json import absent"), "from"),
    "missing module of a client": lambda: exec("import absent", {"__name__": "redis"}),
    "syntax error of SQLite": lambda: sqlite("SELEC 1"),
    "missing table of SQLite from": lambda: wrapped(lambda: sqlite("SELECT * FROM absent"), "from"),
    "syntax error of psycopg": lambda: driver_error(sqlstate="42601"),
    "missing column of psycopg2": lambda: driver_error(pgcode="42703"),
    "missing table of pg8000": lambda: driver_error({"C": "42P01"}),
    "syntax error of MySQL": lambda: driver_error(1064, "You have an error in your SQL syntax"),
}
ENDINGS = ANSWERS | FAILURES


def passes(faultline, block, after):
    """Sweeps with a deployment object that the plugin does not know, so that it does not judge this test."""
    own = Faultline(faultline.env["FAULTLINE_URL"], reset=False)
    address, kinds = own.addresses["n1"], []
    try:
        for fault in own.every_fault(kinds=["replyLost"]):
            with fault, contextlib.ExitStack() as stack:
                # A client that has reconnected is not waited for.
                stack.callback(connect(address).ping)
                kinds.append(fault.kind)
                block(address, fault)
            after(fault)
    except BaseException:
        return False
    finally:
        assert kinds == [None, "replyLost"]
    return True


CASES = [
    *((event, ending, False) for event in EVENTS for ending in ("own", "TypeError")),
    *((retried, ending, reads) for ending in ANSWERS for reads in (False, True)),
    *((handled, ending, False) for ending in ANSWERS),
    *((handled, ending, True) for ending in FAILURES),
]


@pytest.mark.parametrize(("event", "ending", "reads"), dict.fromkeys(CASES))
def test_answer(faultline_session, event, ending, reads):
    ended = []

    def end():
        ended.append(True)
        ENDINGS[ending]()

    result = passes(faultline_session, lambda address, _: event(address, end), lambda fault: reads and fault.error)
    assert (result, ended) == (ending in ANSWERS and (EVENTS[event] or reads), [True])


def test_the_error_of_a_client_is_an_answer(faultline_session):
    init = redis.RedisError.__init__
    assert passes(faultline_session, lambda address, _: connect(address).incr("a"), lambda _: None)
    assert redis.RedisError.__init__ is init


def test_a_timeout_of_a_socket_is_an_answer(faultline_session):
    def wait():
        with socket.create_connection(faultline_session.addresses["n1"], timeout=0.01) as silent:
            silent.recv(1)

    assert passes(faultline_session, lambda address, _: retried(address, wait), lambda _: None)


@pytest.mark.parametrize("error", [KeyboardInterrupt(), unittest.SkipTest()])
def test_an_interruption_is_not_suppressed(faultline_session, error):
    assert not passes(faultline_session, lambda address, _: handled(address, lambda: throw(error)), lambda f: f.error)


def test_reading_the_error_inside_the_block_does_not_count(faultline_session):
    def block(address, fault):
        retried(address, lambda: fault.error or ANSWERS["own"]())

    assert not passes(faultline_session, block, lambda _: None)


@pytest.mark.parametrize("reads", [False, True])
def test_a_type_error_inside_a_client_is_only_unrecognised(faultline_session, reads):
    def block(address, _):
        retried(address, lambda: connect(address).execute_command())

    assert passes(faultline_session, block, lambda fault: reads and fault.error) == reads
