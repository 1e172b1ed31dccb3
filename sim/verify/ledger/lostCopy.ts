/** Determines what became of a lost write on one node that had it. The write as held by one node is called a copy. */
import type { Bytes } from '../../../engine/index.ts';
import type { DiskTrouble } from '../../world/disk/disk.ts';
import type { CopyFate } from '../../model/report.ts';
import type { LossRule } from '../../base/text/lossPhrases.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import type { NodeView } from '../views/nodeView.ts';
import type { KeyEdge } from './keyMoves.ts';
import { type Loss, type LossStep, endStep, stepOf } from './loss.ts';
import type { AofPosition, PositionChange, ProcessEndChange } from './positionLog.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

export interface LostCopy extends LossStep {
  /** If the write left the node because its key was migrated (fate `moved`), the key's arrival at the destination. */
  readonly arrival?: KeyEdge;
}

/** How long a server may take from renaming its snapshot to syncing the directory. */
const RENAME_MICROS = 100_000;

export const lostCopy = (loss: Loss, holder: NodeView): LostCopy => new CopySearch(loss, holder).result();

class CopySearch {
  private readonly loss: Loss;
  private readonly holder: NodeView;

  constructor(loss: Loss, holder: NodeView) {
    this.loss = loss;
    this.holder = holder;
  }

  result(): LostCopy {
    const reset = this.lastReset();
    if (reset !== undefined) return this.outcome('taken', reset, phrase('step.reset'), 'rule.reset');
    if (this.has(this.holder)) return this.stillHeld();
    // Check for an eviction first: a node may have reloaded the write after a restart, and evicted its key afterwards.
    const evicted = this.evictedAt(this.holder);
    if (evicted !== null) return evicted;
    const gone = this.lastLoss();
    if (gone === undefined) return this.endOfKey();
    if (gone.what.kind === 'ended') return this.ended(gone, gone.what);
    const { reason } = gone.what;
    const what = phrase('step.historyReplaced', { reason });
    if (reason === 'emptied') return this.outcome('discarded', gone, phrase('step.emptied'), 'rule.emptied');
    return reason === 'full-sync'
      ? this.outcome('discarded', gone, what, 'rule.resynchronised')
      : this.outcome('unexplained', gone, what, null);
  }

  /** Whether a node at this replication position has the write, including through a migration of its key. */
  private has({ id, offset }: { readonly id: Bytes | null; readonly offset: number }): boolean {
    return id !== null && this.loss.evidence.moves.holds(id, offset, this.loss.write);
  }

  /** Returns the CLUSTER RESET that erased the write, unless the node got the write back, as from its own files. */
  private lastReset(): PositionChange | undefined {
    const last = this.loss
      .changesOf(this.holder)
      .findLast(({ toId, toOffset }) => this.has({ id: toId, offset: toOffset }));
    const isPromotion = last?.what.kind === 'history' && last.what.reason === 'promotion';
    return isPromotion && this.holder.resets.has(last.at) ? last : undefined;
  }

  /**
   * Returns the last change of the node's replication position, such as an exit or a full sync, that removed the write
   * from it. Undefined if there is none, or if the node got the write back later.
   */
  private lastLoss(): PositionChange | undefined {
    const {
      write,
      evidence: { moves },
    } = this.loss;
    const changes = this.loss.changesOf(this.holder);
    const regained = changes.findLastIndex(
      ({ toId, toOffset }) => toId !== null && moves.passes(toId, toOffset, write),
    );
    return changes
      .slice(regained + 1)
      .findLast(
        ({ event, fromId, fromOffset, toId, toOffset }) =>
          event > write.executedIn &&
          this.has({ id: fromId, offset: fromOffset }) &&
          (toId === null || !moves.passes(toId, toOffset, write)),
      );
  }

