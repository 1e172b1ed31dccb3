/**
 * Converts the text of a Docker Compose file to a topology. This module reads no files itself, so that it works in both
 * the browser and the CLI. The caller passes a function that reads the files that the Compose file refers to.
 *
 * Invariant: the same text gives the same topology, with addresses numbered in file order. Input that cannot be
 * modelled raises a one-line `ScenarioError`, `file:line: key: message`. Assumptions and ignored input produce
 * warnings.
 *
 * Source: compose-spec. The images are modelled in `officialImage.ts`, `bitnamiRedis.ts`, `bitnamiSentinel.ts` and
 * `bitnamiCluster.ts`.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import { withClusterRoles } from '../../../model/topology/clusterSetup.ts';
import { UNSUPPORTED_FORMAT } from '../formats.ts';
import type { ImageVersions } from '../imageVersions.ts';
import type { LeftOut, ProcessSpec, PublishedPort, ReadText, Topology } from '../../../model/topology/topology.ts';
import type { YamlMap } from '../yamlTree.ts';
import { checkReached } from './composeApplication.ts';
import { withBaseImage, buildOf, withImage } from './composeBuild.ts';
import {
  type IgnoredService,
  ignoreBuiltService,
  ignoredServiceOf,
  warnOfIgnoredServices,
} from './composeIgnoredService.ts';
import { announceNotes, checkAgainstEachOther, checkNames } from './composeChecks.ts';
import { clusterOf } from './composeCluster.ts';
import { withExtended } from './composeExtends.ts';
import { COMPOSE_KEYS } from '../unread/composeKeys.ts';
import { placeContainers, placementNotes, unplacedMachines } from './composeMachines.ts';
import {
  type ClusterTool,
  type ComposeNode,
  containerNames,
  isClusterMember,
  isDataNode,
  namesOf,
  portOf,
  readNode,
} from './composeNode.ts';
import { warnOfUnreadDeclarations } from './composeMounts.ts';
import { entrypointOf, replicaofDirective } from './composePrimary.ts';
import { type ComposeProject, readProject, type ReadProject } from './composeProject.ts';
import { reachableByVersion, servedLines, servedPort, withHostLoopback } from './composeReach.ts';
import type { ComposeReader } from './composeReader.ts';
import { checkSentinels, watchDirectives } from './composeSentinels.ts';
import { type ComposeService, isStarted, readService, warnOfUnreadKeys } from './composeService.ts';
import { withExtraHosts } from './extraHosts.ts';
import { warningFields, withWarningsOnError } from '../warnings.ts';
import { hasTls } from '../images/bitnamiVariables.ts';
import { withTls } from '../tlsLines.ts';
import { proxyServices, withComposeProxies } from './composeProxies.ts';
import { Installation, type InstallationMember, SCRIPT_NOT_RERUN } from '../images/installation.ts';
import { alwaysResolves } from '../images/officialImage.ts';
import { FirstStart, Postponed } from '../shell/firstStart.ts';
import { warnOfSharedFiles } from '../images/dataDirectory.ts';
import { CannotStartError } from '../cannotStart.ts';
import { checkVersion } from '../conf/checkLines.ts';

/** Converts a Compose project to a topology. See `importDeployment` for `applications`. Throws `ScenarioError`. */
export const importCompose = (
  project: ComposeProject,
  read: ReadText,
  applications: readonly string[],
  versions: ImageVersions,
): Topology => {
  const whole = readProject(project, read);
  return withWarningsOnError(
    () => whole.reader.warnings,
    () => deployProject(whole, read, applications, versions),
  );
};

