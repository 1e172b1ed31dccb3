/**
 * Compares how often runs have a long outage in each environment. This suits scenarios in which a failed election makes
 * some runs much slower, so that the median says little. Two environments differ in their proportion of slow runs if
 * Fisher's exact test (two-sided) is significant at the 5 % level.
 */
import type { SlowCount, SlowRuns } from '../documents/compareDocument.ts';

const SIGNIFICANCE = 0.05;
/** The relative tolerance within which Fisher's test treats two contingency tables as equally likely. */
const ROUNDING = 1e-9;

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

/** Returns the two-sided p-value of Fisher's exact test that both samples have the same proportion of slow runs. */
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
