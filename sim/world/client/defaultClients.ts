/**
 * Builds default clients for any deployment. They use its sentinels, its cluster nodes or its primary's address. There
 * are three or four writers, spread over the zones, and in each zone one availability probe per slot range.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import type { ClientSpec, ProbeSpec, WorkloadKind, WorkloadSpec } from '../../model/scenario.ts';
import { type Locator, serviceLocator } from '../../model/topology/serviceLocator.ts';
import { clusterEndpoints, shardHashTags } from '../../model/topology/clusterSetup.ts';
import { serverGroupsOf } from '../../model/topology/serverGroups.ts';
import { type Topology, passwordOf } from '../../model/topology/topology.ts';

/** The default settings of a client. */
export const CLIENT_DEFAULTS = { kind: 'setAdd', zone: 'zone-a', operationsPerSecond: 10, timeoutMs: 1000 } as const;

/**
 * Returns the default workload, with clients in `zones`, which must not be empty. Throws `ScenarioError` if it is
 * unclear how clients should reach the deployment.
 */
export const clientsFor = (topology: Topology, zones: readonly string[]): WorkloadSpec => {
  if (topology.cluster !== undefined) return clusterClients(topology, zones);
  const locator = locatorOf(topology);
  return {
    clients: (['setAdd', 'setAdd', 'register'] as const).map((kind, index) => clientIn(zones, index, kind, locator)),
    probes: zones.map((zone, index) => ({ name: `P${index + 1}`, zone, ...locator })),
  };
};

/** Returns the default availability probes. If there are several groups of servers, their names end with the group's. */
export const probesFor = (topology: Topology, zones: readonly string[]): readonly ProbeSpec[] => {
  const groups = serverGroupsOf(topology);
  return groups.flatMap((group) =>
    clientsFor(group.topology, zones).probes.map((probe) =>
      groups.length === 1 ? probe : { ...probe, name: `${probe.name}-${group.name}` },
    ),
  );
};

const clientIn = (
  zones: readonly string[],
  index: number,
  kind: WorkloadKind,
  more: Locator & Pick<ClientSpec, 'keys'>,
): ClientSpec => ({
  ...CLIENT_DEFAULTS,
  name: `C${index + 1}`,
  kind,
  zone: zones[index % zones.length] ?? CLIENT_DEFAULTS.zone,
  ...more,
});

/** Returns how clients locate the deployment's server. Throws `ScenarioError` if that cannot be determined. */
export const locatorOf = (topology: Topology): Locator => {
  const way = serviceLocator(topology);
  if (way instanceof ScenarioError) throw way;
  return way;
};

/** The zones of a deployment's machines, in their order. */
export const zonesOf = ({ machines }: Topology): readonly string[] => [...new Set(machines.map(({ zone }) => zone))];

/** Returns the locator for cluster clients: all of the topology's cluster nodes, and their password. */
export const clusterLocator = (topology: Topology): Locator => {
  const cluster = { nodes: clusterEndpoints(topology) };
  const password = topology.processes.map(passwordOf).find((known) => known !== null);
  return password === undefined || password === null ? { cluster } : { cluster, password };
};

/** The number of keys that a default cluster client uses. It needs many, so that its writes reach every shard. */
const KEYS = 12;

/**
 * Returns the default cluster workload: clients `C1` to `C4` spread over the zones, and in each zone one probe per slot
 * range (`P1-zone`, `P2-zone`, …).
 */
export const clusterClients = (topology: Topology, zones: readonly string[] = [CLIENT_DEFAULTS.zone]): WorkloadSpec => {
  const locator = clusterLocator(topology);
  return {
    clients: (['setAdd', 'setAdd', 'register', 'register'] as const).map((kind, index) =>
      clientIn(zones, index, kind, { ...locator, keys: KEYS }),
    ),
    probes: zones.flatMap((zone) =>
      shardHashTags(topology).map((key, range): ProbeSpec => ({
        name: `P${range + 1}-${zone}`,
        zone,
        key: `probe:${key}:${zone}`,
        ...locator,
      })),
    ),
  };
};
