"""Run with pytest, after installing requirements.txt and the plugin pytest-faultline."""

import time

import pytest
from pytest_faultline import Faultline
from redis import ConnectionError, Sentinel, TimeoutError


@pytest.mark.faultline("sentinel")
def test_writes_recover_after_the_primary_is_killed(faultline: Faultline) -> None:
    sentinel = Sentinel(faultline.sentinels, socket_timeout=1, socket_connect_timeout=1)
    client = sentinel.master_for(faultline.sentinel_name)
    client.set("before", "kept")
    assert client.wait(2, 900) == 2  # Replication is asynchronous: without WAIT, the write may be lost.

    faultline.kill("primary")

    deadline = time.monotonic() + 20
    while True:
        try:
            client.set("after", "written")
            break
        except ConnectionError, TimeoutError:
            assert time.monotonic() < deadline, "writes did not recover within 20 s"
            time.sleep(0.1)
    assert client.get("before") == b"kept"
