/**
 * The deployment that the Cluster scenarios share: three primaries with a replica each, on separate machines, joined as
 * by redis-cli. Four clients write to keys in every slot range, and each range has an availability probe.
 */
import { clusterClients } from '../../../sim/world/client/defaultClients.ts';
import type { Expectations, WorkloadSpec } from '../../../sim/model/scenario.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { type ClusterPlan, clusterTopology } from '../../authoring/topologies.ts';

export { clusterClients, clusterLocator } from '../../../sim/world/client/defaultClients.ts';

/** The `cluster-node-timeout` of the scenarios. Many clusters use 5 s; Redis's default is 15 s. */
export const NODE_TIMEOUT_MS = 5000;

/** Starts full syncs without the default 5 s wait for more replicas, which is irrelevant to these scenarios. */
const NO_SYNC_DELAY: readonly (readonly string[])[] = [['repl-diskless-sync-delay', '0']];

/** Builds a cluster with the primaries `n1`, `n2` and `n3`, whose replicas are `n5`, `n6` and `n4` respectively. */
export const threeAndThree = (plan: Partial<ClusterPlan> = {}): Topology =>
  clusterTopology({
    primaries: 3,
    replicasEach: 1,
    nodeTimeoutMs: NODE_TIMEOUT_MS,
    ...plan,
    directives: [...NO_SYNC_DELAY, ...(plan.directives ?? [])],
  });

/** A hash tag that maps to `MOVED_SLOT`, a slot of the first primary. */
export const MOVED_TAG = '3';
export const MOVED_SLOT = 1584;
/** The number of keys that each of the clients C3 and C4 writes in `MOVED_SLOT`. */
const KEYS_OF_SLOT = 8;

/** As `clusterClients`, but `C3` and `C4` have all their keys in one slot of the first primary. */
export const slotClients = (topology: Topology): WorkloadSpec => {
  const { clients, probes } = clusterClients(topology);
  return {
    probes,
    clients: clients.map((spec, index) => (index < 2 ? spec : { ...spec, keys: KEYS_OF_SLOT, hashTag: MOVED_TAG })),
  };
};

/** The expected verdicts for a scenario that migrates slots. */
export const movesHold: Expectations['verdicts'] = { 'no-key-lost-or-doubled': 'holds', 'redirects-bounded': 'holds' };
