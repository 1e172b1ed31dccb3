/**
 * Splits a deployment into groups of servers that are independent of each other, such as a cache and a queue. A primary,
 * its replicas and their sentinels are one group, and so is a cluster.
 */
import type { Pod } from './platform.ts';
import { withoutUnusedProxies } from './proxies.ts';
import { sentinelServices } from './sentinelService.ts';
import { type Locator, proxyAt } from './serviceLocator.ts';
import { type ProcessSpec, type Topology, directiveOf, isClusterNode } from './topology.ts';

/** Returns the data node with this host (name or address) and port, or null if there is none. */
export const dataNodeAt = (
  { machines, processes }: Topology,
  host: string | undefined,
  port: string | undefined,
): ProcessSpec | null =>
  processes.find(
    ({ kind, name, aliases, machine, port: own }) =>
      kind === 'redis' &&
      own === Number(port) &&
      host !== undefined &&
      (host === name ||
        aliases.includes(host) ||
        machines.some((candidate) => candidate.name === machine && candidate.address === host)),
  ) ?? null;

/** Servers that hold the same data, or the shards of one cluster. */
export interface ServerGroup {
  /** The name of its first primary. */
  readonly name: string;
  /** The deployment without the other groups. */
  readonly topology: Topology;
}

/** A deployment's groups. The first is its main group: the one with the most processes, or the earliest of those. */
export type ServerGroups = readonly [ServerGroup, ...ServerGroup[]];

export const serverGroupsOf = (topology: Topology): ServerGroups => {
  const nodes = topology.processes.filter(({ kind }) => kind === 'redis');
  const heads = new Map(nodes.map((node) => [node, headOf(topology, node)]));
  const primaries = nodes.filter((node) => heads.get(node) === node && directiveOf(node, 'replicaof') === null);
  if (primaries.length < 2) return [{ name: primaries[0]?.name ?? topology.name, topology }];
  const groups = primaries.map((primary): ServerGroup => {
    const processes = topology.processes.flatMap((process) =>
      process.kind === 'redis'
        ? heads.get(process) === primary
          ? process
          : []
        : (watchingOnly(topology, process, primary) ?? []),
    );
    const { cluster: _cluster, ...unclustered } = topology;
    const rest = isClusterNode(primary) ? topology : unclustered;
    return { name: primary.name, topology: withoutUnusedProxies({ ...rest, processes }) };
  });
  const main = groups.reduce((most, group) =>
    group.topology.processes.length > most.topology.processes.length ? group : most,
  );
  return [main, ...groups.filter((group) => group !== main)];
};

/** Returns the deployment without all but its main group, which `REDIS_URL` and roles such as `primary` refer to. */
export const mainGroupOf = (topology: Topology): Topology => serverGroupsOf(topology)[0].topology;

/** Whether a client with these settings connects to the group. */
export const isClientOf = (
  { topology }: ServerGroup,
  { server, sentinel, sentinelOnce, cluster }: Locator,
): boolean => {
  if (cluster !== undefined) return topology.cluster !== undefined;
  if (server === undefined)
    return sentinelServices(topology).some(({ name }) => name === (sentinel ?? sentinelOnce).name);
  const [host, port] = server.split(':');
  return dataNodeAt(topology, host, port) !== null || proxyAt(topology, server) !== undefined;
};

/**
 * Returns the groups that a run judges separately: those with an availability probe. If there are not several, all servers
 * are one group. A scenario can thus move its clients to another primary, and what stays behind counts as lost.
 */
export const probedGroupsOf = (topology: Topology, probes: readonly Locator[]): ServerGroups => {
  const all = serverGroupsOf(topology);
  const [first, ...others] = all.filter((group) => all.length > 1 && probes.some((probe) => isClientOf(group, probe)));
  return first === undefined || others.length === 0 ? [{ name: all[0].name, topology }] : [first, ...others];
};

/** Returns the first node of a node's group. A spare pod belongs to the pods that it can replace. */
const headOf = (topology: Topology, node: ProcessSpec): ProcessSpec => {
  const { cluster, machines, processes } = topology;
  if (cluster !== undefined && isClusterNode(node)) return processes.find(isClusterNode) ?? node;
  const podOf = ({ machine }: ProcessSpec): Pod | undefined => machines.find(({ name }) => name === machine)?.pod;
  const root = rootOf(topology, node);
  const pod = podOf(root);
  const original =
    pod?.isSpare === true && processes.find((one) => one.kind === 'redis' && podOf(one)?.set === pod.set);
  return original ? rootOf(topology, original) : root;
};

/** The primary at the end of a chain of replicas. */
const rootOf = (topology: Topology, process: ProcessSpec): ProcessSpec => {
  let current = process;
  for (const _ of topology.processes) {
    const [host, port] = directiveOf(current, 'replicaof') ?? [];
    const next = dataNodeAt(topology, host, port);
    if (next === null) break;
    current = next;
  }
  return current;
};

/** Returns the sentinel with only its configuration for `primary`, or null if it does not monitor that primary. */
const watchingOnly = (topology: Topology, sentinel: ProcessSpec, primary: ProcessSpec): ProcessSpec | null => {
  const watched = sentinel.directives.filter(([word, option]) => word === 'sentinel' && option === 'monitor');
  const isOwn = ([, , , host, port]: readonly string[]): boolean => {
    const node = dataNodeAt(topology, host, port);
    return node !== null && rootOf(topology, node) === primary;
  };
  if (!watched.some(isOwn)) return null;
  // In per-primary `sentinel` lines, the primary's name is the third token.
  const others = watched.filter((words) => !isOwn(words)).map(([, , name]) => name);
  return {
    ...sentinel,
    directives: sentinel.directives.filter(
      ([word, , name]) => word !== 'sentinel' || name === undefined || !others.includes(name),
    ),
  };
};
