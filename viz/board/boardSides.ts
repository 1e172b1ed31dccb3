/**
 * Assigns nodes to the sides of the whiteboard and groups them. If the run has a partition, each side has its own area
 * from the start, so that no card moves when the partition begins.
 */
import type { FaultSpan } from '../model/faults.ts';
import type { Lane } from '../model/lanes.ts';
import type { BoardSource } from '../model/story/boardState.ts';
import { shardsOf } from '../model/mechanism/shards.ts';

/**
 * The nodes on one side of a network partition in the diagram, by kind. Without a partition, one side holds all nodes.
 */
export interface SideMembers {
  readonly names: readonly string[];
  /** The data nodes, grouped as an initial primary and its replicas. */
  readonly shards: readonly (readonly string[])[];
  /**
   * The sentinels that are drawn as separate cards, rather than attached to the card of a data node on the same
   * machine.
   */
  readonly sentinels: readonly string[];
  readonly proxies: readonly string[];
  readonly clients: readonly string[];
}

/**
 * Returns the network partition by which the diagram is divided at time `at`: the active one, else the next, else the
 * last. A partition counts only if it separates data nodes and puts each of them on a side. Null if there is none.
 */
export const partitionAt = ({ faults, lanes, isLive, hasNoSides }: BoardSource, at: number): FaultSpan | null => {
  if (hasNoSides === true) return null;
  // In a live run, show each partition exactly while it is active, whichever nodes it separates.
  if (isLive === true)
    return faults.findLast(({ groups, from, to }) => groups.length > 1 && from <= at && at < to) ?? null;
  const servers = lanes.filter(({ kind }) => kind === 'data');
  const parting = faults.filter(
    ({ groups }) =>
      groups.length > 1 &&
      groups.length <= 3 &&
      groups.filter((names) => servers.some((lane) => isOf(lane, names))).length > 1 &&
      servers.every((lane) => groups.some((names) => isOf(lane, names))),
  );
  return (
    parting.find(({ from, to }) => from <= at && at < to) ??
    parting.find(({ from }) => from > at) ??
    parting.at(-1) ??
    null
  );
};

const isOf = ({ name, machine }: Lane, names: readonly string[]): boolean =>
  names.includes(name) || names.includes(machine);

/**
 * Maps each data node to its sentinel, where a machine runs only these two. The sentinel's card is attached to the
 * node's.
 */
export const attachedSentinels = (lanes: readonly Lane[]): ReadonlyMap<string, string> =>
  new Map(
    lanes.flatMap(({ name, kind, machine }) => {
      const [other, ...more] = lanes.filter(
        (lane) => lane.machine === machine && lane.name !== name && (lane.kind === 'data' || lane.kind === 'sentinel'),
      );
      return kind === 'data' && other?.kind === 'sentinel' && more.length === 0 ? [[name, other.name]] : [];
    }),
  );

/** Returns the nodes of each side of the whiteboard, from left to right. */
export const sideMembersOf = (source: BoardSource, partition: FaultSpan | null): readonly SideMembers[] => {
  const lanes = source.lanes.filter(({ kind }) => kind !== 'probe' && kind !== 'other');
  const groups = partition?.groups.map((names) => lanes.filter((lane) => isOf(lane, names))) ?? [lanes];
  const strays = lanes.filter((lane) => !groups.some((group) => group.includes(lane)));
  const attached = [...attachedSentinels(lanes).values()];
  const shards = shardsOf(source);
  return groups
    .map((group, index) => (index === groups.length - 1 ? [...group, ...strays] : group))
    .filter((group) => group.length > 0)
    .map((group) => {
      const named = (wanted: Lane['kind']): readonly string[] =>
        group.filter(({ kind }) => kind === wanted).map(({ name }) => name);
      return {
        names: group.map(({ name }) => name),
        shards: shards
          .map((shard) => shard.filter((lane) => group.includes(lane)).map(({ name }) => name))
          .filter(({ length }) => length > 0),
        sentinels: named('sentinel').filter((name) => !attached.includes(name)),
        proxies: named('proxy'),
        clients: named('client'),
      };
    });
};
