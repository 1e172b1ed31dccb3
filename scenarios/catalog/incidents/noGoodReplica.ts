/**
 * https://github.com/redis/redis/issues/5677: the primary dies while the sentinels are down. After they return, every
 * failover ends with "-failover-abort-no-good-slave". A replica is eligible only if its link has been down for at most
 * ten times down-after-milliseconds longer than the primary has been SDOWN. Both times grow together, so an ineligible
 * replica stays ineligible.
 */
import { noLeaderElected, sentinelsHold } from '../../authoring/expectations.ts';
import type { PlanEntry } from '../../../sim/model/scenario.ts';
import { at, kill, start } from '../../authoring/plan.ts';
import { PERSISTED, clientsOf, sentinelDeployment } from '../sentinel/deployment.ts';
import type { Incident } from './incident.ts';

const topology = sentinelDeployment({
  replicas: 2,
  sentinels: 3,
  quorum: 2,
  placement: 'apart',
  directives: PERSISTED,
  downAfterMs: 2000,
  failoverTimeoutMs: 4000,
});

const SENTINELS = ['s1', 's2', 's3'] as const;
const all = (step: (name: string) => PlanEntry): readonly PlanEntry[] => SENTINELS.map(step);

const plan = (sentinelsBackMs: number): readonly PlanEntry[] => [
  ...all((name) => kill(at(20_000), name)),
  kill(at(22_000), 'n1'),
  ...all((name) => start(at(sentinelsBackMs), name)),
  start(at(75_000), 'n1'),
];

const common = { topology, workload: clientsOf(topology), durationMs: 85_000, settlingMs: 20_000 } as const;

export const noGoodReplica: Incident = {
  reports: ['https://github.com/redis/redis/issues/5677'],
  says: 'After the primary dies during an outage of the sentinels, no failover ever finds an eligible replica.',
  today: 'shown',
  scenario: {
    ...common,
    name: 'incidents/redis-5677',
    teaches:
      'Sentinels that were down for longer than ten times down-after find no eligible replica, however long they retry.',
    plan: plan(50_000),
    // No replica is eligible, so the outage ends only when the primary restarts.
    expects: {
      verdicts: {
        'service-restored': 'holds',
        'priority-zero-never-promoted': noLeaderElected['priority-zero-never-promoted'] ?? 'not exercised',
      },
      failovers: { max: 0 },
      lost: { max: 0 },
      downtimeMs: { min: 53_000, max: 60_000 },
    },
  },
};

export const goodReplicaInTime: Incident = {
  reports: ['https://github.com/redis/redis/issues/5677'],
  says: 'The same incident with sentinels that return sooner: the limit is ten times down-after-milliseconds.',
  today: 'shown',
  scenario: {
    ...common,
    name: 'incidents/redis-5677-in-time',
    teaches: "Sentinels that return within ten times down-after of the primary's failure promote a replica as usual.",
    plan: plan(32_000),
    expects: { verdicts: sentinelsHold, failovers: { min: 1, max: 1 }, downtimeMs: { min: 10_000, max: 20_000 } },
  },
};