const deployProject = (
  project: ReadProject,
  read: ReadText,
  applications: readonly string[],
  versions: ImageVersions,
): Topology => {
  const { reader, tree } = project;
  const { file } = reader;
  const proxies = proxyServices(reader, tree, read, applications, project.profiles);
  const {
    nodes: found,
    tools,
    leftOut,
    dormant,
  } = readNodes(reader, tree, read, [...applications, ...proxies.names], project.profiles);
  const nodes = found.map((node) => reachableByVersion(node, versions));
  const { machines, processes, ...local } = withHostLoopback(reader, nodes, deployNodes(reader, nodes, versions));
  checkNames(reader, nodes);
  if (processes.length === 0) {
    const [profile] = dormant[0]?.profiles ?? [];
    if (profile !== undefined)
      throw reader.errorAt(
        profile,
        said`${dormant[0]?.name ?? ''} runs Redis, but only in the profile ${profile.text}: add --profile ${profile.text}`,
      );
    const built =
      leftOut.length === 0
        ? ''
        : said`; ${leftOut.map(({ name }) => name).join(', ')} may run one, but services built from source are not simulated: specify an image`;
    throw reader.error(tree.line, 'services', said`no Redis or Valkey container found: nothing to run${built}`);
  }
  const cluster = clusterOf(reader, nodes, tools);
  for (const name of applications) checkReached(reader, tree, name, nodes, read);
  const placed = { unplaced: unplacedMachines(nodes, processes), published: nodes.flatMap(publishedBy) };
  // Whether a container is on the shared Docker host. Swarm services, recognised by `restartDelays`, are excluded.
  const isOnHost = ({ service }: ComposeNode): boolean =>
    processes.some(
      ({ name, machine, restartDelays }) =>
        name === containerNames(service)[0] && placed.unplaced.includes(machine) && restartDelays === undefined,
    );
  warnOfSharedFiles(
    reader,
    nodes
      .filter(isDataNode)
      .filter(isOnHost)
      .map(({ service, redis }) => ({ service, ...redis })),
  );
  const { unplaced, published, ...deployed } = withComposeProxies(reader, { machines, processes, ...placed }, proxies);
  return {
    name: file,
    ...deployed,
    ...local,
    ...(cluster === null ? {} : { cluster: withClusterRoles(cluster, processes) }),
    ...(leftOut.length === 0 ? {} : { leftOut }),
    ...(unplaced.length < 2 ? {} : { unplaced }),
    ...(published.length === 0 ? {} : { published }),
    ...(proxies.found.length === 0 ? exposureOf(nodes) : {}),
    ...warningFields(reader.warnings, [
      ...versions.notes,
      ...placementNotes(nodes),
      ...announceNotes(nodes, processes),
    ]),
  };
};

const PORT_MAX = 65_535;

/**
 * Returns whether the data nodes' ports are published or internal. Returns neither if no port is published and a node
 * uses the host's or another service's network. On the host's network, `bind` decides who can connect.
 */
const exposureOf = (nodes: readonly ComposeNode[]): Pick<Topology, 'exposure'> => {
  const data = nodes.filter(({ kind }) => kind !== 'sentinel');
  if (data.some((node) => node.service.openPorts?.includes(portOf(node)))) return { exposure: 'published' };
  return data.some(({ service }) => service.place.isOnHost || service.place.beside !== null)
    ? {}
    : { exposure: 'internal' };
};

/** Returns a node's published ports. If swarm replicas share a port, the first is assumed to get the connections. */
const publishedBy = (node: ComposeNode): readonly PublishedPort[] => {
  const [process = ''] = containerNames(node.service);
  return node.service.hostPorts
    .filter(
      ({ port, target, text }) => port > 0 && port <= PORT_MAX && target === servedPort(node) && text.endsWith('/tcp'),
    )
    .map(({ port }) => ({ port, process }));
};

/** Builds the machines and processes for `nodes`, which must include each node's primary. Throws `ScenarioError`. */
export const deployNodes = (
  reader: ComposeReader,
  nodes: readonly ComposeNode[],
  versions: ImageVersions,
): Pick<Topology, 'machines' | 'processes'> => {
  const { machines, machineOf } = placeContainers(reader, nodes);
  const processes = nodes.flatMap((node) => {
    const deployed = { ...deploy(reader, node, nodes), ...scriptOf(reader, node, nodes) };
    const version = versions.of(node.image);
    const exact = node.service.replicas === 0 ? null : versions.exactly(node.image);
    const written = deployed.directives.flatMap((words) => reader.written.get(words) ?? []);
    if (exact !== null) checkVersion(written, exact, reader.file);
    const secured = hasTls(node.service) ? withTls : (process: ProcessSpec): ProcessSpec => process;
    return containerNames(node.service).map((name): ProcessSpec =>
      secured({
        name,
        machine: machineOf.get(name) ?? name,
        port: servedPort(node),
        ...deployed,
        directives: servedLines(node, deployed.directives),
        aliases: namesOf(node.service, name).filter((alias) => alias !== name),
        restart: node.service.restart,
        ...(node.service.restartsMax === null ? {} : { restartsMax: node.service.restartsMax }),
        isContainer: true,
        ...node.service.supervision,
        origin: `${reader.projectAt(node.service.line)}: ${node.service.path}`,
        ...version,
        ...(node.kind === 'sentinel' && alwaysResolves(node.image) ? { resolvesOnce: true } : {}),
      }),
    );
  });
  checkSentinels(reader, nodes);
  return { machines, processes };
};