  /**
   * Explains the loss by an eviction of the write's key, or returns null if the replication history up to this position
   * has no such eviction after the write.
   */
  private evictedAt({ id, offset }: { readonly id: Bytes | null; readonly offset: number }): LostCopy | null {
    const {
      write,
      evidence: { evictions },
    } = this.loss;
    const eviction = id === null ? null : evictions.first(write.operation.key, write, { id, offset });
    if (eviction === null) return null;
    const by = eviction.node.name;
    return { ...this.outcome('evicted', eviction, phrase('step.evicted', { node: by }), 'rule.evicted'), by };
  }

  private outcome(fate: CopyFate, when: Parameters<typeof stepOf>[1], what: Phrase, rule: LossRule | null): LostCopy {
    return stepOf(this.holder, when, fate, what, rule);
  }

  /** Explains why a write counts as lost although this node still has it at the end of the run. */
  private stillHeld(): LostCopy {
    const {
      holder,
      loss: {
        write,
        serving,
        state: { now },
        evidence: { tree, moves },
      },
    } = this;
    const atEnd = { event: 0, at: now };
    if (this.loss.leftOut() !== null) return this.outcome('kept', atEnd, phrase('step.stillHeld'), 'rule.notServing');
    if (holder.role === 'replica' && holder.sync === 'connected' && holder.id === serving?.id) {
      return this.outcome('unexplained', atEnd, phrase('step.followsWithout'), null);
    }
    const arrival = moves
      .edgesOf(write.operation.key)
      .findLast(
        ({ kind, id, offset }) =>
          kind === 'arrived' && holder.id !== null && tree.contains(holder.id, holder.offset, id, offset),
      );
    if (arrival !== undefined && !this.mayForget(arrival))
      return this.outcome('unexplained', atEnd, phrase('step.migrationForgotten'), null);
    return this.outcome(
      'kept',
      atEnd,
      phrase('step.stillHeld'),
      arrival !== undefined
        ? 'rule.moveForgotten'
        : holder.role === 'primary'
          ? 'rule.notServing'
          : 'rule.notResynchronised',
    );
  }

  /**
   * Whether a failover may legitimately have lost the state of the slot migration in which the key arrived (`arrival`).
   * Losing that state is a bug if the promoted replica ran without a restart or resync since the key arrived, and its
   * version replicates migration state.
   */
  private mayForget(arrival: KeyEdge): boolean {
    const { serving, evidence } = this.loss;
    const promoted = [serving, this.holder].find((view) => {
      const since = view === null ? [] : this.loss.changesOf(view).filter(({ event }) => event > arrival.event);
      const [only] = since;
      return since.length === 1 && only?.what.kind === 'history' && only.what.reason === 'promotion';
    });
    return (
      promoted === undefined || promoted === null || evidence.defects.excuses('migrationForgotten', promoted.process)
    );
  }

  /**
   * Explains a write that the node lost without a restart or resync: its key was evicted, migrated, overwritten or
   * deleted.
   */
  private endOfKey(): LostCopy {
    const {
      holder,
      loss: {
        write,
        state: { now },
        evidence: { moves },
      },
    } = this;
    const before = this.loss.changesOf(holder).map(({ fromId, fromOffset }) => ({ id: fromId, offset: fromOffset }));
    const positions = [holder, ...before].flatMap(({ id, offset }) => (id === null ? [] : [{ id, offset }]));
    for (const position of positions) {
      const evicted = this.evictedAt(position);
      if (evicted !== null) return evicted;
    }
    const edge = moves.endOf(write, positions);
    if (edge === null) return this.outcome('unexplained', { event: 0, at: now }, phrase('step.noEvent'), null);
    const node = edge.node.name;
    if (edge.kind === 'dropped') {
      return this.keepsDropped(edge)
        ? this.outcome('kept', { event: 0, at: now }, phrase('step.stillHeld'), 'rule.notServing')
        : this.outcome('taken', edge, phrase('step.slotDropped', { node }), 'rule.slotTaken');
    }
    if (edge.kind === 'arrived') {
      return edge.replaces
        ? this.outcome('taken', edge, phrase('step.restored'), 'rule.overwritten')
        : this.outcome('unexplained', edge, phrase('step.restored'), null);
    }
    const arrival =
      edge.sending === null
        ? undefined
        : moves
            .edgesOf(write.operation.key)
            .find(({ kind, sending }) => kind === 'arrived' && sending === edge.sending);
    // An atomic slot migration deletes the key some time after sending it. Losing a write that the source executed
    // between sending and deleting is a bug.
    return arrival === undefined || (edge.sending !== null && !this.has(edge.sending))
      ? this.outcome('unexplained', edge, phrase('step.movedNowhere'), null)
      : {
          ...this.outcome('moved', edge, phrase('step.moved', { node, taker: arrival.node.name }), 'rule.migrated'),
          arrival,
        };
  }

