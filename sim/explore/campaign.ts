/**
 * A search over seeds and plans, in rounds of a fixed size. Half of each round are fresh seeds; the other half are new
 * plans, made from those of interesting runs.
 *
 * Always holds: the search depends only on its setup and on the results, which are taken in the order of the
 * candidates. So neither the number of workers nor an interruption between two rounds changes it.
 */
import { assert } from '../../engine/core/errors.ts';
import { drawsDeployment } from '../fault/expandPlan.ts';
import { RandomStream } from '../random/streams.ts';
import type { ResolvedScenario } from '../scenario.ts';
import {
  type CampaignState,
  type ExcuseGroup,
  type FailureGroup,
  NEW_CAMPAIGN,
  type Tallies,
  detailIn,
  sameGroup,
  tallyFrom,
} from './campaignState.ts';
import { type Candidate, expandedOf } from './candidate.ts';
import { mergeCoverage } from './coverage.ts';
import { type FailureClass, classIn, sameFailure } from './failureClass.ts';
import { mutatePlan } from './mutatePlan.ts';
import { type Best, type Interesting, OBJECTIVES, type Objective, interestingOf, remember } from './objectives.ts';
import type { Excuse, RunSummary } from './runSummary.ts';

/** Large enough that workers rarely wait for the last run of a round, small enough that the search learns quickly. */
export const ROUND_RUNS = 64;
/** Failed runs to keep for each group; the others are only counted. */
export const GROUP_RUNS_MAX = 20;
/** Groups to keep; further failed runs are only counted. */
export const GROUPS_MAX = 200;
/** Seeds to keep for each excuse. */
export const EXCUSED_SEEDS_MAX = 10_000;
/** More features than all runs together have, but for errors in somebody's own code. */
export const FIRSTS_MAX = 1000;

export interface CampaignSetup {
  readonly scenario: ResolvedScenario;
  readonly firstSeed: number;
  /** If a search is shared: this part uses each `shards`-th seed, beginning with the `shard`-th (from 0). */
  readonly shard: number;
  readonly shards: number;
  /** What makes a run interesting; null: all objectives in turn. */
  readonly objective: Objective | null;
  /** Whether plans are changed. If not, every run is a fresh seed. */
  readonly mutates: boolean;
  /** `ROUND_RUNS` if missing. Many machines would wait too often for the last run of so few. */
  readonly roundRuns?: number;
}

export class Campaign {
  private readonly setup: CampaignSetup;
  private known: CampaignState;
  private readonly features: Map<string, number>;
  private readonly signatures: Map<string, number>;
  private readonly tallies: Readonly<Record<keyof Tallies, Map<number, number>>>;

