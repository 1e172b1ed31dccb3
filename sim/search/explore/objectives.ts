/**
 * The objectives that make a run interesting: most lost writes, longest downtime, or rarest behaviour. Each objective
 * keeps a short list of its best runs, which reports show and the search mutates.
 *
 * Invariant: the earlier of two equal runs is kept, so the lists depend only on the order of the runs.
 */
import type { DowntimeLengths } from '../../analysis/outcome/availability.ts';
import type { Caveat } from '../../analysis/outcome/caveats.ts';
import type { Candidate } from './candidate.ts';
import type { RunSummary } from './campaignRecord.ts';
import type { Feature } from './signature.ts';

export const OBJECTIVES = ['loss', 'outage', 'rare'] as const;

export type Objective = (typeof OBJECTIVES)[number];

/** The number of best runs kept for each objective. */
export const KEPT_MAX = 16;

/** A run's downtime metrics and caveats. They are optional, because state files from earlier releases lack them. */
export interface RunImpact extends Partial<DowntimeLengths> {
  /** Caveats about effects that the run's metrics do not show. Absent if there are none. */
  readonly caveats?: readonly Caveat[];
}

/** A run that the search keeps for mutation. */
export interface InterestingRun extends Candidate, RunImpact {
  readonly traceHash: string;
  readonly entries: number;
  readonly lost: number;
  readonly unavailableMs: number;
  readonly signature: string;
  readonly features: readonly Feature[];
  /** How many times the search has picked this run for mutation. */
  readonly tried: number;
}

export type BestRuns = Readonly<Record<Objective, readonly InterestingRun[]>>;

export const NO_BEST_RUNS: BestRuns = { loss: [], outage: [], rare: [] };

/**
 * Returns how many runs have shown the rarest of `features`, the behaviours seen in one run. `counts` holds the number
 * of runs so far with each behaviour.
 */
export const rarityOf = (features: readonly Feature[], counts: ReadonlyMap<Feature, number>): number =>
  features.reduce((rarest, feature) => Math.min(rarest, counts.get(feature) ?? 0), Number.MAX_SAFE_INTEGER);

export const interestingOf = (candidate: Candidate, run: RunSummary): InterestingRun => {
  const { traceHash, entries, lost, unavailableMs, signature, features } = run;
  return {
    ...candidate,
    traceHash,
    entries,
    lost,
    unavailableMs,
    ...pickRunImpact(run),
    signature,
    features,
    tried: 0,
  };
};

/** Returns only the downtime and caveat fields of an object. */
export const pickRunImpact = ({ downtimeMs, cutOffMs, caveats }: RunImpact): RunImpact => ({
  ...(downtimeMs === undefined ? {} : { downtimeMs }),
  ...(cutOffMs === undefined ? {} : { cutOffMs }),
  ...(caveats === undefined ? {} : { caveats }),
});

/**
 * Returns the downtime by which a search ranks a run. If `downtimeMs` is unknown, uses the unavailability of the least
 * affected zone as a lower bound.
 */
const rankedMs = ({ downtimeMs, unavailableMs }: InterestingRun): number => downtimeMs ?? unavailableMs;

/** Orders runs by downtime, longest first. */
export const byDowntime = (left: InterestingRun, right: InterestingRun): number => rankedMs(right) - rankedMs(left);

/**
 * Returns the lists of best runs, updated with `run`. `counts` holds the number of runs that showed each behaviour
 * (`Feature`), and must already include `run`.
 */
export const updateBestRuns = (
  best: BestRuns,
  candidate: Candidate,
  run: RunSummary,
  counts: ReadonlyMap<Feature, number>,
): BestRuns => {
  const { lost, signature } = run;
  const one = interestingOf(candidate, run);
  return {
    loss: lost === 0 ? best.loss : keep([...best.loss, one], (left, right) => right.lost - left.lost),
    outage: rankedMs(one) === 0 ? best.outage : keep([...best.outage, one], byDowntime),
    // Keep one run per combination of behaviours (signature), so that a single rare behaviour does not fill the list.
    rare: best.rare.some((known) => known.signature === signature)
      ? best.rare
      : keep([...best.rare, one], (left, right) => rarityOf(left.features, counts) - rarityOf(right.features, counts)),
  };
};

/** Returns the best `KEPT_MAX` runs. The sort is stable, so the earlier of two equal runs comes first. */
const keep = (
  list: readonly InterestingRun[],
  order: (left: InterestingRun, right: InterestingRun) => number,
): readonly InterestingRun[] => [...list].sort(order).slice(0, KEPT_MAX);
