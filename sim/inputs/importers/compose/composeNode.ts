/**
 * The services of a Compose file as nodes of a deployment, and the names of their containers.
 *
 * Source: compose-spec; container names as `docker compose up` gives them, without the project's prefix.
 */
import { said } from '../../../../engine/core/said.ts';
import { readBitnamiCluster } from '../images/bitnamiCluster.ts';
import { readBitnamiRedis } from '../images/bitnamiRedis.ts';
import { readBitnamiSentinel } from '../images/bitnamiSentinel.ts';
import { bitnamiStart } from '../images/bitnamiStart.ts';
import type { ClusterContainer, ClusterCreateCommand, DataContainer, SentinelContainer } from '../images/containers.ts';
import { type KnownImage, knownImage } from '../images/images.ts';
import { readOfficialImage, startsDirectly } from '../images/officialImage.ts';
import { withWrapper } from '../shell/wrapperOf.ts';
import type { ReadText } from '../../../model/topology/topology.ts';
import type { ComposeReader } from './composeReader.ts';
import type { ComposeService } from './composeService.ts';
import type { StartScript } from '../../../model/topology/startScript.ts';
import { CannotStartError, asPlainImportError } from '../cannotStart.ts';
import { NO_SUCH_FILE } from '../conf/serverExits.ts';
import { omitted } from '../omitted.ts';

export interface ComposeDataNode {
  readonly kind: 'redis';
  readonly service: ComposeService;
  readonly image: KnownImage;
  readonly redis: DataContainer;
}

export interface SentinelNode {
  readonly kind: 'sentinel';
  readonly service: ComposeService;
  readonly image: KnownImage;
  readonly sentinel: SentinelContainer;
}

/** A node of a cluster. */
export interface ComposeClusterNode {
  readonly kind: 'cluster';
  readonly service: ComposeService;
  readonly image: KnownImage;
  readonly cluster: ClusterContainer;
}

/**
 * A Compose service that runs Redis. Each of its containers has its own machine, unless the file specifies a placement.
 */
export type ComposeNode = (ComposeDataNode | SentinelNode | ComposeClusterNode) & {
  /** The node's start script, if the script runs again on restarts. */
  readonly script?: StartScript;
};

/** A Compose service that runs no Redis server, but runs redis-cli to create the cluster. */
export interface ClusterTool {
  readonly kind: 'tool';
  readonly service: ComposeService;
  readonly order: ClusterCreateCommand;
}

/**
 * Reads a service as a node or a cluster creation job. Returns null, with a warning, for other one-off redis-cli jobs.
 * Throws `ScenarioError` if the service cannot be modelled.
 */
export const readNode = (
  reader: ComposeReader,
  service: ComposeService,
  read: ReadText,
): ComposeNode | ClusterTool | null => {
  const { image: placed, build } = service;
  const image = knownImage(placed.text);
  if (build !== null) throw reader.errorAt(build, said`is built from source, so this file does not show what it runs`);
  if (image === null) {
    throw reader.errorAt(
      placed,
      said`unknown image '${placed.text}'; supported images are redis, valkey/valkey, and bitnami/redis, redis-sentinel and redis-cluster with their Valkey equivalents; if it behaves like one of them, check a copy of the file with that image`,
    );
  }
  if (image.isAssumed === true) warnOfCopy(reader, service, image);
  try {
    return nodeOf(reader, service, image, read);
  } catch (error) {
    throw error instanceof CannotStartError && mayStart(reader, service, image, error)
      ? asPlainImportError(error)
      : error;
  }
};

const warnOfCopy = (
  reader: ComposeReader,
  { image: at, environment }: ComposeService,
  { kind, product }: KnownImage,
): void => {
  if (kind !== 'official') return reader.warnAt(at, said`assumed to be a copy of Bitnami's image`);
  const warning = said`assumed to be a copy of the official ${product} image`;
  // The official image reads none of these variables, so their presence suggests a different entrypoint.
  const isDoubtful = [...environment.keys()].some((name) =>
    /^ALLOW_EMPTY_|_(?:REPLICATION_MODE|AOF_ENABLED|APPENDONLY)$/.test(name),
  );
  return reader.warnAt(at, isDoubtful ? omitted('script', warning) : warning);
};

