/**
 * CLUSTER FAILOVER in a healthy cluster: the primary pauses writes, and the replica catches up and is elected by the
 * other primaries. The paused writes are redirected, and no acknowledged write is lost.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { clusterHolds } from '../../authoring/expectations.ts';
import { at, command } from '../../authoring/plan.ts';
import { clusterClients, threeAndThree } from './deployment.ts';

const topology = threeAndThree();

export const clusterManualFailover: Scenario = {
  name: 'cluster/manual-failover',
  teaches:
    'CLUSTER FAILOVER loses no writes and takes under a second: the primary pauses writes until the replica has caught up.',
  topology,
  workload: clusterClients(topology),
  plan: [command(at(20_000), 'n5', 'CLUSTER', 'FAILOVER')],
  durationMs: 35_000,
  settlingMs: 20_000,
  // Measured over 20 seeds: no writes lost, and no outage that an availability probe detects.
  expects: { verdicts: clusterHolds, lost: { max: 0 }, downtimeMs: { max: 1000 } },
};
