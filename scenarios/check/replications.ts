/** Which data node replicates from which primary when a deployment starts. */
import { clusterRolesOf } from '../../sim/model/topology/clusterSetup.ts';
import { dataNodeAt } from '../../sim/model/topology/serverGroups.ts';
import { type ProcessSpec, type Topology, directiveOf } from '../../sim/model/topology/topology.ts';

export interface Replication {
  readonly primary: ProcessSpec;
  readonly replica: ProcessSpec;
}

/** Returns the initial primary and replica pairs. Chained replicas are omitted. */
export const replicationsOf = (topology: Topology): readonly Replication[] => {
  const { cluster, processes } = topology;
  if (cluster !== undefined) {
    const nodeAt = (index: number): ProcessSpec =>
      processes.find(({ name }) => name === cluster.create[index]) as ProcessSpec;
    return clusterRolesOf(topology).flatMap((part, index) =>
      part.kind === 'replica' ? [{ primary: nodeAt(part.primary), replica: nodeAt(index) }] : [],
    );
  }
  const nodes = processes.filter(({ kind }) => kind === 'redis');
  const primaries = nodes.filter((node) => directiveOf(node, 'replicaof') === null);
  return nodes
    .filter((node) => !primaries.includes(node))
    .flatMap((replica) => {
      const [host, port] = directiveOf(replica, 'replicaof') ?? [];
      const primary = dataNodeAt(topology, host, port) ?? (primaries.length === 1 ? primaries[0] : undefined);
      return primary !== undefined && primaries.includes(primary) ? [{ primary, replica }] : [];
    });
};
