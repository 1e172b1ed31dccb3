/**
 * Imports several Compose files that form one deployment, each on its own machine. As with plain configuration files,
 * the servers are linked by the addresses in their settings.
 *
 * Invariant: all containers of a file are on one machine, named after the file. A service name refers to the container
 * on the same machine.
 */
import { said } from '../../../../engine/core/said.ts';
import { type HostedContainer, type ConfServer, serverOf } from '../conf/confServer.ts';
import { joinServers } from '../conf/confTopology.ts';
import type { ConfLine } from '../conf/redisConf.ts';
import type { ImageVersions } from '../imageVersions.ts';
import type { Directives } from '../images/containers.ts';
import { type LocatedText, locatedError } from '../sourceLocation.ts';
import type { ReadText, Topology } from '../../../model/topology/topology.ts';
import { Warnings, withWarningsOnError } from '../warnings.ts';
import { readNodes } from './compose.ts';
import { type ComposeNode, namesOf, portOf } from './composeNode.ts';
import { type ComposeProject, readProject } from './composeProject.ts';
import type { ComposeReader } from './composeReader.ts';
import { SCRIPT_NOT_RERUN } from '../images/installation.ts';
import { REDIS_PORT } from '../../../model/topology/addresses.ts';

/** Builds one topology from `projects`, with one machine per project. Throws `ScenarioError`. */
export const importComposeHosts = (
  projects: readonly ComposeProject[],
  read: ReadText,
  versions: ImageVersions,
): Topology => {
  const warnings = new Warnings();
  const servers: ConfServer[] = [];
  for (const [index, project] of projects.entries()) {
    const { reader, tree, profiles } = readProject(project, read);
    const { nodes } = withWarningsOnError(
      () => reader.warnings,
      () => readNodes(reader, tree, read, [], profiles),
    );
    const machine = machineName(
      reader.file,
      projects.slice(0, index).map(({ files: [first] }) => first?.file ?? ''),
    );
    for (const node of nodes) {
      if (node.service.replicas !== 1)
        throw reader.error(
          node.service.line,
          node.service.path,
          said`has ${node.service.replicas} replicas; with one file per machine, each container needs its own service`,
        );
      if (node.script !== undefined) reader.warn(node.service.line, node.service.path, SCRIPT_NOT_RERUN);
      servers.push(serverOnHost(reader, node, nodes, machine, versions));
    }
    for (const warning of reader.warnings) warnings.add(warning);
  }
  const [first] = projects.flatMap(({ files }) => files);
  if (servers.length === 0)
    throw locatedError(
      { line: 1, key: 'services' },
      first?.file ?? '',
      said`no Redis or Valkey container found in any of the files: nothing to run`,
    );
  return joinServers(servers, warnings, versions);
};

/**
 * Derives a unique machine name from the file name, or from the directory if the file has a default name such as
 * compose.yaml.
 */
const machineName = (file: string, others: readonly string[]): string => {
  const [name = '', directory = ''] = file.split('/').reverse();
  const isCommon = /^(?:docker-)?compose\.ya?ml$/i.test(name) && directory !== '';
  const base = (
    isCommon
      ? directory
      : name.replace(/\.ya?ml$/i, '').replace(/^(?:docker-)?compose[.-]|[.-](?:docker-)?compose$/, '')
  )
    .replace(/[^A-Za-z0-9._-]/g, '-')
    .slice(0, 40);
  const isTaken = others.some((other) => machineName(other, []) === base);
  return isTaken ? `${base}-${others.length + 1}` : base;
};

const serverOnHost = (
  reader: ComposeReader,
  node: ComposeNode,
  nodes: readonly ComposeNode[],
  machine: string,
  versions: ImageVersions,
): ConfServer => {
  const {
    name,
    path,
    line,
    restart,
    place,
    hostPorts: [published],
  } = node.service;
  const at = reader.locate<LocatedText>({ line, key: path, text: '' });
  // Other machines connect to the port that is published on the host.
  const port = Number(place.isOnHost ? portOf(node) : (/:(\d+)\//.exec(published?.text ?? '')?.[1] ?? portOf(node)));
  // Drop the Docker DNS settings: these servers are on separate machines, so their names are ordinary host names.
  const { dockerDns: _dockerDns, ...supervision } = node.service.supervision;
  const container: HostedContainer = {
    machine,
    restart,
    ...storageOf(node),
    ...supervision,
    ...versions.of(node.image),
    origin: `${reader.projectAt(line)}: ${path}`,
  };
  const isBeside = (host: string): boolean =>
    nodes.some((other) => other !== node && namesOf(other.service, other.service.name).includes(host));
  const lines = [...linesOf(node).filter(([word]) => word !== 'port'), ['port', String(port)]].map(
    (words): ConfLine => ({
      words: words.map((word, index) =>
        isBeside(word) && index === (words[0] === 'replicaof' ? 1 : words[1] === 'monitor' ? 3 : -1)
          ? '127.0.0.1'
          : word,
      ),
      at: { file: reader.file, ...at, text: words.slice(1).join(' ') },
    }),
  );
  return serverOf({
    name: `${machine}-${name}`,
    file: reader.file,
    kind: node.kind === 'sentinel' ? 'sentinel' : 'redis',
    lines,
    container,
  });
};

const storageOf = (node: ComposeNode): Pick<HostedContainer, 'configFile' | 'persistentData'> => {
  const { configFile, persistentData } =
    node.kind === 'redis' ? node.redis : node.kind === 'sentinel' ? node.sentinel : node.cluster;
  return { configFile, persistentData };
};

/** Returns a node's directives, with its primary's address exactly as the file specifies it. */
const linesOf = (node: ComposeNode): Directives => {
  switch (node.kind) {
    case 'cluster':
      return node.cluster.directives;
    case 'sentinel': {
      const [watch] = node.sentinel.watches;
      return node.sentinel.configure(watch?.host?.text ?? '', Number(watch?.port?.text ?? REDIS_PORT));
    }
    case 'redis': {
      const { directives, primaryHost, primaryPort } = node.redis;
      return primaryHost === null
        ? directives
        : [...directives, ['replicaof', primaryHost.text, primaryPort?.text ?? String(REDIS_PORT)]];
    }
  }
};
