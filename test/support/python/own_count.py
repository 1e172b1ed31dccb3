"""Queues ten jobs with Celery or RQ, runs them with the library's own worker, and prints its own count.

The first argument is the library, and the second what happens: `retry`, `resend`, `restart` or `rollback`.
"""

import json
import os
import sys
import time
from collections import Counter
from urllib.request import Request, urlopen

from redis import Redis

LIBRARY, EVENT = sys.argv[1:]
URL = os.environ["REDIS_URL"]
runs = Counter()


def post(path, **body):
    headers = {"Content-Type": "application/json"}
    urlopen(Request(os.environ["FAULTLINE_URL"] + path, json.dumps(body).encode(), headers)).close()


def restart():
    post("/inject", do="kill", target="n1", forMs=100)
    post("/wait", event="healthy")


def work(number):
    runs[number] += 1
    if EVENT == "retry" and number == 3 and runs[number] == 1:
        raise RuntimeError("the first attempt fails")


def with_celery():
    from celery import Celery
    from celery.contrib.testing.worker import start_worker

    app = Celery(broker=URL)
    app.conf.broker_transport_options = {"socket_timeout": 1}
    task = app.task(name="work", autoretry_for=(RuntimeError,), default_retry_delay=0, ignore_result=True)(work)

    def drain():
        with start_worker(app, perform_ping_check=False, loglevel="CRITICAL"):
            while Redis.from_url(URL).llen("celery") > 0:
                time.sleep(0.1)
            time.sleep(2)

    return task.delay, drain


def with_rq():
    from rq import Queue, Retry, SimpleWorker

    queue = Queue(connection=Redis.from_url(URL))
    return (
        lambda number: queue.enqueue("__main__.work", number, retry=Retry(1)),
        lambda: SimpleWorker([queue], connection=queue.connection).work(burst=True, logging_level="CRITICAL"),
    )


enqueue, drain = with_celery() if LIBRARY == "celery" else with_rq()
for number in range(10):
    if number == 5 and EVENT == "resend":
        post("/inject", do="pause", target="n1", forMs=1500)
    if number == 4 and EVENT == "restart":
        restart()
    enqueue(number)
if EVENT == "rollback":
    Redis.from_url(URL).save()
    drain()
    restart()
drain()
repeated = sum(runs.values()) - len(runs)
retried = repeated if EVENT == "retry" else 0
count = {"added": 10, "run": sum(runs.values()), "runTwice": repeated - retried, "lost": 10 - len(runs)}
print("count:", json.dumps({**count, **({"retried": retried} if retried else {})}), file=sys.stderr)
