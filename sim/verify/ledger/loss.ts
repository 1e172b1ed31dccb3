/**
 * A lost write, with everything that explains the loss: what became of the write on each node that had it, and the
 * promotions and full syncs of other nodes.
 */
import { type Bytes, type Micros, micros } from '../../../engine/index.ts';
import { endedByPlatform } from '../../world/machine/simProcess.ts';
import type { CauseStep, CopyFate } from '../../model/report.ts';
import type { LossRule } from '../../base/text/lossPhrases.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import type { FinalState } from '../check.ts';
import { type DefectTracker } from '../excuses/defects.ts';
import type { HistoryTree } from '../views/historyTree.ts';
import type { NodeView } from '../views/nodeView.ts';
import type { Evictions } from './evictions.ts';
import type { KeyMoves } from './keyMoves.ts';
import type { WriteRecord } from './ledger.ts';
import type { PositionChange, PositionLog, ProcessEndChange } from './positionLog.ts';

/** The records of a run that are needed to explain why a write was lost. */
export interface LossRecords {
  readonly positions: PositionLog;
  readonly tree: HistoryTree;
  readonly moves: KeyMoves;
  readonly evictions: Evictions;
  readonly defects: DefectTracker;
}

/**
 * One event in the loss of a write. `rule` is the documented behaviour that makes the event expected, or null if there
 * is none. `event` is a trace event ID, or 0 for the end of the run.
 */
export interface LossStep {
  readonly node: string;
  readonly event: number;
  readonly at: Micros;
  readonly fate: CopyFate;
  readonly what: Phrase;
  readonly rule: LossRule | null;
  readonly by?: string;
  readonly disk?: Pick<CauseStep, 'restartedMs' | 'aof'>;
}

export class Loss {
  readonly write: WriteRecord;
  readonly evidence: LossRecords;
  readonly state: FinalState;

  constructor(write: WriteRecord, evidence: LossRecords, state: FinalState) {
    this.write = write;
    this.evidence = evidence;
    this.state = state;
  }

  /** Returns a `Loss` for the same write at another position, such as where it was restored after a migration. */
  withWrite(write: WriteRecord): Loss {
    return new Loss(write, this.evidence, this.state);
  }

  /** The primary that serves the write's key. */
  get serving(): NodeView | null {
    return this.state.serving.of(this.write.operation.key, this.write.executedBy);
  }

  /** Whether the deployment has automatic failover, through Sentinel or Cluster. */
  get hasFailovers(): boolean {
    return this.state.sentinels.length > 0 || this.state.clusterNodes.length > 0;
  }

  /** Whether the node that executed the write died afterwards. */
  get hasPrimaryDied(): boolean {
    return this.changesOf(this.write.executedBy).some(
      ({ event, what }) => what.kind === 'ended' && event > this.write.executedIn,
    );
  }

  /**
   * Whether a rolling update started this node's replacement while the process that exited at `end` was still running.
   */
  hadSuccessor(view: NodeView, end: { readonly event: number; readonly at: Micros }): boolean {
    const { successions } = view.process;
    if (successions.length === 0) return false;
    const before = this.changesOf(view).findLast(({ event, what }) => what.kind === 'ended' && event < end.event);
    return successions.some((at) => at <= end.at && at > (before?.at ?? -1));
  }

  changesOf(view: NodeView): readonly PositionChange[] {
    return this.evidence.positions.changes(view);
  }

  /**
   * Returns the promotion that left the serving primary with a replication history that lacks the write, or null if
   * there was none.
   */
  promotion(): LossStep | null {
    const { write, serving } = this;
    if (serving === null) return null;
    const promotionsOf = (view: NodeView): readonly PositionChange[] =>
      this.changesOf(view).filter(({ what }) => what.kind === 'history' && what.reason === 'promotion');
    const isWithout = ({ toId, toOffset }: PositionChange): boolean => toId !== null && !this.isIn(toId, toOffset);
    // Compare by time, not by event ID, because a paused server executes requests that arrived long before.
    const isLater = ({ at }: PositionChange): boolean => at >= write.executedAt;
    const step = (view: NodeView, change: PositionChange): LossStep | null => {
      if (isLater(change))
        return stepOf(
          view,
          change,
          'promoted',
          this.isBehind(change)
            ? phrase('step.promoted', { at: change.fromOffset, end: write.offset })
            : phrase('step.promotedApart'),
          'rule.asynchronous',
        );
      return view === write.executedBy || !this.hasFailovers
        ? null
        : stepOf(
            view,
            change,
            'promoted',
            phrase('step.promotedBefore', { node: write.executedBy.name }),
            this.state.clusterNodes.length > 0 ? 'rule.minority' : 'rule.notTold',
          );
    };
    // After several failovers, use the promotion that branched off the replication ID under which the write was
    // executed.
    const path = serving.id === null ? [] : this.evidence.tree.path(serving.id);
    for (const view of this.state.views) {
      const fork = promotionsOf(view).find(
        (change) =>
          change.fromId === write.id && change.toId !== null && path.includes(change.toId) && isWithout(change),
      );
      if (fork !== undefined) return step(view, fork);
    }
    const own = promotionsOf(serving);
    const change =
      own.find((candidate) => isLater(candidate) && isWithout(candidate)) ??
      own.findLast((candidate) => !isLater(candidate));
    return change === undefined ? null : step(serving, change);
  }