  /** Starts a search, or continues from the result of `state`. */
  constructor(setup: CampaignSetup, state: CampaignState = NEW_CAMPAIGN) {
    this.setup = setup;
    this.known = state;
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

  /** Everything that a later process needs to continue. */
  get state(): CampaignState {
    const { lost, unavailableMs, downtimeMs, failoverMs } = this.tallies;
    return {
      ...this.known,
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

  /** The next candidates: a round of them, or fewer if `runsMax` is reached. Null: the search is over. */
  nextRound(runsMax: number): readonly Candidate[] {
    const { rounds, runs } = this.known;
    const size = Math.min(this.setup.roundRuns ?? ROUND_RUNS, runsMax - runs);
    const round: Candidate[] = [];
    for (let index = 0; index < size; index++) {
      const mutant = this.setup.mutates && rounds > 0 && index % 2 === 1 ? this.mutant(index) : null;
      round.push(mutant ?? this.fresh());
    }
    return round;
  }

  /** Takes the results of a round, in the order of its candidates. */
  absorb(round: readonly Candidate[], results: readonly RunSummary[]): void {
    assert(round.length === results.length, 'a round has as many results as candidates');
    for (const [index, candidate] of round.entries()) this.add(candidate, results[index] as RunSummary);
    this.known = { ...this.known, rounds: this.known.rounds + 1 };
  }

  private fresh(): Candidate {
    const { firstSeed, shard, shards } = this.setup;
    const seed = firstSeed + shard + this.known.fresh * shards;
    this.known = { ...this.known, fresh: this.known.fresh + 1 };
    return { seed };
  }

  /** A new plan for the seed of an interesting run; null: there is none with a plan yet. */
  private mutant(index: number): Candidate | null {
    const { scenario, firstSeed, shard, shards } = this.setup;
    const stream = new RandomStream(`${firstSeed}/explore/${shard}/${shards}/${this.known.rounds}/${index}`);
    const objective =
      this.setup.objective !== null && stream.below(2) === 0 ? this.setup.objective : stream.pick(OBJECTIVES);
    const parent = this.parent(objective, stream);
    if (parent === null) return null;
    const own = expandedOf(scenario, parent);
    const other = this.parent(stream.pick(OBJECTIVES), stream);
    // The steps of another deployment may name nodes that this one lacks.
    const mutated = drawsDeployment(scenario)
      ? mutatePlan(own, own.plan, [], stream)
      : mutatePlan(scenario, own.plan, other === null ? [] : expandedOf(scenario, other).plan, stream);
    return { seed: parent.seed, plan: mutated };
  }

  /** Of two that are drawn, the one that was used less often. */
  private parent(objective: Objective, stream: RandomStream): Candidate | null {
    const list = this.known.best[objective];
    if (list.length === 0) return null;
    const [first, second] = [stream.pick(list), stream.pick(list)];
    const chosen = second.tried < first.tried ? second : first;
    const best: Best = {
      ...this.known.best,
      [objective]: list.map((one) => (one === chosen ? { ...one, tried: one.tried + 1 } : one)),
    };
    this.known = { ...this.known, best };
    return candidateOf(chosen);
  }

  private add(candidate: Candidate, run: RunSummary): void {
    const { known } = this;
    const isFirst = known.firsts.length < FIRSTS_MAX && run.features.some((feature) => !this.features.has(feature));
    for (const feature of run.features) count(this.features, feature);
    count(this.signatures, run.signature);
    count(this.tallies.lost, run.lost);
    count(this.tallies.unavailableMs, run.unavailableMs);
    if (typeof run.downtimeMs === 'number') count(this.tallies.downtimeMs, run.downtimeMs);
    for (const ms of run.failoverMs) count(this.tallies.failoverMs, ms);
    const [failure] = run.failures;
    const added = (found: readonly Excuse[], groups: readonly ExcuseGroup[] = []): readonly ExcuseGroup[] =>
      found.reduce((all, one) => addExcuse(all, candidate, one), groups);
    this.known = {
      ...known,
      runs: known.runs + 1,
      failedRuns: known.failedRuns + (failure === undefined ? 0 : 1),
      virtualMs: known.virtualMs + run.virtualMs,
      events: known.events + run.events,
      bugs: known.bugs + run.bugs,
      coverage: mergeCoverage(known.coverage, run.coverage),
      caveats: (run.caveats ?? []).reduce((all, one) => ({ ...all, [one]: (all[one] ?? 0) + 1 }), known.caveats),
      best: remember(known.best, candidate, run, this.features),
      firsts: isFirst ? [...known.firsts, interestingOf(candidate, run)] : known.firsts,
      groups: failure === undefined ? known.groups : addToGroups(known.groups, candidate, run, failure),
      excuses: added(run.excuses, known.excuses),
      ...(run.alreadyInBase && { alreadyInBase: added(run.alreadyInBase, known.alreadyInBase) }),
      ...(run.laterFailures && { laterFailures: added(run.laterFailures, known.laterFailures) }),
    };
  }
}

/** Without fields that only the search needs. */
export const candidateOf = ({ seed, plan }: Candidate | Interesting): Candidate =>
  plan === undefined ? { seed } : { seed, plan };

const count = <Key>(counts: Map<Key, number>, key: Key): void => {
  counts.set(key, (counts.get(key) ?? 0) + 1);
};

/** A run belongs to one group: that of its earliest failure. */
const addToGroups = (
  groups: readonly FailureGroup[],
  candidate: Candidate,
  run: RunSummary,
  failure: FailureClass,
): readonly FailureGroup[] => {
  const failed = { ...candidateOf(candidate), traceHash: run.traceHash, entries: run.entries };
  const smallest = { ...failed, ...detailIn(run), ...(run.comparison && { comparison: run.comparison }) };
  const place = groups.findIndex((group) => sameGroup(group, { ...failure, smallest }));
  if (place < 0) {
    return groups.length >= GROUPS_MAX
      ? groups
      : [...groups, { ...classIn(failure), ...detailIn(run), count: 1, runs: [failed], smallest }];
  }
  return groups.map((group, index) =>
    index !== place
      ? group
      : {
          ...group,
          count: group.count + 1,
          runs: group.runs.length >= GROUP_RUNS_MAX ? group.runs : [...group.runs, failed],
          smallest: failed.entries < group.smallest.entries ? smallest : group.smallest,
        },
  );
};

/** `excuse` has a class, and says in full what was forgiven and why. */
export const addExcuse = (
  groups: readonly ExcuseGroup[],
  { seed, plan }: Candidate,
  excuse: Excuse,
): readonly ExcuseGroup[] => {
  const seeds = plan === undefined ? [seed] : [];
  const place = groups.findIndex((group) => sameFailure(group, excuse));
  if (place < 0) return groups.length >= GROUPS_MAX ? groups : [...groups, { ...excuse, count: 1, seeds }];
  return groups.map((group, index) =>
    index !== place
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