  /**
   * Whether this node is a replica that still has a key which its primary deleted on losing the key's slot. The replica
   * keeps such a key until a full sync.
   */
  private keepsDropped({ node, event: droppedIn }: KeyEdge): boolean {
    return (
      node !== this.holder &&
      !this.loss
        .changesOf(this.holder)
        .some(({ event, what }) => event > droppedIn && what.kind === 'history' && what.reason === 'full-sync')
    );
  }

  /** Explains a write that the node lost when its process ended: finds why no snapshot or AOF restored the write. */
  private ended(end: PositionChange, ended: ProcessEndChange): LostCopy {
    const { process } = this.holder;
    const { how, aof } = ended;
    const what = endStep(ended);
    if (process.keepsData && this.loss.hadSuccessor(this.holder, end))
      return this.outcome('died', end, what, 'rule.volumeShared');
    if (this.isBeforeStart(process.erasures, end)) {
      return this.outcome('died', end, phrase('step.containerReplaced', { end: what }), 'rule.containerReplaced');
    }
    if (aof === null) return this.explainBySnapshot(end, what, 'rule.memoryOnly');
    if (process.startsWithAof === false) return this.explainBySnapshot(end, what, 'rule.aofNotRead');
    if (this.isBeforeStart(process.aofLayout.ignoredAt, end, true))
      return this.outcome('died', end, what, 'rule.aofOfOtherVersion');
    if (aof.isStopped && !this.hasResynced(end)) return this.explainBySnapshot(end, what, 'rule.aofStopped');
    if (how === 'power') return this.explainByAof(end, what, aof, true);
    return this.isBeforeStart(process.machine.powerLosses, end)
      ? this.explainByAof(end, phrase('step.powerAfter', { end: what }), aof, true)
      : this.explainByAof(end, what, aof, false);
  }

  /**
   * Whether the node did a full sync between its previous start and `end`. A full sync stops appending to the AOF until
   * the AOF has been rewritten.
   */
  private hasResynced(end: PositionChange): boolean {
    const own = this.loss.changesOf(this.holder).filter(({ event }) => event < end.event);
    return own
      .slice(own.findLastIndex(({ what }) => what.kind === 'ended') + 1)
      .some(({ what }) => what.kind === 'history' && what.reason === 'full-sync');
  }

  private startAfter(end: PositionChange): PositionChange | undefined {
    return this.loss.changesOf(this.holder).find(({ event, what }) => event > end.event && what.kind === 'history');
  }

  /**
   * Whether any of `times` lies between the process's end and its next start. `orAtStart` includes the start itself.
   */
  private isBeforeStart(times: readonly number[], end: PositionChange, orAtStart = false): boolean {
    const next = this.startAfter(end);
    return times.some((at) => at >= end.at && (next === undefined || at < next.at || (orAtStart && at === next.at)));
  }

  private explainBySnapshot(end: PositionChange, what: Phrase, rule: LossRule): LostCopy {
    // There is one snapshot file, and each save replaces it.
    const onDisk = this.loss.evidence.positions.saved(this.holder).findLast(({ event }) => event < end.event);
    if (onDisk === undefined || !this.has(onDisk)) return this.outcome('died', end, what, rule);
    const { isAlive, process } = this.holder;
    if (process.syncFileRemovals.some((at) => at >= onDisk.at && at <= end.at))
      return this.outcome('died', end, what, rule);
    const held = phrase('step.snapshotHeld', { end: what });
    if (isAlive && process.startsWithAof === true) return this.outcome('died', end, held, 'rule.snapshotNotRead');
    // The directory is fsynced only after the rename, so a power loss in between can undo the save.
    const wasSyncing =
      process.directory.hasLostRename &&
      (process.wasHindered || end.at - onDisk.at <= RENAME_MICROS + 2 * process.machine.disk.slowestSyncMicros());
    return this.heldByDisk(end, held, wasSyncing);
  }

