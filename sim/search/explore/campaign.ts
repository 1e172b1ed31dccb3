/**
 * A search over seeds and plans, in rounds of a fixed size. Half of each round uses fresh seeds, and the other half
 * mutates the plans of interesting earlier runs.
 *
 * Invariant: the search depends only on its setup and on the results of its runs. Results are processed in the order in
 * which the runs were planned, not that in which they finish. So neither the number of workers nor an interruption
 * between two rounds changes the search.
 */
import { assert } from '../../../engine/core/errors.ts';
import { generatesDeployment } from '../../fault/expandPlan.ts';
import { RandomStream } from '../../base/random/streams.ts';
import type { ResolvedScenario } from '../../model/scenario.ts';
import {
  type CampaignState,
  type ExcuseGroup,
  type FailureGroup,
  NEW_CAMPAIGN,
  type Tallies,
  pickDetail,
  sameGroup,
  tallyFrom,
} from './campaignState.ts';
import { type Candidate, expandedOf } from './candidate.ts';
import { mergeCoverage } from './coverage.ts';
import { type FailureClass, pickFailureClass, sameFailure } from './failureClass.ts';
import { mutatePlan } from './mutatePlan.ts';
import {
  type BestRuns,
  type InterestingRun,
  OBJECTIVES,
  type Objective,
  interestingOf,
  updateBestRuns,
} from './objectives.ts';
import type { Excuse, RunSummary } from './campaignRecord.ts';

/** The runs per round: enough that workers rarely idle at its end, and few enough that the search adapts quickly. */
export const ROUND_RUNS = 64;
/** The maximum number of failed runs stored for each failure group. Further runs are only counted. */
export const GROUP_RUNS_MAX = 20;
/** The maximum number of failure groups stored. Failed runs outside these groups are only counted. */
export const GROUPS_MAX = 200;
/** The maximum number of seeds stored for each group of expected violations. */
export const EXCUSED_SEEDS_MAX = 10_000;
/**
 * The maximum number of runs kept because they were the first to show some behaviour, such as a new error. A search
 * reaches this limit only if custom code throws many different errors.
 */
export const FIRSTS_MAX = 1000;

export interface CampaignSetup {
  readonly scenario: ResolvedScenario;
  readonly firstSeed: number;
  /** The zero-based index of this part of a sharded search. It uses every `shards`-th seed, starting at this offset. */
  readonly shard: number;
  readonly shards: number;
  /** The objective that the search favours when it picks runs to mutate, or null to weight all objectives equally. */
  readonly objective: Objective | null;
  /** Whether the search mutates plans. If not, every run uses a fresh seed. */
  readonly mutates: boolean;
  /** The runs per round. Default: `ROUND_RUNS`, which is too few to keep many machines busy. */
  readonly roundRuns?: number;
}

export class Campaign {
  private readonly setup: CampaignSetup;
  private current: CampaignState;
  private readonly features: Map<string, number>;
  private readonly signatures: Map<string, number>;
  private readonly tallies: Readonly<Record<keyof Tallies, Map<number, number>>>;

  /** Starts a search, or resumes it from a saved `state`. */
  constructor(setup: CampaignSetup, state: CampaignState = NEW_CAMPAIGN) {
    this.setup = setup;
    this.current = state;
    this.features = new Map(Object.entries(state.features));
    this.signatures = new Map(Object.entries(state.signatures));
    const { lost, unavailableMs, downtimeMs, failoverMs } = state.tallies;
    this.tallies = {
      lost: tallyFrom(lost),
      unavailableMs: tallyFrom(unavailableMs),
      downtimeMs: tallyFrom(downtimeMs),
      failoverMs: tallyFrom(failoverMs),
    };
  }

