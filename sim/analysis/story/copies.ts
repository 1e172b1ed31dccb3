/**
 * Determines which of the lost writes a node once had. The write ledger explains only what happened on the nodes that
 * had a write when it was acknowledged. This class uses replication positions, so it also finds the nodes that received
 * the write later.
 */
import type { Bytes } from '../../../engine/index.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { PositionLog } from '../../verify/ledger/positionLog.ts';
import type { HistoryTree } from '../../verify/views/historyTree.ts';
import type { NodeView } from '../../verify/views/nodeView.ts';
import type { LostWrite } from '../../model/report.ts';

export class Copies {
  private readonly views: readonly NodeView[];
  private readonly positions: PositionLog;
  private readonly tree: HistoryTree;

  constructor(views: readonly NodeView[], positions: PositionLog, tree: HistoryTree) {
    this.views = views;
    this.positions = positions;
    this.tree = tree;
  }

  /**
   * Returns a predicate that is true for the writes that `node` had before `atMs`, and dropped in a sync or restart at
   * that time.
   */
  droppedAt(node: string, atMs: number): (write: LostWrite) => boolean {
    const view = this.views.find(({ name }) => name === node);
    const changes = view === undefined ? [] : this.positions.changes(view);
    const index = changes.findIndex(({ at }) => at / MICROS_PER_MS === atMs);
    const before = changes[index];
    const after = before?.what.kind === 'ended' ? changes[index + 1] : before;
    return (write) =>
      this.has(before?.fromId ?? null, before?.fromOffset ?? 0, write) &&
      !this.has(after?.toId ?? null, after?.toOffset ?? 0, write);
  }

  /** Returns a predicate that is true for the writes that a node other than `node`, down at `atMs`, has on its disk. */
  storedElsewhere(node: string, atMs: number): (write: LostWrite) => boolean {
    const down = this.views.flatMap((view) => {
      const changes = this.positions.changes(view);
      const index = changes.findLastIndex(({ at }) => at / MICROS_PER_MS <= atMs);
      const isDown = view.name !== node && changes[index]?.what.kind === 'ended';
      return isDown ? [{ name: view.name, start: changes[index + 1] }] : [];
    });
    return (write) =>
      down.some(({ name, start }) =>
        start === undefined
          ? write.chain.some((step) => step.node === name && step.ruleId === 'rule.notStarted')
          : this.has(start.toId, start.toOffset, write),
      );
  }

  /** Returns a predicate that is true for the writes that `node` still has at the end of the run. */
  keptBy(node: string): (write: LostWrite) => boolean {
    const view = this.views.find(({ name }) => name === node);
    return (write) => this.has(view?.id ?? null, view?.offset ?? 0, write);
  }

  private has(id: Bytes | null, offset: number, { position }: LostWrite): boolean {
    const [writeId, writeOffset] = position?.split(':') ?? [];
    return (
      id !== null && writeId !== undefined && this.tree.contains(id, offset, writeId as Bytes, Number(writeOffset))
    );
  }
}
