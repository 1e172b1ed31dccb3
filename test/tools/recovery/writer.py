"""Sets each key that it reads from standard input with redis-py, and prints `ok` or the error."""

import os
import sys

from redis import ReadOnlyError, Redis, RedisCluster, Sentinel
from redis.cluster import ClusterNode

settings = {"socket_timeout": 1, "socket_connect_timeout": 1} if sys.argv[1] == "recommended" else {}
listed = os.environ.get("REDIS_NODES") or os.environ.get("REDIS_SENTINELS", "")
addresses = [(host, int(port)) for host, port in (address.split(":") for address in listed.split(",") if address)]
if "REDIS_NODES" in os.environ:
    client = RedisCluster(startup_nodes=[ClusterNode(*address) for address in addresses], **settings)
elif "REDIS_SENTINELS" in os.environ:
    client = Sentinel(addresses, **settings).master_for(os.environ["REDIS_SENTINEL_NAME"])
else:
    retried = {"retry_on_error": [ReadOnlyError]} if settings else {}
    client = Redis(os.environ["REDIS_HOST"], int(os.environ["REDIS_PORT"]), **settings, **retried)

for key in sys.stdin:
    try:
        client.set(key.strip(), "1")
        print("ok", flush=True)
    except Exception as error:
        print(repr(error), flush=True)
