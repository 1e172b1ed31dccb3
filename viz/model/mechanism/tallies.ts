/**
 * Summarises how far a failover has progressed. Before an election, it counts the nodes that suspect the primary. From
 * then on, it counts the nodes that voted in the latest election.
 */
import type { BoardServer } from '../story/boardState.ts';

export interface Tally {
  /** The stage of the failover. `suspected` means SDOWN on some sentinels, and `down` means ODOWN. */
  readonly stage: 'suspected' | 'down' | 'running' | 'won' | 'forced' | 'lost';
  /** The suspected primary, or the candidate of the election. */
  readonly name: string;
  readonly count: number;
  readonly needed: number;
  /** The nodes that suspect the primary, or that voted for the candidate. */
  readonly voters: readonly string[];
}

const ELECTIONS = ['won', 'forced', 'running', 'lost'] as const;

/**
 * Returns how many of `servers` suspect the primary or voted in the latest election, and how many are needed. Null if
 * there is no suspicion or election.
 */
export const tallyOf = (servers: readonly BoardServer[]): Tally | null => {
  const sentinels = servers.flatMap(({ name, state, suspicion }) =>
    suspicion === undefined || state === 'paused' ? [] : [{ name, ...suspicion }],
  );
  const epoch = Math.max(...sentinels.map((sentinel) => sentinel.epoch));
  for (const stage of ELECTIONS) {
    const [first] = sentinels
      .filter((sentinel) => sentinel.election === stage && sentinel.epoch === epoch)
      .sort((one, other) => other.voters.length - one.voters.length);
    if (first === undefined) continue;
    const { name, voters, needed } = first;
    return { stage, name, count: voters.length, needed, voters };
  }
  const first =
    sentinels.find(({ isOdown, suspect }) => isOdown && suspect !== null) ??
    sentinels.find(({ suspect }) => suspect !== null);
  if (first === undefined || first.suspect === null) return null;
  const voters = sentinels.filter(({ suspect }) => suspect === first.suspect).map(({ name }) => name);
  const stage = first.isOdown ? 'down' : 'suspected';
  return { stage, name: first.suspect, count: voters.length, needed: first.quorum, voters };
};
