/**
 * Measures the benefit of guided search: the number of runs needed to detect an injected bug, with new seeds only, and
 * with half of the plans mutated from interesting runs.
 */
import { Campaign, type CampaignSetup } from '../../../sim/search/explore/campaign.ts';
import { scenarioOf } from '../../../sim/search/explore/candidate.ts';
import { type RunSummary, summaryOf } from '../../../sim/search/explore/campaignRecord.ts';
import { type BugSearchTarget, tryAgainst } from './search.ts';

/** The runs per search round. Few, so that guidance starts early: the first round uses only new seeds. */
const ROUND_RUNS = 8;
/** The distance between the first seeds of two searches, so that they share no seed. */
const SEEDS_APART = 10_000;

export interface Guidance {
  /** The median number of runs that searches with only new seeds needed. `guided` is that of guided searches. */
  readonly fresh: number;
  readonly guided: number;
}

/** Returns the number of runs until the bug is detected, or `runsMax` + 1 if it is not. */
const runsUntilSeen = (hunted: BugSearchTarget, setup: CampaignSetup, runsMax: number): number => {
  const campaign = new Campaign(setup);
  for (let runs = 0; ;) {
    const round = campaign.nextRound(runsMax);
    if (round.length === 0) return runsMax + 1;
    const summaries: RunSummary[] = [];
    for (const candidate of round) {
      runs++;
      const { checks, report } = tryAgainst(
        { ...hunted, scenario: scenarioOf(hunted.scenario, candidate) },
        candidate.seed,
      );
      if (checks.length > 0 || report === null) return runs;
      summaries.push(summaryOf(hunted.scenario, candidate, report));
    }
    campaign.absorb(round, summaries);
  }
};

const median = (values: readonly number[]): number => {
  const sorted = [...values].sort((left, right) => left - right);
  const middle = sorted.length >> 1;
  return sorted.length % 2 === 1
    ? (sorted[middle] as number)
    : ((sorted[middle - 1] as number) + (sorted[middle] as number)) / 2;
};

export const guidanceFor = (hunted: BugSearchTarget, searches: number, runsMax: number): Guidance => {
  const runs = (mutates: boolean): number =>
    median(
      Array.from({ length: searches }, (_, ordinal) =>
        runsUntilSeen(
          hunted,
          {
            scenario: hunted.scenario,
            firstSeed: 1 + ordinal * SEEDS_APART,
            shard: 0,
            shards: 1,
            objective: null,
            mutates,
            roundRuns: ROUND_RUNS,
          },
          runsMax,
        ),
      ),
    );
  return { fresh: runs(false), guided: runs(true) };
};
