"""Run with: pip install -r requirements.txt && npx --no -- faultline up sentinel -- pytest"""
import json
import os
import time
from urllib.request import Request, urlopen

from redis import ConnectionError, Sentinel, TimeoutError


def inject(**step):
    url = os.environ["FAULTLINE_URL"] + "/inject"
    urlopen(Request(url, json.dumps(step).encode(), {"Content-Type": "application/json"})).close()


def test_writes_recover_after_the_primary_is_killed():
    sentinels = [address.split(":") for address in os.environ["REDIS_SENTINELS"].split(",")]
    sentinel = Sentinel([(host, int(port)) for host, port in sentinels], socket_timeout=1, socket_connect_timeout=1)
    client = sentinel.master_for(os.environ["REDIS_SENTINEL_NAME"])
    client.set("before", "kept")
    assert client.wait(2, 900) == 2  # Replication is asynchronous: without WAIT, the write may be lost.

    inject(do="kill", target="primary")

    deadline = time.monotonic() + 20
    while True:
        try:
            client.set("after", "written")
            break
        except (ConnectionError, TimeoutError):
            assert time.monotonic() < deadline, "writes did not recover within 20 s"
            time.sleep(0.1)
    assert client.get("before") == b"kept"
