/**
 * An operator reassigns a replica to another primary, which dies before the first full sync completes. The replica
 * still has its old primary's data, and its data age counts from when it left that primary. It can therefore be
 * elected, and then serves slots without any of their keys.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { clusterHolds } from '../../authoring/expectations.ts';
import { at, kill, moveReplica } from '../../authoring/plan.ts';
import { clusterTopology } from '../../authoring/topologies.ts';
import { NODE_TIMEOUT_MS, clusterClients } from './deployment.ts';

/** Keeps the default `repl-diskless-sync-delay`, so the full sync would begin only after five seconds. */
const topology = clusterTopology({ primaries: 3, replicasEach: 1, nodeTimeoutMs: NODE_TIMEOUT_MS });

export const movedReplicaElected: Scenario = {
  name: 'cluster/moved-replica-elected',
  teaches:
    'A replica that was just reassigned to another primary can be elected to replace it before it has received any of its data.',
  topology,
  workload: clusterClients(topology),
  plan: [
    // n6, the replica of n2, is down for maintenance, and n5 is to replace it.
    kill(at(18_000), 'n6'),
    moveReplica(at(20_000), 'n5', 'n2'),
    kill(at(21_000), 'n2'),
  ],
  durationMs: 45_000,
  settlingMs: 20_000,
  // Measured over 20 seeds: 8% of all acknowledged writes lost (two runs of redis-server lost as many), and unavailable
  // for 6.8 to 9.3 s. n5 still holds its old primary's keys.
  expects: {
    verdicts: { ...clusterHolds, 'no-key-lost-or-doubled': 'violated' },
    lost: { min: 150, max: 400 },
    downtimeMs: { min: 5500, max: 12_000 },
  },
};
