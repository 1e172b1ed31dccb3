/**
 * Looks for races on purpose. If a run came close to losing a dataset (`Race`), a few seeds prove nothing: the scenario
 * gets many more, and is then repeated with the other start times that its containers may have.
 *
 * Always holds: runs at other start times count only for data loss. Downtime is that of the assumed start time.
 */
import { type Said, type SaidValue, said } from '../../engine/core/said.ts';
import { duration } from '../../sim/text/wording.ts';
import { compareSeverity, lossSeverity, worstOf } from '../../sim/outcome/severity.ts';
import type { PlanEntry, ResolvedScenario } from '../../sim/scenario.ts';
import type { CellOutcome } from './cellRun.ts';
import { type CheckPhase, type Runs, type Sample, type Wanted, isComplete } from './runs.ts';

/** The seeds of a race, and how many are run before their outcomes are looked at. */
const RACE_SEEDS = 30;
const BATCH_SEEDS = 6;
/** From a restart policy's first delay to a container that waits for its network and volumes. */
const CONTAINER_STARTS_MS: readonly number[] = [100, 1000, 2000, 3000];
/** From a pod on a node that has its image to one whose volumes must be attached. */
const POD_STARTS_MS: readonly number[] = [1000, 1500, 3000, 4000, 6000, 10_000];
const SEEDS_PER_START = 2;

/** A run in which restarted containers or new pods took `startMs` to start. */
export interface RetimedOutcome extends CellOutcome {
  readonly startMs?: number;
}

export interface RaceSample extends Sample {
  /** Present if a run had a race, and no seed lost a shard or the dataset. */
  readonly race?:
    | undefined
    | {
        /** The number of runs at other start times. */
        readonly runs: number;
        /** The one with the worst loss, if that is worse than the loss of every seed. */
        readonly worst: RetimedOutcome | null;
      };
}

/** The runs that count for data loss. */
export const lossRunsOf = ({ outcomes, race }: Omit<RaceSample, 'planned'>): readonly RetimedOutcome[] =>
  race === undefined || race.worst === null ? outcomes : [...outcomes, race.worst];

const startsPod = (entry: PlanEntry): boolean => ['deletePod', 'rollingUpdate', 'drain'].includes(entry.do);
const startsContainer = (entry: PlanEntry): boolean =>
  ['kill', 'recreate'].includes(entry.do) && entry.forMs !== undefined;

/** The scenario with another start time for the servers that its plan replaces or restarts. */
export const retimed = (scenario: ResolvedScenario, startMs: number | undefined): ResolvedScenario =>
  startMs === undefined || !Array.isArray(scenario.plan)
    ? scenario
    : {
        ...scenario,
        plan: scenario.plan.map((entry: PlanEntry) => {
          if (startsPod(entry)) return { ...entry, with: { ...entry.with, startMs } };
          return startsContainer(entry) ? { ...entry, forMs: startMs } : entry;
        }),
      };

/** The other start times of a scenario; none if its plan starts nothing, or sets the time itself. */
export const startTimesOf = ({ plan }: ResolvedScenario): readonly number[] => {
  const entries: readonly PlanEntry[] = Array.isArray(plan) ? plan : [];
  if (entries.some((entry) => entry.with?.['startMs'] !== undefined)) return [];
  return entries.some(startsPod) ? POD_STARTS_MS : entries.some(startsContainer) ? CONTAINER_STARTS_MS : [];
};

/** A statement about such a run. */
export const withStartTime = (statement: SaidValue, startMs: number): Said =>
  said`${statement}, if a server takes ${duration(startMs)} to start`;

/** Whether a run lost a shard or the dataset. */
export const isEmptying = ({ outcome: { data } }: Pick<CellOutcome, 'outcome'>): boolean =>
  data.measured && ['shard', 'dataset'].includes(data.value.extent);

const isOpenRace = (outcomes: readonly CellOutcome[]): boolean =>
  outcomes.some(({ hasRace }) => hasRace) && !outcomes.some(isEmptying);

export interface RaceWanted extends Wanted {
  /** Whether a race adds no seeds, because their number was given. */
  readonly isExact?: boolean;
  /** Whether these outcomes already answer the question, so that no race matters. */
  readonly isDecided?: (outcomes: readonly CellOutcome[]) => boolean;
}

/** Like `Runs.sample`, with further runs for the scenarios that have a race. */
export const sampleRaces = async (
  runs: Runs,
  wanted: readonly RaceWanted[],
  phase: CheckPhase,
  changed?: (index: number, sample: RaceSample) => void,
): Promise<readonly RaceSample[]> => {
  const isOpen = (index: number, outcomes: readonly CellOutcome[]): boolean =>
    isOpenRace(outcomes) && wanted[index]?.isDecided?.(outcomes) !== true;
  const startsOf = (index: number, { outcomes }: Sample): readonly number[] =>
    isOpen(index, outcomes) ? startTimesOf((wanted[index] as RaceWanted).scenario) : [];
  const samples = await runs.sample(
    wanted.map(({ scenario, seeds, isExact }, index) => ({
      scenario,
      seeds: (outcomes) =>
        isExact === true || !isOpen(index, outcomes)
          ? seeds(outcomes)
          : Math.max(seeds(outcomes), Math.min(RACE_SEEDS, outcomes.length + BATCH_SEEDS)),
    })),
    phase,
    (index, sample) => changed?.(index, startsOf(index, sample).length > 0 ? unfinished(sample) : sample),
  );
  const variants = samples.flatMap((sample, index) =>
    startsOf(index, sample).map((startMs) => ({
      index,
      startMs,
      scenario: retimed((wanted[index] as RaceWanted).scenario, startMs),
      seeds: () => SEEDS_PER_START,
    })),
  );
  const varied = await runs.sample(variants, phase);
  return samples.map((sample, index) => {
    if (!isOpen(index, sample.outcomes)) return sample;
    const own = variants.flatMap((one, at) => (one.index === index ? [{ ...one, ...(varied[at] as Sample) }] : []));
    const others = own.flatMap(({ outcomes, startMs }) => outcomes.map((outcome) => ({ ...outcome, startMs })));
    const result = withRace(own.every(isComplete) ? sample : unfinished(sample), others);
    if (own.length > 0) changed?.(index, result);
    return result;
  });
};

const unfinished = (sample: Sample): Sample => ({
  ...sample,
  planned: Math.max(sample.planned, sample.outcomes.length + 1),
});

const withRace = (sample: Sample, others: readonly RetimedOutcome[]): RaceSample => {
  const severityOf = ({ outcome: { data } }: CellOutcome): ReturnType<typeof lossSeverity> => lossSeverity(data);
  const worst = worstOf(others, severityOf);
  const isWorse =
    worst !== undefined && sample.outcomes.every((one) => compareSeverity(severityOf(worst), severityOf(one)) > 0);
  return { ...sample, race: { runs: others.length, worst: isWorse ? worst : null } };
};
