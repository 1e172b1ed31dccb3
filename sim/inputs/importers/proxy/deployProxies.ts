/** Adds the HAProxy instances that an importer has found to a deployment. */
import { type Sentence, said } from '../../../../engine/core/said.ts';
import type { ServerConfig } from '../../../model/proxy/proxyConfig.ts';
import { readProxyConfig } from '../../../model/proxy/readConfig.ts';
import { isLoopback } from '../../../model/topology/addresses.ts';
import { freeAddress, portsOf, serversAt, sharedName } from '../../../model/topology/proxies.ts';
import {
  type MachineSpec,
  type ProcessSpec,
  TOPOLOGY_MACHINES_MAX,
  type Topology,
  isClusterNode,
} from '../../../model/topology/topology.ts';
import { omitted } from '../omitted.ts';
import { type SourceLocation, formatLocation, locatedError } from '../sourceLocation.ts';
import { type ProxyLine, type ProxyReading, type ResolvedServer, readProxy } from './proxyFile.ts';
import type { HealthQuestion } from '../../../model/topology/platform.ts';
import { routine } from '../warnings.ts';

export type Deployed = Pick<Topology, 'machines' | 'processes' | 'proxies'>;

/** One HAProxy process. If the deployment already has a machine with the name in `machine`, the process runs there. */
export interface ProxyInstance extends Omit<
  ProcessSpec,
  'kind' | 'machine' | 'port' | 'directives' | 'persistentData'
> {
  readonly machine: Omit<MachineSpec, 'address'> & { readonly address?: string };
}

/** HAProxy instances that share one configuration. */
export interface ProxyGroup extends Pick<ProxyReading, 'tag' | 'probedPorts'> {
  readonly at: SourceLocation & { readonly file: string };
  readonly lines: readonly ProxyLine[];
  readonly instances: readonly ProxyInstance[];
  /**
   * Overrides how the address in an HAProxy `server` line is resolved. `found` holds the servers that match it
   * directly.
   */
  readonly locate?: (server: ServerConfig, found: readonly ProcessSpec[], at: ProxyLine) => ResolvedServer | null;
}

const REDIS_PORTS: readonly number[] = [6379, 26_379];

/** The message for an HAProxy that is ignored because it does not serve Redis. */
export const UNRELATED: Sentence = routine(said`runs an HAProxy that does not lead to Redis, and is ignored`);

/** Returns the warning for an HAProxy that cannot be simulated, so that clients bypass it. */
export const bypassed = (why: Sentence): Sentence =>
  omitted('proxy', said`HAProxy is not modelled, and simulated clients connect directly to the servers: ${why}`);

/** Whether an image is HAProxy itself, and not an exporter or an ingress controller. */
export const isHaproxy = (image: string): boolean =>
  /(?:^|\/)haproxy(?:-(?:alpine|debian|ubuntu)(?:-quic)?)?(?::[^/]*)?(?:@.*)?$/.test(image);

/** A Kubernetes probe with `httpGet`, in the form that the simulated proxy answers. */
export const httpHealthCheck = (port: number): HealthQuestion => ({
  command: ['GET'],
  wants: ['200'],
  server: `127.0.0.1:${port}`,
});

/** Returns an image's tag, or '' if it has none. */
export const tagOf = (image: string): string => /:([\w.-]+)(?:@.*)?$/.exec(image.replace(/@sha256:.*/, ''))?.[1] ?? '';

/** Returns the address that makes an HAProxy `server` line point to `server`, or null if there is no server. */
export const locatedAt = ({ machines }: Deployed, server: ProcessSpec | undefined): ResolvedServer | null => {
  const address = machines.find(({ name }) => name === server?.machine)?.address;
  return server === undefined ? null : { servers: [server], words: [`${address}:${server.port}`] };
};

/**
 * Adds the proxies and their machines to a deployment. Throws `ScenarioError` if a proxy's name or port is already in
 * use.
 */
