/**
 * Adds runs for faults whose result depends on a race between a server's restart and a failover. There are two cases:
 * - A server returned without its latest data, so other timing might lose the dataset. The fault gets many more seeds,
 *   and is repeated with other server start times.
 * - A new pod merely returned before the failover. The fault is only repeated with the old pod's address refusing
 *   connections, which lets the other nodes notice sooner that the pod is gone.
 *
 * Invariant: runs with other server start times count only for data loss. Downtime uses the default start time.
 */
import {
  type Severity,
  compareSeverity,
  downtimeSeverity,
  lossSeverity,
  worstOf,
} from '../../sim/analysis/outcome/severity.ts';
import type { CaseOutcome } from './caseRun.ts';
import { type CheckPhase, type Runs, type Sample, type SampleRequest, isComplete } from './runs.ts';
import { type Variant, varied, variantsOf } from './variants.ts';

/** The maximum number of seeds for a fault whose data loss depends on timing. They run in batches of `BATCH_SEEDS`. */
const RACE_SEEDS = 30;
const BATCH_SEEDS = 6;
const SEEDS_PER_VARIANT = 2;
/**
 * A rerun under a changed assumption (see `Variant`) counts as worse only if its downtime exceeds that of every normal
 * run by more than this.
 */
const DOWNTIME_MARGIN_MS = 2000;

export interface VariedOutcome extends CaseOutcome {
  readonly variant?: Variant;
}

export interface RaceSample extends Sample {
  /**
   * The results of rerunning the fault under other assumptions, such as other server start times. Present only if the
   * result depended on timing and more seeds were not conclusive.
   */
  readonly race?:
    | undefined
    | {
        /** The number of runs made under changed assumptions, such as other server start times. */
        readonly runs: number;
        /**
         * Up to two of these extra runs: the one with the worst data loss, and the one with the worst downtime. Each is
         * included only if it is worse than every run with the default assumptions.
         */
        readonly worse: readonly VariedOutcome[];
      };
}

type Outcomes = Omit<RaceSample, 'planned'>;

/**
 * Returns the runs that count for data loss: every seed, plus worse runs under other assumptions such as start times.
 */
export const lossRunsOf = ({ outcomes, race }: Outcomes): readonly VariedOutcome[] => [
  ...outcomes,
  ...(race?.worse ?? []),
];

export const countsForDowntime = ({ variant = 'refused' }: VariedOutcome): boolean => variant === 'refused';

/** Whether a run lost a shard or the dataset. */
export const isEmptying = ({ outcome: { data } }: Pick<CaseOutcome, 'outcome'>): boolean =>
  data.measured && ['shard', 'dataset'].includes(data.value.extent);

export interface RaceSampleRequest extends SampleRequest {
  /** Whether the user specified the number of seeds, so that none are added for timing-dependent results. */
  readonly isExact?: boolean;
  /** Whether these outcomes are already conclusive, so that races need no further runs. */
  readonly isDecided?: (outcomes: readonly CaseOutcome[]) => boolean;
}

const mayLoseAll = ({ isDecided }: RaceSampleRequest, outcomes: readonly CaseOutcome[]): boolean =>
  outcomes.some(({ race }) => race === 'data') && !outcomes.some(isEmptying) && isDecided?.(outcomes) !== true;

const variantsFor = (wanted: RaceSampleRequest, { outcomes }: Sample): readonly Variant[] => {
  if (outcomes.every(({ race }) => race === undefined) || wanted.isDecided?.(outcomes) === true) return [];
  return variantsOf(wanted.scenario).filter((variant) => variant === 'refused' || mayLoseAll(wanted, outcomes));
};

/** Like `Runs.sample`, but adds runs for scenarios whose result depends on the timing of a server's return. */
export const sampleRaces = async (
  runs: Runs,
  wanted: readonly RaceSampleRequest[],
  phase: CheckPhase,
  changed?: (index: number, sample: RaceSample) => void,
): Promise<readonly RaceSample[]> => {
  const at = (index: number): RaceSampleRequest => wanted[index] as RaceSampleRequest;
  const samples = await runs.sample(
    wanted.map((request) => ({
      scenario: request.scenario,
      seeds: (outcomes) =>
        request.isExact === true || !mayLoseAll(request, outcomes)
          ? request.seeds(outcomes)
          : Math.max(request.seeds(outcomes), Math.min(RACE_SEEDS, outcomes.length + BATCH_SEEDS)),
    })),
    phase,
    (index, sample) => changed?.(index, variantsFor(at(index), sample).length > 0 ? unfinished(sample) : sample),
  );
  const variants = samples.flatMap((sample, index) =>
    variantsFor(at(index), sample).map((variant) => ({
      index,
      variant,
      scenario: varied(at(index).scenario, variant),
      seeds: () => SEEDS_PER_VARIANT,
    })),
  );
  const further = await runs.sample(variants, phase);
  return samples.map((sample, index) => {
    const own = variants.flatMap((variant, place) =>
      variant.index === index ? [{ ...variant, ...(further[place] as Sample) }] : [],
    );
    if (own.length === 0) return sample;
    const others = own.flatMap(({ outcomes, variant }) => outcomes.map((outcome) => ({ ...outcome, variant })));
    const race = { runs: others.length, worse: worseOf(others, sample.outcomes) };
    const result = { ...(own.every(isComplete) ? sample : unfinished(sample)), race };
    changed?.(index, result);
    return result;
  });
};

const unfinished = (sample: Sample): Sample => ({
  ...sample,
  planned: Math.max(sample.planned, sample.outcomes.length + 1),
});

const worseOf = (others: readonly VariedOutcome[], outcomes: readonly CaseOutcome[]): readonly VariedOutcome[] => {
  const lossOf = ({ outcome }: CaseOutcome): Severity => lossSeverity(outcome.data);
  const downtimeOf = ({ outcome }: CaseOutcome): Severity => downtimeSeverity(outcome.downtime);
  const beyond = (some: readonly VariedOutcome[], of: typeof lossOf, marginMs: number): readonly VariedOutcome[] => {
    const worst = worstOf(some, of);
    const isWorse = (run: CaseOutcome, [kind, amount]: Severity): boolean =>
      compareSeverity(of(run), [kind, kind === 0 ? amount + marginMs : Infinity]) > 0;
    return worst !== undefined && outcomes.every((outcome) => isWorse(worst, of(outcome))) ? [worst] : [];
  };
  return [
    ...new Set([
      ...beyond(others, lossOf, 0),
      ...beyond(others.filter(countsForDowntime), downtimeOf, DOWNTIME_MARGIN_MS),
    ]),
  ];
};
