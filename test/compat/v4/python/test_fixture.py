"""Every member of the pytest fixture, as a user calls it."""

import pytest
from pytest_faultline import Faultline, FaultlineError
from redis import Redis, Sentinel


def test_a_restart_loses_what_was_not_saved(faultline: Faultline):
    Redis.from_url(faultline.url).set("a", 1)
    faultline.kill("primary", seconds=0.1)
    faultline.skip(5)
    faultline.wait("healthy", timeout=30)
    outcome = faultline.outcome()
    assert (outcome.acknowledged_writes, outcome.lost_writes) == (1, 1)
    assert outcome.summary
    assert outcome.report["ledger"]
    assert outcome.downtime is None or outcome.downtime >= 0
    with pytest.raises(FaultlineError):
        faultline.inject("no-such-fault", "primary")


@pytest.mark.faultline("sentinel", "--as", "valkey-8")
def test_a_partition_ends_in_a_failover(faultline):
    sentinels = Sentinel(faultline.sentinels, socket_timeout=5)
    assert sentinels.discover_master(faultline.sentinel_name) == faultline.addresses["n1"]
    faultline.partition(["primary"])
    faultline.skip(15)
    faultline.wait("failover")
    assert sentinels.discover_master(faultline.sentinel_name) != faultline.addresses["n1"]
    faultline.heal()
    faultline.inject("pause", "s1", seconds=1)
    assert faultline.state()["servers"]
    assert faultline.env["REDIS_SENTINEL_NAME"] == faultline.sentinel_name


@pytest.mark.faultline("cluster")
def test_a_cluster_has_nodes(faultline):
    host, port = faultline.nodes[0]
    assert Redis(host, port).execute_command("CLUSTER INFO")["cluster_state"] == "ok"
