/**
 * The state of each data node, as derived from the instrumentation events that the node reports. It is used to choose
 * the targets of faults, to track writes, and by the invariants.
 */
import type {
  Bytes,
  CauseId,
  HistoryNote,
  MarkNote,
  Micros,
  Note,
  Role,
  StreamNote,
  SyncState,
} from '../../../engine/index.ts';
import type { SimProcess } from '../../world/machine/simProcess.ts';

interface ReplicationPosition {
  readonly id: Bytes;
  readonly offset: number;
}

/**
 * Data that a replica lacks because its memory was full: a replicated write that it skipped, or a key that it evicted
 * while its primary still has it.
 */
export interface SkippedData extends ReplicationPosition {
  readonly event: CauseId;
  readonly at: number;
  /** The evicted key, or `null` if the node instead skipped the replicated write that ends at this offset. */
  readonly key: Bytes | null;
}

/** The details of a write that are needed to tell whether a node lacks it. */
interface KeyedWrite extends ReplicationPosition {
  readonly operation: { readonly key: Bytes };
  readonly executedAt: number;
}

const FLUSHALL = /\$8\r\nflushall\r\n/i;

const positionKey = ({ id, offset }: ReplicationPosition): string => `${id}:${offset}`;

export class NodeView {
  readonly process: SimProcess;
  readonly port: number;
  /** The node's role. `null` while the process is down and before its first instrumentation event. */
  role: Role | null = null;
  /** The primary that the node replicates from, as `host:port`. */
  primary: Bytes | null = null;
  /** When the node took its current role, in simulated microseconds. */
  roleAt = 0;
  /** When the node was last promoted, in simulated microseconds, or 0 if never. Kept across restarts. */
  promotedAt = 0;
  /** When the node last requested votes in a cluster, in simulated microseconds, or 0 if never. */
  electionAt = 0;
  sync: SyncState = 'none';
  /** When the node last completed a sync, in simulated microseconds, or 0 if never. */
  syncedAt = 0;
  /**
   * When the node lost the link to its primary, in simulated microseconds. `null` if the link is up or has not been up
   * since the process started.
   */
  linkLostAt: number | null = null;
  /** Whether the node has been connected to a primary since its process started. */
  wasConnected = false;
  /** When the node was last denied a vote for an outdated epoch, in simulated microseconds, or 0 if never. */
  outdatedAt = 0;
  /** Whether the last AOF fsync failed, so that the node replies to writes and PING with MISCONF. */
  hasFailedSync = false;
  /** Whether the node is over `maxmemory` with nothing to evict, so that it rejects commands that need memory. */
  isFull = false;
  /** Whether the last start failed because the AOF ends in the middle of a command. */
  hasRefusedFile = false;
  /** The node's replication ID in the history tree, or `null` if it has no data in memory. */
  id: Bytes | null = null;
  offset = 0;
  /**
   * The node's replication ID before its current one, kept even if the process has since exited. `null` if it had no
   * data before.
   */
  formerId: Bytes | null = null;
  formerOffset = 0;
  digestLo = 0;
  digestHi = 0;
  /**
   * Whether the node's data may differ from that of other nodes at the same position, because replicas are writable, or
   * the keys of a lost slot were deleted on the primary but not on its replicas.
   */
  mayDiffer = false;
  /** When the node has left a cluster. CLUSTER RESET promotes and empties a replica, but keeps its offset. */
  readonly resets: Set<Micros> = new Set();
  /**
   * The replication position of a snapshot saved by FLUSHALL, if the node has loaded one and applied nothing since.
   * Otherwise `null`. Such a snapshot is empty, although its offset is from before the FLUSHALL.
   */
  flushedAt: ReplicationPosition | null = null;
  /**
   * The node's last snapshot, and whether FLUSHALL came next in its replication stream (`null` if nothing has followed
   * yet).
   */
  private snapshot: (ReplicationPosition & { isBeforeFlush: boolean | null }) | null = null;
  /**
   * The writes that the node skipped (keyed by `id:offset`) and the keys that it evicted as a replica (keyed by name).
   */
  private lacking: Map<string, SkippedData> = new Map();

  constructor(process: SimProcess, port: number) {
    this.process = process;
    this.port = port;
  }

  get name(): string {
    return this.process.name;
  }

  get isAlive(): boolean {
    return this.process.state !== 'dead';
  }

