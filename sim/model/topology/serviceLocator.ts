/**
 * Derives from the configuration how clients connect to a deployment, and explains why a client's connection settings
 * cannot work.
 */
import { ScenarioError, protectsWhenBound } from '../../../engine/index.ts';
import { type Sentence, said } from '../../../engine/core/said.ts';
import { type Wording, phrase } from '../../base/text/phrase.ts';
import { clusterEndpoints } from './clusterSetup.ts';
import { managedEndpoint } from './managed.ts';
import { type SentinelService, sentinelServices } from './sentinelService.ts';
import { type ProcessSpec, type Topology, directiveOf, passwordOf } from './topology.ts';
import { portsOf, proxyEndpoint, serversBehind } from './proxies.ts';

/** The cluster nodes that a client is configured with. It discovers the others from them. */
export interface ClusterService {
  /** The `host:port` of each cluster node, in the order in which they are initially tried. */
  readonly nodes: readonly string[];
}

export interface FollowedService extends SentinelService {
  /** Subscribe to one sentinel, and disconnect from the primary as soon as a new one is announced. */
  readonly listens: boolean;
}

/**
 * How a client finds its server. Specify exactly one of:
 *
 * - `server`: a fixed host name and port, resolved again on each connection attempt.
 * - `sentinel`: asks the sentinels before each connection attempt, and verifies that the server is a primary.
 * - `sentinelOnce`: models a faulty client that asks the sentinels only at startup and never updates the address.
 * - `cluster`: fetches the slot map from any node and follows redirections.
 */
export type ServerChoice =
  | {
      /** The host name and port of the server. */
      readonly server: string;
      readonly sentinel?: never;
      readonly sentinelOnce?: never;
      readonly cluster?: never;
    }
  | {
      readonly server?: never;
      /** Ask these sentinels for the primary on every connection. */
      readonly sentinel: FollowedService;
      readonly sentinelOnce?: never;
      readonly cluster?: never;
    }
  | {
      readonly server?: never;
      readonly sentinel?: never;
      /** Ask these sentinels for the primary only once. */
      readonly sentinelOnce: SentinelService;
      readonly cluster?: never;
    }
  | {
      readonly server?: never;
      readonly sentinel?: never;
      readonly sentinelOnce?: never;
      /** Connect as a cluster client through these nodes. */
      readonly cluster: ClusterService;
    };

/** How a client finds its server and authenticates. */
export type Locator = ServerChoice & {
  /** The AUTH password of the data nodes. The sentinels' password is set in the sentinel options. */
  readonly password?: string;
};

/** The maximum number of names listed in a message. Further names are only counted. */
const NAMES_SHOWN_MAX = 12;

/**
 * Returns how clients connect: as cluster clients, through an endpoint or proxy, through sentinels, or directly to the
 * primary. Returns an error if there is no primary or the choice is ambiguous.
 */
export const serviceLocator = (topology: Topology): Locator | ScenarioError => {
  const wrong = (why: Sentence): ScenarioError => new ScenarioError(said`${topology.name}: ${why}`);
  const spares = new Set(topology.machines.filter(({ pod }) => pod?.isSpare === true).map(({ name }) => name));
  const primaries = topology.processes.filter(
    (process) => process.kind === 'redis' && !spares.has(process.machine) && directiveOf(process, 'replicaof') === null,
  );
  const [primary] = primaries;
  if (primary === undefined) return wrong(said`no primary for clients to connect to`);
  const password = passwordOf(primary);
  const login = password === null ? {} : { password };
  if (topology.cluster !== undefined) return { cluster: { nodes: clusterEndpoints(topology) }, ...login };
  const front = managedEndpoint(topology) ?? proxyEndpoint(topology);
  if (front !== null && primaries.length === 1) return { server: front, ...login };
  const [service, ...others] = sentinelServices(topology);
  if (others.length > 0)
    return wrong(said`its sentinels monitor ${others.length + 1} primaries; pass each of these deployments separately`);
  if (service !== undefined) return { sentinel: { ...service, listens: false }, ...login };
  return primaries.length === 1
    ? { server: endpointOf(primary), ...login }
    : wrong(
        said`${primaries.length} primaries (${primaries.map(({ name }) => name).join(', ')}), but no sentinels and no cluster; put each primary in a separate file`,
      );
};

const endpointOf = ({ name, aliases, port }: ProcessSpec): string => `${aliases[0] ?? name}:${port}`;

