/**
 * The JSON report of `explore`, from which its other outputs are rendered. It depends only on the runs, never on wall
 * time.
 */
import type { BaseComparison } from '../../../sim/explore/baseComparison.ts';
import { type CampaignState, detailIn, tallyFrom } from '../../../sim/explore/campaignState.ts';
import { candidateOf } from '../../../sim/explore/campaign.ts';
import { expandedOf } from '../../../sim/explore/candidate.ts';
import { type SearchReach, reachOf } from '../../../sim/explore/reach.ts';
import { neverExercised } from '../../../sim/explore/coverage.ts';
import {
  type Detail,
  type FailureClass,
  INTERNAL_CHECK,
  classIn,
  sameFailure,
} from '../../../sim/explore/failureClass.ts';
import { type Distribution, distribution } from '../../../sim/explore/histogram.ts';
import {
  type Harm,
  type Interesting,
  OBJECTIVES,
  type Objective,
  harmIn,
  rarityOf,
} from '../../../sim/explore/objectives.ts';
import type { ShrinkStep } from '../../../sim/explore/shrink.ts';
import type { Consequence } from '../../../sim/explore/consequences.ts';
import type { ExcuseGroup } from '../../../sim/explore/campaignState.ts';
import type { SometimesRow } from '../run/campaignReport.ts';
import type { Search } from '../options/exploreOptions.ts';
import type { Explored } from './exploreRun.ts';
import { replayFile, writeFailure, writeInteresting } from '../../node/runner/failureFiles.ts';
import type { Outputs } from '../../node/io/outputs.ts';
import { UNOBSERVABLE } from '../../../sim/run/realVerdicts.ts';
import { replayLine } from '../../node/io/replayLine.ts';
import { type ShardPart, shardPart } from './shardPart.ts';
import type { ExploredFailure } from './shrinkGroups.ts';
import type { Caveat } from '../../../sim/outcome/caveats.ts';
import { unmodelledOf } from '../../../sim/outcome/unmodelled.ts';

export interface FailedRow extends FailureClass, Detail {
  readonly seed: number;
  /** The number of runs that failed in this way. `seeds` lists the seeds of the first few. */
  readonly runs: number;
  readonly seeds: readonly number[];
  /**
   * The path of the shrunk run. `null` with `--no-shrink`, or if the failure depends on the expectations of its own
   * plan.
   */
  readonly shrunk: string | null;
  /** The path of the shrunk run, or else of the run as it was found. */
  readonly file: string;
  /** The path of the generated test. */
  readonly test: string;
  /** The number of steps in the plan of `file`. */
  readonly entries: number;
  /** The number of steps in the failing plan before shrinking. */
  readonly entriesFound: number;
  readonly processes: number;
  readonly clients: number;
  readonly shrinkRuns: number;
  readonly steps: readonly ShrinkStep[];
  /** What the steps of the shrunk plan caused. */
  readonly consequences: readonly Consequence[];
  /** The command that replays the failure. */
  readonly replay: string;
  /** With `--against`: why this failure fails the search. */
  readonly comparison?: BaseComparison;
}

export interface WorstRow extends Harm {
  readonly seed: number;
  readonly lost: number;
  /** How long the least affected zone had no write acknowledged. */
  readonly unavailableMs: number;
  readonly entries: number;
  readonly signature: string;
  /** The number of runs that share this run's rarest feature. */
  readonly rarity: number;
  readonly replay: string;
}

export type NotExercised =
  | { readonly kind: 'mark'; readonly name: string; readonly means: string }
  | { readonly kind: 'fault' | 'check' | 'sometimes'; readonly name: string };

