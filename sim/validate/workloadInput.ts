/**
 * The types of a scenario file's workload.
 * Generated from the scenario schema by `FAULTLINE_GOLDEN=write npx vitest run test/golden`.
 */

/** The clients and probes (default: three clients, and one probe per zone). */
export interface WorkloadInput {
  /** The clients (default: two that add to sets and one that writes registers). */
  readonly clients?: readonly Client[];
  /** The availability probes (default: one per zone, and in a cluster one per zone and slot range). */
  readonly probes?: readonly Probe[];
}

/** A client that sends requests to the servers. */
interface Client {
  /** Its name. */
  readonly name: string;
  /** Its zone (default: the zone of the first machine). */
  readonly zone?: string;
  /** What it does. */
  readonly kind?: 'setAdd' | 'register' | 'reader' | 'sharedRegister' | 'queue' | 'counter' | 'lock' | 'multiKey' | 'commands';
  /** The request rate; in a closed loop, the maximum rate. */
  readonly operationsPerSecond?: number;
  /** The server to connect to; its name is resolved on each connection. */
  readonly server?: string;
  /** Asks the sentinels for the primary before each connection, and verifies its role. */
  readonly sentinel?: Sentinel;
  /** A deliberate client bug: asks the sentinels once at startup and keeps that address forever. */
  readonly sentinelOnce?: SentinelOnce;
  /** Fetches the slot map from any node and follows redirections. */
  readonly cluster?: ClusterNodes;
  /** The AUTH password of the data nodes. */
  readonly password?: string;
  /** The timeout after which it abandons an operation and closes the connection; 0 disables it. */
  readonly timeoutMs?: number;
  /** Sends WAIT after each write, on the same connection. */
  readonly wait?: Wait;
  /** The size that values are padded to. */
  readonly valueBytes?: number;
  /** How many keys it cycles through (default: one, or four for registers). */
  readonly keys?: number;
  /** A hash tag for all its keys, which puts them in one cluster slot. */
  readonly hashTag?: string;
  /** `open` sends at the set rate regardless of replies; `closed` waits for the previous reply (default: `open`). */
  readonly loop?: 'open' | 'closed';
  /** In a closed loop, the delay between a reply and the next operation. */
  readonly thinkMs?: number;
  /** What it chooses from, such as `HSET <hash> <member> <value>`: `<value>`, `<member>`, `<number>`, `<ms>` and `<seconds>` become random values, any other `<name>` becomes a key, and ` ; ` joins commands that are sent together. `<a|b>` is one of these words, `<bytes:N>` a value of that length, `<numbers:N>` the words 1 to N, `<at-ms>` and `<at-seconds>` a Unix time, `<reply:XADD>` a recent reply to that command, and `<lua-library>` the code of the function library `lib`. */
  readonly commands?: readonly string[];
  /** How soon it moves on to new keys (default: never). */
  readonly newKeysAfter?: number;
  /** Send some commands in a transaction with INFO, to see whether they change data. */
  readonly countsChanges?: boolean;
  /** The client's role in its queue. */
  readonly queue?: Queue;
  /** How long locks are held (default: 2 s of a 5 s lease). */
  readonly lock?: Lock;
  /** Servers that a reader queries in turn, instead of `server`. */
  readonly servers?: readonly string[];
  /** Where a reader with `sentinel` sends its reads (default: the primary). */
  readonly readsFrom?: 'primary' | 'replicas';
  /** When it starts, from the start of the run (default: immediately). */
  readonly fromMs?: number;
  /** When it stops, from the start of the run (default: at the end). */
  readonly untilMs?: number;
  /** The client library whose defaults it imitates: it waits indefinitely and retries commands that got no reply. */
  readonly like?: 'ioredis' | 'node-redis';
  /** The expiry (PX) of each of its keys. */
  readonly ttlMs?: number;
  /** Bursts and ramps: changes to `operationsPerSecond`, in chronological order. */
  readonly rates?: readonly Rate[];
}

/** Asks the sentinels for the primary before each connection, and verifies its role. */
interface Sentinel {
  /** The name under which the sentinels monitor the primary. */
  readonly name: string;
  /** The sentinels, in the order in which they are first queried. */
  readonly sentinels: readonly string[];
  /** The password of the sentinels. */
  readonly password?: string;
  /** Also subscribe to one sentinel, and switch as soon as it announces a new primary. */
  readonly listens?: boolean;
}

/** A deliberate client bug: asks the sentinels once at startup and keeps that address forever. */
interface SentinelOnce {
  /** The name under which the sentinels monitor the primary. */
  readonly name: string;
  /** The sentinels, in the order in which they are first queried. */
  readonly sentinels: readonly string[];
  /** The password of the sentinels. */
  readonly password?: string;
}

/** Fetches the slot map from any node and follows redirections. */
interface ClusterNodes {
  /** The startup nodes. */
  readonly nodes: readonly string[];
}

/** Sends WAIT after each write, on the same connection. */
interface Wait {
  /** How many replicas must acknowledge the write. */
  readonly replicas: number;
  /** How long the server waits for them; 0 waits forever. */
  readonly timeoutMs: number;
  /** Send WAITAOF instead, for the AOFs of the primary and of those replicas (Redis 7.2 and later). */
  readonly onDisk?: boolean;
}

/** The client's role in its queue. */
interface Queue {
  /** Whether it pushes elements or consumes them. */
  readonly side: 'producer' | 'consumer';
  /** The command that a consumer uses (default: `LPOP`). */
  readonly takesBy?: 'LPOP' | 'BLPOP' | 'LMOVE';
}

/** How long locks are held (default: 2 s of a 5 s lease). */
interface Lock {
  /** The expiry (PX) of the lock key. */
  readonly leaseMs: number;
  /** How long the client holds the lock before releasing it. */
  readonly holdMs: number;
}

/** A change in a client's request rate. */
interface Rate {
  /** When the change starts, from the start of the run. */
  readonly atMs: number;
  /** The new rate. */
  readonly operationsPerSecond: number;
  /** The duration of a linear ramp to the new rate (default: immediate). */
  readonly overMs?: number;
}

/** An availability probe: writes and reads every 100 ms to measure the downtime in its zone. */
interface Probe {
  /** Its name. */
  readonly name: string;
  /** Its zone (default: the zone of the first machine). */
  readonly zone?: string;
  /** The server to connect to; its name is resolved on each connection. */
  readonly server?: string;
  /** Asks the sentinels for the primary before each connection, and verifies its role. */
  readonly sentinel?: Sentinel;
  /** A deliberate client bug: asks the sentinels once at startup and keeps that address forever. */
  readonly sentinelOnce?: SentinelOnce;
  /** Fetches the slot map from any node and follows redirections. */
  readonly cluster?: ClusterNodes;
  /** The AUTH password of the data nodes. */
  readonly password?: string;
  /** The key that it writes and reads; in a cluster, the key represents its slot range. */
  readonly key?: string;
  /** Write with `SET … XX`, which stores nothing. */
  readonly leavesNoKey?: boolean;
}
