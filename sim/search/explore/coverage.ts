/**
 * Tracks what a campaign has and has not exercised: coverage points never reached, fault kinds that never took effect,
 * and invariants that never had anything to compare. A campaign that tested nothing must not look like a pass.
 *
 *     let coverage = NO_COVERAGE;
 *     for (const report of reports) coverage = addCoverage(coverage, report);
 *     const { marks, kinds, checks } = neverExercised(coverage, scenario);
 *
 * Invariant: adding coverage is associative and commutative, so results from shards and workers can be added in any
 * order.
 */
import { MARKS, type MarkName, type MarkNeed } from '../../../engine/index.ts';
import { commandText } from '../../base/schema/commandWords.ts';
import { chaosKinds } from '../../fault/generate/chaosKinds.ts';
import { statePairOf } from '../../fault/random/stateRows.ts';
import type { RunReport } from '../../model/report.ts';
import type { PlanEntry, ResolvedScenario } from '../../model/scenario.ts';
import { maxmemoryOf, replicaOutputLimitOf } from '../../model/topology/memorySizes.ts';
import { type ProcessSpec, directiveOf, isClusterNode } from '../../model/topology/topology.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import { unmodelledOf } from '../../analysis/outcome/unmodelled.ts';

type Counts = Readonly<Record<string, number>>;

/** Totals across the runs of a campaign. Plain data that can be written to JSON or sent between workers. */
export interface Coverage {
  readonly runs: number;
  /** Counts per coverage point, keyed by its name in `MARKS`. */
  readonly marks: Counts;
  /** How often each kind of plan step was planned. `fired` counts how often it hit a target. */
  readonly planned: Counts;
  readonly fired: Counts;
  /**
   * Number of comparisons per invariant. For an invariant that does not count comparisons, the number of runs in which
   * it had a verdict.
   */
  readonly checks: Counts;
  /** Number of runs in which each `sometimes` assertion was true. Absent if there were no such assertions. */
  readonly sometimes?: Counts;
  /** How often each kind of step hit a node in each state, such as `syncing: power`. Absent if none did. */
  readonly statePairs?: Counts;
  /** Number of runs in which each command was seen to change data. Absent if none was. */
  readonly changedData?: Counts;
  /** Unmodelled server behaviour that any run depends on; see `Scope`. Absent if there is none. */
  readonly unmodelled?: readonly string[];
}

/** What a campaign did not exercise. All lists are sorted. */
export interface NeverExercised {
  /** Coverage points that were not reached. Lists only those that this deployment, workload and plan can reach. */
  readonly marks: readonly { readonly name: MarkName; readonly means: string }[];
  /**
   * Kinds of step that were planned but never hit a target. If the generator has a list of kinds, also those that were
   * never planned.
   */
  readonly kinds: readonly string[];
  readonly checks: readonly string[];
  /** `sometimes` assertions that were never true. Absent if there are none. */
  readonly sometimes?: readonly string[];
}

/** Empty coverage, used as the initial value of a sum. */
export const NO_COVERAGE: Coverage = { runs: 0, marks: {}, planned: {}, fired: {}, checks: {} };

/** Returns the coverage with one more run added. */
export const addCoverage = (
  coverage: Coverage,
  { marks, plan, fired, verdicts, outcome, strikes, changedData = [] }: RunReport,
): Coverage =>
  mergeCoverage(coverage, {
    runs: 1,
    marks,
    fired,
    ...unmodelledOf([outcome?.scope ?? {}]),
    planned: countEach(plan.map((entry) => entry.do)),
    statePairs: countEach(
      strikes.flatMap(({ entry, resolved }) => (resolved === null ? [] : (statePairOf(entry) ?? []))),
    ),
    changedData: countEach(changedData),
    checks: Object.fromEntries(
      verdicts
        .filter(({ isSometimes }) => isSometimes !== true)
        .map(({ name, verdict, comparisons }) => [
          name,
          comparisons ?? (verdict === 'not exercised' || verdict === 'not observable' ? 0 : 1),
        ]),
    ),
    ...(verdicts.some(({ isSometimes }) => isSometimes === true) ? { sometimes: sometimesOf(verdicts) } : {}),
  });

