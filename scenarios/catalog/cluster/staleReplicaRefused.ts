/**
 * A replica is partitioned from its primary for longer than `cluster-replica-validity-factor` node timeouts plus one
 * replication ping period. When the primary dies, the replica's data is too old for it to start an election, although
 * it would get every vote. The slots are unavailable until the primary returns.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { clusterUnelected } from '../../authoring/expectations.ts';
import { at, kill, partition, start } from '../../authoring/plan.ts';
import { clusterClients, threeAndThree } from './deployment.ts';

/** With this node timeout, a replica cannot be elected after 32 s without its primary: 10 s plus 11 node timeouts. */
const NODE_TIMEOUT_MS = 2000;
const CUT_AT_MS = 15_000;
const CUT_MS = 60_000;
const KILLED_MS = 52_000;
const BACK_MS = 70_000;

const topology = threeAndThree({ nodeTimeoutMs: NODE_TIMEOUT_MS, directives: [['appendonly', 'yes']] });

export const clusterStaleReplicaRefused: Scenario = {
  name: 'cluster/stale-replica-refused',
  teaches:
    'A replica that has been disconnected from its primary for ten node timeouts is not elected: downtime instead of a large data loss.',
  topology,
  workload: clusterClients(topology),
  plan: [partition(at(CUT_AT_MS), [['n1'], ['n5']], CUT_MS), kill(at(KILLED_MS), 'n1'), start(at(BACK_MS), 'n1')],
  durationMs: 85_000,
  settlingMs: 30_000,
  // Measured over 20 seeds: no writes lost. Unavailable for 20.1 s: 18 s down, and the 2 s a restarted primary waits.
  expects: { verdicts: clusterUnelected, lost: { max: 0 }, downtimeMs: { min: 19_000, max: 22_000 } },
};
