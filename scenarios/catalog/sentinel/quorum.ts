/**
 * Scenarios on how many sentinels a failover needs. The quorum must agree that the primary is down, and a majority of
 * all known sentinels, including dead ones, must elect the leader. If one of two sentinels dies with the primary, no
 * failover is possible with any quorum. Three machines survive the loss of one. Quorum 2 of 5 with three sentinels dead
 * reaches ODOWN, but elects no leader.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { noLeaderElected, sentinelsHold } from '../../authoring/expectations.ts';
import { at, boot, kill, power, start } from '../../authoring/plan.ts';
import { PERSISTED, clientsOf, sentinelDeployment } from './deployment.ts';

const two = sentinelDeployment({ replicas: 1, sentinels: 2, quorum: 1, placement: 'beside', directives: PERSISTED });

export const twoSentinels: Scenario = {
  name: 'sentinel/two-sentinels',
  teaches:
    'With two sentinels, the survivor cannot elect a leader, even with quorum 1: nothing happens until the other returns.',
  topology: two,
  workload: clientsOf(two),
  plan: [power(at(20_000), 'n1'), boot(at(50_000), 'n1')],
  durationMs: 70_000,
  settlingMs: 45_000,
  expects: {
    verdicts: noLeaderElected,
    failovers: { max: 0 },
    // Measured: 1 to 30 writes. The primary restarts from its AOF (everysec), and the replica discards any later
    // writes.
    lost: { max: 70 },
    // The outage lasts from the power loss to the boot, plus a second for the clients to reconnect.
    downtimeMs: { min: 30_000, max: 36_000 },
  },
};

const three = sentinelDeployment({ replicas: 2, sentinels: 3, quorum: 2, placement: 'beside', directives: PERSISTED });

export const besideEachRedis: Scenario = {
  name: 'sentinel/beside-each-redis',
  teaches:
    'Three machines, each with Redis and a sentinel, survive the loss of one: two of three sentinels are a majority.',
  topology: three,
  workload: clientsOf(three),
  plan: [power(at(20_000), 'n1'), boot(at(45_000), 'n1')],
  durationMs: 60_000,
  settlingMs: 50_000,
  expects: {
    verdicts: sentinelsHold,
    failovers: { min: 1, max: 1 },
    // Measured: no writes lost. On a healthy network, the replication lag is below a millisecond.
    lost: { max: 3 },
    // Measured: 5.2 to 6.6 s. A failover cannot start sooner than 3 s after the primary's last reply.
    downtimeMs: { min: 3000, max: 9000 },
  },
};

const quorumTwoOfFive = sentinelDeployment({
  replicas: 2,
  sentinels: 5,
  quorum: 2,
  placement: 'apart',
  directives: PERSISTED,
});

export const quorumAgainstMajority: Scenario = {
  name: 'sentinel/quorum-against-majority',
  teaches:
    'Quorum 2 of 5 with three sentinels dead: the primary is marked ODOWN, but no sentinel is authorised to replace it.',
  topology: quorumTwoOfFive,
  workload: clientsOf(quorumTwoOfFive),
  plan: [
    kill(at(20_000), 'a majority of the sentinels'),
    kill(at(20_000), 'the primary'),
    start(at(50_000), 'n1'),
    ...['s3', 's4', 's5'].map((sentinel) => start(at(55_000), sentinel)),
  ],
  durationMs: 65_000,
  settlingMs: 50_000,
  expects: {
    verdicts: noLeaderElected,
    failovers: { max: 0 },
    lost: { max: 0 },
    // The outage lasts from the kill until the same primary restarts.
    downtimeMs: { min: 30_000, max: 33_000 },
  },
};