export interface ReadServices {
  readonly nodes: readonly ComposeNode[];
  readonly tools: readonly ClusterTool[];
  readonly leftOut: readonly LeftOut[];
  /** The services of profiles that were not chosen. */
  readonly dormant: readonly ComposeService[];
}

/** Reads the services of a Compose file and classifies them. Throws `ScenarioError` if the input is invalid. */
export const readNodes = (
  reader: ComposeReader,
  tree: YamlMap,
  read: ReadText,
  applications: readonly string[],
  profiles: readonly string[],
): ReadServices => {
  const { services, bystanders, built } = readServices(reader, tree, read, applications);
  checkAgainstEachOther(
    reader,
    tree,
    services,
    bystanders.map(({ name }) => name),
  );
  const installation = new Installation(reader);
  const dormant = services.filter((service) => !isStarted(service, profiles));
  const started = services.filter((service) => !dormant.includes(service));
  // Warn about services of inactive profiles. Skip this if no service starts, because the import then fails with an
  // error that names the profile.
  for (const { name, profiles: own } of started.length === 0 ? [] : dormant)
    for (const profile of own.slice(0, 1))
      reader.warnAt(profile, said`${name} belongs to the profile '${profile.text}' and is not started`);
  for (const service of started) {
    const unbuilt = built.get(service);
    const giveUp =
      unbuilt &&
      ((error: ScenarioError): void =>
        warnOfIgnoredServices(reader, bystanders.slice(bystanders.push(unbuilt(error)) - 1)));
    installation.add({ ...memberOf(reader, service, services, read), giveUp });
  }
  const found = installation.finish().filter((one) => one !== null);
  const nodes = found.filter((one) => one.kind !== 'tool');
  const hasPeers = nodes.flatMap(({ service }) => containerNames(service)).length > 1;
  for (const { service } of nodes) {
    warnOfUnreadKeys(reader, service, hasPeers);
    warnOfUnreadDeclarations(reader, tree, service.name);
  }
  return {
    nodes,
    dormant,
    tools: found.filter((one) => one.kind === 'tool'),
    leftOut: bystanders.flatMap(({ leftOut }) => (leftOut === null ? [] : [leftOut])),
  };
};

const memberOf = (
  reader: ComposeReader,
  service: ComposeService,
  all: readonly ComposeService[],
  read: ReadText,
): InstallationMember => {
  const { name, line, path, place, dependsOn, extraHosts = [] } = service;
  const owner = all.find((other) => other.name === place.beside?.text) ?? service;
  return {
    name,
    at: { line, key: path },
    isPod: false,
    after: dependsOn.map(({ text }) => text),
    hosts: [...extraHosts].map(([host, address]) => ({ name: host, address, kind: 'fixed' })),
    machines: containerNames(service).map((container) => ({
      name: place.isOnHost ? 'the host' : owner === service ? container : (containerNames(owner)[0] ?? container),
      address: owner.addresses[0]?.text ?? null,
      names: namesOf(service, container),
      ownName: container,
    })),
    read: (firstStart) => {
      const found = readNode(reader, { ...service, firstStart }, read);
      if (found !== null && service.replicas === 0) reader.warn(line, path, said`has no replicas and is not started`);
      return found && withExtraHosts(found);
    },
  };
};

interface KnownServices {
  readonly services: readonly ComposeService[];
  readonly bystanders: IgnoredService[];
  /** For each service built from source, a function that turns it into an ignored service if it cannot be analysed. */
  readonly built: ReadonlyMap<ComposeService, (error: ScenarioError) => IgnoredService>;
}

