/**
 * The types of a scenario file's workload.
 * Generated from the scenario schema by `FAULTLINE_GOLDEN=write npx vitest run test/golden`.
 */

/** The clients that send requests, and the availability probes that measure downtime (default: three clients and one probe per zone; in a cluster, four clients and one probe per zone and slot range). */
export interface WorkloadInput {
  /** The clients that send requests (default: two `setAdd` clients and one `register` client; in a cluster, two of each). */
  readonly clients?: readonly Client[];
  /** The availability probes, which write and read to measure downtime (default: one per zone; in a cluster, one per zone and slot range). */
  readonly probes?: readonly Probe[];
}

/** A client that sends requests to the servers. */
interface Client {
  /** The client's name. */
  readonly name: string;
  /** The availability zone that the client runs in (default: the zone of the first machine). */
  readonly zone?: string;
  /** The kind of workload that the client runs. */
  readonly kind?: 'setAdd' | 'register' | 'reader' | 'sharedRegister' | 'queue' | 'counter' | 'lock' | 'multiKey' | 'commands';
  /** The client's request rate; if `loop` is `closed`, this is the maximum rate, and `thinkMs` overrides it. */
  readonly operationsPerSecond?: number;
  /** The `host:port` of the server to connect to; the hostname is resolved again for each connection. */
  readonly server?: string;
  /** The settings for connecting through Sentinel: before each connection, the client asks the sentinels for the primary, and then verifies that server's role. */
  readonly sentinel?: Sentinel;
  /** The settings for a deliberately faulty Sentinel client, which asks the sentinels for the primary only at startup and keeps that address forever. */
  readonly sentinelOnce?: SentinelOnce;
  /** The settings for connecting to a Redis Cluster: the client fetches the slot map from any node and follows redirections. */
  readonly cluster?: ClusterNodes;
  /** The AUTH password of the data nodes. */
  readonly password?: string;
  /** How long the client waits for a reply before it abandons the operation and closes the connection; 0 waits forever, and so does a client with `like`. */
  readonly timeoutMs?: number;
  /** The WAIT command that the client sends after each write, on the same connection (default: no WAIT). */
  readonly wait?: Wait;
  /** The size that the client pads its values to (default: no padding). */
  readonly valueBytes?: number;
  /** How many keys the client uses (default: 1; 4 for a `register` client; 2 for each key placeholder of a `commands` client). */
  readonly keys?: number;
  /** A hash tag for all of the client's keys, which puts them in one cluster slot. */
  readonly hashTag?: string;
  /** Whether the client sends at its request rate regardless of replies (`open`), or waits for each reply before the next operation (`closed`) (default: `open`). */
  readonly loop?: 'open' | 'closed';
  /** How long the client waits between a reply and its next operation; requires `loop` to be `closed` (default: derived from `operationsPerSecond`). */
  readonly thinkMs?: number;
  /** The commands from which a `commands` client picks at random, such as `HSET <hash> <member> <value>`. ` ; ` joins commands that are sent together. `<value>` becomes a unique value. `<member>`, `<number>`, `<ms>` and `<seconds>` become random values. `<a|b>` becomes either `a` or `b`. `<bytes:N>` becomes a value of N bytes. `<numbers:N>` becomes the arguments 1 to N. `<at-ms>` and `<at-seconds>` become a Unix time. `<reply:XADD>` becomes a recent reply to XADD. `<lua-library>` becomes the code of a function library named `lib`. Any other `<name>` becomes a key. */
  readonly commands?: readonly string[];
  /** The number of operations after which a `commands` client switches to new keys, so that later writes do not hide wrong data (default: never). */
  readonly newKeysAfter?: number;
  /** Whether a `commands` client wraps some commands in a transaction with INFO, to record which commands change data. */
  readonly countsChanges?: boolean;
  /** Whether a `queue` client is a producer or a consumer, and how it takes elements (default: a producer). */
  readonly queue?: Queue;
  /** The lease and the holding time of a `lock` client's locks (default: a 5 s lease, held for 2 s). */
  readonly lock?: Lock;
  /** The `host:port` of each server that a `reader` client queries in turn, instead of `server`. */
  readonly servers?: readonly string[];
  /** Whether a `reader` client that connects through `sentinel` reads from the primary or from the replicas (default: `primary`). */
  readonly readsFrom?: 'primary' | 'replicas';
  /** When the client starts, measured from the start of the run (default: immediately). */
  readonly fromMs?: number;
  /** When the client stops, measured from the start of the run (default: at the end). */
  readonly untilMs?: number;
  /** The client library whose default behaviour the client imitates; the client then waits indefinitely for replies, and retries commands that got no reply when it reconnects. */
  readonly like?: 'ioredis' | 'node-redis';
  /** The expiry (PX) of each key that a `register` client writes (default: no expiry). */
  readonly ttlMs?: number;
  /** Changes to the client's `operationsPerSecond` during the run, such as bursts and ramps, in chronological order. */
  readonly rates?: readonly Rate[];
}