export interface ExploreReport extends SearchReach {
  /** The name of the scenario. */
  readonly scenario: string;
  /** The number of runs. */
  readonly runs: number;
  /** The number of rounds of the search. */
  readonly rounds: number;
  /** Whether no run failed, and each `sometimes` assertion was true in some run. */
  readonly ok: boolean;
  /** The number of failed runs. With `--against`, a run whose failures are all in the base does not count. */
  readonly failedRuns: number;
  /** One row for each distinct kind of failure, in the order in which they were found. */
  readonly failed: readonly FailedRow[];
  /** The crashes, rejected files and differences in data that were seen only after another failure of the same run. */
  readonly laterFailures?: readonly ExcuseGroup[];
  /** With `--against`: the failures that also occur on the base binary. They do not fail the search. */
  readonly alreadyInBase?: readonly ExcuseGroup[];
  /** The worst run for each objective. */
  readonly worst: Readonly<Record<Objective, WorstRow | null>>;
  /** The coverage points, faults, invariants and `sometimes` assertions that no run reached. */
  readonly notExercised: readonly NotExercised[];
  /** Unmodelled server behaviour that any run depends on. Absent if there is none. */
  readonly unmodelled?: readonly string[];
  /** The `sometimes` assertions. Absent if there are none. */
  readonly sometimes?: readonly Pick<SometimesRow, 'name' | 'runs'>[];
  /** The `sometimes` assertions that were true in no run. */
  readonly neverTrue?: readonly string[];
  /** Violations that are expected unavailability, grouped by reason. */
  readonly excuses: readonly ExcuseGroup[];
  /** The number of lost writes per run. */
  readonly lost: Distribution;
  /** How long the least affected zone had no write acknowledged. */
  readonly unavailableMs: Distribution;
  /**
   * The downtime per run, excluding runs resumed from an earlier release's state file. Absent if no run measured it.
   */
  readonly downtimeMs?: Distribution;
  readonly failoverMs: Distribution;
  /** The number of runs whose loss or downtime was not measured, or whose clients never recovered. */
  readonly caveats: Readonly<Record<Caveat, number>>;
  /** The number of distinct run signatures. */
  readonly signatures: number;
  /** The number of lost writes that no rule explains, in all runs. */
  readonly bugs: number;
  /** The simulated time of all runs. */
  readonly virtualMs: number;
  /** The number of simulated events in all runs. */
  readonly events: number;
  /** With `--shard`: the input for `faultline merge`. */
  readonly shard?: ShardPart;
}

/** Builds the report of a search, and writes the saved runs and tests that it refers to. */
export const exploreReport = async (explored: Explored, options: Search, outputs: Outputs): Promise<ExploreReport> => {
  const {
    input: { scenario },
    state,
  } = explored;
  const { marks, kinds, checks, sometimes = [] } = neverExercised(state.coverage, scenario);
  // In a sharded search, a `sometimes` assertion that was never true here may be true in another shard.
  const untested = options.shard.count > 1 ? [] : sometimes;
  const downtimes = tallyFrom(state.tallies.downtimeMs);
  const used = new Map<string, number>();
  const failed: FailedRow[] = [];
  for (const failure of explored.failures) failed.push(await failedRow(explored, failure, { options, outputs, used }));
  const worst: Partial<Record<Objective, WorstRow | null>> = {};
  for (const objective of OBJECTIVES) worst[objective] = await worstRow(explored, objective, options, outputs);
  const laterFailures = (state.laterFailures ?? []).filter(
    (later) => !state.groups.some((group) => sameFailure(group, later)),
  );
  return {
    scenario: scenario.name,
    runs: state.runs,
    rounds: state.rounds,
    ok: state.failedRuns === 0 && untested.length === 0,
    failedRuns: state.failedRuns,
    failed,
    ...(laterFailures.length > 0 && { laterFailures }),
    ...(options.own.base === undefined ? {} : { alreadyInBase: state.alreadyInBase ?? [] }),
    worst: worst as ExploreReport['worst'],
    notExercised: [
      // Omit missed coverage points with `--binary`, because few of them can be observed on a real server.
      ...(options.own.binaries === undefined ? marks : []).map(({ name, means }): NotExercised => ({
        kind: 'mark',
        name,
        means,
      })),
      ...kinds.map((name): NotExercised => ({ kind: 'fault', name })),
      ...checks
        .filter((name) => options.own.binaries === undefined || !UNOBSERVABLE.includes(name))
        .map((name): NotExercised => ({ kind: 'check', name })),
      ...sometimes.map((name): NotExercised => ({ kind: 'sometimes', name })),
    ],
    ...(state.coverage.sometimes === undefined
      ? {}
      : { sometimes: Object.entries(state.coverage.sometimes).map(([name, runs]) => ({ name, runs })) }),
    ...(untested.length === 0 ? {} : { neverTrue: untested }),
    ...reachOf(state.coverage, scenario),
    ...unmodelledOf([state.coverage]),
    excuses: state.excuses,
    lost: distribution(tallyFrom(state.tallies.lost)),
    unavailableMs: distribution(tallyFrom(state.tallies.unavailableMs)),
    ...(downtimes.size === 0 ? {} : { downtimeMs: distribution(downtimes) }),
    failoverMs: distribution(tallyFrom(state.tallies.failoverMs)),
    caveats: { lossUnmeasured: 0, downtimeUnmeasured: 0, neverRecovered: 0, ...state.caveats },
    signatures: Object.keys(state.signatures).length,
    bugs: state.bugs,
    virtualMs: state.virtualMs,
    events: state.events,
    ...(options.json && options.shard.count > 1 && explored.setup !== null
      ? { shard: shardPart(explored, explored.setup, options) }
      : {}),
  };
};

