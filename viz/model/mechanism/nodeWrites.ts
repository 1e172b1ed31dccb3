/**
 * Counts the acknowledged writes that each data node has at a given time, and compares them with those of its shard's
 * newest primary. As in the run's report of lost writes, the writes of availability probes and writes without a reply
 * are not counted.
 */
import type { LaneState } from '../lanes.ts';
import {
  NO_WRITES,
  type Position,
  ROOT,
  type WriteTree,
  acknowledgedIn,
  pathTo,
  positionAt,
  sharedPosition,
} from './writeTree.ts';

export interface NodeWrites {
  /**
   * The writes in memory, oldest first, split into ranges by the primary that executed them. `term` numbers that
   * primary, and selects the range's colour.
   */
  readonly parts: readonly { readonly from: number; readonly to: number; readonly term: number }[];
  readonly count: number;
  /** The number of the node's writes that are on disk. For a dead node, the number of writes in its files. */
  readonly onDisk: number;
  /** The newest running primary of the node's shard, if that is another node. */
  readonly newest: string | null;
  /**
   * The number of this node's writes that the newest primary lacks. `behind` counts that primary's writes that this
   * node lacks.
   */
  readonly diverged: number;
  readonly behind: number;
  /** Whether the node has no data at all, although the run has had writes. */
  readonly isEmpty: boolean;
  /** Whether the node loaded a file whose writes cannot be identified, so that `count` is a lower bound. */
  readonly isPartlyUnknown: boolean;
  /**
   * The most writes that any node has had so far. It corresponds to the full width of the write bar on each node's
   * card.
   */
  readonly scale: number;
}

export interface WriteHolder {
  readonly name: string;
  readonly state: LaneState;
  /** The name of this node's primary, or its own name if it is a primary. */
  readonly holds: string | null;
  /** The slots that the node claims, if it is a cluster primary. */
  readonly slots: string;
  /** When the node took its current role, in simulated microseconds. */
  readonly since: number;
}

/** Returns each node's writes at a given time. `owners` lists a cluster's primaries in the order of their colours. */
export const nodeWritesAt = (
  tree: WriteTree,
  holders: readonly WriteHolder[],
  time: number,
  owners: readonly string[],
): ReadonlyMap<string, NodeWrites> => {
  const { branches, nodes } = tree;
  const countOf = (position: Position): number => acknowledgedIn(tree, position);
  const longest = positionAt(tree.longest, time);
  const tracks = new Map(nodes.map((node) => [node.node, node]));
  const terms = [...new Set([...owners, ...branches.map(({ author }) => author)])].filter((author) => author !== '');
  const all = holders.map((holder) => {
    const own = tracks.get(holder.name);
    const at = (part: 'memory' | 'disk'): Position => (own === undefined ? NO_WRITES : positionAt(own[part], time));
    const memory = holder.state === 'dead' ? NO_WRITES : at('memory');
    return { ...holder, memory, disk: at('disk'), path: pathTo(branches, memory) };
  });
  const scale = Math.max(...[longest, ...all.flatMap(({ memory, disk }) => [memory, disk])].map(countOf));
  const primaries = all.filter(({ name, holds }) => holds === name).sort((left, right) => right.since - left.since);
  return new Map(
    all.map(({ name, state, holds, memory, disk, path }) => {
      const root = path[0]?.branch;
      // Compare slots too: a replica that moved to another shard and was promoted may still have its old shard's
      // writes.
      const slots = all.find((one) => one.name === holds)?.slots;
      const isOfShard = (primary: (typeof all)[number]): boolean =>
        root !== undefined && primary.path[0]?.branch === root && primary.slots === slots;
      // A primary on an earlier branch has been replaced, even if its successor is dead.
      const newest = primaries.find(
        (primary) =>
          primary.name === holds || (isOfShard(primary) && (holds === name || primary.memory.branch >= memory.branch)),
      );
      const count = countOf(memory);
      const shared = countOf(sharedPosition(branches, memory, newest?.memory ?? memory));
      const parts = path.map((last, place) => ({
        from: countOf(path[place - 1] ?? NO_WRITES),
        to: countOf(last),
        term: terms.indexOf(branches[last.branch]?.author ?? ''),
      }));
      const holding: NodeWrites = {
        parts: parts.filter(({ from, to }) => to > from),
        count,
        onDisk: countOf(state === 'dead' ? disk : sharedPosition(branches, memory, disk)),
        newest: newest === undefined || newest.name === name ? null : newest.name,
        diverged: count - shared,
        behind: newest === undefined ? 0 : countOf(newest.memory) - shared,
        isEmpty: state !== 'dead' && memory.branch === ROOT && longest.count > 0,
        isPartlyUnknown: parts[0]?.term === -1,
        scale,
      };
      return [name, holding];
    }),
  );
};
