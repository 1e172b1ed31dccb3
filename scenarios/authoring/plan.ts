/**
 * Helpers that build plan steps: one function for each fault and action, so that a plan reads like a script and a wrong
 * parameter does not compile. They only build plain data; `sim/fault` implements the steps.
 */
import type {
  ClientSpec,
  LockSpec,
  PlanEntry,
  PlanTime,
  QueueSpec,
  WaitSpec,
  WorkloadKind,
  WorkloadSpec,
} from '../../sim/model/scenario.ts';
import type { Locator } from '../../sim/model/topology/serviceLocator.ts';
import type { PlanValue } from '../../sim/base/schema/parameters.ts';
import type { CommandWord } from '../../sim/base/schema/commandWords.ts';
import type { Strike } from '../../sim/run/validate/planInput.ts';
import type { ProcessSpec, Topology } from '../../sim/model/topology/topology.ts';

/** Defines a plan from steps written as in a scenario file. Unknown or mistyped fault parameters are compile errors. */
export const definePlan = (...entries: readonly Strike[]): readonly (Strike & PlanEntry)[] =>
  entries as readonly (Strike & PlanEntry)[];

/** A point in time, in simulated ms from the start of the run. */
export const at = (atMs: number): PlanTime => ({ atMs });

interface Options {
  readonly target?: string;
  readonly forMs?: number | undefined;
  readonly with?: Readonly<Record<string, PlanValue>>;
}

const entry = (when: PlanTime, kind: string, options: Options): PlanEntry => ({
  when,
  do: kind,
  ...(options.target === undefined ? {} : { target: options.target }),
  ...(options.forMs === undefined ? {} : { forMs: options.forMs }),
  ...(options.with === undefined ? {} : { with: options.with }),
});

/** Cuts power to the target's machine. If `forMs` is given, the machine boots again after that time. */
export const power = (when: PlanTime, target: string, forMs?: number): PlanEntry =>
  entry(when, 'power', { target, forMs });

/** Kills the target process, like `kill -9`. */
export const kill = (when: PlanTime, target: string): PlanEntry => entry(when, 'kill', { target });

/** Pauses the target process for `forMs`, like SIGSTOP. */
export const pause = (when: PlanTime, target: string, forMs: number): PlanEntry =>
  entry(when, 'pause', { target, forMs });

/** Slows the target process down by a factor of `times`. */
export const slow = (when: PlanTime, target: string, times: number, forMs?: number): PlanEntry =>
  entry(when, 'slow', { target, forMs, with: { times } });

/** Replaces the target with another version of Redis or Valkey, such as `redis-8.2`. */
export const upgrade = (when: PlanTime, target: string, to: NonNullable<ProcessSpec['version']>): PlanEntry =>
  entry(when, 'upgrade', { target, with: { to } });

/**
 * Stops the target process, like `docker stop`: sends SIGTERM, then SIGKILL after `graceMs` (default: 10 s). The
 * process restarts after `forMs`.
 */
export const terminate = (
  when: PlanTime,
  target: string,
  { forMs, graceMs }: { readonly forMs?: number; readonly graceMs?: number } = {},
): PlanEntry => entry(when, 'terminate', { target, forMs, ...(graceMs === undefined ? {} : { with: { graceMs } }) });

/** Replaces the target's container with a new one that starts after `forMs`. Data is kept only if it is on a volume. */
export const recreate = (when: PlanTime, target: string, forMs: number): PlanEntry =>
  entry(when, 'recreate', { target, forMs });

/** Takes the target's machine down as in a power loss, and brings it back after `forMs` with a new address. */
export const newAddress = (when: PlanTime, target: string, address: string, forMs: number): PlanEntry =>
  entry(when, 'newAddress', { target, forMs, with: { address } });

/** Cuts all links between machines in different groups. Machines that are in no group can still reach all others. */
export const partition = (when: PlanTime, groups: readonly (readonly string[])[], forMs?: number): PlanEntry =>
  entry(when, 'partition', { forMs, with: { groups } });

/** Cuts the links from the machines of `from` to those of `to`. The opposite direction keeps working. */
export const partitionOneWay = (
  when: PlanTime,
  from: readonly string[],
  to: readonly string[],
  forMs?: number,
): PlanEntry => entry(when, 'partition', { forMs, with: { groups: [from, to], oneWay: true } });

/** Drops `percent` percent of the segments from one node to another. TCP retransmits them later. */
export const lossy = (when: PlanTime, from: string, to: string, percent: number, forMs?: number): PlanEntry =>
  entry(when, 'lossy', { forMs, with: { from, to, percent } });

