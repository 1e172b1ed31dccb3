/**
 * Finds the primary of every replica and sentinel in a Compose file. It is the host that their settings name or, if
 * they name none, the file's only primary.
 *
 * Invariant: contradictions (a replication loop, a wrong port, a password that the primary would reject) are import
 * errors. Otherwise the deployment would run but never work.
 */
import { said } from '../../../../engine/core/said.ts';
import { PORT_MAX } from '../images/bitnamiVariables.ts';
import type { MonitorDirective, PrimarySettingLocations } from '../images/containers.ts';
import type { LocatedText } from '../sourceLocation.ts';
import type { Entrypoint } from '../../../model/topology/topology.ts';
import type { ComposeDataNode, ComposeNode, SentinelNode } from './composeNode.ts';
import { containerNames, isDataNode, isSentinelNode, portOf } from './composeNode.ts';
import { checkReachable, containersAt, hostAt, nodeAt, portAt, servedPort } from './composeReach.ts';
import type { ComposeReader } from './composeReader.ts';

/** The primary that a replica or sentinel refers to, and the host name that it uses. */
export interface ResolvedPrimary {
  readonly primary: ComposeDataNode;
  readonly hostName: string;
  /** The port on which the primary is reachable under `hostName`. */
  readonly port: number;
}

/** `replicaof` for a replica; empty for a primary. */
export const replicaofDirective = (
  reader: ComposeReader,
  node: ComposeDataNode,
  nodes: readonly ComposeNode[],
): readonly (readonly string[])[] => {
  if (node.redis.role === 'primary') return [];
  const followed = primaryOfReplica(reader, node, nodes);
  const { primary, hostName } = followed;
  checkEndsAtPrimary(reader, node, nodes);
  checkPort(reader, node.redis.keys, node.redis.primaryPort, followed);
  checkPassword(
    reader,
    node.redis.keys,
    { password: node.redis.primaryPassword, user: node.redis.primaryUser },
    primary,
    'masterauth',
  );
  checkReachable(reader, node, primary, said`its primary`);
  return [['replicaof', hostName, String(servedPort(primary))]];
};

/** Returns the steps that the image's entrypoint runs before it starts a replica, or null if there are none. */
export const entrypointOf = (
  reader: ComposeReader,
  node: ComposeDataNode,
  nodes: readonly ComposeNode[],
): Entrypoint | null => {
  if (node.redis.role === 'primary') return null;
  const { sentinel, waitForPrimaryMs } = node.redis;
  if (sentinel === null) return waitForPrimaryMs === 0 ? null : { ask: null, waitForPrimaryMs };
  const asked = askedSentinels(reader, node, nodes);
  return {
    ask: {
      primaryName: sentinel.primaryName.text,
      sentinels: containersAt(asked, sentinel.host.text).map((name) => `${name}:${servedPort(asked)}`),
      // Bitnami's entrypoint queries the sentinels without a password.
      password: null,
      tries: 1,
      pauseMs: 0,
      otherwise: 'exit',
    },
    waitForPrimaryMs,
  };
};

/** Finds and validates the sentinel service that a replica queries at start-up. */
const askedSentinels = (reader: ComposeReader, node: ComposeDataNode, nodes: readonly ComposeNode[]): SentinelNode => {
  const { sentinel, primaryHost } = node.redis;
  if (sentinel === null) throw reader.error(node.service.line, node.service.path, said`has no sentinel to query`);
  const { host, port, primaryName } = sentinel;
  const asked = nodeAt(reader, node.service, nodes, host, port);
  if (!isSentinelNode(asked)) throw reader.errorAt(host, said`'${host.text}' is not a sentinel`);
  const wanted = portAt(asked, host.text);
  if (wanted !== port) {
    throw reader.errorAt(host, said`is queried on port ${port}, but ${host.text} listens on ${wanted}`);
  }
  if (!asked.sentinel.watches.some(({ name }) => name.text === primaryName.text)) {
    const names = asked.sentinel.watches.map(({ name }) => name.text).join(', ');
    throw reader.errorAt(primaryName, said`is ${primaryName.text}, but ${host.text} monitors ${names}`);
  }
  if (asked.sentinel.password !== null) {
    throw reader.errorAt(host, said`${host.text} requires a password, but the image queries it without one`);
  }
  if (primaryHost !== null) {
    reader.warnAt(primaryHost, said`applies only to the first start: after that, the image asks the sentinel`);
  }
  checkReachable(reader, node, asked, said`the sentinel that it queries`);
  return asked;
};

/**
 * Returns a replica's primary: the configured host, else the primary that its sentinels monitor, else the file's only
 * primary.
 */
