/**
 * Chained replication: the primary has one replica, which has two replicas of its own. The primary dies and the middle
 * node is promoted. It disconnects its replicas so that they learn the new replication ID, and both resume with a
 * partial resync. No full sync is needed.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { everythingHolds } from '../../authoring/expectations.ts';
import { at, point, power, promote, threeClients } from '../../authoring/plan.ts';
import { topologyOf } from '../../authoring/topologies.ts';

export const chainedSubtree: Scenario = {
  name: 'replication/chained-subtree',
  teaches:
    'Replicas of a promoted replica continue under its new replication ID: the whole subtree keeps its data and its structure.',
  topology: topologyOf('a chain of replicas', [
    { name: 'redis-main' },
    { name: 'redis-middle', follows: 'redis-main' },
    { name: 'redis-leaf-1', follows: 'redis-middle' },
    { name: 'redis-leaf-2', follows: 'redis-middle' },
  ]),
  workload: threeClients('redis-main:6379'),
  plan: [
    power(at(25_000), 'redis-main'),
    promote(at(30_000), 'redis-middle'),
    point(at(30_500), 'redis-main', 'redis-middle'),
  ],
  durationMs: 50_000,
  settlingMs: 20_000,
  expects: {
    verdicts: everythingHolds,
    downtimeMs: { min: 5000, max: 8000 },
    // Only the initial full sync of each of the three replicas.
    fullSyncs: { min: 3, max: 3 },
  },
};