export const deployProxies = (
  deployed: Deployed,
  groups: readonly ProxyGroup[],
  warn: (warning: Sentence) => void,
): Deployed => {
  const { processes } = deployed;
  const machines = [...deployed.machines];
  const proxies = [...(deployed.proxies ?? [])];
  for (const group of groups) {
    const { at, instances } = group;
    const warnAt = (message: Sentence): void => warn(said`${formatLocation(at, at.file)}: ${message}`);
    const read = instances.length === 0 ? null : readGroup(deployed, group, warn, warnAt);
    if (read === null) continue;
    const [first] = proxies;
    const answered = readProxyConfig(read.directives).frontends.flatMap(({ isHttp, ports }) => (isHttp ? ports : []));
    const silent = group.probedPorts.find((port) => !answered.includes(port));
    if (silent !== undefined)
      warnAt(omitted('script', said`no HTTP frontend binds port ${silent}, so the Kubernetes probes are not run`));
    for (const { machine, probes, ...instance } of instances) {
      const proxy: ProcessSpec = {
        ...instance,
        ...(probes === undefined || silent !== undefined ? {} : { probes }),
        kind: 'proxy',
        machine: machine.name,
        ...read,
        persistentData: false,
      };
      const conflict = conflictOf(proxy, [...processes, ...proxies]);
      if (conflict !== null) throw locatedError(at, at.file, conflict);
      proxies.push(proxy);
      if (machines.every(({ name }) => name !== machine.name))
        machines.push({ ...machine, address: freeAddress(machines, machine.address) });
      if (machines.length > TOPOLOGY_MACHINES_MAX)
        throw locatedError(at, at.file, said`more than ${TOPOLOGY_MACHINES_MAX} containers`);
    }
    if (proxies.length > 1 && (sharedName(proxies) === undefined || (first ?? read).port !== read.port))
      warnAt(
        omitted(
          'proxy',
          said`the proxies share no name and port, so simulated clients use only ${proxies[0]?.name ?? ''}; a virtual address or load balancer in front of them is not modelled`,
        ),
      );
  }
  return { machines, processes, ...(proxies.length === 0 ? {} : { proxies }) };
};

const readGroup = (
  deployed: Deployed,
  group: ProxyGroup,
  warn: (warning: Sentence) => void,
  warnAt: (message: Sentence) => void,
): ReturnType<typeof readProxy> => {
  const { processes } = deployed;
  const ports = [...REDIS_PORTS, ...processes.map(({ port }) => port)];
  const { backends } = readProxyConfig(group.lines.map(({ words }) => words));
  let isOfRedis = backends.some(({ servers }) => servers.some(({ port }) => ports.includes(port)));
  const locate = (server: ServerConfig, at: ProxyLine): ResolvedServer => {
    const servers = serversAt(deployed, server);
    const beside = processes.find(
      ({ machine, port }) => machine === group.instances[0]?.machine.name && port === server.port,
    );
    const found =
      isLoopback(server.host) && beside !== undefined
        ? { servers: [beside] }
        : (group.locate?.(server, servers, at) ?? { servers });
    isOfRedis ||= found.servers.length > 0;
    return found;
  };
  const isCluster = processes.some(isClusterNode);
  const read = isCluster ? null : readProxy(group.lines, { ...group, locate, warn });
  if (read !== null) return read;
  if (!isOfRedis && backends.length > 0) warnAt(UNRELATED);
  else warnAt(bypassed(isCluster ? said`it is in front of a cluster` : said`no TCP frontend leads to the primary`));
  return null;
};

const conflictOf = (proxy: ProcessSpec, others: readonly ProcessSpec[]): Sentence | null => {
  if (others.some(({ name }) => name === proxy.name)) return said`'${proxy.name}' is specified twice`;
  const taken = others.flatMap((process) =>
    process.machine !== proxy.machine ? [] : process.kind === 'proxy' ? portsOf(process) : [process.port],
  );
  const port = portsOf(proxy).find((own) => taken.includes(own));
  return port === undefined
    ? null
    : said`${proxy.name} cannot use ${`${proxy.machine}:${port}`}: it is already used by another process`;
};
