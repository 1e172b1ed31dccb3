/**
 * What makes a run interesting: it lost the most writes, had the longest downtime, or was unlike all others. Each
 * objective keeps a short list of the best runs, which reports show and searches continue from.
 *
 * Always holds: among equal runs the earlier one stays, so the lists depend only on the order of the runs.
 */
import type { DowntimeLengths } from '../outcome/availability.ts';
import type { Caveat } from '../outcome/caveats.ts';
import type { Candidate } from './candidate.ts';
import type { RunSummary } from './runSummary.ts';
import type { Feature } from './signature.ts';

export const OBJECTIVES = ['loss', 'outage', 'rare'] as const;

export type Objective = (typeof OBJECTIVES)[number];

/** Runs that an objective keeps. */
export const KEPT_MAX = 16;

/** What released states lack of a run. */
export interface Harm extends Partial<DowntimeLengths> {
  /** What the numbers do not show. Absent if there is nothing. */
  readonly caveats?: readonly Caveat[];
}

/** A run that the search keeps for mutation. */
export interface Interesting extends Candidate, Harm {
  readonly traceHash: string;
  readonly entries: number;
  readonly lost: number;
  readonly unavailableMs: number;
  readonly signature: string;
  readonly features: readonly Feature[];
  /** How often the search has continued from here. */
  readonly tried: number;
}

export type Best = Readonly<Record<Objective, readonly Interesting[]>>;

export const NOTHING_YET: Best = { loss: [], outage: [], rare: [] };

/** How many runs had its rarest feature. `counts` has all features of all runs so far. */
export const rarityOf = (features: readonly Feature[], counts: ReadonlyMap<Feature, number>): number =>
  features.reduce((rarest, feature) => Math.min(rarest, counts.get(feature) ?? 0), Number.MAX_SAFE_INTEGER);

export const interestingOf = (candidate: Candidate, run: RunSummary): Interesting => {
  const { traceHash, entries, lost, unavailableMs, signature, features } = run;
  return { ...candidate, traceHash, entries, lost, unavailableMs, ...harmIn(run), signature, features, tried: 0 };
};

/** Only those fields. */
export const harmIn = ({ downtimeMs, cutOffMs, caveats }: Harm): Harm => ({
  ...(downtimeMs === undefined ? {} : { downtimeMs }),
  ...(cutOffMs === undefined ? {} : { cutOffMs }),
  ...(caveats === undefined ? {} : { caveats }),
});

/** Where the downtime is not known, that of the least affected zone is its lower bound. */
const rankedMs = ({ downtimeMs, unavailableMs }: Interesting): number => downtimeMs ?? unavailableMs;

/** The longest first. */
export const byDowntime = (left: Interesting, right: Interesting): number => rankedMs(right) - rankedMs(left);

/** The lists with one more run, whose features are already in `counts`. */
export const remember = (
  best: Best,
  candidate: Candidate,
  run: RunSummary,
  counts: ReadonlyMap<Feature, number>,
): Best => {
  const { lost, signature } = run;
  const one = interestingOf(candidate, run);
  return {
    loss: lost === 0 ? best.loss : keep([...best.loss, one], (left, right) => right.lost - left.lost),
    outage: rankedMs(one) === 0 ? best.outage : keep([...best.outage, one], byDowntime),
    // One run of each signature, so that one unusual course does not fill the list.
    rare: best.rare.some((known) => known.signature === signature)
      ? best.rare
      : keep([...best.rare, one], (left, right) => rarityOf(left.features, counts) - rarityOf(right.features, counts)),
  };
};

/** Sorting is stable, so the earlier of two equal runs comes first. */
const keep = (
  list: readonly Interesting[],
  order: (left: Interesting, right: Interesting) => number,
): readonly Interesting[] => [...list].sort(order).slice(0, KEPT_MAX);
