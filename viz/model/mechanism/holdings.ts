/**
 * The acknowledged writes of each data node at one time, compared with those of the newest primary of its shard. They
 * are the writes that the ledger counts, so probes and writes without a reply are left out.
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

export interface Holding {
  /** The writes in memory, oldest first, by the primary that executed them. `term` numbers those primaries. */
  readonly parts: readonly { readonly from: number; readonly to: number; readonly term: number }[];
  readonly count: number;
  /** How many of them are on disk. Of a dead node: how many writes its files hold. */
  readonly onDisk: number;
  /** The newest running primary of its shard, if that is another node. */
  readonly newest: string | null;
  /** How many of its writes that primary does not have, and how many of that primary's it lacks. */
  readonly diverged: number;
  readonly behind: number;
  /** It has no data at all, although the run has had writes. */
  readonly isEmpty: boolean;
  /** It has loaded a file whose writes cannot be identified, so `count` is a lower bound. */
  readonly isPartlyUnknown: boolean;
  /** The most writes that any node has had so far: the scale of all strips. */
  readonly scale: number;
}

export interface Holder {
  readonly name: string;
  readonly state: LaneState;
  /** The node that it replicates from; itself if it is a primary. */
  readonly holds: string | null;
  /** Of a cluster's primary: the slots that it claims. */
  readonly slots: string;
  /** When it took that role, in simulated microseconds. */
  readonly since: number;
}

/** `owners`: the primaries of a cluster, in the order of their colours. */
export const holdingsAt = (
  tree: WriteTree,
  holders: readonly Holder[],
  time: number,
  owners: readonly string[],
): ReadonlyMap<string, Holding> => {
  const { branches, nodes } = tree;
  const countOf = (position: Position): number => acknowledgedIn(tree, position);
  const longest = positionAt(tree.longest, time);
  const tracks = new Map(nodes.map((one) => [one.node, one]));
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
      // A replica that was moved to another shard may be promoted with the history of its old one.
      const slots = all.find((one) => one.name === holds)?.slots;
      const newest = primaries.find(
        (one) => one.name === holds || (root !== undefined && one.path[0]?.branch === root && one.slots === slots),
      );
      const count = countOf(memory);
      const shared = countOf(sharedPosition(branches, memory, newest?.memory ?? memory));
      const parts = path.map((last, place) => ({
        from: countOf(path[place - 1] ?? NO_WRITES),
        to: countOf(last),
        term: terms.indexOf(branches[last.branch]?.author ?? ''),
      }));
      const holding: Holding = {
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
