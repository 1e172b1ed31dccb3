/**
 * Decides how many seeds to run for a fault: one if it had no effect, and a few if their results agree. The maximum
 * number is used in three cases: the results differ, they are close to a required limit, or they depend on timing and
 * will be the evidence that a requirement is met.
 */
import { LATE_MS } from '../../sim/analysis/outcome/spans.ts';
import type { CaseOutcome } from './caseRun.ts';
import type { Requirements } from './requirements.ts';
import { HARM_NAMES, harmPhrases } from '../../sim/analysis/outcome/appMetrics.ts';
import { isEmptying } from './races.ts';
import { HARM_STEPS_MS } from './summary/harms.ts';
import { MS_PER_SECOND } from '../../engine/core/units.ts';

/** The number of seeds that suffices if their outcomes agree. */
const SEEDS_FEW = 3;
/** Downtimes or loss periods of different seeds count as equal within this margin, as clients retry once a second. */
const SPREAD_MS_MAX = 1500;
/** The fraction of a limit from which a value counts as near that limit. */
const NEAR = 0.7;

export interface SeedLimits {
  readonly max: number;
  /**
   * Whether the fault is known to disturb the deployment, as any fault of a primary does. One seed is then not enough.
   */
  readonly disturbs?: boolean;
  /** How much downtime is expected to vary between seeds from the timing of cluster pings alone. Default: 0. */
  readonly phaseMs?: number;
  /** The requirements that apply to the fault. */
  readonly requirements?: Requirements | null;
  /**
   * Whether these runs will be the evidence that a requirement is met or a rollout is safe, which needs more seeds.
   * Default: true if there are requirements.
   */
  readonly certifies?: boolean;
}

/** Returns the total number of seeds that a fault needs, given the outcomes of the seeds run so far. */
export const seedsNeeded = (
  outcomes: readonly CaseOutcome[],
  { max, disturbs = false, phaseMs = 0, requirements = null, certifies = requirements !== null }: SeedLimits,
): number => {
  if (!disturbs && outcomes.every(isUndisturbed)) return 1;
  if (outcomes.length < SEEDS_FEW) return Math.min(max, SEEDS_FEW);
  if (new Set(outcomes.map(kindOf)).size > 1 || isNearLimit(outcomes, requirements)) return max;
  if (certifies && outcomes.some(({ race }) => race !== undefined)) return max;
  // If times vary between seeds, another seed may end worse, so run more. Fewer suffice if data is already lost.
  const varies = isSpread(outcomes, certifies ? 0 : phaseMs);
  return Math.min(max, !varies ? SEEDS_FEW : outcomes.some(({ lost }) => lost > 0) ? 2 * SEEDS_FEW : max);
};

const isUndisturbed = (run: CaseOutcome): boolean =>
  run.outcome.data.measured &&
  run.outcome.downtime.measured &&
  run.availability === 'serves on' &&
  downtimeMsOf(run) + run.readOutageMs + rpoMsOf(run) + run.lost + run.switches + run.problems.length === 0 &&
  (run.apps ?? []).every(({ outageMs, writes }) => outageMs + writes.lost === 0) &&
  harmPhrases(run.harms ?? {}).length === 0;

const downtimeMsOf = ({ outcome: { downtime } }: CaseOutcome): number =>
  downtime.measured && 'totalMs' in downtime.value ? downtime.value.totalMs : 0;

const rpoMsOf = ({ outcome: { data } }: CaseOutcome): number => (data.measured ? (data.value.rpoMs ?? 0) : 0);

const lostShareOf = ({ acknowledged, lost }: CaseOutcome): number => (acknowledged === 0 ? 0 : lost / acknowledged);

/**
 * Returns a key for the kind of result that a run had, ignoring amounts, to check whether seeds agree. If a dataset was
 * lost, the key also ignores whether there was brief downtime.
 */
const kindOf = ({ availability, switches, problems, apps = [], harms = {}, outcome }: CaseOutcome): string =>
  JSON.stringify([
    availability === 'serves on' && isEmptying({ outcome }) ? 'recovers' : availability,
    switches,
    problems.length,
    outcome.data.measured && [outcome.data.value.extent, outcome.data.value.rpoMs === null],
    outcome.downtime.measured && outcome.downtime.value.recovery,
    outcome.redundancy.measured && outcome.redundancy.value.state,
    apps.map(({ writes }) => writes.lost > 0),
    harmPhrases(harms).map(({ code }) => code),
  ]);

/**
 * Whether downtime or data loss varies widely between seeds. `phaseMs` is the variation expected from the timing of
 * cluster pings. Variation within it is ignored, unless it could move the result to another severity level.
 */
const isSpread = (outcomes: readonly CaseOutcome[], phaseMs: number): boolean =>
  [downtimeMsOf, rpoMsOf].some((of) => {
    const [least, most] = [Math.min(...outcomes.map(of)), Math.max(...outcomes.map(of))];
    const isExplained = most <= least + phaseMs && HARM_STEPS_MS.every((ms) => ms < most || ms > least + phaseMs);
    return most - least > SPREAD_MS_MAX && !isExplained;
  });

/**
 * Whether the worst result is just below a limit, so that another seed might exceed it. The limits are the user's
 * requirements and `LATE_MS`, the downtime above which a fault no longer counts as "available".
 */
const isNearLimit = (outcomes: readonly CaseOutcome[], requirements: Requirements | null): boolean =>
  (
    [
      [downtimeMsOf, outcomes.every(({ availability }) => availability === 'serves on') ? LATE_MS : null],
      [downtimeMsOf, requirements?.outageMsMax],
      [rpoMsOf, requirements?.rpoMsMax],
      [lostShareOf, requirements?.lostMax],
      ...HARM_NAMES.map(
        (name) => [({ harms }: CaseOutcome) => harms?.[name] ?? 0, requirements?.harmsMax[name]] as const,
      ),
    ] as const
  ).some(([of, limit = null]) => {
    const worst = Math.max(...outcomes.map(of));
    // With another seed, a retry or a shutdown may take a second longer.
    const marginMs = of === downtimeMsOf && limit === requirements?.outageMsMax ? MS_PER_SECOND : 0;
    return limit !== null && worst >= Math.min(NEAR * limit, limit - marginMs) && worst <= limit;
  });
