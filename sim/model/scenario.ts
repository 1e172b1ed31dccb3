/**
 * The types of a scenario, which is plain data: topology, workload, plan, duration, recovery time and expectations. It
 * can be built with helpers or written as JSON. See `sim/fault` for the values of `do`, and `sim/fault/target.ts` for
 * the targets.
 */
import type { VersionName } from '../../engine/index.ts';
import type { DatasetSize } from './topology/size.ts';
import type { AppRecording, OutsideSpec } from './results/recordings.ts';
import type { MetricName } from './results/metricName.ts';
import type { Dns } from './topology/dns.ts';
import type { Topology } from './topology/topology.ts';
import type { PlanValue } from '../base/schema/parameters.ts';
import type { Locator } from './topology/serviceLocator.ts';

/** Matches instrumentation events. Every given field must be equal. `node` is a process name. */
export interface EventPattern {
  /** The kind of event, such as `note.role` or `note.sync`. */
  readonly kind: string;
  readonly node?: string;
  /** Fields of the event, compared as strings. */
  readonly fields?: Readonly<Record<string, string>>;
}

/** A transient state of a node. A plan step can wait for it, and target `a node in state NAME`. */
export type AwaitedState =
  | 'saving'
  | 'restarted'
  | 'handshake'
  | 'syncing'
  | 'synced'
  | 'electing'
  | 'promoted'
  | 'migrating'
  | 'importing';

/** The upper limit of times and durations in a scenario: one simulated day. */
export const DURATION_MS_MAX = 86_400_000;

/**
 * When a plan step runs: at a fixed time, or a delay after the nth event that matches a pattern. Times are in simulated
 * ms.
 */
export type PlanTime =
  /**
   * A fixed time, plus a random delay of up to `jitterMs`. In one run, every step is delayed by the same fraction of
   * its own `jitterMs`. With `afterSyncs`, the time in which servers have loaded or synced a declared dataset is added.
   */
  | { readonly atMs: number; readonly jitterMs?: number; readonly afterSyncs?: boolean }
  /** From `atMs` on, the step waits until a node is in this state, and then for `delayMs`. */
  | { readonly atMs: number; readonly waitsFor: AwaitedState; readonly delayMs?: number }
  /** An exact time in whole microseconds, as written when a run is forked. */
  | { readonly atMicros: number }
  | { readonly after: EventPattern; readonly nth?: number; readonly delayMs?: number };

/** A plan step: one fault or action. `target` is a name or a role, resolved when the step runs. */
export interface PlanEntry {
  readonly when: PlanTime;
  readonly do: string;
  readonly target?: string;
  /**
   * How long the fault lasts, in simulated ms. Default: until another step ends the fault, or the recovery phase
   * begins. Steps that have no duration reject this field. On a `kill`, the process stays down for this long and then
   * restarts.
   */
  readonly forMs?: number;
  /** Parameters of the fault or action, keyed by name. */
  readonly with?: Readonly<Record<string, PlanValue>>;
  /**
   * Allow the step to match no target, be refused or never run. Without this flag, such a step fails the run. Generated
   * plans need it, because the generator cannot know the servers' state when a step runs.
   */
  readonly mayMiss?: true;
}

/**
 * Generates a different plan for each seed, varying the kinds, number, duration and pairing of faults. See
 * `CHAOS_BOUNDS` for the limits. The expanded plan is what is reported, saved and shrunk.
 */
export interface PlanGenerator {
  /**
   * The generator. `chaos` generates only the plan. `random` also generates the deployment, its settings, the clients
   * and the durations. With `random`, the scenario's topology determines only the kind of deployment, its version, and
   * whether it must have an AOF.
   */
  readonly generate: 'chaos' | 'random';
  /** The version of the `random` generator, 1 or 2. Each version always generates the same runs. Default: 2. */
  readonly generatorVersion?: number;
  /**
   * The write commands from which `random` builds workloads, from `generatorVersion` 2 on. Default: the commands that
   * the real server binaries describe.
   */
  readonly serverCommands?: readonly ServerCommand[];
  /** For `random`: servers start as the first of these versions, and may be upgraded to the others. */
  readonly versions?: readonly VersionName[];
  /** Additional commands for the clients that `random` generates, in the form of a client's `commands`. */
  readonly commands?: readonly string[];
  /** The fault kinds to choose from. Default: all that the topology supports. */
  readonly kinds?: readonly string[];
  /** The application instances that faults target in addition to the servers. Default: all that the run loads. */
  readonly apps?: readonly string[];
  /** Maximum number of steps. Default: `CHAOS_BOUNDS.entriesMaxDefault`. */
  readonly entriesMax?: number;
}

