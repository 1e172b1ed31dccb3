/**
 * The types of a scenario file's plan.
 * Generated from the scenario schema by `FAULTLINE_GOLDEN=write npx vitest run test/golden`.
 */

/** The target of a step: a role, a process name or a machine name. */
export type Target =
  | 'the primary'
  | 'the current primary'
  | 'a replica'
  | 'the most advanced replica'
  | 'the least advanced replica'
  | 'a sentinel'
  | 'the sentinel leader'
  | 'a voter'
  | 'the sentinels'
  | 'a minority of the sentinels'
  | 'a majority of the sentinels'
  | 'the primaries'
  | 'a minority of the primaries'
  | 'a majority of the primaries'
  | 'a proxy'
  | 'the proxies'
  | 'the clients'
  | 'a minority of the machines'
  | 'a majority of the machines'
  | 'the dead nodes'
  | (string & {});

/** A step of the plan: a fault or an action. */
export type Strike =
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'power'; readonly target: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'kill'; readonly target: Target; readonly forMs?: number; readonly with?: { readonly silently?: boolean }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'pause'; readonly target: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'slow'; readonly target: Target; readonly forMs?: number; readonly with: { readonly times: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'clockJump'; readonly target: Target; readonly with: { readonly byMs: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'drift'; readonly target: Target; readonly forMs?: number; readonly with: { readonly ppm: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'partition'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly groups: readonly (readonly Target[])[]; readonly oneWay?: boolean }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'clog'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly delayMs: number; readonly from?: Target; readonly to?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'jitter'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly upToMs: number; readonly from?: Target; readonly to?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'lossy'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly percent: number; readonly from?: Target; readonly to?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'bandwidth'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly bytesPerSecond: number; readonly from?: Target; readonly to?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'reset'; readonly target?: Target; readonly with?: { readonly from?: Target; readonly to?: Target; readonly twice?: boolean }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'atCommand'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly command: string; readonly fault: 'requestLost' | 'replyLost' | 'delayed' | 'paused' | 'killed' | 'killedBefore' | 'primaryLost' | 'full'; readonly nth?: number; readonly hasWritten?: boolean; readonly untilMicros?: number; readonly withinMs?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'silentNames'; readonly target?: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'slowNames'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly delayMs: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'wrongName'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly name: string; readonly to?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'point'; readonly target?: Target; readonly with: { readonly name: string; readonly to: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'slowDisk'; readonly target: Target; readonly forMs?: number; readonly with: { readonly byMs: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'stuckDisk'; readonly target: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'fullDisk'; readonly target: Target; readonly forMs?: number; readonly with?: { readonly roomBytes?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'ioError'; readonly target: Target; readonly forMs?: number; readonly with: { readonly on: 'read' | 'write' | 'sync'; readonly times?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'lyingFsync'; readonly target: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'tornWrites'; readonly target: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'undoneRename'; readonly target: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'bitRot'; readonly target: Target; readonly with: { readonly file: string }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'recreate'; readonly target: Target; readonly forMs?: number; readonly with?: { readonly graceMs?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'newAddress'; readonly target: Target; readonly forMs?: number; readonly with: { readonly address: string }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'terminate'; readonly target: Target; readonly forMs?: number; readonly with?: { readonly graceMs?: number; readonly loadMs?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'upgrade'; readonly target: Target; readonly with: { readonly to: 'redis-6.2' | 'redis-7.0' | 'redis-7.2' | 'redis-7.4' | 'redis-8.2' | 'redis-8.8' | 'valkey-8' | 'valkey-8.1' | 'valkey-9'; readonly graceMs?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'stop'; readonly target: Target; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'deletePod'; readonly target: Target; readonly with?: { readonly startMs?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'rollingUpdate'; readonly target: Target; readonly with?: { readonly startMs?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'drain'; readonly target: Target; readonly with?: { readonly startMs?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'scale'; readonly target: Target; readonly with: { readonly pods: number; readonly startMs?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'moveSlots'; readonly target: Target; readonly with: { readonly to: Target; readonly slots: number | string; readonly pauseMs?: number; readonly perMigrate?: number; readonly replace?: boolean; readonly atomic?: boolean }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'fixSlots'; readonly target: Target; readonly with?: { readonly withUnreachable?: boolean; readonly pauseMs?: number; readonly perMigrate?: number; readonly replace?: boolean }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'addNode'; readonly target: Target; readonly with: { readonly member: Target; readonly follows?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'moveReplica'; readonly target: Target; readonly with: { readonly to: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'removeNode'; readonly target: Target; readonly with?: { readonly to?: Target; readonly pauseMs?: number; readonly perMigrate?: number; readonly replace?: boolean }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'boot'; readonly target: Target; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'start'; readonly target: Target; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'command'; readonly target: Target; readonly with: { readonly argv: readonly (string | { readonly idOf: Target })[]; readonly stranger?: boolean }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'promote'; readonly target: Target; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'follow'; readonly target: Target; readonly with: { readonly primary: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'heal'; readonly target?: Target; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'repair'; readonly target?: Target; readonly mayMiss?: boolean };

/** A fixed time in the run. */
interface AtMs {
  /** When the step runs, in ms since the start of the run. */
  readonly atMs: number;
  /** The maximum random delay that is added to `atMs`; in one run, every step is delayed by the same fraction of its own `jitterMs` (default: 0). */
  readonly jitterMs?: number;
  /** Whether the time in which servers have loaded or synced a declared dataset is added to `atMs`, so that the step waits for them (default: false). */
  readonly afterSyncs?: boolean;
}

/** A time relative to an event. */
interface AfterEvent {
  /** The event that the step waits for. */
  readonly after: EventInput;
  /** Which occurrence of the event triggers the step, counted from 1 (default: the first). */
  readonly nth?: number;
  /** The delay between the event and the step. */
  readonly delayMs?: number;
}

/** An event in a process, matched by kind and fields. */
export interface EventInput {
  /** The kind of event to match: `failover` for a completed Sentinel failover or a won cluster election, or a `note.*` event from the scenario reference. */
  readonly kind: 'failover' | 'note.history' | 'note.stream' | 'note.write' | 'note.moved' | 'note.step' | 'note.redirect' | 'note.saved' | 'note.leftOut' | 'note.evicted' | 'note.logged' | 'note.role' | 'note.sync' | 'note.replica' | 'note.belief' | 'note.sentinel' | 'note.vote' | 'note.leader' | 'note.odown' | 'note.epoch' | 'note.cluster' | 'note.slots' | 'note.selected' | 'note.mark';
  /** The name of the process in which the event must occur (default: any process). */
  readonly node?: string;
  /** The values that the event's fields must have, keyed by field name and compared as strings. */
  readonly fields?: Readonly<Record<string, string>>;
}

/** The first time, from `atMs` on, at which any node is in a given state. */
interface InState {
  /** When the step starts to wait for the state, in ms since the start of the run. */
  readonly atMs: number;
  /** The node state that the step waits for. With `saving`, the node has a child process that writes a snapshot or an AOF. With `restarted`, the node has restarted within the last second. With `handshake`, the node has reached its primary, and waits for a sync. With `syncing`, the node receives or loads the snapshot of a full sync. With `synced`, the node has completed a sync within the last second. With `electing`, the node is a sentinel in a failover, or a replica that has asked for votes within the last second. With `promoted`, the node has become a primary within the last second. With `migrating`, the node is moving a slot away. With `importing`, the node is receiving a slot. */
  readonly waitsFor: 'saving' | 'restarted' | 'handshake' | 'syncing' | 'synced' | 'electing' | 'promoted' | 'migrating' | 'importing';
  /** The delay between a node reaching the state and the step. */
  readonly delayMs?: number;
}

/** A fixed time in the run, in microseconds. */
interface AtMicros {
  /** When the step runs, in microseconds since the start of the run. */
  readonly atMicros: number;
}

/** A random plan, generated from each seed. */
export interface ChaosInput {
  /** The generator to use: `chaos` generates only the plan; `random` also generates the deployment, its settings and the clients. */
  readonly generate: 'chaos' | 'random';
  /** The version of the `random` generator; a given version always generates the same run from the same seed (default: 2). */
  readonly generatorVersion?: number;
  /** The write commands from which the `random` generator builds workloads, from `generatorVersion` 2 on (default: the commands that the real server binaries describe). */
  readonly serverCommands?: readonly ServerCommand[];
  /** The Redis or Valkey versions for the `random` generator: servers start with the first version, and the plan may upgrade them to the others. */
  readonly versions?: readonly ('redis-6.2' | 'redis-7.0' | 'redis-7.2' | 'redis-7.4' | 'redis-8.2' | 'redis-8.8' | 'valkey-8' | 'valkey-8.1' | 'valkey-9')[];
  /** Additional commands for the clients that the `random` generator creates, in the syntax of a client's `commands`. */
  readonly commands?: readonly string[];
  /** The kinds of faults and actions that the generator chooses from (default: all that apply to this deployment). */
  readonly kinds?: readonly ('power' | 'kill' | 'pause' | 'slow' | 'recreate' | 'newAddress' | 'partition' | 'clog' | 'lossy' | 'bandwidth' | 'reset' | 'clockJump' | 'drift' | 'silentNames' | 'slowNames' | 'wrongName' | 'slowDisk' | 'stuckDisk' | 'fullDisk' | 'ioError' | 'undoneRename' | 'lyingFsync' | 'tornWrites' | 'bitRot' | 'save' | 'rewrite' | 'setting' | 'sentinelFailover' | 'clusterFailover' | 'failover' | 'promote' | 'follow' | 'stop' | 'repair' | 'partitionWhileSyncing' | 'powerInFailover' | 'pauseLeader' | 'clockJumpOnVoter' | 'killAtSave' | 'twoAtOnce' | 'faultInHealing')[];
  /** The names of the application instances that faults may target in addition to the servers (default: all instances in the run). */
  readonly apps?: readonly string[];
  /** The maximum number of steps in a generated plan (default: 14 for `chaos`, 20 for `random`). */
  readonly entriesMax?: number;
}

/** A write command that a real server has described, from which the `random` generator builds workloads. */
interface ServerCommand {
  /** The command's name in upper case, such as `HSET` or `XGROUP CREATE`. */
  readonly name: string;
  /** The type of key that the command works on, named like its placeholder in `forms`, such as `hash`; `key` means every type. */
  readonly keyType: string;
  /** Whether the command can add data. */
  readonly adds: boolean;
  /** Whether the `random` generator favours the command, as it does the commands of your Redis modules; half of the time, the generator picks the key type to test from the favoured commands only. */
  readonly isPreferred?: boolean;
  /** The ways to call the command, in the syntax of a client's `commands`. */
  readonly forms: readonly string[];
}
