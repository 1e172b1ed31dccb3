/**
 * The nodes that serve clients at the end of a run: the primary that clients are directed to, or in a cluster each
 * slot's primary. They are the nodes that reply when the data is read back. The write ledger and the liveness
 * invariants use them.
 *
 * Invariant: a node counts as serving only if it replied as a primary and has its data in memory.
 */
import { type Bytes, keySlot } from '../../../engine/index.ts';
import type { NodeView } from './nodeView.ts';

export interface Serving {
  /** The serving primaries, sorted by name. Empty if there are none. */
  readonly primaries: readonly NodeView[];
  /**
   * Returns the primary that serves this key, or `null` if there is none. Independent servers can have the same key, so
   * pass the node on which it was written, if that is known.
   */
  of(key: Bytes, writtenOn?: NodeView): NodeView | null;
  /**
   * Returns the primary whose data this node should have, the node itself if it is serving, or `null` if there is no
   * such primary.
   */
  above(view: NodeView): NodeView | null;
}

export const NO_SERVING_PRIMARY: Serving = Object.freeze({
  primaries: Object.freeze([]),
  of: () => null,
  above: () => null,
});

/** Returns the `Serving` of a deployment in which one primary has all keys. */
export const servedByOne = (primary: NodeView | null): Serving =>
  primary === null ? NO_SERVING_PRIMARY : { primaries: [primary], of: () => primary, above: () => primary };

/** Combines the `Serving` of each group of servers. `partOf` returns the one that applies to a node or a key. */
export const servedByGroups = (parts: readonly Serving[], partOf: (subject: NodeView | Bytes) => Serving): Serving => ({
  primaries: sortedByName(parts.flatMap(({ primaries }) => primaries)),
  of: (key, writtenOn) => partOf(writtenOn ?? key).of(key),
  above: (view) => partOf(view).above(view),
});

const sortedByName = (views: Iterable<NodeView>): readonly NodeView[] =>
  [...new Set(views)].sort((left, right) => (left.name < right.name ? -1 : 1));

/** The maximum length of a replica chain to follow. */
const CHAIN_MAX = 64;

/** Returns the running primary at the top of a node's chain of replicas, or null if there is none. */
export const primaryAbove = (view: NodeView, find: (endpoint: Bytes) => NodeView | null): NodeView | null => {
  let at: NodeView | null = view;
  for (let length = 0; at !== null && at.role === 'replica' && length < CHAIN_MAX; length++) {
    at = at.primary === null ? null : find(at.primary);
  }
  return at !== null && at.isAlive && at.role === 'primary' ? at : null;
};

/**
 * Returns the `Serving` of a cluster. Each key is served by the node that replied for it, or for another key in its
 * slot. A replica should have the data of the primary at the top of its chain.
 */
export const servedByRanges = (
  owners: ReadonlyMap<Bytes, NodeView>,
  find: (endpoint: Bytes) => NodeView | null,
): Serving => {
  const ofSlots = new Map([...owners].map(([key, owner]) => [keySlot(key), owner] as const));
  return {
    primaries: sortedByName(owners.values()),
    // Look up the key first, because the keys of a migrating slot may be split between two nodes.
    of: (key) => owners.get(key) ?? ofSlots.get(keySlot(key)) ?? null,
    above: (view) => primaryAbove(view, find),
  };
};
