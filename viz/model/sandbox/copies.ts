/** Finds which nodes currently have a write that the user typed in a sandbox console. */
import type { NodeView } from '../../../sim/verify/views/nodeView.ts';
import type { Operation } from '../../../sim/world/client/history.ts';
import type { World } from '../../../sim/run/world.ts';
import type { Exchange } from './consoles.ts';

export interface WriteCopies {
  /** The data nodes that have the write in memory. */
  readonly holders: readonly string[];
  /**
   * A primary of the same shard that lacks the write, as after a failover or in a split brain, or null. With two
   * primaries, either may be the one that survives.
   */
  readonly rival: string | null;
  /** The data nodes that are down or loading, whose disks may have the write. */
  readonly unknown: readonly string[];
}

/**
 * Pairs each operation that the run recorded with the console command that made it. They are matched by time: an
 * operation begins microseconds after its command is sent.
 */
export const operationsOf = (
  { history }: World,
  exchanges: readonly Exchange[],
): readonly (readonly [Exchange, Operation])[] => {
  const sent = exchanges.toSorted((left, right) => (left.sentAt ?? 0) - (right.sentAt ?? 0));
  return history.operations.flatMap((operation) => {
    const { client, invokedAt } = operation;
    const exchange = sent.findLast(
      (candidate) => candidate.client === client && (candidate.sentAt ?? Infinity) <= invokedAt,
    );
    return exchange === undefined ? [] : [[exchange, operation] as const];
  });
};

/** Returns which nodes have a write, or null if no node has executed it. */
export const copiesOf = (world: World, operation: Operation): WriteCopies | null => {
  const { ledger, tree } = world.observers;
  const write = ledger.write(operation);
  if (write === undefined) return null;
  const names = (views: readonly NodeView[]): readonly string[] => views.map(({ name }) => name);
  const known = world.views.filter(({ isAlive, id }) => isAlive && id !== null);
  const holders = known.filter((view) => ledger.holds(view, write));
  const [root] = tree.path(write.id);
  const rival = known.find(
    (view) => view.role === 'primary' && view.id !== null && tree.path(view.id)[0] === root && !holders.includes(view),
  );
  return {
    holders: names(holders),
    rival: rival?.name ?? null,
    unknown: names(world.views.filter((view) => !known.includes(view))),
  };
};
