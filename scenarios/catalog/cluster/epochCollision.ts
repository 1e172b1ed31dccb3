/**
 * Two replicas that cannot reach each other get CLUSTER FAILOVER TAKEOVER simultaneously. A takeover needs no votes, so
 * both take the same config epoch. Once they are in contact, the node with the smaller ID moves to the next epoch,
 * which makes all epochs unique again. Writes that the old primaries acknowledge before they learn of the takeover are
 * lost: unlike a manual failover, a takeover does not wait for them.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { slotsReassigned } from '../../authoring/expectations.ts';
import { at, command, partition } from '../../authoring/plan.ts';
import { clusterClients, threeAndThree } from './deployment.ts';

const CUT_AT_MS = 19_950;
const CUT_MS = 100;
/**
 * The time at which the replicas `n4` and `n5` take over from `n3` and `n1`. `n6` would not collide: it already has the
 * greatest epoch, so it would not take a new one.
 */
const TAKEOVER_MS = 20_000;

const topology = threeAndThree();

export const epochCollision: Scenario = {
  name: 'cluster/epoch-collision',
  teaches:
    'Two simultaneous takeovers claim the same epoch: the node with the smaller ID moves to a new epoch, and both keep their slots.',
  topology,
  workload: clusterClients(topology),
  plan: [
    partition(at(CUT_AT_MS), [['n4'], ['n5']], CUT_MS),
    ...['n4', 'n5'].map((name) => command(at(TAKEOVER_MS), name, 'CLUSTER', 'FAILOVER', 'TAKEOVER')),
  ],
  durationMs: 40_000,
  settlingMs: 20_000,
  // Measured over 20 seeds: at most one write lost, and no outage that an availability probe detects.
  expects: { verdicts: slotsReassigned, lost: { max: 6 }, downtimeMs: { max: 1000 } },
};