/** Adds `delayMs` of latency to every segment from one node to another. */
export const clog = (when: PlanTime, from: string, to: string, delayMs: number, forMs?: number): PlanEntry =>
  entry(when, 'clog', { forMs, with: { from, to, delayMs } });

/** Ends all faults and starts the servers that are down. The `heal()` method of `simulate` and `up` does the same. */
export const repair = (when: PlanTime): PlanEntry => entry(when, 'repair', {});

/** Ends all partitions, added latency and packet loss. To end other faults too, use `repair`. */
export const heal = (when: PlanTime): PlanEntry => entry(when, 'heal', {});

/** Powers on the target's machine and starts its processes. */
export const boot = (when: PlanTime, target: string): PlanEntry => entry(when, 'boot', { target });

/** Starts the target process. Its machine must be powered on. */
export const start = (when: PlanTime, target: string): PlanEntry => entry(when, 'start', { target });

/** Promotes the target to primary with `REPLICAOF NO ONE`, as an operator would. */
export const promote = (when: PlanTime, target: string): PlanEntry => entry(when, 'promote', { target });

/** Makes the target a replica of `primary` with `REPLICAOF host port`, as an operator would. */
export const follow = (when: PlanTime, target: string, primary: string): PlanEntry =>
  entry(when, 'follow', { target, with: { primary } });

/** Sends one command to the target, as an operator would. */
export const command = (when: PlanTime, target: string, ...argv: readonly CommandWord[]): PlanEntry =>
  entry(when, 'command', { target, with: { argv } });

/** Fills the target's disk, leaving `roomBytes` free (default: 0). */
export const fullDisk = (when: PlanTime, target: string, forMs?: number, roomBytes = 0): PlanEntry =>
  entry(when, 'fullDisk', { target, forMs, with: { roomBytes } });

/** Adds `byMs` to every fsync on the target's disk. */
export const slowDisk = (when: PlanTime, target: string, byMs: number, forMs?: number): PlanEntry =>
  entry(when, 'slowDisk', { target, forMs, with: { byMs } });

/**
 * Moves the wall clock of the target's machine forwards or backwards by `byMs`. The clock keeps running from the new
 * time.
 */
export const clockJump = (when: PlanTime, target: string, byMs: number): PlanEntry =>
  entry(when, 'clockJump', { target, with: { byMs } });

/** Options for the simulated `redis-cli --cluster`. */
export interface ClusterToolOptions {
  /** Pause between consecutive steps, in ms. Default: no pause. */
  readonly pauseMs?: number;
  /** Number of keys moved by each MIGRATE. Default: 10. */
  readonly perMigrate?: number;
  /** Replace keys that already exist on the destination. Default: `false`. */
  readonly replace?: boolean;
}

/**
 * Moves slots from the target to `to`, like `redis-cli --cluster reshard`. `slots` is a count, taken from the target's
 * first slots, or a range `first-last`. With `atomic`, Valkey 9 moves them with CLUSTER MIGRATESLOTS.
 */
export const moveSlots = (
  when: PlanTime,
  target: string,
  to: string,
  slots: number | string,
  options: ClusterToolOptions & { readonly atomic?: boolean } = {},
): PlanEntry => entry(when, 'moveSlots', { target, with: { to, slots, ...options } });

/**
 * Closes slots left open by a migration, like `redis-cli --cluster fix`. The target is the first node that the tool
 * contacts.
 */
export const fixSlots = (
  when: PlanTime,
  target: string,
  options: ClusterToolOptions & { readonly withUnreachable?: boolean } = {},
): PlanEntry => entry(when, 'fixSlots', { target, with: { ...options } });

/**
 * Adds the target, a node that is not yet in a cluster, to the cluster of `member`. If `follows` is given, the target
 * joins as a replica of that node.
 */
export const addNode = (when: PlanTime, target: string, member: string, follows?: string): PlanEntry =>
  entry(when, 'addNode', { target, with: { member, ...(follows === undefined ? {} : { follows }) } });

/** Makes the target, a replica, replicate from `to`. */
export const moveReplica = (when: PlanTime, target: string, to: string): PlanEntry =>
  entry(when, 'moveReplica', { target, with: { to } });

/**
 * Removes the target from the cluster. If `to` is given, the target's slots first move to that node. Then all other
 * nodes forget the target.
 */
export const removeNode = (when: PlanTime, target: string, to?: string, options: ClusterToolOptions = {}): PlanEntry =>
  entry(when, 'removeNode', { target, with: { ...(to === undefined ? {} : { to }), ...options } });

