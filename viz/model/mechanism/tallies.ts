/** How far a group of sentinels is from a failover: how many suspect the primary, and then how many have voted. */
import type { BoardServer } from '../story/boardState.ts';

export interface Tally {
  /** `suspected`: some sentinels see the primary as down. `down`: they have reached the quorum. */
  readonly stage: 'suspected' | 'down' | 'running' | 'won' | 'forced' | 'lost';
  /** The suspected primary, or the candidate of the election. */
  readonly name: string;
  readonly count: number;
  readonly needed: number;
}

const ELECTIONS = ['won', 'forced', 'running', 'lost'] as const;

/** `servers`: those on one side of a partition, or all. Null: no running sentinel suspects anything. */
export const tallyOf = (servers: readonly BoardServer[]): Tally | null => {
  const sentinels = servers.flatMap(({ name, state, suspicion }) =>
    suspicion === undefined || state === 'paused' ? [] : [{ name, ...suspicion }],
  );
  for (const stage of ELECTIONS) {
    const [first] = sentinels
      .filter(({ election }) => election === stage)
      .sort((one, other) => other.votes - one.votes);
    if (first !== undefined) return { stage, name: first.name, count: first.votes, needed: first.needed };
  }
  const first =
    sentinels.find(({ isOdown, suspect }) => isOdown && suspect !== null) ??
    sentinels.find(({ suspect }) => suspect !== null);
  if (first === undefined || first.suspect === null) return null;
  const count = sentinels.filter(({ suspect }) => suspect === first.suspect).length;
  return { stage: first.isOdown ? 'down' : 'suspected', name: first.suspect, count, needed: first.quorum };
};