/** Maps each `sometimes` assertion of a run to 1 if it was true, or else 0. */
export const sometimesOf = (verdicts: RunReport['verdicts']): Counts =>
  Object.fromEntries(
    verdicts.flatMap(({ name, verdict, isSometimes }) =>
      isSometimes === true ? [[name, verdict === 'holds' ? 1 : 0]] : [],
    ),
  );

/** Lists the `sometimes` assertions that were not true in any run. */
const neverTrue = (sometimes: Counts = {}): Pick<NeverExercised, 'sometimes'> => {
  const names = Object.keys(sometimes)
    .filter((name) => sometimes[name] === 0)
    .sort();
  return names.length === 0 ? {} : { sometimes: names };
};

/** Returns the sum of two coverages. */
export const mergeCoverage = (left: Coverage, right: Coverage): Coverage => ({
  runs: left.runs + right.runs,
  marks: addCounts(left.marks, right.marks),
  planned: addCounts(left.planned, right.planned),
  fired: addCounts(left.fired, right.fired),
  checks: addCounts(left.checks, right.checks),
  ...unmodelledOf([left, right]),
  ...Object.fromEntries(
    (['sometimes', 'statePairs', 'changedData'] as const)
      .map((field) => [field, addCounts(left[field] ?? {}, right[field] ?? {})] as const)
      .filter(([, counts]) => Object.keys(counts).length > 0),
  ),
});

/** Returns the coverage points, fault kinds, invariants and `sometimes` assertions that no run reached. */
export const neverExercised = (coverage: Coverage, scenario: ResolvedScenario): NeverExercised => {
  const wanted = new Set([
    ...Object.keys(coverage.planned),
    ...('generate' in scenario.plan ? (scenario.plan.kinds ?? []) : []),
  ]);
  return {
    marks: reachableMarks(scenario)
      .filter((name) => (coverage.marks[name] ?? 0) === 0)
      .map((name) => ({ name, means: MARKS[name].means })),
    kinds: [...wanted].filter((kind) => (coverage.fired[kind] ?? 0) === 0).sort(),
    checks: Object.keys(coverage.checks)
      .filter((name) => coverage.checks[name] === 0)
      .sort(),
    ...neverTrue(coverage.sometimes),
  };
};

/** Returns the coverage points that a run of this scenario could reach, in the order of `MARKS`. */
export const reachableMarks = (scenario: ResolvedScenario): readonly MarkName[] => {
  const offered = offers(scenario);
  return (Object.keys(MARKS) as MarkName[]).filter((name) => MARKS[name].needs.every((need) => offered.has(need)));
};

const RESHARDING: readonly string[] = ['moveSlots', 'removeNode', 'fixSlots'];
/** An ordinary workload can reach a replica output buffer limit only if it is below this size. */
const SMALL_OUTPUT_BYTES = 64 * 1024 * 1024;
const BACKLOG_TTL_SECONDS_DEFAULT = 3600;

