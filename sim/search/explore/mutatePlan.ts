/**
 * Mutates the plan of an interesting run: steps are dropped, repeated, moved in time, lengthened or shortened, given
 * other targets, or copied from another plan of the same scenario.
 *
 * Invariant: the same plans and random stream give the same result. It has at most `MUTATED_ENTRIES_MAX` steps, all
 * within the run's duration, with targets that exist in this scenario and that the chaos generator could have chosen.
 */
import type { RandomStream } from '../../base/random/streams.ts';
import { makesSecondVictim, otherTargets } from '../../fault/generate/diskRules.ts';
import type { PlanEntry, PlanTime, ResolvedScenario } from '../../model/scenario.ts';
import type { Topology } from '../../model/topology/topology.ts';

export const MUTATED_ENTRIES_MAX = 64;
/** The maximum number of mutations applied to one plan. */
const CHANGES_MAX = 4;
const STEP_MS = 100;
const SHIFT_MS_MAX = 10_000;
const FOR_MS_MIN = 100;

interface MutationContext {
  readonly stream: RandomStream;
  readonly durationMs: number;
  readonly topology: Topology;
  readonly targets: readonly string[];
  /** The steps of the fault plan being mutated and of a second run's plan. Their targets can be reused in mutations. */
  readonly drawn: readonly PlanEntry[];
  /** The steps of another interesting run's plan. */
  readonly other: readonly PlanEntry[];
}

/** Returns a random mutation of `plan`. Steps may be copied from `other`, which can be empty. */
export const mutatePlan = (
  scenario: ResolvedScenario,
  plan: readonly PlanEntry[],
  other: readonly PlanEntry[],
  stream: RandomStream,
): readonly PlanEntry[] => {
  const { durationMs, topology } = scenario;
  const context = { stream, durationMs, topology, targets: targetsOf(topology), drawn: [...plan, ...other], other };
  let mutated = plan;
  const changes = stream.between(1, CHANGES_MAX);
  for (let change = 0; change < changes; change++) mutated = stream.pick(CHANGES)(mutated, context);
  return mutated.slice(0, MUTATED_ENTRIES_MAX);
};

type Change = (plan: readonly PlanEntry[], context: MutationContext) => readonly PlanEntry[];

/** Builds a mutation that applies `change` to one random step. An empty plan stays empty. */
const mutateOneStep =
  (change: (entry: PlanEntry, context: MutationContext) => readonly PlanEntry[]): Change =>
  (plan, context) => {
    if (plan.length === 0) return plan;
    const index = context.stream.below(plan.length);
    return [...plan.slice(0, index), ...change(plan[index] as PlanEntry, context), ...plan.slice(index + 1)];
  };

const CHANGES: readonly Change[] = [
  mutateOneStep(() => []),
  mutateOneStep((entry, context) => [entry, { ...entry, when: shifted(entry.when, context) }]),
  mutateOneStep((entry, context) => [{ ...entry, when: shifted(entry.when, context) }]),
  mutateOneStep((entry, { stream }) =>
    entry.forMs === undefined
      ? [entry]
      : [{ ...entry, forMs: Math.max(FOR_MS_MIN, Math.floor(entry.forMs * stream.pick([0.25, 0.5, 2, 4]))) }],
  ),
  mutateOneStep((entry, { stream, targets, drawn, topology }) => {
    // Only network faults may target clients, so additional targets are taken only from steps of the same kind.
    const alike = drawn.filter((candidate) => candidate.do === entry.do).flatMap(({ target }) => target ?? []);
    const choice = otherTargets(entry.do, [...new Set([...alike, ...targets])], topology);
    return [entry.target === undefined || choice.length === 0 ? entry : { ...entry, target: stream.pick(choice) }];
  }),
  (plan, { stream, other, topology }) => {
    if (other.length === 0) return plan;
    const added = stream.pick(other);
    return makesSecondVictim(plan, added, topology) ? plan : [...plan, added];
  },
];

const shifted = (when: PlanTime, { stream, durationMs }: MutationContext): PlanTime => {
  const byMs = stream.between(-SHIFT_MS_MAX / STEP_MS, SHIFT_MS_MAX / STEP_MS) * STEP_MS;
  const within = (ms: number): number => Math.max(0, Math.min(durationMs - 1, ms));
  if ('waitsFor' in when) return { ...when, atMs: within(when.atMs + byMs) };
  if ('atMs' in when) return { atMs: within(when.atMs + byMs) };
  if ('atMicros' in when) return { atMs: within(Math.floor(when.atMicros / 1000) + byMs) };
  return { ...when, delayMs: within((when.delayMs ?? 0) + Math.abs(byMs)) };
};

const DATA_ROLES: readonly string[] = [
  'the primary',
  'a replica',
  'the most advanced replica',
  'the least advanced replica',
];
const SENTINEL_ROLES: readonly string[] = [
  'a sentinel',
  'sentinel 2',
  'the sentinel leader',
  'a minority of the sentinels',
];

/** Returns the possible fault targets: the roles that exist in this topology, and every process and proxy by name. */
const targetsOf = ({ processes, proxies = [] }: Topology): readonly string[] => {
  const roles = [
    ...(processes.some(({ kind }) => kind === 'redis') ? DATA_ROLES : []),
    ...(processes.some(({ kind }) => kind === 'sentinel') ? SENTINEL_ROLES : []),
  ];
  return [...roles, ...[...processes, ...proxies].map(({ name }) => name)];
};
