/**
 * Instrumentation events ("notes") report what happens inside the engine and is not visible on the network. The engine
 * passes them to `host.note`. They are all that the simulator's ledger, invariants, coverage and timeline read from the
 * engine. Real hosts ignore them unless a file is configured for them.
 *
 * Every decision has a `because` field: the IDs of the simulated events that produced the state on which it is based.
 * The offset of a write is the replication stream position after its last byte.
 */
import type { Bytes } from './bytes.ts';
import type { MarkName } from './marks.ts';
import type { CauseId, ReplOffset } from './units.ts';

export type Role = 'primary' | 'replica';

/** Why a node's data or replication history was replaced or given a new ID. */
export type HistoryReason =
  | 'start' // a process began with an empty or loaded data set and a fresh ID
  | 'promotion' // a replica became a primary: the ID changes, the data stays
  | 'newBacklog' // the first replica found no backlog: the same data gets a new ID
  | 'backlogExpired' // a primary freed its backlog
  | 'full-sync' // the data set was replaced by another node's snapshot
  | 'emptied' // the data was flushed for a snapshot that is not loaded yet: `id` denotes no history
  | 'partial-sync' // the same replication stream continues, possibly under a new ID
  | 'load'; // a snapshot file was loaded at start-up

/**
 * The node's replication stream is now at (`id`, `offset`). If `parent` is given, the node's data matches that history
 * up to `parentOffset`.
 *
 * Redis does not advance the offset until replication has been used (there is no backlog). Instrumentation events
 * always advance it, so that every write has a position. `parentOffset` may therefore be ahead of the offset seen on
 * the wire.
 */
export interface HistoryNote {
  readonly kind: 'history';
  readonly reason: HistoryReason;
  readonly id: Bytes;
  readonly offset: ReplOffset;
  readonly parent: Bytes | null;
  readonly parentOffset: ReplOffset;
  /** The digest of the dataset at this position, if the node keeps one. */
  readonly digestLo: number;
  readonly digestHi: number;
  readonly because: readonly CauseId[];
}

/** Replication stream bytes were produced by a primary or applied by a replica, ending at `offset`. */
export interface StreamNote {
  readonly kind: 'stream';
  readonly id: Bytes;
  readonly offset: ReplOffset;
  /** The bytes: one execution unit, or one batch applied by a replica. */
  readonly chunk: Bytes;
  readonly role: Role;
  /** The digest of the dataset after these bytes, if the node keeps one. */
  readonly digestLo: number;
  readonly digestHi: number;
}

/** A write command was executed for a client, rather than from a replication stream or during loading. */
export interface WriteNote {
  readonly kind: 'write';
  readonly id: Bytes;
  /** The offset after the unit that contains the write. A replica has the write once it reaches this offset. */
  readonly offset: ReplOffset;
  readonly database: number;
  /** The command as written to the replication stream. */
  readonly argv: readonly Bytes[];
  /**
   * The client's address. With `port` it identifies the connection; `request` is the one-based request number on that
   * connection.
   */
  readonly address: Bytes;
  readonly port: number;
  readonly request: number;
}

/**
 * Keys are being migrated between cluster nodes.
 *
 * - `sent`: MIGRATE reads them at this position and sends them to `target`, each value with the checksum of its RESTORE
 *   payload.
 * - `deleted`: the target acknowledged them, so they were deleted. The deletion ends at this position.
 * - `dropped`: they were deleted because another node has a newer claim to their slot.
 *
 * An atomic slot migration reports `sent` for its snapshot and for every later write, with a command ID in place of the
 * checksum, and `deleted` after the handover. Its target reports:
 *
 * - `imported`: the command with that ID was executed, so the keys are now as they were when it was sent.
 * - `discarded`: the migration has failed, so they were deleted.
 */
export interface MovedNote {
  readonly kind: 'moved';
  readonly stage: 'sent' | 'deleted' | 'dropped' | 'imported' | 'discarded';
  readonly id: Bytes;
  readonly offset: ReplOffset;
  readonly keys: readonly Bytes[];
  /** For each key that is `sent`, the last 8 bytes of its DUMP payload. */
  readonly checksums: readonly Bytes[];
  /** The `host:port` given to MIGRATE, or `null` if the keys are not sent anywhere. */
  readonly target: Bytes | null;
}

/**
 * A cluster administration tool, such as redis-cli, has completed a step, or the source of an atomic slot migration has
 * entered a state. Plans can wait for this event.
 */
