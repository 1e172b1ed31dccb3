/**
 * The services of a Compose file that run HAProxy, from its image or from a Dockerfile.
 *
 * Invariant: if a proxy's configuration cannot be read, the proxy is skipped with a warning, and the import continues.
 * Source: the documentation of the images `haproxy`, `haproxytech/haproxy-*` and `bitnami/haproxy`.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import { isAddress, isLoopback } from '../../../model/topology/addresses.ts';

import type { PublishedPort, ReadText, Topology } from '../../../model/topology/topology.ts';
import { findMounted } from '../images/mounts.ts';
import { omitted } from '../omitted.ts';
import {
  type Deployed,
  type ProxyGroup,
  type ProxyInstance,
  UNRELATED,
  bypassed,
  deployProxies,
  isHaproxy,
  locatedAt,
  tagOf,
} from '../proxy/deployProxies.ts';
import { proxyLines } from '../proxy/proxyFile.ts';
import { type YamlEntry, type YamlMap, entryAt } from '../yamlTree.ts';
import { contextOf, dockerfileOf, imageOf, plainText, withBaseImage, withImage } from './composeBuild.ts';
import { withExtended } from './composeExtends.ts';
import { interpolate } from '../shell/interpolation.ts';
import { containerNames, namesOf } from './composeNode.ts';
import type { ComposeReader } from './composeReader.ts';
import { type ComposeService, isStarted, readService, warnOfUnreadKeys } from './composeService.ts';
import { readProxyConfig } from '../../../model/proxy/readConfig.ts';

/** Where the images look for their configuration. */
const CONFIG_PATHS: readonly string[] = [
  '/usr/local/etc/haproxy/haproxy.cfg',
  '/etc/haproxy/haproxy.cfg',
  '/bitnami/haproxy/conf/haproxy.cfg',
];
/** The machine of containers with `network_mode: host`. */
const HOST = 'host';

type Configured = Pick<ProxyGroup, 'at' | 'lines' | 'tag'>;

export interface ProxyServices {
  /** The names of all HAProxy services, whether or not they can be simulated. */
  readonly names: readonly string[];
  readonly found: readonly (Configured & { readonly service: ComposeService })[];
}

