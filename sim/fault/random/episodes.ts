/**
 * Generates episodes, which are sequences of three stages: a node becomes unavailable, its shard changes, and then the
 * shard must fail over or restart from its files. Independent random steps seldom occur in this order without another
 * step undoing the effect.
 */
import type { RandomStream } from '../../base/random/streams.ts';
import type { PlanEntry } from '../../model/scenario.ts';
import { CHAOS_BOUNDS } from '../generate/bounds.ts';
import { type ChaosRow, type PlanContext, entry } from '../generate/planContext.ts';
import { THE_OTHERS } from '../linkKinds.ts';
import type { Burst } from './bursts.ts';
import { oneIn, someOf } from './choices.ts';

const STEP_MS = CHAOS_BOUNDS.gapMsMin;
const CHANGES_WITHIN_MS = 300;
const EPISODE_MS = 8000;

export type EpisodeKind = PlanContext['deployment'] | 'persistence';

/**
 * The names of the actions that an episode (a generated sequence of faults) can use, by kind of deployment. `changes`
 * happen while a node is unavailable, and `endings` then force a failover or restart.
 */
const EPISODE_ROWS: Readonly<Record<EpisodeKind, Readonly<Record<'changes' | 'endings', readonly string[]>>>> = {
  persistence: {
    changes: ['rewriteAof', 'slowRewrite', 'slowSave', 'switchAof', 'swapRoles'],
    endings: ['powerCycle', 'powerCycle', 'restart'],
  },
  replication: {
    changes: ['swapRoles', 'switchover', 'restart', 'pauseClients', 'slowSave', 'switchAof', 'writeToReplica'],
    endings: ['swapRoles', 'switchover', 'powerCycle', 'restart'],
  },
  sentinel: {
    changes: ['sentinelFailover', 'sentinelReset', 'sentinelRestart', 'unknownName', 'restart'],
    endings: ['primaryLost', 'sentinelFailover', 'powerCycle'],
  },
  cluster: {
    changes: ['bumpEpoch', 'moveSlot', 'reschedule', 'takeover', 'addNode'],
    endings: ['primaryLost', 'primaryLost', 'takeover', 'takeover', 'forcedFailover', 'manualFailover'],
  },
};

/** Picks time windows for one or two episodes: fault sequences in which a shard changes while a node is unavailable. */
export const generateEpisodeBursts = (random: RandomStream, fromMs: number): readonly Burst[] =>
  Array.from({ length: random.pick([1, 1, 2]) }, (_, index) => {
    const firstMs = fromMs + random.below(10) * STEP_MS + index * EPISODE_MS;
    return { firstMs, lastMs: firstMs + CHANGES_WITHIN_MS };
  });

/** Generates a step that restarts a replica, or partitions it from all nodes or only from the first primary. */
const generateAbsence = (
  random: RandomStream,
  { nodes }: PlanContext,
  atMs: number,
  forMs: number,
): readonly PlanEntry[] => {
  const [primary = '', ...others] = nodes;
  if (others.length === 0 || oneIn(random, 4)) return [];
  const target = random.pick(others);
  return oneIn(random, 3)
    ? [entry(atMs, 'terminate', { target, forMs })]
    : [entry(atMs, 'partition', { forMs, with: { groups: [[target], [random.pick([primary, THE_OTHERS])]] } })];
};

/**
 * Generates a fault sequence: a node becomes unavailable, its shard changes between `firstMs` and `lastMs`, and the
 * shard then fails over or restarts. All generators in `rows` must suit the deployment.
 */
export const generateEpisode = (
  random: RandomStream,
  kind: EpisodeKind,
  rows: readonly ChaosRow[],
  planContext: PlanContext,
): readonly PlanEntry[] => {
  const named = (names: readonly string[]): readonly ChaosRow[] =>
    names.flatMap((name) => rows.filter((row) => row.name === name));
  const [leavesMs, awayMs] = [planContext.firstMs - STEP_MS, random.pick([1000, 2000, 3000])];
  const endsMs = leavesMs + awayMs + random.pick([-200, -200, 300, 2000]);
  return [
    ...generateAbsence(random, planContext, leavesMs, awayMs),
    ...someOf(random, named(EPISODE_ROWS[kind].changes), [1, 1, 2]).flatMap((row) => row.draw(random, planContext)),
    ...someOf(random, named(EPISODE_ROWS[kind].endings), [0, 1, 1, 1, 2]).flatMap((row) =>
      row.draw(random, { ...planContext, firstMs: endsMs, lastMs: endsMs }),
    ),
  ];
};