export interface StepNote {
  readonly kind: 'step';
  /** The plan action: `moveSlots`, `fixSlots`, `addNode` or `removeNode`. */
  readonly task: string;
  readonly step: string;
  /** The one-based number of the step within this run of the tool. */
  readonly number: number;
  readonly slot: number | null;
  /** The node that executed the step, as `address:port`. */
  readonly node: Bytes;
}

/** A client request completed after this many consecutive redirections. */
export interface RedirectNote {
  readonly kind: 'redirect';
  readonly slot: number;
  readonly hops: number;
}

/**
 * A replica with `replica-ignore-maxmemory no` had no memory for a unit of its primary's stream. It counts the unit as
 * applied but does not have its data. The unit ends at `offset`.
 */
export interface LeftOutNote {
  readonly kind: 'leftOut';
  readonly id: Bytes;
  readonly offset: ReplOffset;
}

/**
 * A node ran out of memory and evicted this key under its `maxmemory-policy`. On a primary, the deletion ends at
 * `offset` in the replication stream. On a replica (`replica-ignore-maxmemory no`), it affects no other node.
 */
export interface EvictedNote {
  readonly kind: 'evicted';
  readonly id: Bytes;
  readonly offset: ReplOffset;
  readonly database: number;
  readonly key: Bytes;
  readonly role: Role;
}

/**
 * A complete snapshot of the data at (`id`, `offset`) is on disk under its final name. An ID that belongs to no history
 * means that there is no longer a snapshot.
 */
export interface SavedNote {
  readonly kind: 'saved';
  readonly id: Bytes;
  readonly offset: ReplOffset;
}

/**
 * The AOF contains everything up to (`id`, `offset`).
 *
 * - `written`: the data is in the kernel and survives a kill.
 * - `synced`: the data is on disk and also survives a power loss.
 * - `failed`: a later write failed and is buffered in memory.
 * - `stopped`: the AOF is not continued beyond this position.
 */
export interface LoggedNote {
  readonly kind: 'logged';
  readonly state: 'written' | 'synced' | 'failed' | 'stopped';
  readonly id: Bytes;
  readonly offset: ReplOffset;
  /** The `appendfsync` setting at the time. */
  readonly policy: 'always' | 'everysec' | 'no';
  /**
   * Whether fsync is suspended regardless of the policy, because a child process is writing and
   * `no-appendfsync-on-rewrite` is on.
   */
  readonly isSuspended: boolean;
}

export interface RoleNote {
  readonly kind: 'role';
  readonly role: Role;
  /** The configured `host:port` of the primary that this node replicates from, or `null` for a primary. */
  readonly primary: Bytes | null;
  readonly because: readonly CauseId[];
}

export type SyncState = 'none' | 'connect' | 'connecting' | 'handshake' | 'transfer' | 'connected';

/** The replication state of a replica has changed. */
export interface SyncNote {
  readonly kind: 'sync';
  readonly state: SyncState;
  readonly detail: string;
  readonly because: readonly CauseId[];
}

/** A primary has replied to PSYNC or disconnected a replica. */
export interface ReplicaNote {
  readonly kind: 'replica';
  readonly event: 'full-sync' | 'partial-sync' | 'partial-refused' | 'online' | 'dropped';
  readonly replica: Bytes;
  readonly offset: ReplOffset;
  readonly detail: string;
  readonly because: readonly CauseId[];
}

/** The address (`address:port`) of the primary, as this process sees it. */
export interface BeliefNote {
  readonly kind: 'belief';
  /** For a sentinel, the name under which it monitors that primary. */
  readonly name?: Bytes;
  readonly primary: Bytes | null;
}

/** A Sentinel event, with its Redis name (such as `+sdown`) and arguments. */
export interface SentinelNote {
  readonly kind: 'sentinel';
  readonly event: string;
  readonly detail: Bytes;
  /** The name of the affected primary, or `null` if the event applies to the sentinel as a whole (TILT). */
  readonly name: Bytes | null;
  /** The `address:port` of the affected instance. */
  readonly instance: Bytes | null;
  readonly because: readonly CauseId[];
  /** Present when the primary enters or leaves SDOWN, and when an election is lost. */
  readonly tally?: SentinelTally;
}