interface Writing {
  readonly options: Search;
  readonly outputs: Outputs;
  /** The number of failure files written so far for each invariant and seed. */
  readonly used: Map<string, number>;
}

const failedRow = async (
  { input: { scenario } }: Explored,
  { group, shrunk }: ExploredFailure,
  { options, outputs, used }: Writing,
): Promise<FailedRow> => {
  const { check, smallest: run } = group;
  const said = detailIn(run);
  // For an error in custom code, keep the detail from the search, which includes the error's location.
  const saved =
    shrunk !== null
      ? { ...shrunk, ...(check === INTERNAL_CHECK ? said : {}) }
      : {
          scenario: expandedOf(scenario, candidateOf(run)),
          seed: run.seed,
          traceHash: run.traceHash,
          ...classIn(group),
          ...said,
        };
  const key = `${check} ${run.seed}`;
  const ordinal = used.get(key) ?? 0;
  used.set(key, ordinal + 1);
  const files = await writeFailure(options.out, saved, options, outputs, ordinal);
  return {
    seed: run.seed,
    ...classIn(group),
    detail: saved.detail,
    ...(saved.detailPhrase === undefined ? {} : { detailPhrase: saved.detailPhrase }),
    runs: group.count,
    seeds: group.runs.map(({ seed }) => seed),
    shrunk: shrunk === null ? null : files.file,
    file: files.file,
    test: files.test,
    entries: saved.scenario.plan.length,
    entriesFound: run.entries,
    processes: saved.scenario.topology.processes.length,
    clients: saved.scenario.workload.clients.length,
    shrinkRuns: shrunk?.runs ?? 0,
    steps: shrunk?.steps ?? [],
    consequences: shrunk?.consequences ?? [],
    replay: files.replay,
    ...(run.comparison && { comparison: run.comparison }),
  };
};

/**
 * Returns the worst run for an objective, with its replay command. The run is saved to a file if the seed alone cannot
 * reproduce it, as with a plan made by the search, a stored scenario or injected bugs.
 */
const worstRow = async (
  { input, state }: Explored,
  objective: Objective,
  options: Search,
  outputs: Outputs,
): Promise<WorstRow | null> => {
  const worst = worstOf(state, objective);
  if (worst === undefined) return null;
  const { seed, plan, lost, unavailableMs, entries, signature } = worst;
  const needsFile =
    plan !== undefined ||
    input.isStored === true ||
    options.planted.length > 0 ||
    options.modules.length > 0 ||
    options.property !== null ||
    options.own.binaries !== undefined ||
    (options.own.apps ?? []).length > 0;
  const replay = needsFile
    ? replayFile(
        await writeInteresting(
          options.out,
          objective,
          expandedOf(input.scenario, candidateOf(worst)),
          seed,
          worst.traceHash,
          options,
          outputs,
        ),
        options.own,
      )
    : input.again === undefined
      ? replayLine(input.argument, seed)
      : `${input.again} --seed ${seed}`;
  return {
    seed,
    lost,
    unavailableMs,
    ...harmIn(worst),
    entries,
    signature,
    rarity: rarity(worst, state.features),
    replay,
  };
};

/** Returns the top run for an objective. Rarity is recomputed from the final counts of the whole search. */
const worstOf = ({ best, firsts, features }: CampaignState, objective: Objective): Interesting | undefined => {
  if (objective !== 'rare') return best[objective][0];
  const [first, ...others] = firsts;
  return others.reduce(
    (rarest, one) => (rarity(one, features) < rarity(rarest as Interesting, features) ? one : rarest),
    first,
  );
};

const rarity = ({ features }: Interesting, counts: Readonly<Record<string, number>>): number =>
  rarityOf(features, new Map(Object.entries(counts)));