  /** The state that a later process needs to resume the search. */
  get state(): CampaignState {
    const { lost, unavailableMs, downtimeMs, failoverMs } = this.tallies;
    return {
      ...this.current,
      features: sortedRecord(this.features),
      signatures: sortedRecord(this.signatures),
      tallies: {
        lost: Object.fromEntries(lost),
        unavailableMs: Object.fromEntries(unavailableMs),
        downtimeMs: Object.fromEntries(downtimeMs),
        failoverMs: Object.fromEntries(failoverMs),
      },
    };
  }

  /**
   * Returns the runs of the next round, each as a seed and possibly a mutated plan. The search's total number of runs
   * stays within `runsMax`. Empty if the search is over.
   */
  nextRound(runsMax: number): readonly Candidate[] {
    const { rounds, runs } = this.current;
    const size = Math.min(this.setup.roundRuns ?? ROUND_RUNS, runsMax - runs);
    const round: Candidate[] = [];
    for (let index = 0; index < size; index++) {
      const mutant = this.setup.mutates && rounds > 0 && index % 2 === 1 ? this.mutant(index) : null;
      round.push(mutant ?? this.fresh());
    }
    return round;
  }

  /** Adds the results of a round, which must be in the order of its candidates. */
  absorb(round: readonly Candidate[], results: readonly RunSummary[]): void {
    assert(round.length === results.length, 'a round has as many results as candidates');
    for (const [index, candidate] of round.entries()) this.add(candidate, results[index] as RunSummary);
    this.current = { ...this.current, rounds: this.current.rounds + 1 };
  }

  private fresh(): Candidate {
    const { firstSeed, shard, shards } = this.setup;
    const seed = firstSeed + shard + this.current.fresh * shards;
    this.current = { ...this.current, fresh: this.current.fresh + 1 };
    return { seed };
  }

  /**
   * Picks one of the best runs so far (by data loss, downtime or rarity), and returns its seed with a mutated fault
   * plan. Returns null if there is no such run yet.
   */
  private mutant(index: number): Candidate | null {
    const { scenario, firstSeed, shard, shards } = this.setup;
    const stream = new RandomStream(`${firstSeed}/explore/${shard}/${shards}/${this.current.rounds}/${index}`);
    const objective =
      this.setup.objective !== null && stream.below(2) === 0 ? this.setup.objective : stream.pick(OBJECTIVES);
    const parent = this.parent(objective, stream);
    if (parent === null) return null;
    const own = expandedOf(scenario, parent);
    const other = this.parent(stream.pick(OBJECTIVES), stream);
    // If each seed generates its own deployment, copy no steps from another run's plan: they may name missing nodes.
    const mutated = generatesDeployment(scenario)
      ? mutatePlan(own, own.plan, [], stream)
      : mutatePlan(scenario, own.plan, other === null ? [] : expandedOf(scenario, other).plan, stream);
    return { seed: parent.seed, plan: mutated };
  }

  /**
   * Picks a run to mutate. It takes two random runs from the best runs for `objective`, and returns the one that has
   * been mutated less often.
   */
  private parent(objective: Objective, stream: RandomStream): Candidate | null {
    const list = this.current.best[objective];
    if (list.length === 0) return null;
    const [first, second] = [stream.pick(list), stream.pick(list)];
    const chosen = second.tried < first.tried ? second : first;
    const best: BestRuns = {
      ...this.current.best,
      [objective]: list.map((run) => (run === chosen ? { ...run, tried: run.tried + 1 } : run)),
    };
    this.current = { ...this.current, best };
    return candidateOf(chosen);
  }

