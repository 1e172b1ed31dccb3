/**
 * The `random` generator: the seed determines the deployment, its settings, the clients and the plan. The scenario's
 * own topology supplies only the kind of deployment, whether it must have an AOF, and the version.
 *
 * Bugs need several things to happen to one shard at nearly the same time. So the steps of a run come in bursts, and
 * most runs aim at the first shard only.
 *
 * Version 2 of the generator adds clients that focus on one key type, more settings, steps that wait for a node's
 * state, and fault durations near timeouts. Half of its runs consist mostly of episodes: sequences in which a shard
 * changes while a node is unavailable, and must then fail over or restart.
 *
 * Invariant: the result depends only on the scenario and the seed.
 */
import type { VersionName } from '../../../engine/index.ts';
import type { RandomStreams } from '../../base/random/streams.ts';
import type { ExpandedScenario, PlanEntry, PlanGenerator, ResolvedScenario } from '../../model/scenario.ts';
import { VERSION_DEFAULT } from '../../model/topology/topology.ts';
import { recoveryMsOf } from '../../verify/invariants/recovery.ts';
import { CHAOS_ROWS } from '../generate/chaosKinds.ts';
import { generateFaults, planOf } from '../generate/generatePlan.ts';
import {
  type ChaosRow,
  type FailoverMode,
  type PlanContext,
  planContextOf,
  topologyTraitsOf,
} from '../generate/planContext.ts';
import { generateBursts, inBursts } from './bursts.ts';
import { oneIn } from './choices.ts';
import { generateDeployment } from './deployments.ts';
import { generateEpisode, generateEpisodeBursts } from './episodes.ts';
import { generateEarlierEpochBump, operatorRows } from './operatorRows.ts';
import { withFurtherSettings } from './settings.ts';
import { stateRows } from './stateRows.ts';
import { generateFocusedWork } from './focusedWork.ts';
import { nearTimeouts } from './boundaries.ts';
import { generateWorkload } from './workloads.ts';
import { GENERATOR_VERSION } from './generatorVersion.ts';

/**
 * The earliest time for a fault. By then replicas have synced, a cluster has formed and sentinels know the replicas.
 */
const FIRST_MS: Readonly<Record<FailoverMode, number>> = { replication: 5000, sentinel: 12_000, cluster: 8000 };
/** The possible intervals between the last group of generated faults and the recovery phase. */
const TAILS_MS: readonly number[] = [4000, 8000, 20_000];
const EPISODE_TAIL_MS = 6000;
/**
 * How long a run continues after the time by which the deployment must have recovered. It is long enough to see that
 * syncs have ended.
 */
const QUIET_MS = 15_000;
/**
 * The possible probabilities, per million, of including each kind of step: chaos faults, general actions,
 * deployment-specific actions and state-triggered steps.
 */
const DENSITIES = {
  chaos: [0, 30_000, 60_000, 120_000],
  general: [60_000, 120_000, 250_000],
  own: [120_000, 250_000, 400_000],
  states: [0, 60_000, 150_000],
} as const;

const DENSITIES_BESIDE_EPISODES: readonly number[] = [0, 0, 30_000];

/** The default limit on plan steps. It is higher than for chaos plans, because many actions have several steps. */
const ENTRIES_MAX = 20;

/**
 * The kind of chaos step that `random` plans exclude. It can change the Redis timeouts from which the deadline for
 * recovery was computed. `random` plans use `changeSetting` instead.
 */
const EXCLUDED_CHAOS_KIND = 'setting';

/** Returns the server versions of a run. Servers start with the first version, and may be upgraded to the others. */
const versionsOf = ({ topology }: ResolvedScenario, { versions }: PlanGenerator): readonly VersionName[] =>
  versions ?? [topology.processes[0]?.version ?? VERSION_DEFAULT];

/**
 * Turns permanent `stop` steps after the first `stopsMax` into restarts. Losing a whole shard permanently makes a long,
 * uninformative run.
 */
const withFewStops = (plan: readonly PlanEntry[], stopsMax: number): readonly PlanEntry[] => {
  const further = plan.filter((step) => step.do === 'stop').slice(stopsMax);
  return plan.map((step) => (further.includes(step) ? { ...step, do: 'terminate', forMs: 5000 } : step));
};

