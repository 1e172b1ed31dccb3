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
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'kill'; readonly target: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'pause'; readonly target: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'slow'; readonly target: Target; readonly forMs?: number; readonly with: { readonly times: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'clockJump'; readonly target: Target; readonly with: { readonly byMs: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'drift'; readonly target: Target; readonly forMs?: number; readonly with: { readonly ppm: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'partition'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly groups: readonly (readonly Target[])[]; readonly oneWay?: boolean }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'clog'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly delayMs: number; readonly from?: Target; readonly to?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'jitter'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly upToMs: number; readonly from?: Target; readonly to?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'lossy'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly percent: number; readonly from?: Target; readonly to?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'bandwidth'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly bytesPerSecond: number; readonly from?: Target; readonly to?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'reset'; readonly target?: Target; readonly with?: { readonly from?: Target; readonly to?: Target }; readonly mayMiss?: boolean }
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
  | { readonly when: AtMs | AfterEvent | InState | AtMicros; readonly do: 'terminate'; readonly target: Target; readonly forMs?: number; readonly with?: { readonly graceMs?: number }; readonly mayMiss?: boolean }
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
  /** Time since the start of the run. */
  readonly atMs: number;
  /** The seed delays the step by up to this much; such steps move together (default: 0). */
  readonly jitterMs?: number;
}

/** A time relative to an event. */
interface AfterEvent {
  /** An event in a process, matched by kind and fields. */
  readonly after: EventInput;
  /** Which occurrence of the event (default: the first). */
  readonly nth?: number;
  /** Delay between the event and the step. */
  readonly delayMs?: number;
}

/** An event in a process, matched by kind and fields. */
export interface EventInput {
  /** What occurred. */
  readonly kind: 'failover' | 'note.history' | 'note.stream' | 'note.write' | 'note.moved' | 'note.step' | 'note.redirect' | 'note.saved' | 'note.leftOut' | 'note.evicted' | 'note.logged' | 'note.role' | 'note.sync' | 'note.replica' | 'note.belief' | 'note.sentinel' | 'note.vote' | 'note.leader' | 'note.odown' | 'note.epoch' | 'note.cluster' | 'note.slots' | 'note.selected' | 'note.mark';
  /** The process in which it occurs (default: any). */
  readonly node?: string;
  /** Field values that the event must have, as strings. */
  readonly fields?: Readonly<Record<string, string>>;
}

/** The first time at which a node is in a state. */
interface InState {
  /** When the step begins to wait. */
  readonly atMs: number;
  /** The state: `saving` has a child that writes a snapshot or an AOF; `restarted` has restarted within the last second; `handshake` has reached its primary, and waits for a sync; `syncing` receives or loads the snapshot of a full sync; `synced` has completed a sync within the last second; `electing` is a sentinel in a failover, or a replica that has asked for votes within the last second; `promoted` has become a primary within the last second; `migrating` is moving a slot away; `importing` is receiving a slot. */
  readonly waitsFor: 'saving' | 'restarted' | 'handshake' | 'syncing' | 'synced' | 'electing' | 'promoted' | 'migrating' | 'importing';
  /** Delay between reaching the state and the step. */
  readonly delayMs?: number;
}

/** A fixed time in the run, in microseconds. */
interface AtMicros {
  /** Time since the start of the run. */
  readonly atMicros: number;
}

/** A random plan, generated from each seed. */
export interface ChaosInput {
  /** `chaos` draws the plan; `random` also draws the deployment, its settings and the clients. */
  readonly generate: 'chaos' | 'random';
  /** For `random`: its version; each keeps drawing the same runs (default: 1). */
  readonly generatorVersion?: number;
  /** For `random` from version 2: the write commands of the servers (default: those that the binaries describe). */
  readonly serverCommands?: readonly ServerCommand[];
  /** For `random`: servers start as the first, and may be upgraded to the others. */
  readonly versions?: readonly ('redis-6.2' | 'redis-7.0' | 'redis-7.2' | 'redis-7.4' | 'redis-8.2' | 'redis-8.8' | 'valkey-8' | 'valkey-8.1' | 'valkey-9')[];
  /** For `random`: further commands for its clients, written as a client's `commands`. */
  readonly commands?: readonly string[];
  /** The kinds to choose from (default: all that apply to this deployment). */
  readonly kinds?: readonly ('power' | 'kill' | 'pause' | 'slow' | 'recreate' | 'newAddress' | 'partition' | 'clog' | 'lossy' | 'bandwidth' | 'reset' | 'clockJump' | 'drift' | 'silentNames' | 'slowNames' | 'wrongName' | 'slowDisk' | 'stuckDisk' | 'fullDisk' | 'ioError' | 'undoneRename' | 'lyingFsync' | 'tornWrites' | 'bitRot' | 'save' | 'rewrite' | 'setting' | 'sentinelFailover' | 'clusterFailover' | 'failover' | 'promote' | 'follow' | 'stop' | 'repair' | 'partitionWhileSyncing' | 'powerInFailover' | 'pauseLeader' | 'clockJumpOnVoter' | 'killAtSave' | 'twoAtOnce' | 'faultInHealing')[];
  /** The application instances that faults aim at besides the servers (default: all that the run loads). */
  readonly apps?: readonly string[];
  /** The maximum number of steps in a plan (default: 14, and 20 for `random`). */
  readonly entriesMax?: number;
}

/** A write command that a server has described. */
interface ServerCommand {
  /** Its name, in upper case. */
  readonly name: string;
  /** The placeholder of its keys, or `key` if it works on every type. */
  readonly keyType: string;
  /** Whether it can add data. */
  readonly adds: boolean;
  /** Give half of the search to such commands, as to those of the user's modules. */
  readonly isPreferred?: boolean;
  /** Ways to call it, written as a client's `commands`. */
  readonly forms: readonly string[];
}
