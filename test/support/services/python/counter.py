"""Counts each request with redis-py."""

import contextlib
import os
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import redis
from redis.backoff import NoBackoff  # noqa: F401
from redis.retry import Retry  # noqa: F401

host, port = os.environ["REDIS_HOST"], int(os.environ["REDIS_PORT"])
subscriber = sys.argv[1]

# BEGIN client
client = redis.Redis(host, port)
# END client


def subscribe():
    while True:
        with contextlib.suppress(redis.RedisError), client.pubsub() as news:
            news.subscribe("news")
            while news.get_message(timeout=5) or subscriber == "waits":
                pass
        time.sleep(0.1)


class Counter(BaseHTTPRequestHandler):
    def do_GET(self):
        try:
            client.incr("visits")
        except redis.RedisError as error:
            if isinstance(error, redis.ReadOnlyError):
                client.connection_pool.disconnect()
            self.send_error(503, explain=str(error))
        else:
            self.send_response(204)
            self.end_headers()


if subscriber != "none":
    threading.Thread(target=subscribe, daemon=True).start()
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Counter).serve_forever()
