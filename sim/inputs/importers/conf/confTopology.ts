/**
 * Imports the redis.conf and sentinel.conf files of one deployment. Each file is a server, and the addresses in the
 * files determine the primary of each replica and sentinel.
 *
 * Invariant: every `replicaof` and `sentinel monitor` leads to a server whose file was given. If real servers would
 * refuse each other (a wrong password, protected mode), that is an error. A sentinel's `known-*` lines are ignored,
 * with a warning, if they name servers whose files were not given. If all servers are on one machine, 127.0.0.1 is
 * replaced by that machine's address, so that clients on other machines can connect.
 *
 * Source: redis.conf and sentinel.conf of Redis 7.0; networking.c (acceptCommonHandler) for protected mode.
 */
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { CLUSTER_PRIMARIES_MIN, withClusterRoles } from '../../../model/topology/clusterSetup.ts';
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import { formatLocation, locatedError } from '../sourceLocation.ts';
import type { ClusterSetup, ProcessSpec, ReadText, Topology } from '../../../model/topology/topology.ts';
import { TOPOLOGY_MACHINES_MAX } from '../../../model/topology/topology.ts';
import type { ImageVersions } from '../imageVersions.ts';
import {
  checkPortConflicts,
  checkReference,
  checkReplicationLoops,
  checkSentinels,
  warnOfSharedFiles,
} from './confChecks.ts';
import { type ConfMachines, placeServers } from './confMachines.ts';
import { type ConfServer, type HostedContainer, readConfServer } from './confServer.ts';
import { ON_ONE_MACHINE, isLocal, withLoopbackReplaced, withRemoteAccess } from './oneMachine.ts';
import { acceptsAll } from './knownDirectives.ts';
import { lastValue } from './redisConf.ts';
import { Warnings, warningFields, withWarningsOnError } from '../warnings.ts';

/** Converts configuration files to a topology, which is named after the first file. Throws `ScenarioError`. */
export const importConf = (files: readonly DeploymentFile[], read: ReadText, versions: ImageVersions): Topology => {
  const warnings = new Warnings();
  return withWarningsOnError(
    () => warnings.all,
    () => {
      const servers = readServers(files, read, warnings);
      const lines = servers.flatMap((server) => server.lines.map(({ words }) => words));
      versions.infer(
        files.some(({ file }) => /valkey[^/\\]*$/i.test(file)),
        (version) => acceptsAll(version, lines),
      );
      return joinServers(servers, warnings, versions);
    },
  );
};

const readServers = (files: readonly DeploymentFile[], read: ReadText, warnings: Warnings): readonly ConfServer[] => {
  const warn = (warning: Sentence): void => warnings.add(warning);
  const servers: ConfServer[] = [];
  for (const { file, text } of files) {
    if (servers.length === TOPOLOGY_MACHINES_MAX) {
      throw locatedError({ line: 1, key: 'file' }, file, said`more than ${TOPOLOGY_MACHINES_MAX} files`);
    }
    if (text.trim() === '') warn(said`${file}: is empty; using the Redis defaults`);
    servers.push(readConfServer(file, text, read, new Set(servers.map(({ name }) => name)), warn));
  }
  return servers;
};

/** Assigns the servers to machines, validates their references and builds the topology. Throws `ScenarioError`. */
export const joinServers = (servers: readonly ConfServer[], warnings: Warnings, versions: ImageVersions): Topology => {
  const warn = (warning: Sentence): void => warnings.add(warning);
  const placed = placeServers(servers, warn);
  checkPortConflicts(servers, placed);
  warnOfSharedFiles(servers, placed, warn);
  for (const server of servers)
    for (const reference of server.references) checkReference(server, reference, placed, warn, versions.withoutImage());
  checkReplicationLoops(servers, placed);
  checkSentinels(servers, warn);
  const cluster = clusterOf(servers, warn);
  const processes = servers.map((server) => ({ ...versions.withoutImage(), ...processOf(server, placed) }));
  return {
    name: servers[0]?.file ?? '',
    machines: placed.machines,
    processes,
    ...(placed.machines.length === 1 && servers.every((server) => server.kind !== 'redis' || isLocal(server))
      ? { isLocal: true }
      : {}),
    ...(cluster === null ? {} : { cluster: withClusterRoles(cluster, processes) }),
    ...warningFields(warnings.all, [...versions.notes, ...notesOf(servers, placed)]),
  };
};

const notesOf = (servers: readonly ConfServer[], { machines }: ConfMachines): readonly Sentence[] => [
  ...(servers.every(({ container }) => container === null)
    ? [said`servers that exit are not restarted: the files do not specify a service manager`]
    : []),
  ...(servers.length > 1 && machines.length === 1 ? [ON_ONE_MACHINE] : []),
];

const processOf = (server: ConfServer, placed: ConfMachines): ProcessSpec => {
  const machine = placed.machineOf.get(server);
  const isAlone = placed.machines.length === 1;
  const left = new Set(
    server.references.filter((reference) => placed.meantBy.get(reference) === null).map(({ at }) => at),
  );
  const lines = server.lines.filter(({ at }) => !left.has(at)).map(({ words }) => words);
  const moved = isLocal(server) ? withRemoteAccess : withLoopbackReplaced;
  const directives = isAlone && machine !== undefined ? moved(machine.address, lines) : lines;
  return {
    name: server.name,
    kind: server.kind,
    machine: machine?.name ?? server.name,
    port: server.port,
    aliases: [...new Set(placed.aliasesOf.get(server) ?? [])].filter((alias) => alias !== server.name),
    directives,
    ...containerOf(server),
  };
};

const containerOf = ({
  file,
  container,
}: ConfServer): Omit<HostedContainer, 'machine'> & Pick<ProcessSpec, 'isContainer'> => {
  if (container === null) return { configFile: 'kept', restart: 'no', persistentData: true, origin: file };
  const { machine: _machine, ...rest } = container;
  return { ...rest, isContainer: true };
};

/**
 * Returns the cluster setup, or null without cluster nodes. As there is no nodes.conf, creation with redis-cli is
 * assumed.
 */
const clusterOf = (servers: readonly ConfServer[], warn: (warning: Sentence) => void): ClusterSetup | null => {
  const nodes = servers.filter(({ lines }) => lastValue(lines, 'cluster-enabled')?.text === 'yes');
  const [first] = nodes;
  if (first === undefined) return null;
  const at = first.lines.findLast(({ words: [name] }) => name === 'cluster-enabled')?.at ?? {
    line: 1,
    key: 'cluster-enabled',
  };
  const other = servers.find((server) => !nodes.includes(server));
  if (other !== undefined) {
    throw locatedError(
      { line: 1, key: 'cluster-enabled' },
      other.file,
      said`is not set in this file, but ${first.file} is a cluster node`,
    );
  }
  if (nodes.length < CLUSTER_PRIMARIES_MIN) {
    throw locatedError(
      at,
      first.file,
      said`a cluster needs ${CLUSTER_PRIMARIES_MIN} primaries, but there {1|is|are} only ${nodes.length} {1|node|nodes}; pass a nodes.conf to describe the others`,
    );
  }
  const replicas = nodes.length >= 2 * CLUSTER_PRIMARIES_MIN && nodes.length % 2 === 0 ? 1 : 0;
  warn(
    said`${formatLocation(at, first.file)}: assuming a cluster of ${nodes.length} nodes with ${replicas} {2|replica|replicas} per primary; pass a nodes.conf to override this`,
  );
  return { create: nodes.map(({ name }) => name), replicas };
};
