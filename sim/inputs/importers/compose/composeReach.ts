/**
 * Resolves the names, addresses and ports by which the containers of a Compose file reach each other.
 *
 * A container may announce its host's address. Peers then connect to the host, and Docker forwards the port to the
 * container. In the simulation the container listens on that port itself, on a machine that has the host's address. All
 * containers that announce this address share the machine.
 */
import { protectsWhenBound } from '../../../../engine/index.ts';
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { REDIS_PORT, isAddress, isLoopback } from '../../../model/topology/addresses.ts';
import {
  type ProcessSpec,
  type Topology,
  directiveOf,
  isClusterNode,
  passwordOf,
} from '../../../model/topology/topology.ts';
import { withLoopbackReplaced, withRemoteAccess } from '../conf/oneMachine.ts';
import { SCRIPT_NOT_RERUN } from '../images/installation.ts';
import type { Directives } from '../images/containers.ts';
import type { ImageVersions } from '../imageVersions.ts';
import type { LocatedText } from '../sourceLocation.ts';
import { type ComposeNode, containerNames, namesOf, portOf } from './composeNode.ts';
import type { ComposeReader } from './composeReader.ts';
import type { ComposeService } from './composeService.ts';

export interface AnnouncedEndpoint {
  readonly address: string;
  readonly port: number;
}

/**
 * Returns the address and port that a node announces. Returns null if it announces no IP address, or a loopback address
 * outside the host's network, since each container has its own loopback.
 */
export const announcedEndpoint = (node: ComposeNode): AnnouncedEndpoint | null => {
  const [address, port] = announcement(node);
  if (address === undefined || !isAddress(address) || (isLoopback(address) && !node.service.place.isOnHost))
    return null;
  return { address, port: port === undefined || port === '0' ? portOf(node) : Number(port) };
};

/** Returns the port on which a node listens in the simulation: its announced port, or else its configured port. */
export const servedPort = (node: ComposeNode): number => announcedEndpoint(node)?.port ?? portOf(node);

/**
 * Returns the simulated address for `host`. A container's network address is replaced by its announced address, if it
 * has one.
 */
export const hostAt = (node: ComposeNode, host: string): string =>
  node.service.addresses.some(({ text }) => text === host) ? (announcedEndpoint(node)?.address ?? host) : host;

/** Returns a node's directives with `port` set to the port on which it listens in the simulation. */
export const servedLines = (node: ComposeNode, lines: Directives): Directives =>
  servedPort(node) === portOf(node)
    ? lines
    : // Drop the announced bus port too, so that the cluster bus uses the new port plus 10000.
      [
        ...lines.filter(([name]) => name !== 'port' && name !== 'cluster-announce-bus-port'),
        ['port', String(servedPort(node))],
      ];

/** Returns the address and port from a node's announce-ip and announce-port directives. */
const announcement = (node: ComposeNode): readonly (string | undefined)[] => {
  const valuesOf = (lines: Directives, names: readonly string[]): readonly (string | undefined)[] =>
    names.map((name) => lines.findLast((words) => words[0] === name)?.[1]);
  switch (node.kind) {
    // Generate the sentinel's directives with a dummy primary address, since only its announce settings are needed.
    case 'sentinel':
      return valuesOf(
        node.sentinel
          .configure('127.0.0.1', 1)
          .filter(([word]) => word === 'sentinel')
          .map((words) => words.slice(1)),
        ['announce-ip', 'announce-port'],
      );
    case 'cluster':
      return valuesOf(node.cluster.directives, ['cluster-announce-ip', 'cluster-announce-port']);
    case 'redis':
      return valuesOf(node.redis.directives, ['replica-announce-ip', 'replica-announce-port']);
  }
};

/** The containers of the service with the name or address `host`. */
export const containersAt = ({ service }: ComposeNode, host: string): readonly string[] =>
  containerNames(service).filter(
    (name) => namesOf(service, name).includes(host) || service.addresses.some(({ text }) => text === host),
  );

/**
 * Whether the service `asking` reaches the node `other` when it connects to `host` and `port`. It does so if they share
 * a loopback interface and `host` is a loopback address, or if `other` announces that address and port.
 */
export const isAtHost = (asking: ComposeService, other: ComposeNode, host: string, port: number | null): boolean => {
  if (isLoopback(host)) return loopbackOf(asking) === loopbackOf(other.service) && port === portOf(other);
  const announced = announcedEndpoint(other);
  return announced !== null && announced.address === host && announced.port === (port ?? REDIS_PORT);
};

/** Returns an identifier of the service's network namespace. Containers with the same identifier share a loopback. */
const loopbackOf = ({ name, place: { isOnHost, beside } }: ComposeService): string =>
  isOnHost ? 'the host' : `service ${beside?.text ?? name}`;

/** Returns the port on which `node` is reachable under the name or address `host`. */
export const portAt = (node: ComposeNode, host: string): number =>
  announcedEndpoint(node)?.address === host ? servedPort(node) : portOf(node);