  /**
   * Returns the record of how the node came to lack this write: it skipped the write or evicted its key, or it copied
   * its data from a node that had done so. Returns `null` if none of that happened.
   */
  leftOut(write: KeyedWrite): SkippedData | null {
    if (this.lacking.size === 0) return null;
    const unit = this.lacking.get(positionKey(write));
    if (unit !== undefined) return unit;
    const deleted = this.lacking.get(write.operation.key);
    if (deleted === undefined) return null;
    // Offsets in different histories are not comparable, so compare times in that case.
    return (deleted.id === write.id ? write.offset <= deleted.offset : write.executedAt < deleted.at) ? deleted : null;
  }

  /** Whether the node lacks data that it should have at its replication position. */
  get lacksSomething(): boolean {
    return this.lacking.size > 0;
  }

  /** Records that the node skipped part of the replication stream, or evicted a key, for lack of memory. */
  leaveOut(unit: SkippedData): void {
    this.lacking.set(unit.key ?? positionKey(unit), unit);
  }

  /**
   * Records that the node's data is a copy of what `source` had at this position. `source` is `null` if the origin is
   * unknown.
   */
  copied(source: NodeView | null, { id, offset }: ReplicationPosition): void {
    const before = [...(source?.lacking ?? [])].filter(([, unit]) => unit.id !== id || unit.offset <= offset);
    this.lacking = new Map(before);
  }

  /** Applies an instrumentation event. */
  note(note: Note): void {
    switch (note.kind) {
      case 'stream':
        this.streamed(note);
        break;
      case 'history':
        this.enterHistory(note);
        break;
      case 'saved':
        this.snapshot = { id: note.id, offset: note.offset, isBeforeFlush: null };
        break;
      case 'role':
        if (this.role === 'replica' && note.role === 'primary') this.promotedAt = this.process.kernel.now;
        this.role = note.role;
        this.primary = note.primary;
        this.roleAt = this.process.kernel.now;
        break;
      case 'sync':
        if (note.state === 'connected') {
          this.wasConnected = true;
          this.syncedAt = this.process.kernel.now;
          this.linkLostAt = null;
        } else if (this.sync === 'connected') this.linkLostAt = this.process.kernel.now;
        this.sync = note.state;
        break;
      default:
    }
  }

  /** Called when the server reaches a named code branch. Updates the flags that it implies, such as `isFull`. */
  marked(name: MarkNote['name']): void {
    if (name === 'aofSyncFailed') this.hasFailedSync = true;
    else if (name === 'aofSyncMended') this.hasFailedSync = false;
    else if (name === 'aofTailRefused') this.hasRefusedFile = true;
    else if (name === 'memoryFull') this.isFull = true;
    else if (name === 'memoryFreed') this.isFull = false;
  }

  /** Applies a stream event, the most frequent kind. Callers that know the kind use this to skip the dispatch. */
  streamed(note: StreamNote): void {
    if (this.snapshot !== null) this.snapshot.isBeforeFlush ??= FLUSHALL.test(note.chunk);
    this.flushedAt = null;
    this.id = note.id;
    this.offset = note.offset;
    this.digestLo = note.digestLo;
    this.digestHi = note.digestHi;
  }

  /** Called when the process exits and loses its in-memory state. */
  ended(): void {
    this.role = null;
    this.primary = null;
    this.sync = 'none';
    this.wasConnected = false;
    this.linkLostAt = null;
    this.hasFailedSync = false;
    this.isFull = false;
    this.leaveHistory();
    this.id = null;
    this.offset = 0;
  }

  private leaveHistory(): void {
    if (this.id === null) return;
    this.formerId = this.id;
    this.formerOffset = this.offset;
  }

  private enterHistory(note: HistoryNote): void {
    const { snapshot } = this;
    if (note.reason === 'load') {
      const isFlushed =
        snapshot?.isBeforeFlush === true && snapshot.id === note.parent && snapshot.offset === note.parentOffset;
      this.flushedAt = isFlushed && note.digestLo === 0 && note.digestHi === 0 ? snapshot : null;
    } else if (note.reason === 'start' || note.reason === 'full-sync' || note.reason === 'emptied')
      this.flushedAt = null;
    this.hasRefusedFile = false;
    this.leaveHistory();
    this.id = note.id;
    this.offset = note.offset;
    this.digestLo = note.digestLo;
    this.digestHi = note.digestHi;
  }
}
