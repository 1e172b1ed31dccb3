/**
 * Invariant: when WAIT returns N, at least N other nodes have had the write. Replicas report what they have applied
 * with REPLCONF ACK, so a higher reply would count a replica that never acknowledged it.
 *
 * Nodes that had the write and later lost it still count, because WAIT makes no promise about the future.
 */
import type { History, Operation } from '../../world/client/history.ts';
import { joinMessages, phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, type Observation, Violations } from '../check.ts';
import type { HistoryTree } from '../views/historyTree.ts';
import type { Ledger, WriteRecord } from '../ledger/ledger.ts';
import type { NodeView } from '../views/nodeView.ts';
import { observe, observeWrite } from '../evidence/observations.ts';

export class WaitCountsReplicas implements Check {
  readonly name = 'wait-counts-replicas';
  readonly isSafety = true;
  private readonly ledger: Ledger;
  private readonly tree: HistoryTree;
  private readonly views: readonly NodeView[];
  private readonly violations: Violations = new Violations();
  private compared = 0;

  constructor(history: History, ledger: Ledger, tree: HistoryTree, views: readonly NodeView[]) {
    this.ledger = ledger;
    this.tree = tree;
    this.views = views;
    history.onWaited((operation) => this.waited(operation));
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.waits'));
  }

  private waited(operation: Operation): void {
    const answered = operation.acknowledgedBy ?? 0;
    // WAIT refers to the connection's last write, and a failed request wrote nothing.
    const write = operation.outcome === 'ok' ? this.ledger.write(operation) : undefined;
    if (write === undefined || answered === 0) return;
    this.compared++;
    const had = this.views.filter((view) => view !== write.executedBy && this.hadIt(view, write));
    if (had.length >= answered) return;
    const waited = { answered, place: `${write.id.slice(0, 8)}:${write.offset}` };
    const nodes = joinMessages(
      had.map(({ name }) => phrase('replication.only', { node: name })),
      'list',
    );
    this.violations.add(
      had.length === 0
        ? phrase('replication.waitedForNobody', waited)
        : phrase('replication.waitedForFew', { ...waited, nodes }),
      operation.completedBy,
      [...observeWrite(write), ...this.observeWait(write, answered, had)],
    );
  }

  private observeWait(
    { executedBy, operation }: WriteRecord,
    count: number,
    had: readonly NodeView[],
  ): readonly Observation[] {
    const { kernel } = executedBy.process;
    const node = operation.client;
    return [
      ...this.views
        .filter((view) => view !== executedBy)
        .map((view) => observe(view, phrase(had.includes(view) ? 'seen.had' : 'seen.lacks', { node: view.name }))),
      { at: kernel.now, node, event: kernel.cause(), what: phrase('seen.waited', { node, count }) },
    ];
  }

  private hadIt(view: NodeView, { id, offset, executedBy }: WriteRecord): boolean {
    // Count a replica that is still syncing. A write made before any replica attached has no replication offset, so
    // WAIT counts a replica as soon as the primary has sent it the snapshot.
    if (view.role === 'replica' && view.sync !== 'connected' && executedBy.id !== id) return true;
    if (view.id !== null && this.tree.contains(view.id, view.offset, id, offset)) return true;
    return this.ledger.positions
      .changes(view)
      .some(({ fromId, fromOffset }) => fromId !== null && this.tree.contains(fromId, fromOffset, id, offset));
  }
}