const readServices = (
  reader: ComposeReader,
  tree: YamlMap,
  read: ReadText,
  applications: readonly string[],
): KnownServices => {
  const entry = tree.entries.get('services');
  if (entry === undefined) {
    const lacking = ['apiVersion', 'kind'].filter((key) => !tree.entries.has(key));
    if (lacking.length > 1 && !COMPOSE_KEYS.get('')?.some((key) => key !== 'name' && tree.entries.has(key)))
      throw reader.error(tree.line, 'file', UNSUPPORTED_FORMAT);
    throw reader.error(tree.line, lacking.length === 1 ? lacking.join() : 'services', said`is missing`);
  }
  const services: ComposeService[] = [];
  const bystanders: IgnoredService[] = [];
  const built = new Map<ComposeService, (error: ScenarioError) => IgnoredService>();
  for (const [name, service] of reader.map(entry, 'services').entries) {
    if (!/^[A-Za-z0-9._-]{1,63}$/.test(name))
      throw reader.error(service.line, `services.${name}`, said`is not a valid Compose service name`);
    const map = withExtended(reader, tree, reader.file, name, service, read);
    if (applications.includes(name)) {
      bystanders.push({ name, leftOut: null });
      continue;
    }
    const build = buildOf(reader, map, `services.${name}`, read);
    const unbuilt = (error: ScenarioError): IgnoredService =>
      ignoreBuiltService(reader, name, service.line, map, map.entries.get('build')?.value ?? map, read, error.said);
    const known =
      build === null
        ? (ignoredServiceOf(reader, tree, name, service.line, map, read) ??
          readService(reader, tree, name, service, map, read))
        : readBuilt(
            reader,
            () => withBaseImage(readService(reader, tree, name, service, withImage(map, build), read), build),
            unbuilt,
            read,
          );
    if ('leftOut' in known) bystanders.push(known);
    else services.push(known);
    if (build !== null && !('leftOut' in known)) built.set(known, unbuilt);
  }
  warnOfIgnoredServices(reader, bystanders);
  return { services, bystanders, built };
};

/**
 * Reads a service that is built from source. The service is ignored if its Dockerfile cannot be analysed without a
 * build.
 */
const readBuilt = (
  reader: ComposeReader,
  serviceOf: () => ComposeService,
  unbuilt: (error: ScenarioError) => IgnoredService,
  read: ReadText,
): ComposeService | IgnoredService => {
  try {
    const service = serviceOf();
    readNode(reader, { ...service, firstStart: new FirstStart(null) }, read);
    return service;
  } catch (error) {
    if (error instanceof Postponed || error instanceof CannotStartError) return serviceOf();
    if (!(error instanceof ScenarioError)) throw error;
    return unbuilt(error);
  }
};

/**
 * Returns the `entrypoint` field that reruns a node's start script in the simulation. If any node is simulated on its
 * published host port, the script is omitted with a warning. The script would connect to that node's container port,
 * where nothing listens in the simulation.
 */
const scriptOf = (
  reader: ComposeReader,
  { script, service }: ComposeNode,
  nodes: readonly ComposeNode[],
): Pick<ProcessSpec, 'entrypoint'> => {
  if (script === undefined) return {};
  if (nodes.every((node) => servedPort(node) === portOf(node)))
    return { entrypoint: { ask: null, waitForPrimaryMs: 0, script } };
  reader.warn(service.line, service.path, SCRIPT_NOT_RERUN);
  return {};
};

type Deployed = Pick<
  ProcessSpec,
  'kind' | 'directives' | 'configFile' | 'entrypoint' | 'persistentData' | 'dataDirectory' | 'nodesFileLostAt'
>;

/** Returns the settings of the process that runs in each container of the service. */
const deploy = (reader: ComposeReader, node: ComposeNode, nodes: readonly ComposeNode[]): Deployed => {
  if (!isClusterMember(node) && !isDataNode(node)) {
    const { configFile, persistentData } = node.sentinel;
    return { kind: 'sentinel', directives: watchDirectives(reader, node, nodes), configFile, persistentData };
  }
  // A cluster node's container keeps nodes.conf and the configuration that the node rewrote. On a restart, the image's
  // entrypoint sets only its own directives again.
  const { directives, configFile, entrypoint, persistentData, dataDirectory } = isClusterMember(node)
    ? node.cluster
    : {
        ...node.redis,
        directives: [...node.redis.directives, ...replicaofDirective(reader, node, nodes)],
        entrypoint: entrypointOf(reader, node, nodes),
      };
  return {
    kind: 'redis',
    directives,
    configFile,
    ...(entrypoint === null ? {} : { entrypoint }),
    persistentData,
    ...(dataDirectory && { dataDirectory }),
    ...(isClusterMember(node) && node.cluster.nodesFileLostAt && { nodesFileLostAt: node.cluster.nodesFileLostAt }),
  };
};
