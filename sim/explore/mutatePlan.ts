/**
 * Makes a new plan from an interesting one: entries are dropped, repeated, moved, made longer, given other targets, or
 * taken from another plan of the same scenario.
 *
 * Always holds: the same plans and the same random stream give the same result. It has at most `MUTATED_ENTRIES_MAX`
 * entries, all within the run's duration, with targets that exist in this scenario and that chaos itself might have
 * drawn.
 */
import type { RandomStream } from '../random/streams.ts';
import { makesSecondVictim, otherTargets } from '../fault/generate/diskRules.ts';
import type { PlanEntry, PlanTime, ResolvedScenario } from '../scenario.ts';
import type { Topology } from '../topology/topology.ts';

export const MUTATED_ENTRIES_MAX = 64;
/** How many changes are made: mostly few, sometimes many. */
const CHANGES_MAX = 4;
const STEP_MS = 100;
const SHIFT_MS_MAX = 10_000;
const FOR_MS_MIN = 100;

interface Surroundings {
  readonly stream: RandomStream;
  readonly durationMs: number;
  readonly topology: Topology;
  readonly targets: readonly string[];
  /** Entries of this plan and of the other one. */
  readonly drawn: readonly PlanEntry[];
  /** Entries of another interesting plan. */
  readonly other: readonly PlanEntry[];
}

/** `other` gives entries; it may be empty. */
export const mutatePlan = (
  scenario: ResolvedScenario,
  plan: readonly PlanEntry[],
  other: readonly PlanEntry[],
  stream: RandomStream,
): readonly PlanEntry[] => {
  const { durationMs, topology } = scenario;
  const surroundings = {
    stream,
    durationMs,
    topology,
    targets: targetsOf(topology),
    drawn: [...plan, ...other],
    other,
  };
  let mutated = plan;
  const changes = stream.between(1, CHANGES_MAX);
  for (let change = 0; change < changes; change++) mutated = stream.pick(CHANGES)(mutated, surroundings);
  return mutated.slice(0, MUTATED_ENTRIES_MAX);
};

type Change = (plan: readonly PlanEntry[], surroundings: Surroundings) => readonly PlanEntry[];

/** Changes one entry; a plan without any stays empty. */
const onOne =
  (change: (entry: PlanEntry, surroundings: Surroundings) => readonly PlanEntry[]): Change =>
  (plan, surroundings) => {
    if (plan.length === 0) return plan;
    const place = surroundings.stream.below(plan.length);
    return [...plan.slice(0, place), ...change(plan[place] as PlanEntry, surroundings), ...plan.slice(place + 1)];
  };

const CHANGES: readonly Change[] = [
  onOne(() => []),
  onOne((entry, surroundings) => [entry, { ...entry, when: shifted(entry.when, surroundings) }]),
  onOne((entry, surroundings) => [{ ...entry, when: shifted(entry.when, surroundings) }]),
  onOne((entry, { stream }) =>
    entry.forMs === undefined
      ? [entry]
      : [{ ...entry, forMs: Math.max(FOR_MS_MIN, Math.floor(entry.forMs * stream.pick([0.25, 0.5, 2, 4]))) }],
  ),
  onOne((entry, { stream, targets, drawn, topology }) => {
    // Only faults of links may strike clients, so further targets come from entries of the same kind.
    const alike = drawn.filter((one) => one.do === entry.do).flatMap(({ target }) => target ?? []);
    const choice = otherTargets(entry.do, [...new Set([...alike, ...targets])], topology);
    return [entry.target === undefined || choice.length === 0 ? entry : { ...entry, target: stream.pick(choice) }];
  }),
  (plan, { stream, other, topology }) => {
    if (other.length === 0) return plan;
    const added = stream.pick(other);
    return makesSecondVictim(plan, added, topology) ? plan : [...plan, added];
  },
];

const shifted = (when: PlanTime, { stream, durationMs }: Surroundings): PlanTime => {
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

/** All processes by name, and the roles in this topology. */
const targetsOf = ({ processes, proxies = [] }: Topology): readonly string[] => {
  const roles = [
    ...(processes.some(({ kind }) => kind === 'redis') ? DATA_ROLES : []),
    ...(processes.some(({ kind }) => kind === 'sentinel') ? SENTINEL_ROLES : []),
  ];
  return [...roles, ...[...processes, ...proxies].map(({ name }) => name)];
};
