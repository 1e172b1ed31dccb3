/**
 * Imports a cluster's nodes.conf: its nodes, the slots of each, and the primaries of replicas. Each node may have its
 * redis.conf, or one may be given for all.
 *
 * Invariant: the simulated cluster has the same slots on the same nodes, but new node IDs and epochs. A slot that was
 * being migrated stays with its source node.
 */
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { addressAt, isAddress, isLoopback } from '../../../model/topology/addresses.ts';
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import { locatedError } from '../sourceLocation.ts';
import type { ClusterPart, MachineSpec, ProcessSpec, ReadText, Topology } from '../../../model/topology/topology.ts';
import type { ImageVersions } from '../imageVersions.ts';
import { type ConfServer, readConfServer } from './confServer.ts';
import { ON_ONE_MACHINE, isLocal, withRemoteAccess } from './oneMachine.ts';
import { type Node, readCluster } from './nodesFile.ts';
import { lastValue } from './redisConf.ts';
import { Warnings, warningFields } from '../warnings.ts';

const ZONE = 'zone-a';
/** Per-node directives, which are ignored when one redis.conf is shared by all nodes. */
const PER_NODE_DIRECTIVES: readonly string[] = ['port', 'bind', 'cluster-port'];

/**
 * Builds a cluster topology from the first nodes.conf in `files` and the redis.conf files in `confs`. Throws
 * `ScenarioError`.
 */
export const importNodesConf = (
  files: readonly DeploymentFile[],
  confs: readonly DeploymentFile[],
  read: ReadText,
  versions: ImageVersions,
): Topology => {
  const file = files[0]?.file ?? '';
  const warnings = new Warnings();
  const warn = (warning: Sentence): void => warnings.add(warning);
  const nodes = readCluster(files, warn);
  const names = new Set<string>();
  const servers = confs.map((conf) => {
    const server = readConfServer(conf.file, conf.text, read, names, warn);
    names.add(server.name);
    if (server.kind === 'sentinel')
      throw locatedError(
        { line: 1, key: 'file' },
        conf.file,
        said`configures a sentinel, but a cluster has no sentinels`,
      );
    if (lastValue(server.lines, 'cluster-enabled')?.text !== 'yes') {
      throw locatedError(
        { line: 1, key: 'cluster-enabled' },
        conf.file,
        said`is not yes, but ${file} lists this server as a cluster node`,
      );
    }
    return server;
  });
  const machines = machinesOf(nodes);
  const [only] = machines.size === 1 && servers.some(isLocal) ? machines.values() : [];
  const processes = nodes.map((node): ProcessSpec => {
    const process = { ...processOf(node, machines, servers, file), ...versions.withoutImage() };
    return only === undefined
      ? process
      : { ...process, directives: withRemoteAccess(only.address, process.directives) };
  });
  const parts = nodes.map((node): ClusterPart =>
    node.follows === null
      ? { kind: 'primary', slots: node.slots }
      : { kind: 'replica', primary: nodes.findIndex(({ id }) => id === node.follows) },
  );
  const followers = nodes.map(({ id }) => nodes.filter(({ follows }) => follows === id).length);
  return {
    name: file,
    machines: [...new Set(machines.values())],
    processes,
    ...(only === undefined ? {} : { isLocal: true }),
    cluster: { create: processes.map(({ name }) => name), replicas: Math.max(...followers), parts },
    ...warningFields(warnings.all, [
      ...versions.notes,
      said`node IDs and epochs are regenerated: only slot assignments and replication roles are taken from the file`,
      ...(only === undefined ? [] : [ON_ONE_MACHINE]),
      ...(confs.length === 0 ? [said`no redis.conf was given: using the Redis defaults`] : []),
    ]),
  };
};

/** Returns the machines, keyed by host. An empty or loopback host means the machine of the node that wrote the file. */
const machinesOf = (nodes: readonly Node[]): ReadonlyMap<string, MachineSpec> => {
  const machines = new Map<string, MachineSpec>();
  const taken = new Set(nodes.map(({ host }) => host));
  let index = 0;
  for (const { host } of nodes) {
    const isOwn = host === '' || isLoopback(host);
    const key = isOwn ? '' : host;
    if (machines.has(key)) continue;
    while (taken.has(addressAt(index))) index++;
    const isGiven = !isOwn && isAddress(host);
    machines.set(key, {
      name: isOwn ? 'localhost' : nameOf(host),
      zone: ZONE,
      address: isGiven ? host : addressAt(index),
    });
    if (!isGiven) index++;
  }
  return machines;
};

const nameOf = (text: string): string => text.replace(/[^A-Za-z0-9._-]/g, '-').slice(0, 63);

const processOf = (
  node: Node,
  machines: ReadonlyMap<string, MachineSpec>,
  servers: readonly ConfServer[],
  file: string,
): ProcessSpec => {
  const { host, hostname, port } = node;
  const machine = machines.get(isLoopback(host) ? '' : host) ?? machines.get('');
  const isShared = servers.length === 1;
  const server = isShared
    ? servers[0]
    : servers.find(
        (candidate) =>
          candidate.port === port && (candidate.addresses.length === 0 || candidate.addresses.includes(host)),
      );
  if (servers.length > 1 && server === undefined) {
    throw locatedError(node.at, file, said`none of the given redis.conf files matches ${host}:${port}`);
  }
  const lines = server?.lines ?? [];
  const own = isShared
    ? lines.filter(({ words: [name = ''] }) => !PER_NODE_DIRECTIVES.includes(name) && !/announce/.test(name))
    : lines.filter(({ words: [name] }) => name !== 'port');
  const name = hostname === '' ? `${machine?.name ?? 'node'}-${port}` : hostname;
  return {
    name: nameOf(name),
    kind: 'redis',
    machine: machine?.name ?? '',
    port,
    aliases: [],
    directives: [
      ['port', String(port)],
      ...own.map(({ words }) => words).filter(([word]) => word !== 'cluster-enabled'),
      ['cluster-enabled', 'yes'],
    ],
    configFile: 'kept',
    restart: 'no',
    persistentData: true,
    origin: server === undefined ? file : `${file}, ${server.file}`,
  };
};
