/**
 * Notes: what happens inside the engine and cannot be seen on the network. The engine passes them to `host.note`. The
 * simulator's ledger, checks, marks and timeline read nothing else of the engine. Real hosts ignore them unless a file
 * for notes is configured.
 *
 * Every decision has `because`: the causes (numbers of simulated events) of the state that it is based on. The offset
 * of a write is the stream position after its last byte.
 */
import type { Bytes } from './bytes.ts';
import type { MarkName } from './marks.ts';
import type { CauseId, ReplOffset } from './units.ts';

export type Role = 'primary' | 'replica';

/** Why a node's data or history were replaced or got a new ID. */
export type HistoryReason =
  | 'start' // a process began with an empty or loaded data set and a fresh ID
  | 'promotion' // a replica became a primary: the ID changes, the data stays
  | 'newBacklog' // a first replica found no backlog: a new ID for the same data
  | 'backlogExpired' // a primary freed its backlog
  | 'full-sync' // the data set was replaced by another node's snapshot
  | 'emptied' // the data were removed for a snapshot that has not been loaded: `id` stands for no history at all
  | 'partial-sync' // the same stream goes on, perhaps under a new ID
  | 'load'; // a snapshot file was read at the start

/**
 * The node's stream is now (`id`, `offset`). Where `parent` is given, its data are that history's up to `parentOffset`.
 *
 * Redis counts no offset while nobody ever replicated (no backlog). Notes count on all the same, so that each write has
 * a place: `parentOffset` may therefore be ahead of the offset that the wire shows.
 */
export interface HistoryNote {
  readonly kind: 'history';
  readonly reason: HistoryReason;
  readonly id: Bytes;
  readonly offset: ReplOffset;
  readonly parent: Bytes | null;
  readonly parentOffset: ReplOffset;
  /** Digest of the data set at this position, where the node keeps one. */
  readonly digestLo: number;
  readonly digestHi: number;
  readonly because: readonly CauseId[];
}

/** Bytes of the stream were produced (primary) or applied (replica), ending at `offset`. */
export interface StreamNote {
  readonly kind: 'stream';
  readonly id: Bytes;
  readonly offset: ReplOffset;
  /** The bytes themselves: one execution unit, or what a replica applied in one go. */
  readonly chunk: Bytes;
  readonly role: Role;
  /** Digest of the data set behind them, where the node keeps one. */
  readonly digestLo: number;
  readonly digestHi: number;
}

/** A write command was executed for a client (not from a stream, not while loading). */
export interface WriteNote {
  readonly kind: 'write';
  readonly id: Bytes;
  /** Stream position behind the unit that holds it: what a replica must reach to have it. */
  readonly offset: ReplOffset;
  readonly database: number;
  /** The command as it is written to the stream. */
  readonly argv: readonly Bytes[];
  /** The connection that the request came over, at the client's end, and its number there, from 1. */
  readonly address: Bytes;
  readonly port: number;
  readonly request: number;
}

/**
 * Keys on their way between the nodes of a cluster. `sent`: MIGRATE reads them at this position and sends them to
 * `target`, each value with the checksum that its RESTORE carries; `deleted`: the target has acknowledged them, so they
 * were deleted, up to this position; `dropped`: their slot belongs to another node by a newer claim, so they were
 * deleted.
 */
export interface MovedNote {
  readonly kind: 'moved';
  readonly stage: 'sent' | 'deleted' | 'dropped';
  readonly id: Bytes;
  readonly offset: ReplOffset;
  readonly keys: readonly Bytes[];
  /** For each key that is `sent`: the last 8 bytes of what DUMP would say. */
  readonly checksums: readonly Bytes[];
  /** `host:port` as MIGRATE names it; null where the keys go nowhere. */
  readonly target: Bytes | null;
}

/** A program that changes a cluster, such as redis-cli, has finished a step. Plans can wait for this. */
export interface StepNote {
  readonly kind: 'step';
  /** The plan's action: `moveSlots`, `fixSlots`, `addNode`, `removeNode`. */
  readonly task: string;
  readonly step: string;
  /** Number of the step in this program, from 1. */
  readonly number: number;
  readonly slot: number | null;
  /** The node that carried it out, `address:port`. */
  readonly node: Bytes;
}

/** A client's request has ended after this many redirections in a row. */
export interface RedirectNote {
  readonly kind: 'redirect';
  readonly slot: number;
  readonly hops: number;
}

/**
 * A replica with `replica-ignore-maxmemory no` had no memory for a unit of its primary's stream: it counts the unit as
 * applied, and does not have it. The unit ends at `offset`.
 */
export interface LeftOutNote {
  readonly kind: 'leftOut';
  readonly id: Bytes;
  readonly offset: ReplOffset;
}

/**
 * A node had no memory left, and deleted this key by its `maxmemory-policy`. A primary's deletion ends at `offset` of
 * the stream; a replica's (`replica-ignore-maxmemory no`) concerns nobody else.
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
 * A complete snapshot of the data at (`id`, `offset`) is on disk under its final name; with the ID of no history: there
 * is none any more.
 */
