"""A counter that is incremented twice if a reply is lost, and the entry that accepts this."""

from redis import Redis
from redis.backoff import NoBackoff
from redis.retry import Retry

KNOWN = {"fault": "replyLost", "at": "INCRBY a", "reason": "known"}


def connect(faultline):
    return Redis(*faultline.addresses["n1"], retry=Retry(NoBackoff(), 1))


def rounds(faultline, accept=(KNOWN,), keys="a"):
    """Yields each round after its block, with the highest counter. That is 2 after a fault."""
    client = connect(faultline)
    for fault in faultline.every_fault(kinds=["replyLost"], accept=accept):
        with fault:
            counts = [client.incr(key) for key in keys]
        yield fault, max(counts)