/** Returns why a client cannot connect to this deployment, or null if the configuration shows no problem. */
export const locatorProblem = (topology: Topology, client: { readonly name: string } & Locator): Wording | null => {
  const { name, sentinel, sentinelOnce, cluster, server } = client;
  const service = sentinel ?? sentinelOnce;
  if (service !== undefined) {
    const known = sentinelServices(topology).map((one) => one.name);
    if (!known.includes(service.name)) {
      return known.length === 0
        ? phrase('way.noSentinels', { client: name, name: service.name })
        : phrase('way.notWatched', { client: name, name: service.name, watched: listed(known) });
    }
    return unknownEndpointsProblem(topology, 'sentinel', name, service.sentinels);
  }
  if (server === managedEndpoint(topology))
    return passwordProblem(topology, client, topology.processes.map(endpointOf));
  const proxy = proxyAt(topology, server);
  if (proxy !== undefined) return passwordProblem(topology, client, serversBehind(topology, proxy).map(endpointOf));
  const endpoints = cluster?.nodes ?? [server ?? ''];
  return (
    unknownEndpointsProblem(topology, 'redis', name, endpoints) ??
    remoteAccessProblem(topology, endpoints) ??
    passwordProblem(topology, client, endpoints)
  );
};

/** Returns the proxy that listens on the given `host:port`, if any. */
export const proxyAt = (topology: Topology, endpoint: string | undefined): ProcessSpec | undefined =>
  topology.proxies?.find((proxy) =>
    portsOf(proxy).some((port) => endpointsOf(topology, { ...proxy, port }).includes(endpoint ?? '')),
  );

/** Returns every `host:port` of a process: one for its name, each alias and its machine's address. */
const endpointsOf = ({ machines }: Topology, { name, aliases, machine, port }: ProcessSpec): readonly string[] => {
  const address = machines.find((candidate) => candidate.name === machine)?.address;
  return [name, ...aliases, ...(address === undefined ? [] : [address])].map((host) => `${host}:${port}`);
};

/** Returns an error message if none of a client's endpoints exists. One is enough, since the client tries each. */
const unknownEndpointsProblem = (
  topology: Topology,
  kind: ProcessSpec['kind'],
  client: string,
  endpoints: readonly string[],
): Wording | null => {
  const processes = topology.processes.filter((process) => process.kind === kind);
  const known = new Set(processes.flatMap((process) => endpointsOf(topology, process)));
  return endpoints.some((endpoint) => known.has(endpoint))
    ? null
    : processes.length === 1
      ? phrase('way.otherPlace', { client, places: listed(endpoints), known: listed(processes.map(endpointOf)) })
      : phrase('way.otherPlaces', { client, places: listed(endpoints), known: listed(processes.map(endpointOf)) });
};

/**
 * Returns why a server is unreachable from other machines or refuses their clients, or null if it accepts them.
 * Source: bind, protected-mode and cluster-announce-ip of Redis 7.0's redis.conf.
 */
const remoteAccessProblem = (topology: Topology, endpoints: readonly string[]): Wording | null => {
  const process = processAt(topology, endpoints);
  if (process === undefined) return null;
  const addresses = directiveOf(process, 'bind')?.flatMap((words) => words.split(' ')) ?? [];
  if (addresses.length > 0 && addresses.every((address) => LOOPBACK.test(address))) {
    return phrase('way.bound', { node: process.name, addresses: addresses.join(', ') });
  }
  const announced = directiveOf(process, 'cluster-announce-ip')?.[0];
  if (
    announced !== undefined &&
    LOOPBACK.test(announced) &&
    topology.processes.some(({ machine }) => machine !== process.machine)
  ) {
    return phrase('way.announced', { node: process.name, address: announced });
  }
  if (addresses.length > 0 && !protectsWhenBound(process.version)) return null;
  const isProtected = directiveOf(process, 'protected-mode')?.[0] === 'yes' && passwordOf(process) === null;
  return isProtected ? phrase('way.protected', { node: process.name }) : null;
};

const LOOPBACK = /^-?(?:127\.|::1$|localhost$)/;

const processAt = (topology: Topology, endpoints: readonly string[]): ProcessSpec | undefined =>
  topology.processes.find(
    (process) =>
      process.kind === 'redis' && endpointsOf(topology, process).some((endpoint) => endpoints.includes(endpoint)),
  );

const passwordProblem = (
  topology: Topology,
  { name, password }: { readonly name: string } & Locator,
  endpoints: readonly string[],
): Wording | null => {
  const process = processAt(topology, endpoints);
  const wanted = process === undefined ? null : passwordOf(process);
  if (process === undefined || wanted === null || password === wanted) return null;
  return password === undefined
    ? phrase('way.noPassword', { node: process.name, client: name })
    : phrase('way.wrongPassword', { node: process.name, client: name });
};

const listed = (names: readonly string[]): Wording => {
  if (names.length === 0) return phrase('way.none');
  const more = names.length - NAMES_SHOWN_MAX;
  const shown = names.slice(0, NAMES_SHOWN_MAX).join(', ');
  return more > 0 ? phrase('way.more', { names: shown, count: more }) : shown;
};
