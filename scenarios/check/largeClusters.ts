/** Adjusts the setup and workload of a large cluster, so that `check` sees the same effects as in a small cluster. */
import { finalReadSlots } from '../../sim/world/client/work/keys.ts';
import type { ClientSpec, WorkloadSpec } from '../../sim/model/scenario.ts';
import { clusterRolesOf } from '../../sim/model/topology/clusterSetup.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';

/** The largest cluster for which the default clients and the default creation procedure are sufficient. */
const SMALL = { nodes: 6, shards: 3 } as const;
/** The most keys per shard to try when spreading a client's writes, in case a shard has very few slots. */
const KEYS_PER_SHARD_MAX = 16;

/**
 * Makes all nodes of a large cluster meet directly. With gossip alone, replicas would not be in sync before the fault.
 */
export const withFastClusterFormation = (topology: Topology): Topology =>
  topology.cluster === undefined || topology.cluster.create.length <= SMALL.nodes
    ? topology
    : { ...topology, cluster: { ...topology.cluster, meetsAll: true } };

/**
 * Makes each client write to every shard as often as in a small cluster, since a shard without writes shows no loss.
 */
export const onEveryShard = (topology: Topology, workload: WorkloadSpec): WorkloadSpec => {
  const shards = clusterRolesOf(topology).flatMap((part) =>
    part.kind === 'primary' && part.slots.length > 0 ? [part.slots] : [],
  );
  if (shards.length <= SMALL.shards) return workload;
  const reachesAll = (client: ClientSpec): boolean => {
    const slots = finalReadSlots([client]);
    return shards.every((ranges) => ranges.some(({ first, last }) => slots.some((at) => first <= at && at <= last)));
  };
  const widened = (client: ClientSpec): ClientSpec => {
    let keys = shards.length;
    while (keys < KEYS_PER_SHARD_MAX * shards.length && !reachesAll({ ...client, keys })) keys += shards.length;
    const operationsPerSecond = Math.ceil((client.operationsPerSecond * shards.length) / SMALL.shards);
    return { ...client, keys, operationsPerSecond };
  };
  return { ...workload, clients: workload.clients.map(widened) };
};
