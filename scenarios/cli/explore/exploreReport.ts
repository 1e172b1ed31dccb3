/**
 * The JSON report of `explore`, from which its other outputs are rendered. It depends only on the runs, never on wall
 * time.
 */
import { type CampaignState, pickDetail, tallyFrom } from '../../../sim/search/explore/campaignState.ts';
import { candidateOf } from '../../../sim/search/explore/campaign.ts';
import { expandedOf } from '../../../sim/search/explore/candidate.ts';
import { reachOf } from '../../../sim/search/explore/reach.ts';
import { neverExercised } from '../../../sim/search/explore/coverage.ts';
import { INTERNAL_CHECK, pickFailureClass, sameFailure } from '../../../sim/search/explore/failureClass.ts';
import { distribution } from '../../../sim/search/explore/histogram.ts';
import {
  type InterestingRun,
  OBJECTIVES,
  type Objective,
  pickRunImpact,
  rarityOf,
} from '../../../sim/search/explore/objectives.ts';
import type { Search } from '../options/exploreOptions.ts';
import type { FinishedCampaign } from './exploreRun.ts';
import { replayCommandFor, writeFailure, writeInteresting } from '../../node/runner/failureFiles.ts';
import type { Outputs } from '../../node/io/outputs.ts';
import { UNOBSERVABLE } from '../../../sim/run/realVerdicts.ts';
import { replayLine } from '../../node/io/replayLine.ts';
import { shardPart } from './shardPart.ts';
import type { ExploredFailure } from './shrinkGroups.ts';
import { unmodelledOf } from '../../../sim/analysis/outcome/unmodelled.ts';
import type { ExploreReport, FailedRow, NotExercised, WorstRow } from '../documents/exploreDocument.ts';

/** Builds the report of a search, and writes the saved runs and tests that it refers to. */
export const exploreReport = async (
  explored: FinishedCampaign,
  options: Search,
  outputs: Outputs,
): Promise<ExploreReport> => {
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

interface FailureOutputContext {
  readonly options: Search;
  readonly outputs: Outputs;
  /** The number of failure files written so far for each invariant and seed. */
  readonly used: Map<string, number>;
}

const failedRow = async (
  { input: { scenario } }: FinishedCampaign,
  { group, shrunk }: ExploredFailure,
  { options, outputs, used }: FailureOutputContext,
): Promise<FailedRow> => {
  const { check, smallest: run } = group;
  const said = pickDetail(run);
  // If the user's code threw, keep the message from the search rather than from shrinking: it has the error's location.
  const saved =
    shrunk !== null
      ? { ...shrunk, ...(check === INTERNAL_CHECK ? said : {}) }
      : {
          scenario: expandedOf(scenario, candidateOf(run)),
          seed: run.seed,
          traceHash: run.traceHash,
          ...pickFailureClass(group),
          ...said,
        };
  const key = `${check} ${run.seed}`;
  const ordinal = used.get(key) ?? 0;
  used.set(key, ordinal + 1);
  const files = await writeFailure(options.out, saved, options, outputs, ordinal);
  return {
    seed: run.seed,
    ...pickFailureClass(group),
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
 * Returns the worst run for a search goal (`objective`), with its replay command. The run is saved to a file if the
 * seed alone cannot reproduce it: for example if the search mutated its plan, its scenario came from the `--resume`
 * file, or bugs were injected.
 */
const worstRow = async (
  { input, state }: FinishedCampaign,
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
    ? replayCommandFor(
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
    ...pickRunImpact(worst),
    entries,
    signature,
    rarity: rarity(worst, state.features),
    replay,
  };
};

/**
 * Returns the run with the most loss, the longest downtime or the rarest behaviour, as `objective` selects. Rarity is
 * recomputed from the final counts of the whole search.
 */
const worstOf = ({ best, firsts, features }: CampaignState, objective: Objective): InterestingRun | undefined => {
  if (objective !== 'rare') return best[objective][0];
  const [first, ...others] = firsts;
  return others.reduce(
    (rarest, run) => (rarity(run, features) < rarity(rarest as InterestingRun, features) ? run : rarest),
    first,
  );
};

const rarity = ({ features }: InterestingRun, counts: Readonly<Record<string, number>>): number =>
  rarityOf(features, new Map(Object.entries(counts)));