/** The settings for connecting through Sentinel: before each connection, the client asks the sentinels for the primary, and then verifies that server's role. */
interface Sentinel {
  /** The name under which the sentinels monitor the primary. */
  readonly name: string;
  /** The `host:port` of each sentinel, in the order in which the client first queries them. */
  readonly sentinels: readonly string[];
  /** The password of the sentinels. */
  readonly password?: string;
  /** Whether the client also subscribes to one sentinel, and reconnects as soon as that sentinel announces a new primary. */
  readonly listens?: boolean;
}

/** The settings for a deliberately faulty Sentinel client, which asks the sentinels for the primary only at startup and keeps that address forever. */
interface SentinelOnce {
  /** The name under which the sentinels monitor the primary. */
  readonly name: string;
  /** The `host:port` of each sentinel, in the order in which the client first queries them. */
  readonly sentinels: readonly string[];
  /** The password of the sentinels. */
  readonly password?: string;
}

/** The settings for connecting to a Redis Cluster: the client fetches the slot map from any node and follows redirections. */
interface ClusterNodes {
  /** The `host:port` of each cluster node that the client knows at startup; the client discovers the other nodes from these. */
  readonly nodes: readonly string[];
}

/** The WAIT command that the client sends after each write, on the same connection (default: no WAIT). */
interface Wait {
  /** How many replicas must acknowledge the write. */
  readonly replicas: number;
  /** How long WAIT waits for the replicas to acknowledge the write; 0 waits forever. */
  readonly timeoutMs: number;
  /** Whether the client sends WAITAOF instead of WAIT, to wait until the primary and the replicas have fsynced the write to their AOFs (Redis 7.2 and later). */
  readonly onDisk?: boolean;
}

/** Whether a `queue` client is a producer or a consumer, and how it takes elements (default: a producer). */
interface Queue {
  /** Whether the client pushes elements to the queue or consumes them. */
  readonly side: 'producer' | 'consumer';
  /** The command with which a consumer takes elements from the queue (default: `LPOP`). */
  readonly takesBy?: 'LPOP' | 'BLPOP' | 'LMOVE';
}

/** The lease and the holding time of a `lock` client's locks (default: a 5 s lease, held for 2 s). */
interface Lock {
  /** The expiry (PX) of the lock key. */
  readonly leaseMs: number;
  /** How long the client holds the lock before releasing it. */
  readonly holdMs: number;
}

/** A change in a client's request rate. */
interface Rate {
  /** When the request rate starts to change, measured from the start of the run. */
  readonly atMs: number;
  /** The client's request rate after the change. */
  readonly operationsPerSecond: number;
  /** The duration of a linear ramp to the new rate (default: immediate). */
  readonly overMs?: number;
}

/** An availability probe: a client that writes and reads every 100 ms to measure the downtime in its zone. */
interface Probe {
  /** The availability probe's name. */
  readonly name: string;
  /** The zone in which the availability probe runs and measures downtime (default: the zone of the first machine). */
  readonly zone?: string;
  /** The `host:port` of the server to connect to; the hostname is resolved again for each connection. */
  readonly server?: string;
  /** The settings for connecting through Sentinel: before each connection, the client asks the sentinels for the primary, and then verifies that server's role. */
  readonly sentinel?: Sentinel;
  /** The settings for a deliberately faulty Sentinel client, which asks the sentinels for the primary only at startup and keeps that address forever. */
  readonly sentinelOnce?: SentinelOnce;
  /** The settings for connecting to a Redis Cluster: the client fetches the slot map from any node and follows redirections. */
  readonly cluster?: ClusterNodes;
  /** The AUTH password of the data nodes. */
  readonly password?: string;
  /** The key that the availability probe writes and reads; in a cluster, the probe measures the slot range that contains this key (default: `probe:` and the probe's name). */
  readonly key?: string;
  /** Whether the availability probe writes with `SET … XX`, which creates no key; the probe then cannot notice writes that are acknowledged and later discarded. */
  readonly leavesNoKey?: boolean;
}