/**
 * Returns the node that `host` refers to, using `port` if several nodes share an address. Throws `ScenarioError` if
 * there is no such node, or if it is the asking node itself.
 */
export const nodeAt = (
  reader: ComposeReader,
  asking: ComposeService,
  nodes: readonly ComposeNode[],
  host: LocatedText,
  port: number | null,
): ComposeNode => {
  const found = nodes.find(
    (other) => containersAt(other, host.text).length > 0 || isAtHost(asking, other, host.text, port),
  );
  if (found !== undefined && found.service !== asking) return found;
  if (isLoopback(host.text)) throw reader.errorAt(host, said`'${host.text}' is the container itself`);
  if (found !== undefined) throw reader.errorAt(host, said`refers to the service itself`);
  const reason = reader.unbuilt.get(host.text);
  if (reason !== undefined)
    throw reader.errorAt(
      host,
      said`the service '${host.text}' is built from source, and its build is not understood (${reason}); give it an image and a command`,
    );
  const known = nodes.map((other) => other.service.name).join(', ');
  throw reader.errorAt(
    host,
    isAddress(host.text)
      ? said`'${host.text}' is not a service in this file, and no service announces it (available: ${known}); use its name, or give it this ipv4_address`
      : said`'${host.text}' is not a service in this file (available: ${known})`,
  );
};

/**
 * Marks a node as reachable if protected mode was the only obstacle and does not apply in the node's version. Before
 * Redis 7, setting `bind` turns protected mode off.
 */
export const reachableByVersion = (node: ComposeNode, versions: ImageVersions): ComposeNode =>
  node.kind === 'redis' &&
  node.redis.unreachable?.isSinceRedis7 === true &&
  !protectsWhenBound(versions.of(node.image).version)
    ? { ...node, redis: { ...node.redis, unreachable: null } }
    : node;

/**
 * Throws unless both are on the host's network, or `other` accepts remote connections and shares a network with `node`. `role` describes `other` in
 * messages.
 */
export const checkReachable = (reader: ComposeReader, node: ComposeNode, other: ComposeNode, role: Sentence): void => {
  const networksOf = ({ service }: ComposeNode): readonly string[] =>
    service.place.isOnHost
      ? ['the host']
      : service.networks.length === 0
        ? ['default']
        : service.networks.map((network) => network.text);
  if (node.service.place.isOnHost && other.service.place.isOnHost) return;
  if (other.kind === 'redis' && other.redis.unreachable !== null) {
    throw reader.errorAt(
      other.redis.unreachable.at,
      other.redis.unreachable.why(node.service.name, other.service.name),
    );
  }
  if (node.service.place.beside !== null || other.service.place.beside !== null) return;
  const theirs = networksOf(other);
  if (networksOf(node).some((network) => theirs.includes(network))) return;
  const place = node.service.networks[0] ?? { line: node.service.line, key: `${node.service.path}.networks` };
  throw reader.errorAt(place, said`shares no network with ${other.service.name}, ${role}`);
};

type Servers = Pick<Topology, 'machines' | 'processes' | 'isLocal'>;

/** Whether a server accepts only clients on its own machine. */
const isClosed = (process: ProcessSpec): boolean =>
  directiveOf(process, 'bind')
    ?.flatMap((words) => words.split(' '))
    .every((word) => isLoopback(word.replace(/^-/, ''))) === true ||
  (directiveOf(process, 'protected-mode')?.[0] === 'yes' && passwordOf(process) === null);

/**
 * Handles containers that all use the host's network, and whose sentinels or cluster give clients a loopback address.
 * Only clients on that host can work, so the machine's address replaces the loopback, as for configuration files.
 */
export const withHostLoopback = (reader: ComposeReader, nodes: readonly ComposeNode[], servers: Servers): Servers => {
  const { machines, processes } = servers;
  const [[host], [first]] = [machines, nodes];
  const announces = processes.some(
    (process) =>
      (process.kind === 'sentinel' || isClusterNode(process)) &&
      (isClosed(process) || process.directives.some(([name, ...words]) => name !== 'bind' && words.some(isLoopback))),
  );
  if (!host || !first || !announces || !nodes.every(({ service }) => service.place.isOnHost)) return servers;
  reader.warn(
    first.service.line,
    `${first.service.path}.network_mode`,
    said`the servers use the host's loopback, so clients are assumed to run on that host`,
  );
  // A script that ran again would write the loopback address again.
  for (const { script, service } of nodes)
    if (script !== undefined) reader.warn(service.line, service.path, SCRIPT_NOT_RERUN);
  return {
    machines,
    processes: processes.map((process) => {
      const { entrypoint, ...rest } = process;
      const directives = (isClosed(process) ? withRemoteAccess : withLoopbackReplaced)(
        host.address,
        process.directives,
      );
      return { ...(entrypoint?.script === undefined ? process : rest), directives };
    }),
    ...(processes.every((process) => process.kind !== 'redis' || isClosed(process)) && { isLocal: true }),
  };
};