/** A write command as a server describes it, from which random workloads are generated. */
export interface ServerCommand {
  /** The command's name in upper case, such as `HSET` or `XGROUP CREATE`. */
  readonly name: string;
  /** The type of the command's keys, such as `hash`, which `forms` writes as `<hash>`. `key` means any type. */
  readonly keyType: string;
  /** Whether the command can add data. */
  readonly adds: boolean;
  /**
   * Whether random workloads favour the command, as they do for commands of the user's modules. In half of its choices,
   * the generator picks a key type only from the favoured commands.
   */
  readonly isPreferred?: boolean;
  /**
   * Ways to call the command, written like a client's `commands`, simplest first. Empty if workloads must not use the
   * command.
   */
  readonly forms: readonly string[];
}

export type Plan = readonly PlanEntry[] | PlanGenerator;

/**
 * What a client does.
 *
 * The write ledger tracks the writes of these kinds:
 *
 * - `setAdd`: SADD of unique members.
 * - `register`: SET of unique values on a few keys private to the client.
 *
 * A `reader` does not write. It sends GET for the keys that `register` and `sharedRegister` clients write.
 *
 * These kinds share their keys with all clients of the same kind, and are verified by the consistency invariants:
 *
 * - `sharedRegister`: GET, SET, and compare-and-set with WATCH.
 * - `queue`: RPUSH of unique elements, or consuming them.
 * - `counter`: INCRBY and GET.
 * - `lock`: acquire with SET NX PX, hold for a while, and release with WATCH.
 * - `multiKey`: MSET or MULTI on several keys in one slot, and MGET.
 *
 * A client of the kind `commands` sends the commands that it lists, and no invariant checks its replies.
 */
export type WorkloadKind =
  | 'setAdd'
  | 'register'
  | 'reader'
  | 'sharedRegister'
  | 'queue'
  | 'counter'
  | 'lock'
  | 'multiKey'
  | 'commands';

/** The workload kinds whose writes the write ledger tracks. */
export type WriteKind = 'setAdd' | 'register';

/** Whether a queue client is a producer or a consumer. */
export interface QueueSpec {
  readonly side: 'producer' | 'consumer';
  /**
   * How a consumer takes elements:
   *
   * - `LPOP`: the default.
   * - `BLPOP`: one element at a time.
   * - `LMOVE`: moves elements to the consumer's own list and later removes them with LREM. Elements whose reply was
   *   lost are found on that list and redelivered.
   */
  readonly takesBy?: 'LPOP' | 'BLPOP' | 'LMOVE';
}

export interface LockSpec {
  /** The expiry (PX) of the lock key, in ms. */
  readonly leaseMs: number;
  /** How long the client holds the lock before releasing it, in ms. */
  readonly holdMs: number;
}

/** `WAIT replicas timeoutMs`, sent immediately after each write on the same connection. */
export interface WaitSpec {
  /** Number of replicas that must acknowledge the write. */
  readonly replicas: number;
  /** How long the server waits for the replicas, in ms. 0 waits indefinitely. */
  readonly timeoutMs: number;
  /** Send `WAITAOF 1 replicas timeoutMs` instead, which needs Redis 7.2 and an AOF. */
  readonly onDisk?: boolean;
}

/** The client libraries whose default behaviour can be emulated. */
export const CLIENT_LIBRARIES = ['ioredis', 'node-redis'] as const;

export type ClientLibrary = (typeof CLIENT_LIBRARIES)[number];

/** A change in a client's request rate at a given time, either immediate or ramped over `overMs`. */
export interface RateChange {
  readonly atMs: number;
  readonly operationsPerSecond: number;
  readonly overMs?: number;
}

