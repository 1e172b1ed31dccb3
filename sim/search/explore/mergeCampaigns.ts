/**
 * Merges the states of a sharded search into one, for reports. The merged state is not meant to be resumed.
 *
 * Invariant: if every run used a fresh seed, the result equals that of a single search over all these seeds, because
 * runs are ordered by seed. A run with a mutated plan is ordered by its seed too.
 */
import { EXCUSED_SEEDS_MAX, FIRSTS_MAX, GROUPS_MAX, GROUP_RUNS_MAX, ROUND_RUNS } from './campaign.ts';
import { type CampaignState, type ExcuseGroup, type FailureGroup, NEW_CAMPAIGN, sameGroup } from './campaignState.ts';
import { mergeCoverage } from './coverage.ts';
import type { FailureClass } from './failureClass.ts';
import { type BestRuns, type InterestingRun, KEPT_MAX, byDowntime } from './objectives.ts';

type Counts = Readonly<Record<string, number>>;

/** Merges the campaign states of all shards, which must be given in shard order. */
export const mergeCampaigns = (shards: readonly CampaignState[]): CampaignState => {
  const sum = (of: (state: CampaignState) => number): number => shards.reduce((total, state) => total + of(state), 0);
  const counts = (of: (state: CampaignState) => Counts): Counts => shards.map(of).reduce(addCounts, {});
  const runs = sum((state) => state.runs);
  const inBase = shards.flatMap(({ alreadyInBase = [] }) => alreadyInBase);
  const later = shards.flatMap(({ laterFailures = [] }) => laterFailures);
  return {
    runs,
    rounds: Math.ceil(runs / ROUND_RUNS),
    fresh: sum(({ fresh }) => fresh),
    failedRuns: sum(({ failedRuns }) => failedRuns),
    virtualMs: sum(({ virtualMs }) => virtualMs),
    events: sum(({ events }) => events),
    bugs: sum(({ bugs }) => bugs),
    coverage: shards.map(({ coverage }) => coverage).reduce(mergeCoverage, NEW_CAMPAIGN.coverage),
    tallies: {
      lost: counts(({ tallies }) => tallies.lost),
      unavailableMs: counts(({ tallies }) => tallies.unavailableMs),
      downtimeMs: counts(({ tallies }) => tallies.downtimeMs),
      failoverMs: counts(({ tallies }) => tallies.failoverMs),
    },
    caveats: counts(({ caveats }) => caveats),
    best: mergeBest(shards.map(({ best }) => best)),
    firsts: firstsOf(shards.flatMap(({ firsts }) => firsts)),
    groups: mergeClasses(
      shards.flatMap(({ groups }) => groups),
      ({ runs: [first] }) => first?.seed ?? 0,
      addGroup,
    ),
    excuses: mergeExcuses(shards.flatMap(({ excuses }) => excuses)),
    ...(inBase.length === 0 ? {} : { alreadyInBase: mergeExcuses(inBase) }),
    ...(later.length === 0 ? {} : { laterFailures: mergeExcuses(later) }),
    features: counts(({ features }) => features),
    signatures: counts(({ signatures }) => signatures),
  };
};

const addCounts = (left: Counts, right: Counts): Counts => {
  const sums = new Map(Object.entries(left));
  for (const [name, count] of Object.entries(right)) sums.set(name, (sums.get(name) ?? 0) + count);
  return Object.fromEntries(sums);
};

const bySeed = (left: { readonly seed: number }, right: { readonly seed: number }): number => left.seed - right.seed;

/**
 * Merges the lists of runs with the most data loss and downtime from the shards of a search. `rare` stays empty,
 * because each shard judged rarity only among its own runs.
 */
const mergeBest = (shards: readonly BestRuns[]): BestRuns => ({
  loss: shards
    .flatMap(({ loss }) => loss)
    .sort((left, right) => right.lost - left.lost || bySeed(left, right))
    .slice(0, KEPT_MAX),
  outage: shards
    .flatMap(({ outage }) => outage)
    .sort((left, right) => byDowntime(left, right) || bySeed(left, right))
    .slice(0, KEPT_MAX),
  rare: [],
});

const firstsOf = (runs: readonly InterestingRun[]): readonly InterestingRun[] => {
  const seen = new Set<string>();
  return [...runs]
    .sort(bySeed)
    .filter(({ features }) => {
      const isFirst = features.some((feature) => !seen.has(feature));
      for (const feature of features) seen.add(feature);
      return isFirst;
    })
    .slice(0, FIRSTS_MAX);
};

/** Merges groups with the same failure class, in order of discovery. `first` returns a group's first seed. */
const mergeClasses = <Group extends FailureClass>(
  groups: readonly Group[],
  first: (group: Group) => number,
  add: (known: Group, more: Group) => Group,
): readonly Group[] => {
  const merged: Group[] = [];
  for (const group of [...groups].sort((left, right) => first(left) - first(right))) {
    const index = merged.findIndex((known) => sameGroup(known, group));
    if (index < 0) merged.push(group);
    else merged[index] = add(merged[index] as Group, group);
  }
  return merged.slice(0, GROUPS_MAX);
};

const addGroup = (known: FailureGroup, more: FailureGroup): FailureGroup => ({
  ...known,
  count: known.count + more.count,
  runs: [...known.runs, ...more.runs].sort(bySeed).slice(0, GROUP_RUNS_MAX),
  smallest:
    (more.smallest.entries - known.smallest.entries || bySeed(more.smallest, known.smallest)) < 0
      ? more.smallest
      : known.smallest,
});

const mergeExcuses = (groups: readonly ExcuseGroup[]): readonly ExcuseGroup[] =>
  mergeClasses(groups, ({ seeds: [first] }) => first ?? Number.MAX_SAFE_INTEGER, addExcuses);

const addExcuses = (known: ExcuseGroup, more: ExcuseGroup): ExcuseGroup => ({
  ...known,
  count: known.count + more.count,
  seeds: [...known.seeds, ...more.seeds].sort((left, right) => left - right).slice(0, EXCUSED_SEEDS_MAX),
});