  /**
   * Explains why the node's AOF did not restore the write after the process ended at `end`. Snapshots are not examined,
   * because a server with an AOF does not load its snapshot.
   */
  private explainByAof(end: PositionChange, what: Phrase, aof: AofPosition, hasLostPower: boolean): LostCopy {
    const onDisk = hasLostPower ? aof.synced : aof.written;
    const held = phrase('step.aofHeld', { end: what });
    const isInTransaction = (this.holder.process.transactionOpenSince ?? Infinity) < end.at;
    if (!aof.isStopped && onDisk !== null && this.has(onDisk))
      return isInTransaction && this.loss.evidence.defects.excuses('openTransaction', this.holder.process)
        ? this.diedBy('rule.openTransaction', end, held)
        : this.heldByDisk(end, held);
    const isWritten = this.has(aof.written);
    const rule = aofRule({ ...aof, hasFailed: aof.hasFailed && !isWritten }, hasLostPower);
    // If no rule allows the AOF to lack the write, and the write was appended to it, treat the write as being on disk:
    // it may have been fsynced before the node's last restart.
    return rule === null && isWritten ? this.heldByDisk(end, what) : this.diedBy(rule, end, what);
  }

  /**
   * Explains the loss of a write that was on disk. This is expected only if the start script removed the file, the node
   * never restarted, the disk damaged the file, or a power loss undid its rename before the directory was fsynced.
   */
  private heldByDisk(end: PositionChange, what: Phrase, wasSyncing = false): LostCopy {
    const { isAlive, process } = this.holder;
    if (this.isBeforeStart(process.removals, end, true)) return this.diedBy('rule.removedByScript', end, what);
    const rule = isAlive ? diskRule(process.machine.disk.trouble) : 'rule.notStarted';
    if (rule !== null || !process.directory.hasLostRename) return this.diedBy(rule, end, what);
    const isUndone = wasSyncing || this.loss.evidence.defects.excuses('renameNotSynced', process);
    return this.diedBy(isUndone ? 'rule.saveUndone' : null, end, what);
  }

  private diedBy(rule: LossRule | null, end: PositionChange, what: Phrase): LostCopy {
    if (rule !== null) return this.outcome('died', end, what, rule);
    const [start, aof] = [this.startAfter(end), end.what.kind === 'ended' ? end.what.aof : null];
    const disk = {
      ...(start && { restartedMs: start.at / MICROS_PER_MS }),
      ...(aof && { aof: { policy: aof.policy, isSynced: aof.synced !== null && this.has(aof.synced) } }),
    };
    return { ...this.outcome('unexplained', end, what, null), disk };
  }
}

/** Returns the rule that allows the AOF to lack an acknowledged write, or null if it should have had the write. */
const aofRule = (aof: AofPosition, hasLostPower: boolean): LossRule | null => {
  if (aof.isStopped) return 'rule.aofStopped';
  if (aof.hasFailed) return 'rule.writeFailed';
  if (aof.policy === 'everysec') return hasLostPower ? 'rule.everysecPower' : 'rule.everysecKill';
  if (aof.policy === 'no') return hasLostPower ? 'rule.noSync' : null;
  return aof.isSuspended && hasLostPower ? 'rule.syncSuspended' : null;
};

const diskRule = ({ lied, failedSync, rotted, tore }: DiskTrouble): LossRule | null => {
  if (lied) return 'rule.diskLied';
  if (failedSync) return 'rule.syncFailed';
  return rotted || tore ? 'rule.diskDamaged' : null;
};
