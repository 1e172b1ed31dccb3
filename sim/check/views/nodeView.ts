/** What the simulator knows of each data node from its notes. Targets, ledger and checks all use it. */
import type {
  Bytes,
  CauseId,
  HistoryNote,
  MarkNote,
  Note,
  Role,
  StreamNote,
  SyncState,
} from '../../../engine/index.ts';
import type { SimProcess } from '../../machine/simProcess.ts';

interface Place {
  readonly id: Bytes;
  readonly offset: number;
}

/** When a node left a unit of the stream out, for lack of memory, or deleted a key that its primary has. */
export interface LeftOut extends Place {
  readonly event: CauseId;
  readonly at: number;
  /** The key that it deleted; null: it left out what ends at this place. */
  readonly key: Bytes | null;
}

/** A write, as far as a node's lack of it can be told. */
interface KeyedWrite extends Place {
  readonly operation: { readonly key: Bytes };
  readonly executedAt: number;
}

const FLUSHALL = /\$8\r\nflushall\r\n/i;

const placeOf = ({ id, offset }: Place): string => `${id}:${offset}`;

export class NodeView {
  readonly process: SimProcess;
  readonly port: number;
  /** Null while the process is dead, and before its first note. */
  role: Role | null = null;
  /** The primary that it follows, as `host:port`. */
  primary: Bytes | null = null;
  /** When it last got its role, in virtual microseconds. */
  roleAt = 0;
  sync: SyncState = 'none';
  /**
   * When it lost the link to its primary, in virtual microseconds; null: the link is up, or never was since the process
   * started.
   */
  linkLostAt: number | null = null;
  /** It was connected to a primary at some time since its process started. */
  wasConnected = false;
  /** The last sync of its append-only file failed, so it answers writes and PING with MISCONF. */
  hasFailedSync = false;
  /** Its data take more than `maxmemory` and it can evict nothing, so it refuses what needs memory. */
  isFull = false;
  /** It did not start last time, because its append-only file ends inside a command. */
  hasRefusedFile = false;
  /** Its place in the tree of histories; null if it has no data in memory. */
  id: Bytes | null = null;
  offset = 0;
  /**
   * Where it was before it came to its present history, even if its process has ended since; null: it had no data yet.
   */
  formerId: Bytes | null = null;
  formerOffset = 0;
  digestLo = 0;
  digestHi = 0;
  /**
   * Its data may differ from those of others at the same place: keys of a lost slot were deleted at the primary, not at
   * its replicas.
   */
  mayDiffer = false;
  /**
   * FLUSHALL saves the empty data set with the offset before the command. If the node has loaded such a snapshot and
   * has applied nothing since, this is that place: its data are ahead of it by the FLUSHALL. Otherwise null.
   */
  flushedAt: Place | null = null;
  /** Its last snapshot, and whether FLUSHALL was next in its stream; null: nothing has followed yet. */
  private snapshot: (Place & { isBeforeFlush: boolean | null }) | null = null;
  /** What its data lack of the history up to its place: by the end of each unit, or by the key that it deleted last. */
  private lacking: Map<string, LeftOut> = new Map();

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
   * When it left out this write or deleted its key, or the node did whose data it has; null: it has that, as far as it
   * has come.
   */
  leftOut(write: KeyedWrite): LeftOut | null {
    if (this.lacking.size === 0) return null;
    const unit = this.lacking.get(placeOf(write));
    if (unit !== undefined) return unit;
    const deleted = this.lacking.get(write.operation.key);
    if (deleted === undefined) return null;
    // Of two histories that a node has gone through, the one that was written to first is the older one.
    return (deleted.id === write.id ? write.offset <= deleted.offset : write.executedAt < deleted.at) ? deleted : null;
  }

  /** Its data lack something that its place in the history says it has. */
  get lacksSomething(): boolean {
    return this.lacking.size > 0;
  }

  /** It had no memory for a unit, or for a key. */
  leaveOut(unit: LeftOut): void {
    this.lacking.set(unit.key ?? placeOf(unit), unit);
  }

  /** Its data are those that `source` had at this place; null: nobody knows whose they are. */
  copied(source: NodeView | null, { id, offset }: Place): void {
    const before = [...(source?.lacking ?? [])].filter(([, unit]) => unit.id !== id || unit.offset <= offset);
    this.lacking = new Map(before);
  }

  /** Applies a note. */
  note(note: Note): void {
    switch (note.kind) {
      case 'stream':
        this.streamed(note);
        break;
      case 'history':
        this.take(note);
        break;
      case 'saved':
        this.snapshot = { id: note.id, offset: note.offset, isBeforeFlush: null };
        break;
      case 'role':
        this.role = note.role;
        this.primary = note.primary;
        this.roleAt = this.process.kernel.now;
        break;
      case 'sync':
        if (note.state === 'connected') {
          this.wasConnected = true;
          this.linkLostAt = null;
        } else if (this.sync === 'connected') this.linkLostAt = this.process.kernel.now;
        this.sync = note.state;
        break;
      default:
    }
  }

  /** Some marks tell of a state that lasts; that state is kept here. */
  marked(name: MarkNote['name']): void {
    if (name === 'aofSyncFailed') this.hasFailedSync = true;
    else if (name === 'aofSyncMended') this.hasFailedSync = false;
    else if (name === 'aofTailRefused') this.hasRefusedFile = true;
    else if (name === 'memoryFull') this.isFull = true;
    else if (name === 'memoryFreed') this.isFull = false;
  }

  /** The most frequent note. Callers that know its kind save the time of looking it up. */
  streamed(note: StreamNote): void {
    if (this.snapshot !== null) this.snapshot.isBeforeFlush ??= FLUSHALL.test(note.chunk);
    this.flushedAt = null;
    this.id = note.id;
    this.offset = note.offset;
    this.digestLo = note.digestLo;
    this.digestHi = note.digestHi;
  }

  /** The process ended, and its memory is gone. */
  ended(): void {
    this.role = null;
    this.primary = null;
    this.sync = 'none';
    this.wasConnected = false;
    this.linkLostAt = null;
    this.hasFailedSync = false;
    this.isFull = false;
    this.leave();
    this.id = null;
    this.offset = 0;
  }

  private leave(): void {
    if (this.id === null) return;
    this.formerId = this.id;
    this.formerOffset = this.offset;
  }

  private take(note: HistoryNote): void {
    const { snapshot } = this;
    if (note.reason === 'load') {
      const isFlushed =
        snapshot?.isBeforeFlush === true && snapshot.id === note.parent && snapshot.offset === note.parentOffset;
      this.flushedAt = isFlushed && note.digestLo === 0 && note.digestHi === 0 ? snapshot : null;
    } else if (note.reason === 'start' || note.reason === 'full-sync' || note.reason === 'emptied')
      this.flushedAt = null;
    this.hasRefusedFile = false;
    this.leave();
    this.id = note.id;
    this.offset = note.offset;
    this.digestLo = note.digestLo;
    this.digestHi = note.digestHi;
  }
}
