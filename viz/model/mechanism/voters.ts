/** Counts the failover voters on each side of a partition: sentinels, or cluster primaries that own slots. */
import type { BoardState } from '../story/boardState.ts';
import { votersIn } from '../story/ownedSlots.ts';

export interface Voters {
  readonly kind: 'sentinels' | 'primaries';
  /** The number of voters running on this side. `all` is the total in the deployment. */
  readonly count: number;
  readonly all: number;
  readonly isMajority: boolean;
}

/**
 * Counts the running sentinels, or slot-owning cluster primaries, on one side of a partition. Returns null if the
 * deployment has neither.
 */
export const votersOf = (side: readonly string[], { servers, slots }: BoardState): Voters | null => {
  const owners = votersIn(slots);
  const voters = servers.filter(({ name, kind }) => (owners.length > 0 ? owners.includes(name) : kind === 'sentinel'));
  const count = voters.filter(
    ({ name, state }) => side.includes(name) && state !== 'dead' && state !== 'paused',
  ).length;
  const all = voters.length;
  return all === 0
    ? null
    : { kind: owners.length > 0 ? 'primaries' : 'sentinels', count, all, isMajority: 2 * count > all };
};
