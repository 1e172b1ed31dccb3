/**
 * Splits a deployment into independent Redis services. A primary, its replicas and their sentinels are one service, and
 * so is a cluster. A file may have several unconnected services, such as a cache and a queue.
 */
import { type ProcessSpec, type Topology, directiveOf } from '../topology/topology.ts';
import { withoutUnusedProxies } from '../topology/proxies.ts';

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

/**
 * Returns one topology per independent Redis service (a primary with its replicas and sentinels), in the order of the
 * primaries. A deployment with only one service is returned unchanged.
 */
export const servicesOf = (topology: Topology): readonly Topology[] => {
  const { cluster, processes } = topology;
  const primaries = processes.filter(
    (process) => process.kind === 'redis' && directiveOf(process, 'replicaof') === null,
  );
  if (cluster !== undefined || primaries.length < 2) return [topology];
  return primaries.map((primary) => {
    const own = processes.flatMap((process): readonly ProcessSpec[] => {
      if (process.kind === 'redis') return rootOf(topology, process) === primary ? [process] : [];
      const watching = watchingOnly(topology, process, primary);
      return watching === null ? [] : [watching];
    });
    return withoutUnusedProxies({ ...topology, processes: own });
  });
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
