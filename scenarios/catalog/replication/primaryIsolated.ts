/**
 * Split brain after a manual failover. The primary is partitioned together with client C1, which keeps writing to it,
 * while the operator promotes a replica on the other side. When the partition heals and the old primary becomes a
 * replica, all writes that it acknowledged meanwhile are lost.
 */
import type { PlanEntry, Scenario } from '../../../sim/model/scenario.ts';
import { everythingHolds } from '../../authoring/expectations.ts';
import { at, follow, heal, partition, point, promote, threeClients } from '../../authoring/plan.ts';

/** The plan of `primary-isolated`. The `min-replicas` scenario reuses it to show how the loss can be limited. */
export const primaryIsolatedPlan: readonly PlanEntry[] = [
  partition(at(20_000), [
    ['redis-main', 'C1'],
    ['redis-replica-1', 'redis-replica-2', 'C2', 'C3', 'P1'],
  ]),
  promote(at(25_000), 'redis-replica-1'),
  follow(at(25_500), 'redis-replica-2', 'redis-replica-1'),
  point(at(26_000), 'redis-main', 'redis-replica-1'),
  heal(at(35_000)),
  follow(at(38_000), 'redis-main', 'redis-replica-1'),
];

export const primaryIsolated: Scenario = {
  name: 'replication/primary-isolated',
  teaches:
    'An isolated primary keeps accepting writes; they are discarded when it becomes a replica of the promoted node.',
  topology: { file: 'replication.compose.yaml' },
  workload: threeClients('redis-main:6379'),
  plan: primaryIsolatedPlan,
  durationMs: 60_000,
  settlingMs: 30_000,
  expects: {
    verdicts: everythingHolds,
    // C1 sends ten writes a second to the isolated primary for about fifteen seconds.
    lost: { min: 50, max: 250 },
  },
};