const offers = (scenario: ResolvedScenario): ReadonlySet<MarkNeed> => {
  const {
    topology: { processes },
    workload: { clients },
    durationMs,
  } = scenario;
  const nodes = processes.filter(({ kind }) => kind === 'redis');
  const some = (test: (node: ProcessSpec) => boolean): boolean => nodes.some(test);
  const has = (node: ProcessSpec, directive: string, value: string): boolean =>
    directiveOf(node, directive)?.[0] === value;
  const isClustered = some(isClusterNode);
  const perPrimary = scenario.topology.cluster?.replicas ?? 0;
  const kinds = plannedKinds(scenario);
  const offered: Readonly<Record<MarkNeed, boolean>> = {
    replicas: some((node) => directiveOf(node, 'replicaof') !== null) || perPrimary > 0,
    sentinels: processes.some(({ kind }) => kind === 'sentinel'),
    cluster: isClustered,
    clusterReplicas: isClustered && perPrimary > 0,
    clusterSiblings: isClustered && perPrimary > 1,
    aof: some((node) => has(node, 'appendonly', 'yes')),
    aofAlways: some((node) => has(node, 'appendonly', 'yes') && has(node, 'appendfsync', 'always')),
    aofWhole: some((node) => has(node, 'aof-load-truncated', 'no')),
    snapshots: some((node) => !has(node, 'save', '')),
    disk: some((node) => has(node, 'appendonly', 'yes') || !has(node, 'save', '')),
    disklessOff: some((node) => has(node, 'repl-diskless-sync', 'no')),
    disklessLoad: some(
      (node) => directiveOf(node, 'repl-diskless-load') !== null && !has(node, 'repl-diskless-load', 'disabled'),
    ),
    smallOutput: some((node) => replicaOutputLimitOf(node) < SMALL_OUTPUT_BYTES),
    shortBacklogTtl: some((node) => ttlSeconds(node) > 0 && ttlSeconds(node) * MS_PER_SECOND < durationMs),
    minReplicas: some((node) => Number(directiveOf(node, 'min-replicas-to-write')?.[0] ?? 0) > 0),
    memoryLimit: some((node) => maxmemoryOf(node) > 0),
    waits: clients.some(({ wait }) => wait !== undefined),
    transactions: clients.some(({ kind }) => TRANSACTIONAL.includes(kind)),
    blocking: clients.some(({ kind }) => BLOCKING.includes(kind)),
    multiKey: clients.some(({ kind }) => MULTI_KEY.includes(kind)),
    pauses: ['failover', 'clusterFailover', 'client pause'].some((kind) => kinds.includes(kind)),
    handover: kinds.includes('failover'),
    clusterHandover: kinds.includes('clusterFailover'),
    resharding: RESHARDING.some((kind) => kinds.includes(kind)),
  };
  return new Set((Object.keys(offered) as MarkNeed[]).filter((need) => offered[need]));
};

/**
 * The workload kinds that use MULTI. The next two lists hold those that block on keys, and those that use several keys.
 */
const TRANSACTIONAL: readonly string[] = ['sharedRegister', 'lock', 'multiKey'];
const BLOCKING: readonly string[] = ['queue'];
const MULTI_KEY: readonly string[] = ['multiKey'];

/**
 * Returns the kinds of step in the plan, naming commands as the chaos generator does. A generator without a `kinds`
 * list may use every kind that fits the topology.
 */
const plannedKinds = ({ plan, topology }: ResolvedScenario): readonly string[] =>
  'generate' in plan ? (plan.kinds ?? chaosKinds(topology)) : (plan as readonly PlanEntry[]).map(kindOf);

const kindOf = (entry: PlanEntry): string => {
  const words =
    entry.do === 'command'
      ? commandText(entry.with?.['argv']).split(' ').slice(0, 2).join(' ').toLowerCase()
      : entry.do;
  if (words === 'cluster failover') return 'clusterFailover';
  return words.startsWith('failover') ? 'failover' : words;
};

const ttlSeconds = (node: ProcessSpec): number =>
  Number(directiveOf(node, 'repl-backlog-ttl')?.[0] ?? BACKLOG_TTL_SECONDS_DEFAULT);

const countEach = (names: readonly string[]): Counts => {
  const counts: Record<string, number> = {};
  for (const name of names) counts[name] = (counts[name] ?? 0) + 1;
  return counts;
};

const addCounts = (left: Counts, right: Counts): Counts => {
  const sum: Record<string, number> = { ...left };
  for (const [name, count] of Object.entries(right)) sum[name] = (sum[name] ?? 0) + count;
  return Object.fromEntries(Object.entries(sum).sort(([one], [other]) => (one < other ? -1 : 1)));
};
