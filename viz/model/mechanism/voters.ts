/** Who may vote for a failover on each side of a partition: the sentinels, or the primaries of a cluster that have slots. */
import type { BoardState } from '../story/boardState.ts';
import { votersIn } from '../story/ownedSlots.ts';

export interface Voters {
  readonly kind: 'sentinels' | 'primaries';
  /** Those that run on this side, and all that the deployment has. */
  readonly count: number;
  readonly all: number;
  readonly isMajority: boolean;
}

/** A primary that has been replaced does not count. Null: the deployment has no elections. */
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