/** What a client does, independent of how it connects. */
export interface ClientWork {
  readonly name: string;
  readonly zone: string;
  readonly kind: WorkloadKind;
  /**
   * The request rate. An open loop (the default) sends at this rate without waiting for replies. For a closed loop, it
   * is the maximum rate.
   */
  readonly operationsPerSecond: number;
  readonly loop?: 'open' | 'closed';
  /**
   * In a closed loop, the delay between a reply and the next operation. Default: derived from `operationsPerSecond`.
   */
  readonly thinkMs?: number;
  /** Operation timeout in ms. On a timeout, the client also drops the connection. 0 disables the timeout. */
  readonly timeoutMs: number;
  /** The client is active only between `fromMs` and `untilMs`. Default: the whole run. */
  readonly fromMs?: number;
  readonly untilMs?: number;
  /** For a `register` client, the expiry (PX) of each key. */
  readonly ttlMs?: number;
  /**
   * Emulate this library's defaults: wait indefinitely for replies and connections, and retry unanswered commands after
   * a disconnect. Without this option, the client abandons an operation after `timeoutMs` and never retries.
   */
  readonly like?: ClientLibrary;
  /** Send WAIT after each write. The write still counts as acknowledged when its own reply arrives. */
  readonly wait?: WaitSpec;
  /** Pad values to this many bytes. Default: no padding. */
  readonly valueBytes?: number;
  /** Number of keys to use in rotation, or of key groups for `multiKey`. Default: 1, or 4 for registers. */
  readonly keys?: number;
  /**
   * The commands that a `commands` client chooses from, such as `HSET <hash> <member> <value>`. ` ; ` separates
   * commands that are sent together. `<value>`, `<member>`, `<number>`, `<ms>` and `<seconds>` become random values,
   * and any other `<name>` becomes a key. The scenario reference lists further placeholders.
   */
  readonly commands?: readonly string[];
  /**
   * A `commands` client switches to new keys after this many operations, so that later writes do not hide wrong data.
   */
  readonly newKeysAfter?: number;
  /** Whether a `commands` client sends some commands in a transaction with INFO, to see if they change data. */
  readonly countsChanges?: boolean;
  /** Options for a queue client. Default: a producer. */
  readonly queue?: QueueSpec;
  /** Options for a lock client. Default: a 5 s lease, held for 2 s. */
  readonly lock?: LockSpec;
  /** A hash tag added to all the client's keys, so that they map to one cluster slot. */
  readonly hashTag?: string;
  /** For a reader, servers to query in rotation instead of `server`. Address a replica by its own name. */
  readonly servers?: readonly string[];
  /** For a reader with `sentinel`, where to read from. Multiple replicas are used in rotation. Default: `primary`. */
  readonly readsFrom?: 'primary' | 'replicas';
  /** Changes to `operationsPerSecond` in chronological order, for bursts, ramps and quiet periods. */
  readonly rates?: readonly RateChange[];
}

export type ClientSpec = ClientWork & Locator;

export type ProbeSpec = Locator & {
  readonly name: string;
  readonly zone: string;
  /**
   * The key that the availability probe writes and reads. In a cluster, it represents the slot range that contains it.
   * Default: a key private to the probe.
   */
  readonly key?: string;
  /**
   * Write with `SET … XX`, so that the probe never creates its key. A server that rejects writes still rejects this
   * one. However, the probe can then not detect acknowledged writes that are later discarded.
   */
  readonly leavesNoKey?: boolean;
};

export interface WorkloadSpec {
  readonly clients: readonly ClientSpec[];
  /** Availability probes, one per zone and slot range. Each writes and reads every 100 ms with a timeout of 1 s. */
  readonly probes: readonly ProbeSpec[];
  /** Recordings of the applications that were part of a saved run. */
  readonly apps?: readonly AppRecording[];
  /** The clients outside the simulation, with their recorded actions. Present only in an interactive run. */
  readonly outside?: readonly OutsideSpec[];
}

export type Verdict = 'holds' | 'violated' | 'unknown' | 'not exercised' | 'not observable';

export interface Bounds {
  readonly min?: number;
  readonly max?: number;
}

/** The expected verdict of an invariant. `any` accepts every verdict. */
export type ExpectedVerdict = Verdict | 'any';

/** Expected downtime and errors of a client. */
export interface ClientExpectation {
  /** Total time for which the client got no reply, in ms. */
  readonly outageMs?: Bounds;
  /**
   * Bounds on the number of failed operations, keyed by error: `READONLY`, `NOREPLICAS`, …, `timeout`, `disconnected`.
   */
  readonly errors?: Readonly<Record<string, Bounds>>;
}

/** An expectation about log lines that contain a given text. */
export interface LogExpectation {
  readonly text: string;
  /** Match only lines logged by this process. Default: any process. */
  readonly node?: string;
  /** Bounds on the number of matching lines. Default: at least one. */
  readonly times?: Bounds;
}

