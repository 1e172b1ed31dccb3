/**
 * https://github.com/redis/redis/issues/6062: a script reads a key, adds one, and writes it back, once a second. After
 * SENTINEL FAILOVER, the key rolls back by ten seconds without any client error, because the old primary accepted
 * writes until the sentinels demoted it.
 */
import { failoverForced, noLedger } from '../../authoring/expectations.ts';
import { at, client, command } from '../../authoring/plan.ts';
import { clientsOf, sentinelDeployment, sentinelsOf } from '../sentinel/deployment.ts';
import { PRIMARY_NAME } from '../../authoring/topologies.ts';
import type { Incident } from './incident.ts';

const topology = sentinelDeployment({ replicas: 2, sentinels: 3, quorum: 2, placement: 'apart' });
const locator = { sentinel: { name: PRIMARY_NAME, sentinels: sentinelsOf(topology), listens: false } };

export const manualFailoverRollback: Incident = {
  reports: ['https://github.com/redis/redis/issues/6062'],
  says: 'SENTINEL FAILOVER rolls a key back by ten seconds, and no client sees an error.',
  today: 'shown',
  scenario: {
    name: 'incidents/redis-6062',
    teaches:
      'SENTINEL FAILOVER does not pause writes: a counter keeps increasing on the old primary for ten seconds, then rolls back.',
    topology,
    workload: {
      clients: [client('C1', 'counter', { ...locator, loop: 'closed', thinkMs: 1000 })],
      probes: clientsOf(topology).probes,
    },
    plan: [command(at(20_000), 's1', 'SENTINEL', 'FAILOVER', PRIMARY_NAME)],
    durationMs: 45_000,
    settlingMs: 20_000,
    expects: {
      verdicts: { ...failoverForced, ...noLedger, 'counter-exact': 'violated', 'read-your-writes': 'violated' },
      failovers: { min: 1, max: 1 },
      downtimeMs: { min: 8000, max: 15_000 },
    },
  },
};
