/**
 * Invariant: if WAITAOF counted a node for a write, that node still has the write after its next start, however its
 * process ended. WAITAOF does not say which replicas it counted. Replicas are therefore checked only if the count
 * covers all replicas that have the write.
 *
 * Not checked: a node that has since done a full sync, disabled its AOF or lost its directory, and a disk that ignores
 * fsync or corrupts data.
 */
import type { CauseId, Note } from '../../../engine/index.ts';
import type { History, Operation } from '../../world/client/history.ts';
import { phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, type Observation, Violations } from '../check.ts';
import type { Ledger, WriteRecord } from '../ledger/ledger.ts';
import type { HistoryTree } from '../views/historyTree.ts';
import type { NodeView } from '../views/nodeView.ts';
import { keptItsAof } from './alwaysNoLoss.ts';
import { observe, observeStart, observeWrite } from '../evidence/observations.ts';

export class WaitaofIsDurable implements Check {
  readonly name = 'waitaof-is-durable';
  readonly isSafety = true;
  readonly hears: readonly Note['kind'][] = ['logged', 'history'];
  private readonly ledger: Ledger;
  private readonly tree: HistoryTree;
  /** The last write for which WAITAOF counted each node. */
  private readonly owed: Map<NodeView, { readonly write: WriteRecord; readonly wait: Observation }> = new Map();
  private readonly violations: Violations = new Violations();
  private compared = 0;

  constructor(history: History, ledger: Ledger, tree: HistoryTree) {
    this.ledger = ledger;
    this.tree = tree;
    history.onWaited((operation) => this.waited(operation));
  }

  note(view: NodeView, note: Note, cause: CauseId): void {
    const owed = this.owed.get(view);
    if (owed === undefined) return;
    const { write, wait } = owed;
    if (note.kind === 'logged' && note.state === 'stopped') this.owed.delete(view);
    if (note.kind !== 'history' || !['start', 'load', 'full-sync', 'emptied'].includes(note.reason)) return;
    this.owed.delete(view);
    if (note.reason === 'full-sync' || note.reason === 'emptied' || !keptItsAof(view)) return;
    this.compared++;
    if (!this.tree.contains(note.id, note.offset, write.id, write.offset))
      this.violations.add(
        phrase('disk.waitedInVain', { node: view.name, place: `${write.id.slice(0, 8)}:${write.offset}` }),
        cause,
        [...observeWrite(write), wait, observeStart(view, note, cause)],
      );
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.waitedLoads'));
  }

  private waited(operation: Operation): void {
    const write = operation.outcome === 'ok' ? this.ledger.write(operation) : undefined;
    if (write === undefined || operation.isOnDisk === undefined) return;
    const replicas = write.holders.filter((view) => view !== write.executedBy);
    const counted = [
      ...(operation.isOnDisk ? [write.executedBy] : []),
      ...((operation.acknowledgedBy ?? 0) >= replicas.length && !this.mayHaveLeft(write) ? replicas : []),
    ];
    for (const view of counted)
      if (view.id !== null && this.tree.contains(view.id, view.offset, write.id, write.offset))
        this.owed.set(view, { write, wait: observe(view, phrase('seen.waitedAof', { node: view.name })) });
  }

  /**
   * Whether any node has exited, resynced or been promoted since the write. If so, a replica that WAITAOF counted may
   * already be gone.
   */
  private mayHaveLeft({ executedIn }: WriteRecord): boolean {
    return this.ledger.positions.lastChange > executedIn;
  }
}