/**
 * The conditions for a run to be `ok`. Any run metric can be given bounds. Unless the scenario overrides them, these
 * conditions also apply:
 *
 * - No safety invariant is violated.
 * - Clients are served before the first fault (`clients-served`).
 * - Service is available at the end (`service-restored`).
 * - No plan action is refused (`refused`).
 */
export interface Expectations extends Readonly<Partial<Record<MetricName, Bounds>>> {
  readonly verdicts: Readonly<Record<string, ExpectedVerdict>>;
  /** The process that accepts writes at the end, or all such processes in a cluster. */
  readonly primary?: string | readonly string[];
  /** The primary that each process must replicate from at the end, keyed by process name. */
  readonly follows?: Readonly<Record<string, string>>;
  /** Expectations for individual clients, keyed by name. */
  readonly clients?: Readonly<Record<string, ClientExpectation>>;
  readonly logs?: readonly LogExpectation[];
  /** Overrides how far the medians of the simulation and real Redis may differ in `faultline compare`. */
  readonly tolerance?: Tolerance;
  /** Events that must occur in this order. Other events may occur in between. */
  readonly order?: readonly EventPattern[];
}

/**
 * How far a metric's medians in the simulation and on real Redis may differ: by a percentage, or by an absolute amount
 * in the metric's unit.
 */
export interface Tolerance {
  readonly percent?: number;
  readonly ms?: number;
  /** Tolerance in percentage points, for a metric that is itself a percentage. */
  readonly points?: number;
  /**
   * The write outage, in ms, above which a run counts as slow. If set, the simulation and real Redis are compared by
   * their percentage of slow runs, and by the durations of their other runs.
   */
  readonly slowMs?: number;
}

/** A deployment, its clients, a plan of faults, and the expected results. */
export interface Scenario {
  /** The scenario name, as `group/name`, shown by `faultline list`. */
  readonly name: string;
  /** A one-line description of what the scenario demonstrates. */
  readonly teaches: string;
  /** The topology, or the name of a deployment file to import, such as `replication.compose.yaml`. */
  readonly topology: Topology | { readonly file: string; readonly dns?: Dns; readonly size?: DatasetSize };
  readonly workload: WorkloadSpec;
  readonly plan: Plan;
  /** The length of the workload phase, in simulated ms. */
  readonly durationMs: number;
  /** The length of the recovery phase that follows, in simulated ms. */
  readonly settlingMs: number;
  /**
   * If some data cannot be read back at the end, restart the servers that are down and allow another `settlingMs` for
   * recovery.
   */
  readonly restartsIfDown?: boolean;
  /** What the servers' clocks show at the start, in seconds since the Unix epoch. Default: 1700000000. */
  readonly startUnixSeconds?: number;
  /**
   * Whether the servers' cron timers start at different offsets (`spread`) or in phase (`aligned`). Default: `spread`.
   */
  readonly timers?: Timers;
  /**
   * Whether overlapping faults with the same effect each last for their own duration (`independent`), or the first to
   * end clears the effect (`linked`). Default: `independent`.
   */
  readonly overlaps?: Overlaps;
  /** The version of `random` that generated this deployment. Absent for version 1. It does not affect the run. */
  readonly drawnByVersion?: number;
  /** Whether known defects of the servers' versions are tolerated instead of failing the run. Default: `true`. */
  readonly excuses?: boolean;
  readonly expects: Expectations;
}

/**
 * The phase of the servers' cron timers. With `spread`, each cluster node has a random phase, and a restarted sentinel
 * sends INFO immediately. With `aligned`, all timers first fire 100 ms after the start. Saved runs and web UI links
 * that do not record this setting use `aligned`.
 */
export type Timers = 'spread' | 'aligned';

/**
 * The meaning of faults that have the same effect on one target at the same time. With `independent`, the effect lasts
 * until the last of them ends. With `linked`, the first to end can clear it. Saved runs and web UI links that do not
 * record this setting use `linked`.
 */
export type Overlaps = 'independent' | 'linked';

/** A scenario whose topology has been loaded. This is the input of a run and what a saved run stores. */
export interface ResolvedScenario extends Scenario {
  readonly topology: Topology;
}

/** A scenario whose plan is an explicit list of steps, the same for every seed. */
export interface ExpandedScenario extends ResolvedScenario {
  readonly plan: readonly PlanEntry[];
}
