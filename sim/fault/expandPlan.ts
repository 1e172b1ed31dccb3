/**
 * Turns a generated plan into a list of entries, drawn from the seed. As in swarm testing each run uses only some of
 * the kinds, each a few times, so that some runs have a single kind and others rare combinations.
 *
 * Always holds: the result depends on scenario and seed only, and is within `CHAOS_BOUNDS`; a plan that is a list
 * already is not changed. Each kind has a random stream of its own, so that leaving one kind out does not change
 * the others, unless `entriesMax` is reached.
 */
import { ScenarioError } from '../../engine/index.ts';
import { said } from '../../engine/core/said.ts';
import { type RandomStream, Streams } from '../random/streams.ts';
import { evictedAfterMs } from '../topology/platform.ts';
import { withSuccessors } from '../topology/sparePods.ts';
import type { ExpandedScenario, PlanEntry, PlanGenerator, ResolvedScenario } from '../scenario.ts';
import { CHAOS_BOUNDS } from './generate/bounds.ts';
import { CHAOS_ROWS } from './generate/chaosKinds.ts';
import { type ChaosRow, type Ground, groundOf } from './generate/ground.ts';

export const isExpanded = (scenario: ResolvedScenario): scenario is ExpandedScenario => Array.isArray(scenario.plan);

/**
 * Returns the scenario with its plan expanded into a list of steps, and with the pods that its rolling updates and evictions add. Throws `ScenarioError` for a fault kind that the
 * topology does not support.
 */
export const expandScenario = (scenario: ResolvedScenario, seed: number): ExpandedScenario => {
  // Types say so; whoever writes JavaScript hears it here.
  if (!Object.hasOwn(scenario.topology, 'processes')) {
    throw new ScenarioError(
      said`the topology of ${scenario.name} is a file name; call resolve(scenario, readText) to load the file`,
    );
  }
  const expanded = isExpanded(scenario)
    ? scenario
    : { ...scenario, plan: chaos(scenario, scenario.plan as PlanGenerator, new Streams(seed)) };
  const { plan, topology } = expanded;
  // The plan and the duration of an interactive run are not known in advance.
  const isOpen = scenario.workload.outside !== undefined;
  const has = (kind: string): boolean => isOpen || plan.some((entry) => entry.do === kind);
  const surged = withSuccessors(
    topology,
    (pod) =>
      (has('rollingUpdate') && (pod.update?.surgeMax ?? 0) > 0) ||
      ((has('power') || has('partition')) &&
        pod.inDeployment === true &&
        (isOpen || scenario.durationMs > evictedAfterMs(pod))),
  );
  return surged === topology ? expanded : { ...expanded, topology: surged };
};

/** One step of one kind, and its rank when too many have to be reduced. */
interface Incident {
  readonly entries: readonly PlanEntry[];
  readonly rank: number;
}

/** Probabilities of each kind to be used; a run draws one of these. */
const DENSITIES_PER_MILLION: readonly number[] = [60_000, 120_000, 250_000, 400_000];

const chaos = (scenario: ResolvedScenario, generator: PlanGenerator, streams: Streams): readonly PlanEntry[] => {
  const ground = groundOf(scenario, streams.named('plan/damage'));
  const rows = rowsFor(generator, ground, scenario);
  const swarm = streams.named('plan/swarm');
  const density = swarm.pick(DENSITIES_PER_MILLION);
  const fallback = rows[swarm.below(Math.max(1, rows.length))];
  const drawn = rows.flatMap((row) => {
    const draws = streams.named(`plan/${row.name}`);
    return draws.chance(density) ? incidents(row, draws, ground) : [];
  });
  const kept =
    drawn.length > 0 || fallback === undefined
      ? drawn
      : incidents(fallback, streams.named(`plan/${fallback.name}/alone`), ground);
  return inOrder(within(kept, generator.entriesMax ?? CHAOS_BOUNDS.entriesMaxDefault));
};

const rowsFor = ({ kinds }: PlanGenerator, ground: Ground, { topology }: ResolvedScenario): readonly ChaosRow[] => {
  const fitting = CHAOS_ROWS.filter((row) => row.fits(ground));
  const strange = kinds?.find((kind) => !fitting.some(({ name }) => name === kind));
  if (strange !== undefined) {
    throw new ScenarioError(
      said`plan.kinds: '${strange}' does not apply to ${topology.name}; available: ${fitting.map(({ name }) => name).join(', ')}`,
    );
  }
  return kinds === undefined ? fitting : fitting.filter(({ name }) => kinds.includes(name));
};

const incidents = (row: ChaosRow, draws: RandomStream, ground: Ground): readonly Incident[] => {
  const count = 1 + draws.below(CHAOS_BOUNDS.perKindMax);
  return Array.from({ length: count }, () => ({ rank: draws.integer(), entries: row.draw(draws, ground) }));
};

/** Strikes of several entries are kept or dropped as a whole. */
const within = (drawn: readonly Incident[], entriesMax: number): readonly Incident[] => {
  const byRank = [...drawn].sort((left, right) => left.rank - right.rank || drawn.indexOf(left) - drawn.indexOf(right));
  const kept = new Set<Incident>();
  let count = 0;
  for (const incident of byRank) {
    if (count + incident.entries.length > entriesMax) continue;
    count += incident.entries.length;
    kept.add(incident);
  }
  return drawn.filter((incident) => kept.has(incident));
};

/** By time; entries that wait for an event come last. Equal ones keep the order in which they were drawn. */
const inOrder = (kept: readonly Incident[]): readonly PlanEntry[] => {
  const timeOf = ({ when }: PlanEntry): number => ('atMs' in when ? when.atMs : Number.MAX_SAFE_INTEGER);
  return kept
    .flatMap(({ entries }) => entries)
    .map((one, place) => ({ one, place }))
    .sort((left, right) => timeOf(left.one) - timeOf(right.one) || left.place - right.place)
    .map(({ one }) => one);
};
