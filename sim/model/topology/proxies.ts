/** Queries about a topology's proxies: which servers they forward to, and how clients reach them. */
import { type Section, backendsOf, noticesWithinMs } from '../proxy/proxyConfig.ts';
import { readProxyConfig } from '../proxy/readConfig.ts';
import type { MachineSpec, ProcessSpec, Topology } from './topology.ts';
import { addressAt, isLoopback } from './addresses.ts';

type ProcessLists = Pick<Topology, 'processes' | 'proxies'>;

/** Returns the topology's servers, followed by its proxies. */
export const allProcesses = ({ processes, proxies = [] }: ProcessLists): readonly ProcessSpec[] => [
  ...processes,
  ...proxies,
];

/** Returns the servers that listen on `host:port`. The host may be a name or an address. */
export const serversAt = (
  { machines, processes }: Pick<Topology, 'machines' | 'processes'>,
  { host, port }: { readonly host: string; readonly port: number },
): readonly ProcessSpec[] => {
  const matchingMachines = new Set([
    ...machines.filter(({ address }) => address === host).map(({ name }) => name),
    ...processes.filter(({ name, aliases }) => name === host || aliases.includes(host)).map(({ machine }) => machine),
  ]);
  return processes.filter((process) => process.port === port && matchingMachines.has(process.machine));
};

/** Returns the HAProxy backends that can receive connections made to the proxy's write port (`port`). */
export const writeBackendsOf = ({ directives, port }: ProcessSpec): readonly Section[] => {
  const config = readProxyConfig(directives);
  return config.frontends
    .filter(({ ports }) => ports.includes(port))
    .flatMap((frontend) => backendsOf(config, frontend));
};

/** The servers to which the proxy may send writes, in the order of its configuration. */
export const serversBehind = (
  topology: Pick<Topology, 'machines' | 'processes'>,
  proxy: ProcessSpec,
): readonly ProcessSpec[] =>
  writeBackendsOf(proxy)
    .flatMap(({ servers }) => servers)
    .flatMap(({ host, port }) =>
      isLoopback(host)
        ? topology.processes.filter((process) => process.machine === proxy.machine && process.port === port)
        : serversAt(topology, { host, port }),
    );

/** Whether any backend of a proxy lists the server. */
export const isProxied = (topology: Topology, server: ProcessSpec): boolean =>
  (topology.proxies ?? []).some(({ directives }) =>
    readProxyConfig(directives).backends.some(({ servers }) =>
      servers.some((config) => serversAt(topology, config).includes(server)),
    ),
  );

/** The ports on which the proxy listens. */
export const portsOf = ({ directives }: ProcessSpec): readonly number[] =>
  readProxyConfig(directives).frontends.flatMap(({ ports }) => ports);

/**
 * Returns the `host:port` at which clients reach the proxies, or null if there are none. The host is an alias that all
 * proxies share, or else the first proxy's name.
 */
export const proxyEndpoint = ({ proxies = [] }: ProcessLists): string | null => {
  const [first] = proxies;
  return first === undefined ? null : `${sharedName(proxies) ?? first.name}:${first.port}`;
};

/** Returns the longest time that any proxy's health checks take to notice a change in a server; 0 without proxies. */
export const proxiesNoticeWithinMs = ({ proxies = [] }: ProcessLists): number =>
  Math.max(0, ...proxies.map(({ directives }) => noticesWithinMs(readProxyConfig(directives))));

/** Returns the first alias that all the given proxies share. */
export const sharedName = (proxies: readonly ProcessSpec[]): string | undefined =>
  proxies[0]?.aliases.find((alias) => proxies.every(({ aliases }) => aliases.includes(alias)));

/** Removes the proxies that forward to none of the topology's servers, and the machines on which nothing runs. */
export const withoutUnusedProxies = (topology: Topology): Topology => {
  const { proxies: all = [], ...rest } = topology;
  const proxies = all.filter((proxy) => serversBehind(topology, proxy).length > 0);
  const used = new Set([...topology.processes, ...proxies].map(({ machine }) => machine));
  return {
    ...rest,
    machines: topology.machines.filter(({ name }) => used.has(name)),
    ...(proxies.length === 0 ? {} : { proxies }),
  };
};

/** Returns an address for a proxy's machine: `wanted` if it is free, or else the first free address. */
export const freeAddress = (machines: readonly MachineSpec[], wanted: string = addressAt(0)): string => {
  const taken = new Set(machines.map(({ address }) => address));
  let address = wanted;
  for (let index = 0; taken.has(address); index++) address = addressAt(index);
  return address;
};

/**
 * Returns the proxies without `origin` (the file and key that define each), so that moving a definition does not change
 * the topology's hash.
 */
export const proxiesWithoutOrigins = ({ proxies }: ProcessLists): { readonly proxies?: readonly object[] } =>
  proxies === undefined ? {} : { proxies: proxies.map(({ origin: _origin, ...proxy }) => proxy) };
