/** The proxies of a topology: where they lead, and how clients reach them. */
import { type Section, backendsOf, noticesWithinMs } from '../proxy/proxyConfig.ts';
import { readProxyConfig } from '../proxy/readConfig.ts';
import type { MachineSpec, ProcessSpec, Topology } from './topology.ts';
import { addressAt, isLoopback } from './addresses.ts';

type Deployed = Pick<Topology, 'processes' | 'proxies'>;

/** The servers, and then the proxies. */
export const allProcesses = ({ processes, proxies = [] }: Deployed): readonly ProcessSpec[] => [
  ...processes,
  ...proxies,
];

/** The servers at this port of the machines that have this name or address. */
export const serversAt = (
  { machines, processes }: Pick<Topology, 'machines' | 'processes'>,
  { host, port }: { readonly host: string; readonly port: number },
): readonly ProcessSpec[] => {
  const meant = new Set([
    ...machines.filter(({ address }) => address === host).map(({ name }) => name),
    ...processes.filter(({ name, aliases }) => name === host || aliases.includes(host)).map(({ machine }) => machine),
  ]);
  return processes.filter((one) => one.port === port && meant.has(one.machine));
};

/** The backends behind the proxy's port for writes. */
export const writeBackendsOf = ({ directives, port }: ProcessSpec): readonly Section[] => {
  const config = readProxyConfig(directives);
  return config.frontends.filter(({ ports }) => ports.includes(port)).flatMap((one) => backendsOf(config, one));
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
        ? topology.processes.filter((one) => one.machine === proxy.machine && one.port === port)
        : serversAt(topology, { host, port }),
    );

/** Whether any backend of a proxy lists the server. */
export const isProxied = (topology: Topology, server: ProcessSpec): boolean =>
  (topology.proxies ?? []).some(({ directives }) =>
    readProxyConfig(directives).backends.some(({ servers }) =>
      servers.some((one) => serversAt(topology, one).includes(server)),
    ),
  );

/** The ports on which the proxy listens. */
export const portsOf = ({ directives }: ProcessSpec): readonly number[] =>
  readProxyConfig(directives).frontends.flatMap(({ ports }) => ports);

/**
 * The `host:port` that clients use: a name that all proxies share, or else the first proxy. Null: there is no proxy.
 */
export const proxyPlace = ({ proxies = [] }: Deployed): string | null => {
  const [first] = proxies;
  return first === undefined ? null : `${sharedName(proxies) ?? first.name}:${first.port}`;
};

/** The longest time that a proxy takes to notice that a server has changed; 0 without proxies. */
export const proxiesNoticeWithinMs = ({ proxies = [] }: Deployed): number =>
  Math.max(0, ...proxies.map(({ directives }) => noticesWithinMs(readProxyConfig(directives))));

/** The first alias that all these proxies have. */
export const sharedName = (proxies: readonly ProcessSpec[]): string | undefined =>
  proxies[0]?.aliases.find((alias) => proxies.every(({ aliases }) => aliases.includes(alias)));

/** The topology with only the proxies that lead to its servers, and only the machines on which something runs. */
export const withOwnProxies = (topology: Topology): Topology => {
  const { proxies: all = [], ...rest } = topology;
  const proxies = all.filter((proxy) => serversBehind(topology, proxy).length > 0);
  const used = new Set([...topology.processes, ...proxies].map(({ machine }) => machine));
  return {
    ...rest,
    machines: topology.machines.filter(({ name }) => used.has(name)),
    ...(proxies.length === 0 ? {} : { proxies }),
  };
};

/** An address for a proxy's machine: the one that it asks for if that is free, or else the first free one. */
export const freeAddress = (machines: readonly MachineSpec[], wanted: string = addressAt(0)): string => {
  const taken = new Set(machines.map(({ address }) => address));
  let address = wanted;
  for (let index = 0; taken.has(address); index++) address = addressAt(index);
  return address;
};

/** The proxies without the places where they were defined, for digests. */
export const proxiesWithoutOrigins = ({ proxies }: Deployed): { readonly proxies?: readonly object[] } =>
  proxies === undefined ? {} : { proxies: proxies.map(({ origin: _origin, ...proxy }) => proxy) };
