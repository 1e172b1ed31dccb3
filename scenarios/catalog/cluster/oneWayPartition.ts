/**
 * Traffic from one primary to another is dropped; the opposite direction and all other links work. Neither gets
 * replies, so each marks the other PFAIL and gossips that. FAIL needs a majority of the primaries, and no other node
 * agrees, so there is no failover and all slots stay available.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { clusterUnelected } from '../../authoring/expectations.ts';
import { at, partitionOneWay } from '../../authoring/plan.ts';
import { clusterClients, threeAndThree } from './deployment.ts';

const CUT_AT_MS = 20_000;
const CUT_MS = 30_000;

const topology = threeAndThree();

export const oneWayPartition: Scenario = {
  name: 'cluster/one-way-partition',
  teaches:
    'Two primaries that cannot reach each other cause no failover: gossip spreads the suspicion, but a majority must agree.',
  topology,
  workload: clusterClients(topology),
  plan: [partitionOneWay(at(CUT_AT_MS), ['n1'], ['n2'], CUT_MS)],
  durationMs: 60_000,
  settlingMs: 20_000,
  // Measured over 20 seeds: no writes lost, and no outage.
  expects: { verdicts: clusterUnelected, lost: { max: 0 }, downtimeMs: { max: 1000 } },
};
