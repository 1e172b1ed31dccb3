/**
 * Expands a plan generator into a list of steps, using the seed. As in swarm testing, each run uses only some fault
 * kinds, each a few times, so that some runs have a single kind and others have rare combinations.
 *
 * Invariant: the result depends only on the scenario and the seed, and is within `CHAOS_BOUNDS`. A plan that is already
 * a list of steps is unchanged, except that `jitterMs` is applied to its times. Each fault kind has its own random
 * stream. Omitting one kind therefore does not change the others, unless the plan reaches `entriesMax` steps.
 */
import { ScenarioError } from '../../engine/index.ts';
import { said } from '../../engine/core/said.ts';
import { RandomStreams } from '../base/random/streams.ts';
import { evictedAfterMs, leavesLostNode } from '../model/topology/platform.ts';
import { withSuccessors } from '../model/topology/sparePods.ts';
import type { ExpandedScenario, PlanEntry, PlanGenerator, ResolvedScenario } from '../model/scenario.ts';
import { CHAOS_BOUNDS } from './generate/bounds.ts';
import { CHAOS_ROWS } from './generate/chaosKinds.ts';
import { generateFaults, generateOccurrences, planOf } from './generate/generatePlan.ts';
import { type ChaosRow, type PlanContext, planContextOf } from './generate/planContext.ts';
import { randomScenario } from './random/randomScenario.ts';

export const isExpanded = (scenario: ResolvedScenario): scenario is ExpandedScenario => Array.isArray(scenario.plan);

/**
 * Returns the scenario with its plan expanded into a list of steps. The topology gains the replacement pods that the
 * plan's rolling updates and evictions need. Throws `ScenarioError` for a fault kind that the topology does not
 * support.
 */
export const expandScenario = (scenario: ResolvedScenario, seed: number): ExpandedScenario => {
  // The types already rule this out, but JavaScript callers need a run-time error.
  if (!Object.hasOwn(scenario.topology, 'processes')) {
    throw new ScenarioError(
      said`the topology of ${scenario.name} is a file name; call resolve(scenario, readText) to load the file`,
    );
  }
  const expanded = isExpanded(scenario)
    ? withJitter(scenario, seed)
    : generated(scenario, scenario.plan as PlanGenerator, new RandomStreams(seed));
  const { plan, topology } = expanded;
  // An interactive run can inject any fault at any time, so prepare replacement pods for all cases.
  const isOpen = scenario.workload.outside !== undefined;
  const has = (kind: string): boolean => isOpen || plan.some((entry) => entry.do === kind);
  const surged = withSuccessors(
    topology,
    (pod) =>
      (has('rollingUpdate') && (pod.update?.surgeMax ?? 0) > 0) ||
      ((has('power') || has('partition')) &&
        leavesLostNode(pod) &&
        (isOpen || scenario.durationMs > evictedAfterMs(pod))),
  );
  return surged === topology ? expanded : { ...expanded, topology: surged };
};

const MILLION = 1_000_000;

/**
 * Delays each step by a random part of its `jitterMs`. Without jitter, a fault at a round time may hit the same phase
 * of a server's timer with every seed.
 */
const withJitter = (scenario: ExpandedScenario, seed: number): ExpandedScenario => {
  if (scenario.plan.every(({ when }) => !('jitterMs' in when))) return scenario;
  const share = new RandomStreams(seed).named('plan/jitter').below(MILLION) / MILLION;
  const plan = scenario.plan.map((entry): PlanEntry => {
    if (!('jitterMs' in entry.when)) return entry;
    const { jitterMs = 0, ...when } = entry.when;
    return { ...entry, when: { ...when, atMs: when.atMs + Math.floor(share * jitterMs) } };
  });
  return { ...scenario, plan };
};

/** Whether each seed generates its own deployment and clients, in addition to its plan. */
export const generatesDeployment = ({ plan }: Pick<ResolvedScenario, 'plan'>): boolean =>
  'generate' in plan && plan.generate === 'random';

/** Adds these application instances to a generated plan's targets, unless the plan already lists applications. */
export const withAppTargets = (scenario: ResolvedScenario, apps: readonly string[]): ResolvedScenario =>
  'generate' in scenario.plan && scenario.plan.apps === undefined && apps.length > 0
    ? { ...scenario, plan: { ...scenario.plan, apps } }
    : scenario;

/**
 * Returns the scenario with the deployment and clients that this seed generates. A scenario with a fixed deployment is
 * returned unchanged.
 */
export const scenarioForSeed = (scenario: ResolvedScenario, seed: number): ResolvedScenario =>
  generatesDeployment(scenario) ? expandScenario(scenario, seed) : scenario;

const generated = (scenario: ResolvedScenario, generator: PlanGenerator, streams: RandomStreams): ExpandedScenario =>
  generatesDeployment(scenario)
    ? randomScenario(scenario, generator, streams)
    : { ...scenario, plan: chaos(scenario, generator, streams) };

/** The possible probabilities of including each fault kind in a plan. Each run picks one at random. */
const DENSITIES_PER_MILLION: readonly number[] = [60_000, 120_000, 250_000, 400_000];

const chaos = (scenario: ResolvedScenario, generator: PlanGenerator, streams: RandomStreams): readonly PlanEntry[] => {
  const planContext = planContextOf(scenario, streams.named('plan/damage'));
  const rows = rowsFor(generator, planContext, scenario);
  const swarm = streams.named('plan/swarm');
  const density = swarm.pick(DENSITIES_PER_MILLION);
  const fallback = rows[swarm.below(Math.max(1, rows.length))];
  const drawn = generateFaults(rows, density, planContext, streams);
  const kept =
    drawn.length > 0 || fallback === undefined
      ? drawn
      : generateOccurrences(fallback, streams.named(`plan/${fallback.name}/alone`), planContext);
  return planOf(kept, generator.entriesMax ?? CHAOS_BOUNDS.entriesMaxDefault);
};

const rowsFor = (
  { kinds }: PlanGenerator,
  planContext: PlanContext,
  { topology }: ResolvedScenario,
): readonly ChaosRow[] => {
  const fitting = CHAOS_ROWS.filter((row) => row.fits(planContext));
  const unsupported = kinds?.find((kind) => !fitting.some(({ name }) => name === kind));
  if (unsupported !== undefined) {
    throw new ScenarioError(
      said`plan.kinds: '${unsupported}' does not apply to ${topology.name}; available: ${fitting.map(({ name }) => name).join(', ')}`,
    );
  }
  return kinds === undefined ? fitting : fitting.filter(({ name }) => kinds.includes(name));
};