const primaryOfReplica = (
  reader: ComposeReader,
  node: ComposeDataNode,
  nodes: readonly ComposeNode[],
): ResolvedPrimary => {
  const { primaryHost, primaryPort, sentinel, keys } = node.redis;
  if (primaryHost !== null) return namedPrimary(reader, node, nodes, primaryHost, primaryPort);
  if (sentinel === null) return inferPrimary(reader, keys, nodes);
  const asked = askedSentinels(reader, node, nodes);
  const watch = asked.sentinel.watches.find(({ name }) => name.text === sentinel.primaryName.text);
  return watch === undefined ? inferPrimary(reader, keys, nodes) : initialMonitoredPrimary(reader, asked, watch, nodes);
};

/** The primary that a sentinel monitors. */
export const initialMonitoredPrimary = (
  reader: ComposeReader,
  node: SentinelNode,
  watch: MonitorDirective,
  nodes: readonly ComposeNode[],
): ResolvedPrimary =>
  watch.host === null
    ? inferPrimary(reader, node.sentinel.keys, nodes)
    : namedPrimary(reader, node, nodes, watch.host, watch.port);

/** Throws if a chain of replicas forms a loop instead of ending at a primary. */
const checkEndsAtPrimary = (reader: ComposeReader, node: ComposeDataNode, nodes: readonly ComposeNode[]): void => {
  let current = node;
  for (let steps = 0; current.redis.role === 'replica'; steps++) {
    if (steps > nodes.length) {
      throw reader.errorAt(
        node.redis.primaryHost ?? node.redis.keys.host,
        said`forms a replication loop with no primary`,
      );
    }
    current = primaryOfReplica(reader, current, nodes).primary;
  }
};

const inferPrimary = (
  reader: ComposeReader,
  { host: place }: PrimarySettingLocations,
  nodes: readonly ComposeNode[],
): ResolvedPrimary => {
  const primaries = nodes
    .filter(isDataNode)
    .filter((other) => other.redis.role === 'primary' && other.service.replicas > 0);
  const primary = primaries[0];
  if (primary === undefined) throw reader.errorAt(place, said`is missing, and there is no primary`);
  if (primaries.length > 1 || primary.service.replicas > 1) {
    throw reader.errorAt(place, said`is missing, and there is more than one primary`);
  }
  const hostName = primary.service.name;
  reader.warnAt(place, said`is missing; assuming ${hostName}, the only primary`);
  return { primary, hostName, port: portOf(primary) };
};

const namedPrimary = (
  reader: ComposeReader,
  node: ComposeNode,
  nodes: readonly ComposeNode[],
  host: LocatedText,
  port: LocatedText | null,
): ResolvedPrimary => {
  const primary = nodeAt(reader, node.service, nodes, host, port === null ? null : Number(port.text));
  if (!isDataNode(primary)) {
    throw reader.errorAt(
      host,
      primary.kind === 'sentinel'
        ? said`'${host.text}' is a sentinel, not a data node`
        : said`'${host.text}' is a cluster node`,
    );
  }
  const matches = containersAt(primary, host.text);
  if (matches.length > 1) {
    throw reader.errorAt(host, said`'${host.text}' refers to ${matches.length} containers`);
  }
  return { primary, hostName: hostAt(primary, host.text), port: portAt(primary, host.text) };
};

export const checkPort = (
  reader: ComposeReader,
  keys: PrimarySettingLocations,
  port: LocatedText | null,
  followed: ResolvedPrimary,
): void => {
  const { hostName, port: wanted } = followed;
  if (port !== null && reader.integer(port, 1, PORT_MAX) !== wanted) {
    throw reader.errorAt(port, said`is ${port.text}, but ${hostName} listens on ${wanted}`);
  }
  // The image defaults to port 6379, so it would never find a primary on another port.
  if (port === null && wanted !== 6379) {
    throw reader.errorAt(keys.port, said`is missing, but ${hostName} listens on ${wanted}`);
  }
};

/**
 * Validates the password that a replica or sentinel uses for its primary. Credentials of a non-default ACL user are not
 * checked here; wrong ones show up when the simulation runs.
 */
export const checkPassword = (
  reader: ComposeReader,
  keys: PrimarySettingLocations,
  { password, user }: Pick<MonitorDirective, 'password' | 'user'>,
  primary: ComposeDataNode,
  by: 'masterauth' | 'sentinel auth-pass',
): void => {
  if (user !== null && user.text !== 'default') return;
  const wanted = primary.redis.password;
  const place = password ?? keys.password;
  const name = containerNames(primary.service)[0] ?? primary.service.name;
  if (wanted !== null && password === null)
    throw reader.errorAt(place, said`${by} is missing, but ${name} requires a password`);
  if (wanted !== null && password?.text !== wanted.text)
    throw reader.errorAt(place, said`does not match the password of ${name}`);
  if (wanted !== null || password === null) return;
  // If AUTH fails because the primary has no password, a sentinel continues, but a replica aborts the handshake.
  if (by === 'masterauth') throw reader.errorAt(place, said`is set, but ${name} has no password`);
  reader.warnAt(place, said`is set, but ${name} has no password`);
};
