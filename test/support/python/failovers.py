"""Ten failover tests, which `test/tools/bench/pytest.ts` times with the plugin and on real processes."""

import time

import pytest
from redis import RedisError, Sentinel


@pytest.mark.faultline("sentinel")
@pytest.mark.parametrize("number", range(10))
def test_writes_resume(faultline, number):
    client = Sentinel(faultline.sentinels, socket_timeout=1).master_for(faultline.sentinel_name)
    client.set("before", number)
    client.wait(2, 2000)
    faultline.kill()
    deadline = time.monotonic() + 60
    while time.monotonic() < deadline:
        try:
            client.set("after", number)
            break
        except RedisError:
            time.sleep(0.05)
    assert client.mget("before", "after") == [str(number).encode()] * 2