export interface SavedNote {
  readonly kind: 'saved';
  readonly id: Bytes;
  readonly offset: ReplOffset;
}

/**
 * The append-only file holds everything up to (`id`, `offset`): in the kernel's hands (`written`: a kill cannot take
 * it), or on the disk (`synced`: nor can a power loss). `failed`: a write behind it failed, and waits in memory.
 * `stopped`: it is not continued from there.
 */
export interface LoggedNote {
  readonly kind: 'logged';
  readonly state: 'written' | 'synced' | 'failed' | 'stopped';
  readonly id: Bytes;
  readonly offset: ReplOffset;
  /** `appendfsync` at that time. */
  readonly policy: 'always' | 'everysec' | 'no';
  /** Nothing is synced, whatever the policy: a child is writing, and `no-appendfsync-on-rewrite` is on. */
  readonly isSuspended: boolean;
}

export interface RoleNote {
  readonly kind: 'role';
  readonly role: Role;
  /** `host:port` of the primary that this node follows, as configured; null for a primary. */
  readonly primary: Bytes | null;
  readonly because: readonly CauseId[];
}

export type SyncState = 'none' | 'connect' | 'connecting' | 'handshake' | 'transfer' | 'connected';

/** The replica side has changed its state. */
export interface SyncNote {
  readonly kind: 'sync';
  readonly state: SyncState;
  readonly detail: string;
  readonly because: readonly CauseId[];
}

/** The primary side has answered PSYNC or disconnected a replica. */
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
  /** For a sentinel: the name under which it watches that primary. */
  readonly name?: Bytes;
  readonly primary: Bytes | null;
}

/** An event of a sentinel, with Redis's name (`+sdown`) and arguments. */
export interface SentinelNote {
  readonly kind: 'sentinel';
  readonly event: string;
  readonly detail: Bytes;
  /** Name of the primary that it concerns; null if it concerns the sentinel as a whole (TILT). */
  readonly name: Bytes | null;
  /** `address:port` of the instance that it concerns. */
  readonly instance: Bytes | null;
  readonly because: readonly CauseId[];
}

/** A sentinel has voted in an epoch, and saved that. */
export interface VoteNote {
  readonly kind: 'vote';
  readonly name: Bytes;
  readonly epoch: number;
  /** IDs of the sentinels. */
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
  /** The epoch whose votes were counted. It is greater than `epoch` if another failover has begun since. */
  readonly countedEpoch?: number;
  /** Number of votes, and of all known sentinels including this one. */
  readonly votes: number;
  readonly known: number;
  readonly quorum: number;
  /** SENTINEL FAILOVER: no votes are needed. */
  readonly isForced: boolean;
  /** SENTINEL FAILOVER … COORDINATED: votes are needed, and the primary is not down. */
  readonly isCoordinated?: true;
  readonly because: readonly CauseId[];
}

/** A sentinel considers a primary objectively down, because this many sentinels agree, including itself. */
export interface OdownNote {
  readonly kind: 'odown';
  readonly name: Bytes;
  readonly agreeing: number;
  readonly quorum: number;
  readonly because: readonly CauseId[];
}

/** A sentinel's current epoch, and the epoch of its configuration. */
export interface EpochNote {
  readonly kind: 'epoch';
  readonly name: Bytes;
  readonly current: number;
  readonly config: number;
}

/**
 * What a node of a cluster decided. `pfail` and `fail`: about `node`; `told`: another has found `node` to have failed,
 * and said so; `recovered`: it answers again; `election`: one begins for the slots of `node`; `ok` and `down`: whether
 * the cluster serves, as this node sees it.
 */
export interface ClusterNote {
  readonly kind: 'cluster';
  readonly event: 'pfail' | 'fail' | 'told' | 'recovered' | 'election' | 'ok' | 'down';
  readonly node: Bytes;
  readonly detail: string;
  readonly epoch: number;
  /** For `fail` and `told`: who said so, beside this node. */
  readonly reporters?: readonly Bytes[];
  readonly because: readonly CauseId[];
}

/** Detail of an `election` that an operator has requested by CLUSTER FAILOVER. */
export const CLUSTER_BY_HAND = 'by hand';

/** From now on a node of a cluster considers `owner` the owner of these slots; null: nobody. */
export interface SlotsNote {
  readonly kind: 'slots';
  readonly slots: readonly number[];
  readonly owner: Bytes | null;
  readonly configEpoch: number;
  /** Set by a command such as SETSLOT, ADDSLOTS or RESET, which do not depend on epochs. */
  readonly byCommand: boolean;
  readonly because: readonly CauseId[];
}

/** A sentinel chose a replica for promotion. */
export interface SelectedNote {
  readonly kind: 'selected';
  readonly name: Bytes;
  readonly replica: Bytes;
  readonly priority: number;
  readonly replOffset: number;
  readonly runId: Bytes;
  readonly because: readonly CauseId[];
}

/** A mark was reached (see `marks.ts`). Campaigns report those that never were. */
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
