/**
 * The partition of the 2013 Jepsen test: five machines, each with a Redis and a sentinel. The primary and one replica
 * are on one side, and three replicas on the other, where one is promoted. The old primary does not learn of this, and
 * its clients keep writing to it until the partition heals. It is then demoted, and all those writes are lost.
 *
 * `min-replicas-to-write` limits the loss only if it exceeds the number of replicas on the old primary's side. The
 * documentation's example of 1 is satisfied by the replica there, so this deployment needs 2.
 *
 * `min-replicas-to-write 2` has a cost: the new primary also needs two replicas, which are reconfigured one at a time
 * (`parallel-syncs 1`). If the unreachable replica is tried before the second reachable one, it blocks that replica
 * until `failover-timeout` (18 s). Real Redis 7.0 does the same with a stopped replica.
 *
 * Source: Kyle Kingsbury, "Jepsen: Redis" (2013), for the plan. That test lost 56% of the acknowledged writes. The
 * percentage depends on the partition's length and the number of clients on each side, not on Redis.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { sentinelsHold } from '../../authoring/expectations.ts';
import { at, partition } from '../../authoring/plan.ts';
import { type SentinelDeploymentOptions, fiveClients, sentinelDeployment } from './deployment.ts';

const PARTITION_AT_MS = 15_000;
const PARTITION_MS = 60_000;

const five = { replicas: 4, sentinels: 5, quorum: 3, placement: 'beside' } as const satisfies SentinelDeploymentOptions;
const topology = sentinelDeployment(five);

export const minorityPrimary: Scenario = {
  name: 'sentinel/minority-primary',
  teaches:
    'A primary in a two-machine minority accepts writes for as long as the partition lasts: all of them are lost.',
  topology,
  workload: fiveClients(topology),
  plan: [
    partition(
      at(PARTITION_AT_MS),
      [
        ['n1', 'n2', 'C1', 'C2', 'P1'],
        ['n3', 'n4', 'n5', 'C3', 'C4', 'C5', 'P2'],
      ],
      PARTITION_MS,
    ),
  ],
  durationMs: 90_000,
  settlingMs: 45_000,
  expects: {
    verdicts: sentinelsHold,
    failovers: { min: 1, max: 1 },
    // Measured: 1402 to 1453, a third of all acknowledged writes. Two clients make ten writes a second each, for the 60
    // s partition and the 10 to 13 s until the sentinels demote the old primary.
    lost: { min: 1300, max: 1600 },
    // The clients on the old primary's side get no error, although their writes are discarded.
    downtimeMs: { min: 3000, max: 30_000 },
  },
};

export const minorityPrimaryMinReplicas: Scenario = {
  ...minorityPrimary,
  name: 'sentinel/minority-primary-min-replicas',
  teaches:
    'min-replicas-to-write 2 stops the minority primary after max-lag; 1 would not, because the replica on its side satisfies it.',
  topology: sentinelDeployment({
    ...five,
    directives: [
      ['min-replicas-to-write', '2'],
      ['min-replicas-max-lag', '10'],
    ],
  }),
  expects: {
    verdicts: sentinelsHold,
    failovers: { min: 1, max: 1 },
    // Measured: 200 or 201, the writes of two clients during `min-replicas-max-lag`, which is checked in whole seconds.
    lost: { min: 180, max: 240 },
    // Measured: 6 to 24 s on the majority side, where the new primary must wait for two replicas.
    downtimeMs: { min: 3000, max: 30_000 },
  },
};