/**
 * Returns a trigger time for a plan step: `delayMs` after `moveSlots`, `fixSlots` or a similar action has completed its
 * step named `step` for the `nth` time. The steps of an atomic `moveSlots` are the states that CLUSTER
 * GETSLOTMIGRATIONS shows on the source.
 */
export const afterStep = (step: string, nth: number = 1, delayMs: number = 0): PlanTime => ({
  after: { kind: 'note.step', fields: { step } },
  nth,
  delayMs,
});

/** Points the DNS record `name` at the machine of `to`, as an operator would. */
export const point = (when: PlanTime, name: string, to: string): PlanEntry =>
  entry(when, 'point', { with: { name, to } });

/** Options for `client`. Specify exactly one of `server`, `sentinel`, `sentinelOnce` and `cluster`. */
export type ClientOptions = Locator & {
  /** The client's zone. Default: `zone-a`. */
  readonly zone?: string;
  /** The request rate. Default: 10. */
  readonly operationsPerSecond?: number;
  /** Operation timeout in ms; 0 disables it. Default: 1000. */
  readonly timeoutMs?: number;
  /** Send WAIT after each write. */
  readonly wait?: WaitSpec;
  /** Pad values to this many bytes. Default: no padding. */
  readonly valueBytes?: number;
  /** Number of keys to use in rotation. Default: 1, or 4 for registers. */
  readonly keys?: number;
  /** An open loop sends without waiting for replies, and a closed loop waits for each. Default: `open`. */
  readonly loop?: 'open' | 'closed';
  /** In a closed loop, the delay between a reply and the next operation. */
  readonly thinkMs?: number;
  /** Options for a `queue` client. Default: a producer. */
  readonly queue?: QueueSpec;
  /** Options for a `lock` client. Default: a 5 s lease, held for 2 s. */
  readonly lock?: LockSpec;
  /** A hash tag added to all keys, so that they map to one cluster slot. */
  readonly hashTag?: string;
  /** For a `reader` client, the servers to query in rotation instead of `server`. */
  readonly servers?: readonly string[];
  /** For a `reader` client that uses `sentinel`, which servers it reads from. Default: `primary`. */
  readonly readsFrom?: 'primary' | 'replicas';
};

/** Creates a workload client. Defaults: 10 operations per second and a timeout of 1 s. */
export const client = (name: string, kind: WorkloadKind, options: ClientOptions): ClientSpec => ({
  name,
  kind,
  zone: 'zone-a',
  operationsPerSecond: 10,
  timeoutMs: 1000,
  ...options,
});

/**
 * Creates a workload of three clients (two add to sets, one writes registers) and an availability probe. All of them
 * run in `zone`, and find their server as `locator` specifies.
 */
export const threeClientsAt = (locator: Locator, zone: string): WorkloadSpec => ({
  clients: [
    client('C1', 'setAdd', { ...locator, zone }),
    client('C2', 'setAdd', { ...locator, zone }),
    client('C3', 'register', { ...locator, zone }),
  ],
  probes: [{ name: 'P1', zone, ...locator }],
});

/** Creates a workload of three clients and an availability probe that connect to `server`. */
export const threeClients = (server: string, zone: string = 'zone-a'): WorkloadSpec => threeClientsAt({ server }, zone);

/** Options for `sentinelClients`. */
export interface SentinelClientsOptions {
  /** Whether the clients subscribe to announcements of a new primary. Default: `false`. */
  readonly listens?: boolean;
  /** The clients' zone. Default: `zone-a`. */
  readonly zone?: string;
  /** The password of the data nodes. */
  readonly password?: string;
  /** The password of the sentinels. */
  readonly sentinelPassword?: string;
}

/** Returns the addresses of a deployment's sentinels as clients specify them: `name:port`. */
export const sentinelPlaces = ({ processes }: Topology): readonly string[] =>
  processes.filter(({ kind }) => kind === 'sentinel').map(({ name, port }) => `${name}:${port}`);

/**
 * Creates a workload of three clients and an availability probe that ask `sentinels` (`host:port`) for the primary
 * monitored as `name`.
 */
export const sentinelClients = (
  name: string,
  sentinels: readonly string[],
  { listens = false, zone = 'zone-a', password, sentinelPassword }: SentinelClientsOptions = {},
): WorkloadSpec => {
  const sentinel = {
    name,
    sentinels,
    listens,
    ...(sentinelPassword === undefined ? {} : { password: sentinelPassword }),
  };
  return threeClientsAt(password === undefined ? { sentinel } : { sentinel, password }, zone);
};