  private add(candidate: Candidate, run: RunSummary): void {
    const { current } = this;
    const isFirst = current.firsts.length < FIRSTS_MAX && run.features.some((feature) => !this.features.has(feature));
    for (const feature of run.features) count(this.features, feature);
    count(this.signatures, run.signature);
    count(this.tallies.lost, run.lost);
    count(this.tallies.unavailableMs, run.unavailableMs);
    if (typeof run.downtimeMs === 'number') count(this.tallies.downtimeMs, run.downtimeMs);
    for (const ms of run.failoverMs) count(this.tallies.failoverMs, ms);
    const [failure] = run.failures;
    const added = (found: readonly Excuse[], groups: readonly ExcuseGroup[] = []): readonly ExcuseGroup[] =>
      found.reduce((all, excuse) => addExcuse(all, candidate, excuse), groups);
    this.current = {
      ...current,
      runs: current.runs + 1,
      failedRuns: current.failedRuns + (failure === undefined ? 0 : 1),
      virtualMs: current.virtualMs + run.virtualMs,
      events: current.events + run.events,
      bugs: current.bugs + run.bugs,
      coverage: mergeCoverage(current.coverage, run.coverage),
      caveats: (run.caveats ?? []).reduce(
        (all, caveat) => ({ ...all, [caveat]: (all[caveat] ?? 0) + 1 }),
        current.caveats,
      ),
      best: updateBestRuns(current.best, candidate, run, this.features),
      firsts: isFirst ? [...current.firsts, interestingOf(candidate, run)] : current.firsts,
      groups: failure === undefined ? current.groups : addToGroups(current.groups, candidate, run, failure),
      excuses: added(run.excuses, current.excuses),
      ...(run.alreadyInBase && { alreadyInBase: added(run.alreadyInBase, current.alreadyInBase) }),
      ...(run.laterFailures && { laterFailures: added(run.laterFailures, current.laterFailures) }),
    };
  }
}

/** Returns only the seed and plan, without the search's bookkeeping fields. */
export const candidateOf = ({ seed, plan }: Candidate | InterestingRun): Candidate =>
  plan === undefined ? { seed } : { seed, plan };

const count = <Key>(counts: Map<Key, number>, key: Key): void => {
  counts.set(key, (counts.get(key) ?? 0) + 1);
};

/** Adds a failed run to the group of its earliest failure, which is the only group it belongs to. */
const addToGroups = (
  groups: readonly FailureGroup[],
  candidate: Candidate,
  run: RunSummary,
  failure: FailureClass,
): readonly FailureGroup[] => {
  const failed = { ...candidateOf(candidate), traceHash: run.traceHash, entries: run.entries };
  const smallest = { ...failed, ...pickDetail(run), ...(run.comparison && { comparison: run.comparison }) };
  const groupIndex = groups.findIndex((group) => sameGroup(group, { ...failure, smallest }));
  if (groupIndex < 0) {
    return groups.length >= GROUPS_MAX
      ? groups
      : [...groups, { ...pickFailureClass(failure), ...pickDetail(run), count: 1, runs: [failed], smallest }];
  }
  return groups.map((group, index) =>
    index !== groupIndex
      ? group
      : {
          ...group,
          count: group.count + 1,
          runs: group.runs.length >= GROUP_RUNS_MAX ? group.runs : [...group.runs, failed],
          smallest: failed.entries < group.smallest.entries ? smallest : group.smallest,
        },
  );
};

/**
 * Counts a violation that is reported but does not fail the search, such as expected unavailability, in the group with
 * the same invariant and cause.
 */
export const addExcuse = (
  groups: readonly ExcuseGroup[],
  { seed, plan }: Candidate,
  excuse: Excuse,
): readonly ExcuseGroup[] => {
  const seeds = plan === undefined ? [seed] : [];
  const groupIndex = groups.findIndex((group) => sameFailure(group, excuse));
  if (groupIndex < 0) return groups.length >= GROUPS_MAX ? groups : [...groups, { ...excuse, count: 1, seeds }];
  return groups.map((group, index) =>
    index !== groupIndex
      ? group
      : {
          ...group,
          count: group.count + 1,
          seeds: group.seeds.length >= EXCUSED_SEEDS_MAX ? group.seeds : [...group.seeds, ...seeds],
        },
  );
};

const sortedRecord = (counts: ReadonlyMap<string, number>): Readonly<Record<string, number>> =>
  Object.fromEntries([...counts].sort(([left], [right]) => (left < right ? -1 : 1)));
