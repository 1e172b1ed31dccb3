/**
 * https://github.com/redis/redis/issues/6424: one primary has all slots, and two others have none. When it stops, the
 * other two agree that it has failed. Its replica requests votes but logs "majority still not reached", because only
 * primaries with slots can vote.
 */
import { clusterClients } from '../cluster/deployment.ts';
import { addNode, at, kill, start } from '../../authoring/plan.ts';
import { clusterTopology } from '../../authoring/topologies.ts';
import type { Incident } from './incident.ts';

const topology = clusterTopology({
  name: 'a primary with all slots, its replica, and two nodes to come',
  primaries: 1,
  replicasEach: 1,
  spares: 2,
  nodeTimeoutMs: 5000,
  directives: [
    ['repl-diskless-sync-delay', '0'],
    ['appendonly', 'yes'],
  ],
});

export const slotlessPrimaries: Incident = {
  reports: ['https://github.com/redis/redis/issues/6424'],
  says: 'Two primaries without slots detect that the primary with all the slots has failed, but its replica never gets the votes to replace it.',
  today: 'shown',
  scenario: {
    name: 'incidents/redis-6424',
    teaches:
      'Primaries without slots cannot vote: they can detect that the primary with the slots is dead, but its replica is never elected.',
    topology,
    workload: clusterClients(topology),
    plan: [
      addNode(at(15_000), 'n3', 'n1'),
      addNode(at(20_000), 'n4', 'n1'),
      kill(at(30_000), 'n1'),
      start(at(75_000), 'n1'),
    ],
    durationMs: 90_000,
    settlingMs: 20_000,
    // The outage lasts from the kill until the same primary restarts.
    expects: {
      verdicts: { 'service-restored': 'holds', 'one-elected-per-epoch': 'not exercised' },
      lost: { max: 40 },
      downtimeMs: { min: 44_000, max: 56_000 },
    },
  },
};