/**
 * Whether to suppress the result "cannot start" for a container that seems to fail at start-up. That is the case if
 * files or variables that the importer cannot see may let it start, or if the service has zero replicas.
 */
const mayStart = (
  reader: ComposeReader,
  service: ComposeService,
  image: KnownImage,
  { failure }: CannotStartError,
): boolean => {
  const { path, isPod, builtVolumes, workingDirectory, replicas } = service;
  const isPlain = image.kind === 'official' && image.isStack !== true && image.isAssumed !== true;
  const areFilesKnown = isPlain && builtVolumes === undefined && workingDirectory === undefined;
  // The server expands no variables in its configuration file, so an unreadable `env_file` cannot explain an error
  // there.
  const irrelevant = isPlain && failure.file.endsWith('.conf') && startsDirectly(service) ? `${path}.env_file` : '';
  return (
    replicas === 0 ||
    (!areFilesKnown && String(failure.output).endsWith(NO_SUCH_FILE)) ||
    [...reader.unknown].some(
      (key) =>
        (key.startsWith(`${path}.`) && key !== irrelevant) || (isPod === true && key.startsWith('initContainers.')),
    )
  );
};

const nodeOf = (
  reader: ComposeReader,
  service: ComposeService,
  image: KnownImage,
  read: ReadText,
): ReturnType<typeof readNode> => {
  const start = image.kind === 'official' ? null : bitnamiStart(reader, service, image, read);
  const started = start?.service ?? service;
  switch (start?.isSetUp === true ? image.kind : 'official') {
    case 'bitnami':
      return { kind: 'redis', service: started, image, redis: readBitnamiRedis(reader, started, read) };
    case 'bitnamiSentinel':
      return { kind: 'sentinel', service: started, image, sentinel: readBitnamiSentinel(reader, started, read) };
    case 'bitnamiCluster':
      return { kind: 'cluster', service: started, image, cluster: readBitnamiCluster(reader, started, read) };
    case 'official': {
      const container = readOfficialImage(reader, started, image, read);
      // A Bitnami image started without its setup script ignores its environment variables, so drop them.
      const own = start === null ? service : { ...service, environment: new Map() };
      if (container.kind !== 'tool') return { service: withWrapper(own, container.wrapper), image, ...container };
      if (container.order !== null) return { kind: 'tool', service, order: container.order };
      reader.warn(service.line, service.path, said`runs redis-cli and is ignored`);
      return null;
    }
  }
};

export const isDataNode = (node: ComposeNode): node is ComposeDataNode => node.kind === 'redis';

export const isSentinelNode = (node: ComposeNode): node is SentinelNode => node.kind === 'sentinel';

export const isClusterMember = (node: ComposeNode): node is ComposeClusterNode => node.kind === 'cluster';

export const portOf = (node: ComposeNode): number => {
  switch (node.kind) {
    case 'redis':
      return node.redis.port;
    case 'sentinel':
      return node.sentinel.port;
    case 'cluster':
      return node.cluster.port;
  }
};

/**
 * Returns a service's container names: `container_name` or the service name for one, otherwise `service-1`,
 * `service-2`, …
 */
export const containerNames = (service: ComposeService): readonly string[] => {
  if (service.replicas === 1) return [service.containerName?.text ?? service.name];
  return Array.from({ length: service.replicas }, (_, index) => `${service.name}-${index + 1}`);
};

/** Returns all host names by which other containers can reach the container `name`. */
export const namesOf = (service: ComposeService, name: string): readonly string[] => {
  const all = [service.name, name, service.containerName?.text, service.hostname?.text, ...service.networkAliases];
  return [...new Set(all.filter((alias) => alias !== undefined))];
};
