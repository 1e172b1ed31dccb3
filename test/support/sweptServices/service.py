"""An HTTP service on redis-py that behaves as its plan specifies. `service.mjs` is the same for Node.js.

python service.py PLAN [set-up]
"""

import json
import os
import sys
import threading
import time
import traceback
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from redis import Redis, RedisError, ResponseError, Sentinel
from redis.backoff import NoBackoff
from redis.exceptions import NoScriptError
from redis.retry import Retry

PLAN = json.loads(sys.argv[1])
TIMEOUT_S = 2
PAUSE_S = 0.2


def connect(has_timeout=True, resends=False):
    timeout = TIMEOUT_S if has_timeout else None
    options = {"socket_timeout": timeout, "socket_connect_timeout": timeout, "retry": Retry(NoBackoff(), int(resends))}
    if "REDIS_SENTINELS" not in os.environ:
        return Redis.from_url(os.environ["REDIS_URL"], **options)
    places = [place.split(":") for place in os.environ["REDIS_SENTINELS"].split(",")]
    sentinel = Sentinel([(host, int(port)) for host, port in places], **options)
    return sentinel.master_for(os.environ["REDIS_SENTINEL_NAME"], **options)


def crash():
    traceback.print_exc()
    os._exit(1)


def heartbeat(client, key):
    while True:
        client.incr(key)
        time.sleep(2 * PAUSE_S)


def subscriber(client, key):
    with client.pubsub() as pubsub:
        pubsub.subscribe(key)
        while pubsub.get_message(timeout=TIMEOUT_S):
            while pubsub.get_message(timeout=PAUSE_S):
                pass
            pubsub.ping()
    raise RedisError("no reply to PING")


def consumer(client, key):
    while True:
        if client.blpop(key, 0.5):
            client.incr(f"{key}:done")


def poller(client, key):
    while True:
        if client.lpop(key):
            client.incr(f"{key}:done")
        time.sleep(PAUSE_S)


def group(client, key):
    while True:
        client.xreadgroup("workers", "w", {key: ">"}, block=500)


def create_group(client, key):
    try:
        client.xgroup_create(key, "workers", mkstream=True)
    except ResponseError as error:
        if "BUSYGROUP" not in str(error):
            raise


LOOPS = {loop.__name__: loop for loop in (heartbeat, subscriber, consumer, poller, group)}


def work(kind, key, on_error):
    has_group = False
    while True:
        try:
            with connect() as client:
                if kind == "group" and not (has_group and on_error == "reconnect"):
                    create_group(client, key)
                has_group = True
                LOOPS[kind](client, key)
        except RedisError as error:
            print(f"{kind}: {error}", file=sys.stderr)
            if on_error == "crash":
                crash()
            if on_error == "stop":
                return
        time.sleep(PAUSE_S)


class Service:
    def __init__(self):
        self.client = connect(PLAN["hasTimeout"], PLAN["resends"])
        self.hashes = {}
        self.is_disabled = False

    def eval_sha(self, words, reloads):
        _, script, *rest = words
        if script not in self.hashes:
            self.hashes[script] = self.client.script_load(script)
        try:
            self.client.evalsha(self.hashes[script], *rest)
        except NoScriptError:
            if not reloads:
                raise
            self.client.eval(script, *rest)

    def send(self, via, commands):
        if via in ("pipeline", "multi"):
            queue = self.client.pipeline(transaction=via == "multi")
            for words in commands:
                queue.execute_command(*words)
            queue.execute()
            return
        for words in commands:
            if via == "plain":
                self.client.execute_command(*words)
            else:
                self.eval_sha(words, reloads=via == "sha")

    def leave_replica(self, error):
        if PLAN["leavesReplica"] and "read only" in str(error):
            self.client.connection_pool.disconnect()

    def run_step(self, step, request_id):
        """Returns whether the next step follows."""
        commands = [[word.replace("<id>", request_id) for word in words] for words in step["commands"]]
        while True:
            try:
                self.send(step["via"], commands)
                return True
            except RedisError as error:
                self.leave_replica(error)
                if step["onError"] == "crash":
                    crash()
                if step["onError"] == "fail":
                    raise
                self.is_disabled |= step["onError"] == "disable"
                if step["onError"] != "retry":
                    return False
            time.sleep(PAUSE_S)

    def handle(self, request_id):
        if self.is_disabled:
            return 200
        if PLAN["needs"] and self.client.get(PLAN["needs"]) is None:
            return 404
        if PLAN["lock"] and not self.client.set(PLAN["lock"], request_id, nx=True, px=1500):
            return 409
        try:
            all(self.run_step(step, request_id) for step in PLAN["steps"])
        finally:
            if PLAN["lock"]:
                self.client.delete(PLAN["lock"])
        return 200


def serve():
    service = Service()

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            request_id = str(uuid.uuid4())
            try:
                status = service.handle(request_id)
            except RedisError as error:
                print(f"request: {error}", file=sys.stderr)
                service.leave_replica(error)
                status = 503
            self.send_response(status)
            self.end_headers()
            self.wfile.write(request_id.encode())

    if PLAN["probesAtStart"]:
        try:
            service.client.ping()
        except RedisError:
            service.is_disabled = True
    for worker in PLAN["workers"]:
        threading.Thread(target=work, args=(worker["kind"], worker["key"], worker["onError"]), daemon=True).start()
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()


if sys.argv[2:] == ["set-up"]:
    connect().set(PLAN["needs"], 4)
else:
    serve()
