/**
 * A primary loses both its replicas, while the other primaries have two each. One of their replicas migrates to the
 * orphaned primary automatically, and is elected when that primary dies 30 s later. With
 * `cluster-allow-replica-migration no`, its slots would stay unavailable.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { clusterHolds } from '../../authoring/expectations.ts';
import { at, kill } from '../../authoring/plan.ts';
import { clusterClients, threeAndThree } from './deployment.ts';

const ORPHANED_MS = 20_000;
const KILLED_MS = 50_000;

/** `n7` and `n8` are the replicas of `n2`. */
const topology = threeAndThree({ replicasEach: 2 });

export const replicaMigration: Scenario = {
  name: 'cluster/replica-migration',
  teaches:
    'A primary that loses its replicas gets one from a primary that has two, so the cluster survives when it later dies.',
  topology,
  workload: clusterClients(topology),
  plan: [kill(at(ORPHANED_MS), 'n7'), kill(at(ORPHANED_MS), 'n8'), kill(at(KILLED_MS), 'n2')],
  durationMs: 75_000,
  settlingMs: 20_000,
  // Measured over 20 seeds: no writes lost, and unavailable for at most 9.9 s, the time of one election.
  expects: { verdicts: clusterHolds, lost: { max: 10 }, downtimeMs: { min: 5500, max: 12_000 } },
};
