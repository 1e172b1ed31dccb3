/**
 * Who serves after settling: the primary that clients are led to, or in a cluster the primary of each slot. The final
 * read finds out; ledger and liveness checks use it.
 *
 * Always holds: only a node that answered as a primary, and has its data in memory, counts.
 */
import { type Bytes, keySlot } from '../../../engine/index.ts';
import type { NodeView } from './nodeView.ts';

export interface Serving {
  /** The serving primaries, sorted by name. Empty if there are none. */
  readonly primaries: readonly NodeView[];
  /** Returns the primary that serves this key, or `null` if there is none. */
  of(key: Bytes): NodeView | null;
  /**
   * Returns the primary whose data this node should have, the node itself if it is serving, or `null` if there is no
   * such primary.
   */
  above(view: NodeView): NodeView | null;
}

export const NOBODY_SERVES: Serving = Object.freeze({
  primaries: Object.freeze([]),
  of: () => null,
  above: () => null,
});

/** One primary has all keys. */
export const servedByOne = (primary: NodeView | null): Serving =>
  primary === null ? NOBODY_SERVES : { primaries: [primary], of: () => primary, above: () => primary };

/** Length of a chain of replicas at most. */
const CHAIN_MAX = 64;

/**
 * In a cluster: each key is served by the node that answered for it, or for another key of its slot. A replica should
 * have the data of the primary at the top of its chain.
 */
export const servedByRanges = (
  owners: ReadonlyMap<Bytes, NodeView>,
  find: (place: Bytes) => NodeView | null,
): Serving => {
  const ofSlots = new Map([...owners].map(([key, owner]) => [keySlot(key), owner] as const));
  return {
    primaries: [...new Set(owners.values())].sort((left, right) => (left.name < right.name ? -1 : 1)),
    // Keys of a slot that moves may be with two nodes.
    of: (key) => owners.get(key) ?? ofSlots.get(keySlot(key)) ?? null,
    above: (view) => {
      let at: NodeView | null = view;
      for (let length = 0; at !== null && at.role === 'replica' && length < CHAIN_MAX; length++) {
        at = at.primary === null ? null : find(at.primary);
      }
      return at !== null && at.isAlive && at.role === 'primary' ? at : null;
    },
  };
};
