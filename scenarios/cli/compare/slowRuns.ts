/**
 * Compares how often runs are slow, for scenarios whose median says little because a run either loses an election or
 * does not. Two shares differ if Fisher's exact test (two-sided) rejects a common share at the 5 % level.
 */

const SIGNIFICANCE = 0.05;
/** Tables whose probabilities differ only by rounding count as equally likely. */
const ROUNDING = 1e-9;

export interface SlowCount {
  readonly slow: number;
  readonly runs: number;
}

export interface SlowRuns {
  readonly aboveMs: number;
  /** The slow runs in each environment. */
  readonly counts: Readonly<Record<string, SlowCount>>;
  /** Whether the percentage of slow runs in some environment differs from that in the first. */
  readonly differs: boolean;
}

interface Outages {
  readonly world: string;
  readonly runs: readonly { readonly figures: { readonly unavailableMs: number } }[];
}

export const slowRunsOf = (columns: readonly Outages[], aboveMs: number): SlowRuns => {
  const counts = Object.fromEntries(
    columns.map(({ world, runs }) => [
      world,
      { slow: runs.filter(({ figures }) => figures.unavailableMs > aboveMs).length, runs: runs.length },
    ]),
  );
  const [first, ...others] = Object.values(counts);
  return {
    aboveMs,
    counts,
    differs: first !== undefined && others.some((other) => fisherP(first, other) < SIGNIFICANCE),
  };
};

export const slowRunsLine = ({ aboveMs, counts }: SlowRuns): string =>
  `write outage above ${aboveMs} ms: ${Object.entries(counts)
    .map(([world, { slow, runs }]) => `${world} ${slow} of ${runs} runs`)
    .join(', ')}`;

const logChoose = (count: number, chosen: number): number => {
  let sum = 0;
  for (let index = 0; index < chosen; index++) sum += Math.log((count - index) / (chosen - index));
  return sum;
};

/** The probability of a split of the slow runs at most as likely as this one, if both have the same share. */
export const fisherP = (one: SlowCount, other: SlowCount): number => {
  const slow = one.slow + other.slow;
  const all = logChoose(one.runs + other.runs, slow);
  const chance = (own: number): number => Math.exp(logChoose(one.runs, own) + logChoose(other.runs, slow - own) - all);
  const observed = chance(one.slow);
  let sum = 0;
  for (let own = Math.max(0, slow - other.runs); own <= Math.min(slow, one.runs); own++) {
    const value = chance(own);
    if (value <= observed * (1 + ROUNDING)) sum += value;
  }
  return sum;
};