/** The numbers on which a sentinel bases its decisions about a primary. */
export interface SentinelTally {
  readonly quorum: number;
  /** Number of known sentinels, including this one. `votes` counts those known to vote for it in its last election. */
  readonly known: number;
  readonly votes: number;
  /** down-after-milliseconds if there has been no valid reply for that long, otherwise `null`. */
  readonly expiredMs: number | null;
}

/** A sentinel has voted in an epoch and persisted its vote. */
export interface VoteNote {
  readonly kind: 'vote';
  readonly name: Bytes;
  readonly epoch: number;
  /** The ID of the voting sentinel. `candidate` is also a sentinel ID. */
  readonly voter: Bytes;
  readonly candidate: Bytes;
  readonly because: readonly CauseId[];
}

/** A sentinel considers itself the leader of an epoch. */
export interface LeaderNote {
  readonly kind: 'leader';
  readonly name: Bytes;
  readonly epoch: number;
  readonly leader: Bytes;
  /** The epoch whose votes were counted. It is greater than `epoch` if another failover has started since. */
  readonly countedEpoch?: number;
  /** Number of votes. `known` is the number of known sentinels, including this one. */
  readonly votes: number;
  readonly known: number;
  readonly quorum: number;
  /** Whether the failover was forced with SENTINEL FAILOVER, which needs no votes. */
  readonly isForced: boolean;
  /** Set for SENTINEL FAILOVER … COORDINATED, which needs votes although the primary is not down. */
  readonly isCoordinated?: true;
  readonly because: readonly CauseId[];
}

/** A sentinel has marked a primary ODOWN because this many sentinels, including itself, agree. */
export interface OdownNote {
  readonly kind: 'odown';
  readonly name: Bytes;
  readonly agreeing: number;
  readonly quorum: number;
  readonly because: readonly CauseId[];
}

/** A sentinel's current epoch and config epoch. */
export interface EpochNote {
  readonly kind: 'epoch';
  readonly name: Bytes;
  readonly current: number;
  readonly config: number;
}

/**
 * A decision made by a cluster node.
 *
 * - `pfail`, `fail`: it marked `node` PFAIL or FAIL.
 * - `told`: another node reported that `node` has failed.
 * - `recovered`: `node` is responding again.
 * - `election`: an election has started for the slots of `node`.
 * - `ok`, `down`: the cluster state as this node sees it.
 */
export interface ClusterNote {
  readonly kind: 'cluster';
  readonly event: 'pfail' | 'fail' | 'told' | 'recovered' | 'election' | 'ok' | 'down';
  readonly node: Bytes;
  readonly detail: string;
  readonly epoch: number;
  /** For `fail` and `told`, the other nodes that reported the failure. */
  readonly reporters?: readonly Bytes[];
  readonly because: readonly CauseId[];
  /** Set on a `fail` event that needed no majority, because another node now replies at the node's address. */
  readonly isReplaced?: true;
}

/** The detail of an `election` that an operator requested with CLUSTER FAILOVER. */
export const CLUSTER_BY_HAND = 'by hand';

/** A cluster node now considers `owner` to be the owner of these slots. `null` means unassigned. */
export interface SlotsNote {
  readonly kind: 'slots';
  readonly slots: readonly number[];
  readonly owner: Bytes | null;
  readonly configEpoch: number;
  /** Whether the owner was set by a command such as SETSLOT, ADDSLOTS or RESET, which does not depend on epochs. */
  readonly byCommand: boolean;
  readonly because: readonly CauseId[];
}

/** A sentinel selected a replica for promotion. */
export interface SelectedNote {
  readonly kind: 'selected';
  readonly name: Bytes;
  readonly replica: Bytes;
  readonly priority: number;
  readonly replOffset: number;
  readonly runId: Bytes;
  readonly because: readonly CauseId[];
}

/** A coverage point was reached. Campaigns report the coverage points that were never reached. */
export interface MarkNote {
  readonly kind: 'mark';
  readonly name: MarkName;
}

export type Note =
  | HistoryNote
  | StreamNote
  | WriteNote
  | SavedNote
  | LoggedNote
  | RoleNote
  | SyncNote
  | ReplicaNote
  | BeliefNote
  | MarkNote
  | SentinelNote
  | VoteNote
  | LeaderNote
  | OdownNote
  | EpochNote
  | SelectedNote
  | ClusterNote
  | SlotsNote
  | LeftOutNote
  | EvictedNote
  | MovedNote
  | StepNote
  | RedirectNote;
