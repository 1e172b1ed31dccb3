/**
 * SENTINEL FAILOVER is an election without voters, not the FAILOVER of the data nodes: nobody pauses writes and nobody
 * waits for the replica to catch up. The old primary is not told that it was replaced until the sentinels have seen it
 * call itself a primary for more than eight seconds; clients that do not listen to the sentinels' news write to it all
 * that time. Those that listen lose less, and still seconds: the leader tells of the switch when all replicas follow,
 * and that takes a full synchronisation here, since they have heard more of the old primary than the promoted one had.
 */
import type { Scenario } from '../../../sim/scenario.ts';
import { failoverForced, sentinelsHold } from '../../authoring/expectations.ts';
import { at, command } from '../../authoring/plan.ts';
import { withVersions } from '../../authoring/topologies.ts';
import { COMPOSE, clientsOf, composeClients, watched } from './deployment.ts';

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
    // Measured: 330 to 337, thirty a second for 11 s: the INFO that shows the wrong role for the first time comes at
    // once, the
    // one that shows it for more than 8 s comes 10 s later. A real Redis 7.0 took 11.3 s. The margin is two seconds
    // either way.
    lost: { min: 270, max: 400 },
    // Somebody takes writes all the time: that is the trouble.
    unavailableMs: { max: 1000 },
    downtimeMs: { min: 8000 },
  },
};

const ofValkey = withVersions(watched({ replicas: 2, sentinels: 3, quorum: 2, placement: 'apart' }), 'valkey-9');

export const coordinatedFailover: Scenario = {
  name: 'sentinel/coordinated-failover',
  teaches:
    'SENTINEL FAILOVER … COORDINATED in Valkey 9: the primary hands its role to a replica that has caught up, and no write is lost.',
  topology: ofValkey,
  workload: clientsOf(ofValkey),
  plan: [command(at(20_000), 'a sentinel', 'SENTINEL', 'FAILOVER', 'mymain', 'COORDINATED')],
  durationMs: 50_000,
  settlingMs: 40_000,
  expects: { verdicts: sentinelsHold, failovers: { min: 1, max: 1 }, lost: { max: 0 }, unavailableMs: { max: 3000 } },
};
