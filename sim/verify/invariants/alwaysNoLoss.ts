/**
 * Invariant: with `appendfsync always`, an acknowledged write is on disk and survives a restart, however the process
 * ended. Not checked while `no-appendfsync-on-rewrite` suspends fsync, or on a disk that ignores fsync or corrupts
 * data.
 */
import type { Bytes, CauseId, HistoryNote, LoggedNote, Note } from '../../../engine/index.ts';
import type { History, Operation } from '../../world/client/history.ts';
import type { ProcessEnd } from '../../world/machine/simProcess.ts';
import { phrase } from '../../base/text/phrase.ts';
import type { Check, CheckResult, Observation } from '../check.ts';
import { DefectViolations, ifSaveUndone } from '../evidence/defectViolations.ts';
import type { HistoryTree } from '../views/historyTree.ts';
import type { Ledger, WriteRecord } from '../ledger/ledger.ts';
import type { NodeView } from '../views/nodeView.ts';
import { observe, observeStart, observeWrite, positionPhrase } from '../evidence/observations.ts';

interface DurabilityState {
  policy: LoggedNote['policy'];
  isOff: boolean;
  /** When `policy` or `isOff` last changed, in microseconds. */
  changedAt: number;
  syncedId: Bytes;
  syncedOffset: number;
  /** The last write that this node acknowledged as durable since its start. */
  owed: WriteRecord | null;
  /** How the process ended. */
  end?: Observation;
}

/**
 * Whether a node that has just started must have recovered everything it fsynced: its disk is healthy, its directory
 * was not lost with a container, no known defect has corrupted its AOF, and this start loaded the AOF.
 */
export const keptItsAof = ({ process }: NodeView): boolean =>
  !process.machine.disk.isDamaged &&
  process.erasures.length === 0 &&
  process.transactionOpenSince === null &&
  process.startsWithAof !== false &&
  !process.aofLayout.ignoredAt.includes(process.startedAt);

export class AlwaysNoLoss implements Check {
  readonly name = 'always-no-loss';
  readonly isSafety = true;
  readonly hears: readonly Note['kind'][] = ['logged', 'history'];
  private readonly ledger: Ledger;
  private readonly tree: HistoryTree;
  private readonly durability: Map<NodeView, DurabilityState> = new Map();
  private readonly violations: DefectViolations = new DefectViolations('renameNotSynced');
  private compared = 0;

  constructor(history: History, ledger: Ledger, tree: HistoryTree) {
    this.ledger = ledger;
    this.tree = tree;
    history.onCompleted((operation) => this.acknowledged(operation));
  }

  note(view: NodeView, note: Note, cause: CauseId): void {
    const state = this.durability.get(view);
    if (note.kind === 'logged') {
      const isOff = note.state === 'stopped' || note.isSuspended;
      const { now } = view.process.kernel;
      const next = state ?? {
        policy: note.policy,
        isOff,
        changedAt: now,
        syncedId: note.id,
        syncedOffset: 0,
        owed: null,
      };
      if (next.policy !== note.policy || next.isOff !== isOff) next.changedAt = now;
      next.policy = note.policy;
      next.isOff = isOff;
      if (note.state === 'synced') {
        next.syncedId = note.id;
        next.syncedOffset = note.offset;
      }
      if (state === undefined) this.durability.set(view, next);
    } else if (note.kind === 'history' && state !== undefined) {
      if (note.reason === 'load' || note.reason === 'start') this.started(view, state, note, cause);
      // A full sync replaces the node's data, so its earlier writes need not survive.
      if (note.reason === 'full-sync' || note.reason === 'emptied') state.owed = null;
    }
  }

  ended(view: NodeView, { kind }: ProcessEnd): void {
    const state = this.durability.get(view);
    if (state !== undefined)
      state.end ??= observe(view, phrase('seen.fate', { node: view.name, what: phrase(`step.${kind}`) }));
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.disk'));
  }

  private acknowledged(operation: Operation): void {
    const write = operation.outcome === 'ok' ? this.ledger.write(operation) : undefined;
    const state = write === undefined ? undefined : this.durability.get(write.executedBy);
    if (write === undefined || state === undefined || state.policy !== 'always' || state.isOff) return;
    this.compared++;
    if (!this.tree.contains(state.syncedId, state.syncedOffset, write.id, write.offset)) {
      // No violation if the write was sent before the AOF settings changed: `always` may not have applied yet.
      if (operation.invokedAt < state.changedAt) return;
      this.violations.add(
        phrase('disk.notSynced', { node: write.executedBy.name, place: `${write.id.slice(0, 8)}:${write.offset}` }),
        operation.completedBy,
        [
          ...observeWrite(write),
          observe(
            write.executedBy,
            phrase('seen.synced', {
              node: write.executedBy.name,
              place: positionPhrase(state.syncedId, state.syncedOffset),
            }),
          ),
        ],
        null,
      );
      return;
    }
    const { owed } = state;
    if (owed === null || this.tree.contains(write.id, write.offset, owed.id, owed.offset)) state.owed = write;
  }

  private started(view: NodeView, state: DurabilityState, note: HistoryNote, cause: CauseId): void {
    const { owed } = state;
    this.durability.delete(view);
    if (owed === null || !keptItsAof(view)) return;
    this.compared++;
    if (!this.tree.contains(note.id, note.offset, owed.id, owed.offset)) {
      this.violations.add(
        phrase('disk.cameBackWithout', { node: view.name, place: `${owed.id.slice(0, 8)}:${owed.offset}` }),
        cause,
        [...observeWrite(owed), ...(state.end === undefined ? [] : [state.end]), observeStart(view, note, cause)],
        ifSaveUndone(view.process, state.changedAt),
      );
    }
  }
}
