/**
 * Keys that primaries deleted because their memory was full. A deletion has its place in the stream like a write, so
 * whoever has that place in its history does not have what the key held before.
 */
import type { Bytes, CauseId, EvictedNote, Micros } from '../../../engine/index.ts';
import type { HistoryTree } from '../views/historyTree.ts';
import type { NodeView } from '../views/nodeView.ts';

interface Place {
  readonly id: Bytes;
  readonly offset: number;
}

export interface Eviction extends Place {
  readonly node: NodeView;
  readonly event: CauseId;
  readonly at: Micros;
}

export class Evictions {
  private readonly tree: HistoryTree;
  /** By key and replication ID, in the order of their offsets. */
  private readonly byKey: Map<Bytes, Map<Bytes, Eviction[]>> = new Map();
  /**
   * Keys that were evicted when the run was over, by the memory that the last read itself took; null: it has not begun.
   */
  private duringLastRead: Set<Bytes> | null = null;

  constructor(tree: HistoryTree) {
    this.tree = tree;
  }

  get isEmpty(): boolean {
    return this.byKey.size === 0;
  }

  /** Whether this key was evicted at some time, in whatever history. */
  has(key: Bytes): boolean {
    return this.byKey.has(key);
  }

  get byLastRead(): ReadonlySet<Bytes> {
    return this.duringLastRead ?? new Set();
  }

  /** From now on evictions count as no loss: nobody can tell whether the key was read before. */
  lastReadBegins(): void {
    this.duringLastRead = new Set();
  }

  note(node: NodeView, { id, offset, database, key, role }: EvictedNote, event: CauseId, at: Micros): void {
    // The workload writes to the first one. What a replica deletes, it alone lacks: `NodeView.leftOut`.
    if (database !== 0 || role === 'replica') return;
    if (this.duringLastRead !== null) {
      this.duringLastRead.add(key);
      return;
    }
    let histories = this.byKey.get(key);
    if (histories === undefined) this.byKey.set(key, (histories = new Map()));
    const eviction: Eviction = { id, offset, node, event, at };
    const known = histories.get(id);
    if (known === undefined) histories.set(id, [eviction]);
    else known.push(eviction);
  }

  /**
   * The first eviction of the key behind `since` in a history that has come to (`id`, `offset`), and contains `since`;
   * null: there was none.
   */
  first(key: Bytes, since: Place, { id, offset }: Place): Eviction | null {
    const histories = this.byKey.get(key);
    if (histories === undefined) return null;
    let first: Eviction | null = null;
    for (const part of this.tree.parts(id, offset, since)) {
      const known = histories.get(part.id);
      if (known === undefined) continue;
      const eviction = known[firstBehind(known, part.after)];
      // The parts come newest first.
      if (eviction !== undefined && eviction.offset <= part.upTo) first = eviction;
    }
    return first;
  }
}

/** The index of the first one behind that offset, by halving. */
const firstBehind = (evictions: readonly Eviction[], offset: number): number => {
  let low = 0;
  let high = evictions.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((evictions[middle] as Eviction).offset > offset) high = middle;
    else low = middle + 1;
  }
  return low;
};
