"""The members of the pytest fixture that v4 does not have."""

from pytest_faultline import Faultline
from redis import Redis


def test_a_function_works_again_after_a_restart(faultline: Faultline):
    client = Redis.from_url(faultline.url, socket_timeout=1)
    client.incr("orders")
    faultline.keep_calling(lambda: client.incr("orders"), interval=0.1, timeout=30, name="orders")
    faultline.kill("primary", seconds=1)
    faultline.wait("healthy", timeout=30)
    faultline.outcome().require("rto<=30s")
