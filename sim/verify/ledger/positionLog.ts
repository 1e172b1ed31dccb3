/**
 * Records each node's replication position before and after every discontinuity: process exits, loads, resyncs and
 * promotions. Also records how much of the history was on disk, in snapshots and in the AOF.
 */
import type { Bytes, CauseId, HistoryReason, LoggedNote, Micros, Note } from '../../../engine/index.ts';
import type { ProcessEnd } from '../../world/machine/simProcess.ts';
import type { Phrase } from '../../base/text/phrase.ts';
import type { NodeView } from '../views/nodeView.ts';

export interface PositionChange {
  readonly event: CauseId;
  readonly at: Micros;
  readonly what:
    | {
        readonly kind: 'ended';
        readonly how: ProcessEnd['kind'];
        /** The platform's reason for terminating the process, or undefined if it ended in another way. */
        readonly why: Phrase | undefined;
        /** The state of the node's AOF when the process ended, or null if it had none. */
        readonly aof: AofPosition | null;
      }
    | { readonly kind: 'history'; readonly reason: HistoryReason };
  /** The node's replication ID before the change, or null if it had no data. */
  readonly fromId: Bytes | null;
  readonly fromOffset: number;
  /** The node's replication ID after the change, or null if its process ended. */
  readonly toId: Bytes | null;
  readonly toOffset: number;
}

/** The details of a position change caused by the end of a process. */
export type ProcessEndChange = Extract<PositionChange['what'], { readonly kind: 'ended' }>;

export interface SavedPosition {
  readonly event: CauseId;
  readonly at: Micros;
  readonly id: Bytes;
  readonly offset: number;
}

/** How far the node's AOF has been written and fsynced, according to its instrumentation events. */
export interface AofPosition {
  readonly policy: LoggedNote['policy'];
  /**
   * Whether appending has stopped, as it does after a full sync until the AOF is rewritten. `isSuspended` is whether
   * fsync is suspended while a child process saves or rewrites (`no-appendfsync-on-rewrite`).
   */
  readonly isStopped: boolean;
  readonly isSuspended: boolean;
  /** Whether a disk write failed, so that all later writes are buffered in memory. */
  readonly hasFailed: boolean;
  readonly written: AofOffset;
  readonly synced: AofOffset | null;
}

interface AofOffset {
  readonly id: Bytes;
  readonly offset: number;
}

type Writable<Shape> = { -readonly [Field in keyof Shape]: Shape[Field] };

/** The mutable state of a running process's AOF, updated by each instrumentation event. */
type OpenAof = Omit<Writable<AofPosition>, 'written' | 'synced'> & {
  readonly written: Writable<AofOffset>;
  synced: Writable<AofOffset> | null;
};

interface NodeLog {
  readonly changes: PositionChange[];
  readonly saved: SavedPosition[];
  aof: OpenAof | null;
  /**
   * The AOF position that was on disk before the last fsync that hung. If the process dies during that fsync,
   * `aof.synced` is reset to this position, because the engine reports a blocking fsync as done before it completes.
   */
  beforeHungSync?: { readonly since: number; readonly synced: AofOffset | null };
}

export class PositionLog {
  /** The trace event ID of the most recent exit, load, resync or promotion of any node. */
  lastChange: CauseId = 0 as CauseId;
  private readonly logs: Map<NodeView, NodeLog> = new Map();

  changes(view: NodeView): readonly PositionChange[] {
    return this.log(view).changes;
  }

  saved(view: NodeView): readonly SavedPosition[] {
    return this.log(view).saved;
  }

  note(view: NodeView, note: Note, event: CauseId, at: Micros): void {
    if (note.kind === 'logged') return this.logged(view, note);
    const log = this.log(view);
    if (note.kind === 'saved') log.saved.push({ event, at, id: note.id, offset: note.offset });
    else if (note.kind === 'history') {
      this.lastChange = event;
      const hadData = log.changes.at(-1)?.toId !== null;
      log.changes.push({
        event,
        at,
        what: { kind: 'history', reason: note.reason },
        fromId: hadData ? view.formerId : null,
        fromOffset: hadData ? view.formerOffset : 0,
        toId: note.id,
        toOffset: note.offset,
      });
    }
  }

  /** Records an AOF event. Callers that know the event's kind use this instead of `note`. */
  logged(view: NodeView, note: LoggedNote): void {
    const log = this.log(view);
    const since = view.process.syncHungSince;
    if (since !== null && log.beforeHungSync?.since !== since)
      log.beforeHungSync = { since, synced: log.aof?.synced ? { ...log.aof.synced } : null };
    updateAof(log, note);
  }

  /** Records the end of a process. Must be called before `view` is updated. */
  ended(view: NodeView, how: ProcessEnd['kind'], event: CauseId, at: Micros, why?: Phrase): void {
    this.lastChange = event;
    const log = this.log(view);
    if (log.aof !== null && log.beforeHungSync?.since === view.process.syncHungSince)
      log.aof.synced = log.beforeHungSync.synced;
    log.changes.push({
      event,
      at,
      what: { kind: 'ended', how, why, aof: log.aof },
      fromId: view.id,
      fromOffset: view.offset,
      toId: null,
      toOffset: 0,
    });
    log.aof = null;
  }

  private log(view: NodeView): NodeLog {
    let log = this.logs.get(view);
    if (log === undefined) {
      log = { changes: [], saved: [], aof: null };
      this.logs.set(view, log);
    }
    return log;
  }
}

const updateAof = (log: NodeLog, note: LoggedNote): void => {
  const { id, offset, state } = note;
  const aof = (log.aof ??= {
    policy: note.policy,
    isStopped: false,
    isSuspended: false,
    hasFailed: false,
    written: { id, offset },
    synced: null,
  });
  aof.policy = note.policy;
  aof.isStopped = state === 'stopped';
  aof.isSuspended = note.isSuspended;
  if (state !== 'synced') aof.hasFailed = state === 'failed';
  if (state === 'written') {
    aof.written.id = id;
    aof.written.offset = offset;
  } else if (state === 'synced') {
    aof.synced ??= { id, offset };
    aof.synced.id = id;
    aof.synced.offset = offset;
  }
};