  /**
   * Returns the step in which the platform terminated the node that executed the write, for example after a failed
   * Kubernetes probe. Null if that did not happen between the write and `promotion`.
   */
  endBefore(promotion: LossStep): LossStep | null {
    const { executedBy, executedIn } = this.write;
    const end = this.changesOf(executedBy).findLast(
      ({ event, what }) => what.kind === 'ended' && event > executedIn && event < promotion.event,
    );
    return end?.what.kind !== 'ended' || end.what.why === undefined
      ? null
      : stepOf(executedBy, end, 'died', endStep(end.what), 'rule.replacedWhileDown');
  }

  /** Returns the platform's reason for terminating the process in this step, or null for any other kind of step. */
  platformEnd({ node, event }: LossStep): Phrase | null {
    const view = this.state.views.find(({ name }) => name === node);
    const what =
      view === undefined
        ? undefined
        : this.changesOf(view).find((change) => change.event === event && change.what.kind === 'ended')?.what;
    return what?.kind === 'ended' ? endedByPlatform(node, { kind: what.how, why: what.why }) : null;
  }

  /** Returns the Kubernetes operator's command that caused this promotion or full sync, or null if there was none. */
  operatorOrder({ node, event, at }: LossStep): Phrase | null {
    const view = this.state.views.find(({ name }) => name === node);
    const order = view?.process.orders.findLast((candidate) => candidate.at <= at);
    if (view === undefined || order === undefined) return null;
    const next = this.changesOf(view).find((change) => change.at >= order.at);
    return next?.event === event && next.what.kind === 'history' ? order.what : null;
  }

  /**
   * Returns the event in which the final primary, or the node that it synced from, dropped the write for lack of memory
   * while it was a replica: it skipped the write or evicted the key. Null if that did not happen.
   */
  leftOut(): LossStep | null {
    const unit = this.serving?.leftOut(this.write) ?? null;
    return this.serving === null || unit === null
      ? null
      : stepOf(
          this.serving,
          { event: unit.event, at: micros(unit.at) },
          'evicted',
          phrase(unit.key === null ? 'step.leftOut' : 'step.evictedOwn'),
          unit.key === null ? 'rule.leftOut' : 'rule.evictedOwn',
        );
  }

  /**
   * Returns the step in which a node that had replicated the write discarded it in a full sync, or null if none did.
   * This also finds replicas that got the write only after its acknowledgement.
   */
  laterDiscard(): LossStep | null {
    for (const view of this.state.views) {
      if (view === this.write.executedBy) continue;
      const change = this.changesOf(view).find(
        ({ event, what, fromId, fromOffset, toId, toOffset }) =>
          event > this.write.executedIn &&
          what.kind === 'history' &&
          (what.reason === 'full-sync' || what.reason === 'emptied') &&
          this.isIn(fromId, fromOffset) &&
          !this.isIn(toId, toOffset),
      );
      if (change?.what.kind !== 'history') continue;
      return change.what.reason === 'emptied'
        ? stepOf(view, change, 'discarded', phrase('step.emptied'), 'rule.emptied')
        : stepOf(view, change, 'discarded', phrase('step.laterDiscarded'), 'rule.resynchronised');
    }
    return null;
  }

  /** The nodes that got the write only after its acknowledgement, and had it when they went down or have it still. */
  laterHolders(): readonly NodeView[] {
    const hadIt = ({ what, fromId, fromOffset }: PositionChange): boolean =>
      what.kind === 'ended' && this.isIn(fromId, fromOffset);
    return this.state.views.filter(
      (view) =>
        !this.write.holders.includes(view) && (this.isIn(view.id, view.offset) || this.changesOf(view).some(hadIt)),
    );
  }

  /**
   * Whether the node simply had not replicated as far as the write before this change, as opposed to being on a
   * diverged replication history, whose offsets are not comparable.
   */
  private isBehind({ fromId, fromOffset }: PositionChange): boolean {
    const { id, offset } = this.write;
    return fromId === null || fromOffset === 0 || this.evidence.tree.contains(id, offset, fromId, fromOffset);
  }

  /** Whether the history up to (`id`, `offset`) contains the write's original execution. */
  private isIn(id: Bytes | null, offset: number): boolean {
    return id !== null && this.evidence.tree.contains(id, offset, this.write.id, this.write.offset);
  }
}

/** How a process ended, as a step of an explanation. */
export const endStep = ({ how, why }: ProcessEndChange): Phrase =>
  why === undefined ? phrase(`step.${how}`) : phrase(how === 'kill' ? 'step.killedFor' : 'step.terminatedFor', { why });

export const stepOf = (
  { name }: NodeView,
  { event, at }: { readonly event: number; readonly at: Micros },
  fate: CopyFate,
  what: Phrase,
  rule: LossRule | null,
): LossStep => ({ node: name, event, at, fate, what, rule });
