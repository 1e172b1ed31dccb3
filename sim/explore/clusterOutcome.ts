/**
 * What a cluster serves after some of its primaries failed: all slots, some, or none, according to the living nodes.
 * The run ends when all slots are served again, or at a time after which nothing can change.
 */
import { NO_BUGS, NO_CLUSTER_BUGS, NO_SENTINEL_BUGS, SLOTS, ScenarioError, micros } from '../../engine/index.ts';
import { said } from '../../engine/core/said.ts';
import type { ClusterView } from '../verify/views/clusterView.ts';
import { NOBODY_SERVES } from '../verify/views/serving.ts';
import type { ResolvedScenario } from '../scenario.ts';
import { World } from '../run/world.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';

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
}

const STEP_MS = 100;
/** Time for news to reach all nodes, before their slot maps are compared. */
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
  while (kernel.now < until) {
    kernel.runUntil(micros(kernel.now + STEP_MS * MICROS_PER_MS));
    if (servedBy(views) !== SLOTS) continue;
    recoveredMs = Math.floor(kernel.now / MICROS_PER_MS) - question.lastStrikeMs;
    break;
  }
  const served = servedBy(views);
  kernel.runUntil(micros(kernel.now + SPREAD_MS * MICROS_PER_MS));
  const state = {
    tree,
    views: world.views,
    sentinels: world.sentinels,
    clusterNodes: views,
    settledFrom: kernel.now,
    serving: NOBODY_SERVES,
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

/** Slots that some living node has by its own map, while it finds the cluster to be ok. */
const servedBy = (views: readonly ClusterView[]): number => {
  const served = new Set<number>();
  for (const view of views) {
    if (!view.isAlive || !view.isOk || view.id === null) continue;
    for (const [slot, owner] of view.owners.entries()) if (owner === view.id) served.add(slot);
  }
  return served.size;
};
