/**
 * Who stands on which side of the whiteboard, and beside whom. With a partition in the run each side has its own part
 * from the beginning, so that nobody moves when the network is cut.
 */
import type { FaultSpan } from '../model/faults.ts';
import type { Lane } from '../model/lanes.ts';
import type { BoardSource } from '../model/story/boardState.ts';
import { shardsOf } from '../model/mechanism/shards.ts';

/** The names of those on one side. */
export interface Cast {
  readonly names: readonly string[];
  /** The data nodes, in groups of a first primary and its replicas. */
  readonly shards: readonly (readonly string[])[];
  /** Sentinels that have a card of their own. */
  readonly sentinels: readonly string[];
  readonly proxies: readonly string[];
  readonly clients: readonly string[];
}

/**
 * The partition whose sides are drawn at a time: the one that stands, else the next, else the last. Null: none parts
 * all servers.
 */
export const partitionAt = ({ faults, lanes, isLive, hasNoSides }: BoardSource, at: number): FaultSpan | null => {
  if (hasNoSides === true) return null;
  // Its user must see each partition come and go, whoever is on its sides.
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

/** The sentinel of each data node whose machine runs just these two. Its card is attached to that of the node. */
export const attachedSentinels = (lanes: readonly Lane[]): ReadonlyMap<string, string> =>
  new Map(
    lanes.flatMap(({ name, kind, machine }) => {
      const [other, ...more] = lanes.filter(
        (lane) => lane.machine === machine && lane.name !== name && (lane.kind === 'data' || lane.kind === 'sentinel'),
      );
      return kind === 'data' && other?.kind === 'sentinel' && more.length === 0 ? [[name, other.name]] : [];
    }),
  );

/** One for each side, from left to right. */
export const castsOf = (source: BoardSource, partition: FaultSpan | null): readonly Cast[] => {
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