export const randomScenario = (
  given: ResolvedScenario,
  generator: PlanGenerator,
  ofSeed: RandomStreams,
): ExpandedScenario => {
  const { deployment, hasAof: needsAof } = topologyTraitsOf(given.topology);
  const { generatorVersion = GENERATOR_VERSION, commands = [], serverCommands = [] } = generator;
  const isFirstVersion = generatorVersion === 1;
  const streams = isFirstVersion ? ofSeed : ofSeed.scoped(`${deployment}${needsAof ? ' with AOF' : ''}`);
  const versions = versionsOf(given, generator);
  const needs = { deployment, versions, needsAof, isFirstVersion };
  const settingDraws = streams.named('random/settings');
  const plain = generateDeployment(streams.named('random/deployment'), settingDraws, needs);
  const topology = isFirstVersion ? plain : withFurtherSettings(settingDraws, plain, versions);
  const random = streams.named('random/focus');
  const firstMs = FIRST_MS[deployment];
  const hasEpisodes = !isFirstVersion && oneIn(random, 2);
  const bursts = (hasEpisodes ? generateEpisodeBursts : generateBursts)(random, firstMs);
  const lastMs = bursts.at(-1)?.lastMs ?? firstMs;
  const durationMs = lastMs + (hasEpisodes ? EPISODE_TAIL_MS : random.pick(TAILS_MS));
  const more = isFirstVersion
    ? []
    : generateFocusedWork(streams.named('random/commands'), topology, { versions, durationMs, serverCommands });
  const scenario = {
    ...given,
    ...(!isFirstVersion && { drawnByVersion: generatorVersion }),
    topology,
    workload: generateWorkload(streams.named('random/workload'), topology, {
      versions,
      bursts,
      durationMs,
      commands,
      more,
    }),
    durationMs,
    settlingMs: recoveryMsOf(topology) + QUIET_MS,
  };
  const whole = planContextOf(scenario, streams.named('plan/damage'));
  const shard = whole.nodes.filter((_, index) => {
    const part = topology.cluster?.parts?.[index];
    return topology.cluster === undefined || index === 0 || (part?.kind === 'replica' && part.primary === 0);
  });
  const victim = random.pick(shard);
  const planContext: PlanContext = {
    ...whole,
    firstMs,
    lastMs,
    ...((oneIn(random, 4) && !hasEpisodes) || topology.cluster === undefined
      ? {}
      : { nodes: shard, damaged: { machine: victim, node: victim } }),
  };
  const { general, own } = operatorRows(topology, versions, needsAof);
  const stepsOf = (rows: readonly ChaosRow[], densities: readonly number[]): ReturnType<typeof generateFaults> =>
    generateFaults(
      rows.filter((row) => row.fits(planContext)).map((row) => inBursts(row, bursts)),
      random.pick(hasEpisodes ? DENSITIES_BESIDE_EPISODES : densities),
      planContext,
      streams,
    );
  const chaos = CHAOS_ROWS.filter(({ name }) => generator.kinds?.includes(name) ?? name !== EXCLUDED_CHAOS_KIND);
  const fitting = [...chaos, ...general, ...own].filter((row) => row.fits(planContext));
  const kind = needsAof && deployment === 'replication' ? 'persistence' : deployment;
  const steps = [
    ...(hasEpisodes ? bursts : []).map((burst) => ({
      entries: generateEpisode(random, kind, fitting, { ...planContext, ...burst }),
      rank: -Infinity,
    })),
    ...stepsOf(chaos, DENSITIES.chaos),
    ...stepsOf(general, DENSITIES.general),
    ...stepsOf(own, DENSITIES.own),
    ...(isFirstVersion ? [] : stepsOf(stateRows(deployment, fitting), DENSITIES.states)),
  ];
  const fallback = random.pick([...general, ...own].filter((row) => row.fits(planContext)));
  const drawn = steps.length > 0 ? steps : generateFaults([fallback], 1_000_000, planContext, streams);
  const past = { entries: generateEarlierEpochBump(random, planContext), rank: -Infinity };
  const kept = planOf([past, ...drawn], generator.entriesMax ?? ENTRIES_MAX);
  const plan = isFirstVersion
    ? kept
    : nearTimeouts(streams.named('random/durations'), topology, withFewStops(kept, shard.length - 1));
  // An action may have follow-up steps after its burst, so extend the run to cover them.
  const latestMs = Math.max(0, ...plan.map(({ when }) => ('atMs' in when ? when.atMs : 0)));
  return { ...scenario, plan, durationMs: Math.max(durationMs, latestMs + Math.min(...TAILS_MS)) };
};
