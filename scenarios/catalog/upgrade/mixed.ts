/** Deployments that mix server versions, as they do for days during a gradual upgrade. */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { slotClients, threeAndThree } from '../cluster/deployment.ts';
import { sentinelsHold, slotsReassigned } from '../../authoring/expectations.ts';
import { at, kill, moveSlots, start } from '../../authoring/plan.ts';
import { clientsOf, sentinelDeployment } from '../sentinel/deployment.ts';
import { withVersions } from '../../authoring/topologies.ts';

const sentinels = withVersions(sentinelDeployment({ replicas: 2, sentinels: 3, quorum: 2, placement: 'apart' }), {
  s2: 'redis-8.2',
  s3: 'valkey-9',
});

export const mixedSentinels: Scenario = {
  name: 'upgrade/mixed-sentinels',
  teaches:
    'Redis 7.0, Redis 8.2 and Valkey 9 sentinels vote for one another: they can be upgraded in any order, and failover works normally in between.',
  topology: sentinels,
  workload: clientsOf(sentinels),
  plan: [kill(at(15_000), 'n1'), start(at(35_000), 'n1')],
  durationMs: 50_000,
  settlingMs: 30_000,
  expects: { verdicts: sentinelsHold, failovers: { min: 1, max: 1 } },
};

/** The first primary and its replica are upgraded already. */
const cluster = withVersions(threeAndThree(), { n1: 'redis-8.2', n5: 'redis-8.2' });

export const slotsToOlderNode: Scenario = {
  name: 'upgrade/slots-to-an-older-node',
  teaches:
    "Slots migrate from older nodes to newer ones, but not back: an older node rejects a newer node's keys, and the slot is left open mid-migration.",
  topology: cluster,
  workload: slotClients(cluster),
  plan: [
    moveSlots(at(15_000), 'n2', 'n1', '6000-6010'),
    { ...moveSlots(at(22_000), 'n1', 'n2', '1580-1590', { perMigrate: 1, pauseMs: 5 }), mayMiss: true },
  ],
  durationMs: 35_000,
  settlingMs: 20_000,
  expects: { verdicts: slotsReassigned, lost: { max: 0 } },
};
