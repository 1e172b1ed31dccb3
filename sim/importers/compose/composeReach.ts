/**
 * By which names, addresses and ports the containers of a Compose file reach each other.
 *
 * A container may announce its host's address. Others then connect to the host, and Docker forwards the port to the
 * container. In the simulation the container listens on that port itself; its machine has the host's address and is
 * shared by all that announce the same one.
 */
import { protectsWhenBound } from '../../../engine/index.ts';
import { type Sentence, said } from '../../../engine/core/said.ts';
import { isAddress, isLoopback } from '../../topology/addresses.ts';
import type { Directives } from '../images/containers.ts';
import type { ImageVersions } from '../imageVersions.ts';
import type { Placed } from '../placed.ts';
import { type ComposeNode, containerNames, namesOf, portOf } from './composeNode.ts';
import type { ComposeReader } from './composeReader.ts';
import type { ComposeService } from './composeService.ts';

const PORT_DEFAULT = 6379;

export interface AnnouncedPlace {
  readonly address: string;
  readonly port: number;
}

/** Null: it announces no address, or the loopback, which is another machine for everybody. */
export const announcedPlace = (node: ComposeNode): AnnouncedPlace | null => {
  const [address, port] = announcement(node);
  if (address === undefined || !isAddress(address) || (isLoopback(address) && !node.service.place.isOnHost))
    return null;
  return { address, port: port === undefined || port === '0' ? portOf(node) : Number(port) };
};

/** The port that it listens on in the simulation. */
export const servedPort = (node: ComposeNode): number => announcedPlace(node)?.port ?? portOf(node);

/**
 * The address to use instead of `host`. If the container announces another address than that in its network, its
 * machine has the announced one.
 */
export const hostAt = (node: ComposeNode, host: string): string =>
  node.service.addresses.some(({ text }) => text === host) ? (announcedPlace(node)?.address ?? host) : host;

/** Its directives with that port. */
export const servedLines = (node: ComposeNode, lines: Directives): Directives =>
  servedPort(node) === portOf(node)
    ? lines
    : // The port of the cluster bus then follows, 10000 above.
      [
        ...lines.filter(([name]) => name !== 'port' && name !== 'cluster-announce-bus-port'),
        ['port', String(servedPort(node))],
      ];

/** The address and the port that its directives announce. */
const announcement = (node: ComposeNode): readonly (string | undefined)[] => {
  const valuesOf = (lines: Directives, names: readonly string[]): readonly (string | undefined)[] =>
    names.map((name) => lines.findLast((words) => words[0] === name)?.[1]);
  switch (node.kind) {
    // The primary is irrelevant for that, so any will do.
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
 * Containers with the same network find each other at the loopback, by port. All others are at the address that they
 * announce.
 */
export const isAtHost = (asking: ComposeService, other: ComposeNode, host: string, port: number | null): boolean => {
  if (isLoopback(host)) return loopbackOf(asking) === loopbackOf(other.service) && port === portOf(other);
  const announced = announcedPlace(other);
  return announced !== null && announced.address === host && announced.port === (port ?? PORT_DEFAULT);
};

/** Containers with the same answer share a loopback. */
const loopbackOf = ({ name, place: { isOnHost, beside } }: ComposeService): string =>
  isOnHost ? 'the host' : `service ${beside?.text ?? name}`;

/** The port to use together with that name or address. */
export const portAt = (node: ComposeNode, host: string): number =>
  announcedPlace(node)?.address === host ? servedPort(node) : portOf(node);

/**
 * The node that a variable names. `port` is needed if several share an address. Throws `ScenarioError` if there is
 * none, or if it is the asking node itself.
 */
export const nodeAt = (
  reader: ComposeReader,
  asking: ComposeService,
  nodes: readonly ComposeNode[],
  host: Placed,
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

/** The node without a refusal that its version does not make. */
export const reachableByVersion = (node: ComposeNode, versions: ImageVersions): ComposeNode =>
  node.kind === 'redis' &&
  node.redis.unreachable?.isSinceRedis7 === true &&
  !protectsWhenBound(versions.of(node.image).version)
    ? { ...node, redis: { ...node.redis, unreachable: null } }
    : node;

/** Checks that both are in one network. `role` is the word for `other` in messages. */
export const checkReachable = (reader: ComposeReader, node: ComposeNode, other: ComposeNode, role: Sentence): void => {
  const networksOf = ({ service }: ComposeNode): readonly string[] =>
    service.place.isOnHost
      ? ['the host']
      : service.networks.length === 0
        ? ['default']
        : service.networks.map((network) => network.text);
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
