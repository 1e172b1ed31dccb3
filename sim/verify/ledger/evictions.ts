/**
 * Tracks the keys that primaries evicted under `maxmemory`. An eviction has an offset in the replication stream like a
 * write, so any node whose history includes that offset has lost the key's earlier contents.
 */
import type { Bytes, CauseId, EvictedNote, Micros } from '../../../engine/index.ts';
import type { HistoryTree } from '../views/historyTree.ts';
import type { NodeView } from '../views/nodeView.ts';

interface EvictionPosition {
  readonly id: Bytes;
  readonly offset: number;
}

export interface Eviction extends EvictionPosition {
  readonly node: NodeView;
  readonly event: CauseId;
  readonly at: Micros;
}

export class Evictions {
  private readonly tree: HistoryTree;
  /** The evictions by key and then by replication ID, in offset order. */
  private readonly byKey: Map<Bytes, Map<Bytes, Eviction[]>> = new Map();
  /** The keys evicted during the final read, whose own requests use server memory. Null until that read begins. */
  private duringLastRead: Set<Bytes> | null = null;

  constructor(tree: HistoryTree) {
    this.tree = tree;
  }

  get isEmpty(): boolean {
    return this.byKey.size === 0;
  }

  /** Whether any primary has ever evicted this key. */
  has(key: Bytes): boolean {
    return this.byKey.has(key);
  }

  get byLastRead(): ReadonlySet<Bytes> {
    return this.duringLastRead ?? new Set();
  }

  /** Marks the start of the final read. Later evictions are not losses, as the key may already have been read. */
  lastReadBegins(): void {
    this.duringLastRead = new Set();
  }

  note(node: NodeView, { id, offset, database, key, role }: EvictedNote, event: CauseId, at: Micros): void {
    // The workload writes only to database 0. A replica's evictions affect only itself: see `NodeView.leftOut`.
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
   * Returns the key's first eviction after the position `since` in the replication history up to (`id`, `offset`), or
   * null if there is none. That history must contain `since`.
   */
  first(key: Bytes, since: EvictionPosition, { id, offset }: EvictionPosition): Eviction | null {
    const histories = this.byKey.get(key);
    if (histories === undefined) return null;
    let first: Eviction | null = null;
    for (const part of this.tree.parts(id, offset, since)) {
      const known = histories.get(part.id);
      if (known === undefined) continue;
      const eviction = known[firstAfter(known, part.after)];
      // The history's segments come newest first, so the last match is the earliest eviction.
      if (eviction !== undefined && eviction.offset <= part.upTo) first = eviction;
    }
    return first;
  }
}

/** Returns the index of the first eviction after `offset`, by binary search. */
const firstAfter = (evictions: readonly Eviction[], offset: number): number => {
  let low = 0;
  let high = evictions.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((evictions[middle] as Eviction).offset > offset) high = middle;
    else low = middle + 1;
  }
  return low;
};
