/**
 * Measures whether a cluster serves all, some or none of its slots after some primaries fail, according to the
 * surviving nodes. The run ends when all slots are served again, when the nodes' views are stable and none attempts a
 * failover, or at the time limit.
 */
import { NO_BUGS, NO_CLUSTER_BUGS, NO_SENTINEL_BUGS, SLOTS, ScenarioError, micros } from '../../../engine/index.ts';
import { said } from '../../../engine/core/said.ts';
import type { DomainEvent } from '../../world/events/domainEvent.ts';
import type { ClusterView } from '../../verify/views/clusterView.ts';
import { NO_SERVING_PRIMARY } from '../../verify/views/serving.ts';
import type { ResolvedScenario } from '../../model/scenario.ts';
import { World } from '../../run/world.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

export type ServedSlots = 'all' | 'part' | 'nothing';

export interface ClusterOutcome {
  readonly served: ServedSlots;
  /** Time from the last fault until all slots were served again, or `null` if they never were. */
  readonly recoveredMs: number | null;
  /** The cluster safety invariants that were violated. */
  readonly violated: readonly string[];
}

export interface ClusterQuestion {
  readonly scenario: ResolvedScenario;
  /** When the plan's first fault is injected. The cluster must be serving all slots by then. */
  readonly firstStrikeMs: number;
  readonly lastStrikeMs: number;
  /** How long to wait after the last fault. */
  readonly horizonMs: number;
  /** Ends the run early if no election has begun, and no node's view of the cluster has changed for this long. */
  readonly quietMs?: number;
}

const STEP_MS = 100;
const CHANGES: readonly DomainEvent['kind'][] = [
  'suspected',
  'failed',
  'toldFailed',
  'role',
  'slotsAssigned',
  'clusterUp',
  'clusterDown',
];
/** The time allowed for gossip to reach all nodes before their slot maps are compared. */
const SPREAD_MS = 5000;

/**
 * Runs a cluster scenario and reports whether the cluster recovers. Throws `ScenarioError` if the cluster is not
 * serving all slots before the first fault.
 */
export const observeCluster = (question: ClusterQuestion, seed: number): ClusterOutcome => {
  const world = new World(question.scenario, seed, { ...NO_BUGS, ...NO_SENTINEL_BUGS, ...NO_CLUSTER_BUGS }, null);
  const {
    kernel,
    observers: {
      tree,
      events,
      clusterWatch: { views, checks },
    },
  } = world;
  world.start();
  kernel.runUntil(micros(question.firstStrikeMs * MICROS_PER_MS - 1));
  if (servedBy(views) !== SLOTS)
    throw new ScenarioError(said`the cluster is not available yet when the first fault is injected`);
  kernel.runUntil(micros(question.lastStrikeMs * MICROS_PER_MS + 1));
  const until = micros((question.lastStrikeMs + question.horizonMs) * MICROS_PER_MS);
  let recoveredMs: number | null = null;
  let [changedAt, hasElection] = [kernel.now, false];
  events.subscribe(({ kind }) => {
    if (CHANGES.includes(kind)) changedAt = kernel.now;
    hasElection ||= kind === 'candidate';
  });
  const isDecided = (): boolean =>
    !hasElection && kernel.now - changedAt > (question.quietMs ?? Infinity) * MICROS_PER_MS;
  while (kernel.now < until && !isDecided()) {
    const since = kernel.now;
    kernel.runUntil(micros(since + STEP_MS * MICROS_PER_MS));
    if (changedAt < since || servedBy(views) !== SLOTS) continue;
    recoveredMs = Math.floor(kernel.now / MICROS_PER_MS) - question.lastStrikeMs;
    break;
  }
  const served = servedBy(views);
  if (!isDecided()) kernel.runUntil(micros(kernel.now + SPREAD_MS * MICROS_PER_MS));
  const state = {
    tree,
    views: world.views,
    sentinels: world.sentinels,
    clusterNodes: views,
    settledFrom: kernel.now,
    serving: NO_SERVING_PRIMARY,
    now: kernel.now,
  };
  return {
    served: served === SLOTS ? 'all' : served === 0 ? 'nothing' : 'part',
    recoveredMs,
    violated: checks
      .filter((check) => check.isSafety && check.finish(state).verdict === 'violated')
      .map(({ name }) => name),
  };
};

/** Counts the slots claimed by running nodes whose cluster state is ok. */
const servedBy = (views: readonly ClusterView[]): number => {
  const serving = views.filter(({ isAlive, isOk, id }) => isAlive && isOk && id !== null);
  let served = 0;
  for (let slot = 0; slot < SLOTS; slot++) if (serving.some(({ owners, id }) => owners.at(slot) === id)) served++;
  return served;
};
