/**
 * Failures that Sentinel misses because they are shorter than `down-after-milliseconds`. A primary without persistence
 * restarts empty and wipes its replicas before it is marked as down. A primary that pauses briefly but repeatedly
 * causes an outage without a failover.
 */
import type { PlanEntry, Scenario } from '../../../sim/model/scenario.ts';
import { noVotesRequested } from '../../authoring/expectations.ts';
import { at, kill, pause } from '../../authoring/plan.ts';
import { COMPOSE, clientsOf, composeClients, sentinelDeployment } from './deployment.ts';

const reborn = sentinelDeployment({ replicas: 2, sentinels: 3, quorum: 2, placement: 'apart', restart: 'always' });

export const unpersistedPrimaryReborn: Scenario = {
  name: 'sentinel/unpersisted-primary-reborn',
  teaches:
    'A primary without persistence that restarts within down-after wipes its replicas; no sentinel detects a failure.',
  topology: reborn,
  workload: clientsOf(reborn),
  plan: [kill(at(20_000), 'n1')],
  durationMs: 35_000,
  settlingMs: 45_000,
  expects: {
    verdicts: noVotesRequested,
    failovers: { max: 0 },
    // All writes of the first 20 s are lost: 599 or 600, from three clients at ten a second each.
    lost: { min: 590, max: 610 },
    // The restart is too quick for an availability probe to fail.
    downtimeMs: { max: 1000 },
  },
};

const PAUSE_MS = 2500;
const EVERY_MS = 4000;
const TIMES = 8;

const flaps: readonly PlanEntry[] = Array.from({ length: TIMES }, (_, index) =>
  pause(at(20_000 + index * EVERY_MS), 'redis-main', PAUSE_MS),
);

export const flappingPrimary: Scenario = {
  name: 'sentinel/flapping-primary',
  teaches:
    'A primary that is unresponsive for 2.5 s out of every 4 s is never down for 3 s: downtime without any failover.',
  topology: COMPOSE,
  workload: composeClients(),
  plan: flaps,
  durationMs: 60_000,
  settlingMs: 40_000,
  expects: {
    verdicts: noVotesRequested,
    failovers: { max: 0 },
    lost: { max: 0 },
    // The outage is eight pauses of 2.5 s, plus the time until the availability probe retries after each.
    downtimeMs: { min: 19_500, max: 24_000 },
  },
};
