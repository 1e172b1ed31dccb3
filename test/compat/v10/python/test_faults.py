"""Tests that use the fixture's faults at commands."""

import pytest
from redis import Redis


@pytest.mark.faultline("standalone")
def test_a_lost_reply_does_not_add_a_member_twice(faultline):
    client = Redis(*faultline.addresses["n1"])
    faultline.at_command("SADD orders", "replyLost")
    client.sadd("orders", "order-1")
    assert client.scard("orders") == 1


@pytest.mark.faultline("standalone")
def test_no_fault_adds_a_member_twice(faultline):
    client = Redis(*faultline.addresses["n1"])
    for fault in faultline.every_fault(kinds=["requestLost", "replyLost"]):
        with fault:
            client.sadd("orders", "order-1")
        if fault.error is None:
            assert client.scard("orders") == 1
