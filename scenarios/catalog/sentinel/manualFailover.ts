/**
 * SENTINEL FAILOVER forces a failover without an election. Unlike a data node's FAILOVER, it neither pauses writes nor
 * waits for the replica to catch up. The sentinels demote the old primary only after it has reported the primary role
 * for more than 8 s, and clients that do not subscribe to their announcements write to it until then. Subscribed
 * clients lose less, but still seconds: the leader announces the switch once all replicas are reconfigured. That takes
 * a full sync here, because they are ahead of the promoted replica.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { failoverForced, sentinelsHold } from '../../authoring/expectations.ts';
import { at, command } from '../../authoring/plan.ts';
import { withVersions } from '../../authoring/topologies.ts';
import { COMPOSE, clientsOf, composeClients, sentinelDeployment } from './deployment.ts';

export const manualFailoverUnderLoad: Scenario = {
  name: 'sentinel/manual-failover-under-load',
  teaches:
    'SENTINEL FAILOVER loses writes even in a healthy deployment: the old primary accepts them until it is demoted.',
  topology: COMPOSE,
  workload: composeClients(),
  plan: [command(at(20_000), 'a sentinel', 'SENTINEL', 'FAILOVER', 'mymain')],
  durationMs: 50_000,
  settlingMs: 40_000,
  expects: {
    verdicts: failoverForced,
    failovers: { min: 1, max: 1 },
    // Measured: 330 to 337 writes lost, 30 a second for the 11 s until the old primary is demoted (11.3 s on real Redis
    // 7.0). Sentinels demote it at their second INFO, 10 s after the first. The bounds allow 2 s either way.
    lost: { min: 270, max: 400 },
    // Clients see no outage, because the old primary keeps accepting the writes that are later lost.
    downtimeMs: { min: 8000, max: 15_000 },
  },
};

const ofValkey = withVersions(
  sentinelDeployment({ replicas: 2, sentinels: 3, quorum: 2, placement: 'apart' }),
  'valkey-9',
);

export const coordinatedFailover: Scenario = {
  name: 'sentinel/coordinated-failover',
  teaches:
    'SENTINEL FAILOVER … COORDINATED in Valkey 9: the primary hands its role to a replica that has caught up, and no write is lost.',
  topology: ofValkey,
  workload: clientsOf(ofValkey),
  plan: [command(at(20_000), 'a sentinel', 'SENTINEL', 'FAILOVER', 'mymain', 'COORDINATED')],
  durationMs: 50_000,
  settlingMs: 40_000,
  expects: { verdicts: sentinelsHold, failovers: { min: 1, max: 1 }, lost: { max: 0 }, downtimeMs: { max: 3000 } },
};
