/**
 * https://github.com/redis/redis/issues/13234, https://github.com/redis/redis/issues/3914: a cluster primary and its
 * replica stop together. Only the replica is restarted, with all its data, but it is never promoted. A replica that has
 * had no contact with its primary since starting treats its data as older than any limit.
 * `cluster-replica-validity-factor 0` disables that limit.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { clusterClients, threeAndThree } from '../cluster/deployment.ts';
import { clusterHolds } from '../../authoring/expectations.ts';
import { at, kill, start } from '../../authoring/plan.ts';
import type { Incident } from './incident.ts';

const REPORTS = ['https://github.com/redis/redis/issues/13234', 'https://github.com/redis/redis/issues/3914'] as const;

const onlyReplicaReturns = (name: string, teaches: string, factor: string, expects: Scenario['expects']): Scenario => {
  const topology = threeAndThree({
    directives: [
      ['appendonly', 'yes'],
      ['cluster-replica-validity-factor', factor],
    ],
  });
  return {
    name,
    teaches,
    topology,
    workload: clusterClients(topology),
    plan: [kill(at(20_000), 'n1'), kill(at(20_000), 'n5'), start(at(30_000), 'n5'), start(at(70_000), 'n1')],
    durationMs: 85_000,
    settlingMs: 20_000,
    expects,
  };
};

export const restartedReplica: Incident = {
  reports: REPORTS,
  says: 'A primary and its replica both stop, and only the replica is restarted: twenty minutes later it has still not been promoted.',
  today: 'shown',
  scenario: onlyReplicaReturns(
    'incidents/redis-13234',
    'A replica that starts after its primary has died cannot tell how stale its data is, so it is never elected.',
    '10',
    {
      verdicts: { 'service-restored': 'holds', 'one-elected-per-epoch': 'not exercised', 'ledger-no-bugs': 'holds' },
      lost: { max: 80 },
      downtimeMs: { min: 49_000, max: 60_000 },
    },
  ),
};

export const restartedReplicaAnyAge: Incident = {
  reports: REPORTS,
  says: 'The configuration file documents the workaround: a validity factor of 0, for availability at any cost.',
  today: 'shown',
  scenario: onlyReplicaReturns(
    'incidents/redis-13234-any-age',
    'With cluster-replica-validity-factor 0, the restarted replica is elected with the data from its own disk.',
    '0',
    {
      verdicts: { ...clusterHolds, 'loads-own-prefix': 'holds' },
      lost: { max: 80 },
      downtimeMs: { min: 10_000, max: 30_000 },
    },
  ),
};