/** Reads the haproxy.cfg of a container or pod. Throws `ScenarioError` if the deployment does not supply that file. */
export const configOf = (reader: ComposeReader, service: ComposeService, read: ReadText): Configured => {
  const at = { file: reader.file, ...reader.locate({ line: service.line, key: service.path, text: '' }) };
  const command = [service.entrypoint, service.command].flatMap((argv) => argv?.words ?? []).join(' ');
  const given = [...command.matchAll(/(?:^|\s)-f\s+["']?(\/[^\s"';&|]+)/g)].map(([, path = '']) => path);
  const mounted = (path: string): ReturnType<typeof findMounted> =>
    findMounted(reader, service.mounts, path, read, at, true);
  const usual = given.length > 0 ? undefined : CONFIG_PATHS.find((path) => mounted(path) !== null);
  const lines = (given.length > 0 ? given : [usual ?? CONFIG_PATHS[0] ?? '']).flatMap((path) => {
    const found = mounted(path) ?? mounted(`${path.replace(/\/$/, '')}/haproxy.cfg`);
    if (found === null) throw new ScenarioError(said`${path} is neither mounted nor copied into the image`);
    return proxyLines(found.file, found.text, (name) => service.environment.get(name)?.text);
  });
  if (/\b(?:sed|awk|envsubst)\s|\.sh\b|>/.test(command.replace(/\S*docker-entrypoint\.sh/, '')))
    reader.warnAt(
      at,
      omitted('script', said`its start script is not run; HAProxy is simulated with its file as it is`),
    );
  return { at, lines, tag: isHaproxy(service.image.text) ? tagOf(service.image.text) : null };
};

/**
 * Finds the HAProxy services and reads their configuration. Skips `applications`, the services that the user's code
 * replaces.
 */
export const proxyServices = (
  reader: ComposeReader,
  tree: YamlMap,
  read: ReadText,
  applications: readonly string[],
  profiles: readonly string[],
): ProxyServices => {
  const services = entryAt(tree, 'services')?.value;
  const names: string[] = [];
  const found = [...(services?.kind === 'map' ? services.entries : [])].flatMap(([name, entry]) => {
    if (entry.value.kind !== 'map' || applications.includes(name)) return [];
    const map = withExtended(reader, tree, reader.file, name, entry, read);
    if (!runsHaproxy(reader, map, read)) return [];
    names.push(name);
    try {
      if (isUnrelated(reader.scratchReader(), tree, name, entry, map, read)) {
        reader.warn(entry.line, `services.${name}`, UNRELATED);
        return [];
      }
      const service = serviceOf(reader, tree, name, entry, map, read);
      const [profile] = service.profiles;
      if (profile === undefined || isStarted(service, profiles))
        return [{ service, ...configOf(reader, service, read) }];
      reader.warnAt(profile, said`${name} belongs to the profile '${profile.text}' and is not started`);
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      reader.warn(entry.line, `services.${name}`, bypassed(error.said));
    }
    return [];
  });
  return { names, found };
};

/** The Compose service keys that determine which haproxy.cfg a container uses. */
const CONFIGURING = /^(?:image|build|entrypoint|command|environment|env_file|volumes|configs|secrets)$/;
/** The ports of HTTP and TLS, MySQL, PostgreSQL, AMQP, MQTT and MongoDB. */
const OTHER_PORTS: readonly number[] = [80, 443, 3306, 5432, 5672, 1883, 27_017];

/**
 * Whether an HAProxy service's configuration shows that it does not proxy Redis. If so, the service's other keys need
 * not be read.
 */
const isUnrelated = (
  reader: ComposeReader,
  tree: YamlMap,
  name: string,
  entry: YamlEntry,
  map: YamlMap,
  read: ReadText,
): boolean => {
  try {
    const entries = new Map([...map.entries].filter(([key]) => CONFIGURING.test(key)));
    const { lines } = configOf(reader, serviceOf(reader, tree, name, entry, { ...map, entries }, read), read);
    const { frontends, backends } = readProxyConfig(lines.map(({ words }) => words));
    const ports = backends.flatMap(({ servers }) => servers.map(({ port }) => port));
    const isOther = frontends.every(({ isHttp }) => isHttp) || ports.every((port) => OTHER_PORTS.includes(port));
    return ports.length > 0 && isOther && !lines.some(({ words }) => /6379|PONG|role:/.test(words.join(' ')));
  } catch (error) {
    if (error instanceof ScenarioError) return false;
    throw error;
  }
};

const runsHaproxy = (reader: ComposeReader, map: YamlMap, read: ReadText): boolean => {
  const build = map.entries.get('build')?.value;
  const dockerfile = build === undefined ? null : dockerfileOf(reader, build, read);
  if (dockerfile === null) return isHaproxy(interpolate(plainText(map, 'image'), reader.valueOf).text);
  return /^\s*(?:FROM\s+(?:--\S+\s+)*(?:\S*\/)?haproxy\b|(?:CMD|ENTRYPOINT)\b.*\bhaproxy["\s])/im.test(dockerfile);
};

const serviceOf = (
  reader: ComposeReader,
  tree: YamlMap,
  name: string,
  entry: YamlEntry,
  map: YamlMap,
  read: ReadText,
): ComposeService => {
  const build = map.entries.get('build');
  if (build === undefined) return readService(reader, tree, name, entry, map, read);
  const image = imageOf(reader, build.value, `services.${name}`, read);
  if (image === null || image.isChanged === true)
    throw new ScenarioError(said`its Dockerfile does not show what the configuration is`);
  const built = { image, line: build.line, context: contextOf(build.value) };
  return withBaseImage(readService(reader, tree, name, entry, withImage(map, built), read), built);
};

type PlacedDeployment = Deployed & Required<Pick<Topology, 'unplaced' | 'published'>>;

/**
 * Adds the HAProxy containers, with their placement on the Docker host and their published ports, to the deployed
 * servers.
 */
export const withComposeProxies = (
  reader: ComposeReader,
  servers: PlacedDeployment,
  { found }: ProxyServices,
): PlacedDeployment => {
  for (const { service } of found) warnOfUnreadKeys(reader, service, true);
  const groups = found.map(({ service, ...configured }): ProxyGroup => ({
    ...configured,
    probedPorts: [],
    instances: containerNames(service).map((name) => instanceOf(reader, servers, service, name)),
    // The proxy may reach a server through a port of the Docker host.
    locate: ({ host, port }, known) => {
      const isHost = host === 'host.docker.internal' || (isLoopback(host) ? service.place.isOnHost : isAddress(host));
      const { process } = servers.published.find((candidate) => candidate.port === port) ?? {};
      const server = servers.processes.find(({ name }) => name === process);
      return isHost && known.length === 0 ? locatedAt(servers, server) : null;
    },
  }));
  const deployed = deployProxies(servers, groups, (warning) => reader.note(warning));
  const running = found.flatMap(({ service }) =>
    (deployed.proxies ?? [])
      .filter(({ name }) => containerNames(service).includes(name))
      .map((proxy) => ({ service, proxy })),
  );
  const added = running
    .filter(
      ({ service, proxy }) =>
        service.place.machine === null && !servers.machines.some(({ name }) => name === proxy.machine),
    )
    .map(({ proxy }) => proxy.machine);
  const unplaced = [...new Set([...servers.unplaced, ...added])];
  const published = [
    ...servers.published,
    ...running.flatMap(({ service, proxy }): readonly PublishedPort[] =>
      service.hostPorts
        .filter(({ port, target }) => port > 0 && port <= PORT_MAX && target === proxy.port)
        .map(({ port }) => ({ port, process: proxy.name })),
    ),
  ];
  return { ...deployed, unplaced, published };
};

const PORT_MAX = 65_535;

const instanceOf = (reader: ComposeReader, servers: Deployed, service: ComposeService, name: string): ProxyInstance => {
  const { place, restart, restartsMax, replicas, addresses } = service;
  const { memoryBytesMax: _memory, ...supervision } = service.supervision;
  const beside = servers.processes.find((process) =>
    [process.name, ...process.aliases].includes(place.beside?.text ?? ''),
  );
  const neighbour = servers.machines.find((machine) => (machine.host ?? machine.name) === place.machine);
  const address = replicas === 1 ? addresses[0]?.text : undefined;
  return {
    name,
    machine: {
      name: place.isOnHost ? HOST : (beside?.machine ?? name),
      zone: neighbour?.zone ?? place.zone ?? servers.machines[0]?.zone ?? 'zone-a',
      ...(address === undefined || !isAddress(address) ? {} : { address }),
      ...(place.machine === null || place.machine === name ? {} : { host: place.machine }),
    },
    aliases: namesOf(service, name).filter((alias) => alias !== name),
    restart,
    ...(restartsMax === null ? {} : { restartsMax }),
    isContainer: true,
    ...supervision,
    origin: `${reader.file}: ${service.path}`,
  };
};
