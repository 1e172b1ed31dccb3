/**
 * WAIT counts replicas; it does not choose which is promoted. One replica is partitioned from the primary and falls
 * behind unnoticed, because the other replica satisfies WAIT 1 for every write. Then the primary and the up-to-date
 * replica lose power together, and the operator promotes the stale replica.
 *
 * WAIT's reply is recorded for every write, so the report shows how many lost writes a replica had acknowledged.
 */
import type { Scenario, WaitSpec } from '../../../sim/model/scenario.ts';
import { everythingHolds } from '../../authoring/expectations.ts';
import { at, boot, client, follow, heal, partition, point, power, promote } from '../../authoring/plan.ts';

const server = 'redis-main:6379';
/** The WAIT timeout is short, so that a primary without replicas delays writes but does not block them. */
const wait: WaitSpec = { replicas: 1, timeoutMs: 50 };

export const waitAndStillLost: Scenario = {
  name: 'replication/wait-and-still-lost',
  teaches:
    'WAIT 1 confirms that some replica has the write, but not necessarily the one that is promoted: the write is still lost.',
  topology: { file: 'replication.compose.yaml' },
  workload: {
    clients: [
      client('C1', 'setAdd', { server, wait }),
      client('C2', 'setAdd', { server, wait }),
      client('C3', 'register', { server, wait }),
    ],
    probes: [{ name: 'P1', zone: 'zone-a', server }],
  },
  plan: [
    partition(at(15_000), [['redis-main'], ['redis-replica-2']]),
    power(at(20_000), 'redis-main'),
    power(at(20_000), 'redis-replica-1'),
    promote(at(25_000), 'redis-replica-2'),
    point(at(25_500), 'redis-main', 'redis-replica-2'),
    heal(at(30_000)),
    boot(at(32_000), 'redis-main'),
    follow(at(33_000), 'redis-main', 'redis-replica-2'),
    boot(at(35_000), 'redis-replica-1'),
  ],
  durationMs: 50_000,
  settlingMs: 30_000,
  expects: {
    verdicts: everythingHolds,
    // Three clients at ten writes a second for five seconds, all confirmed by WAIT.
    lost: { min: 135, max: 160 },
    waitedLost: { min: 135, max: 160 },
  },
};
