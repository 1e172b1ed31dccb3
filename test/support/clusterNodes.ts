/** Starts cluster nodes of real Redis or Faultline for tests. Each also needs its bus port, 10000 above its port. */
import { machine } from './machine/testMachine.ts';
import { type ServerProcess, eventually, freePort, isFree, startServerProcess } from './redisServer.ts';
import type { VersionedKind } from './versionPrograms.ts';

const BUS_OFFSET = 10_000;

export interface ClusterProcess extends ServerProcess {
  readonly kind: VersionedKind;
  readonly name: string;
}

const DIRECTIVES: readonly string[] = [
  '--cluster-enabled',
  'yes',
  '--cluster-node-timeout',
  '5000',
  '--repl-diskless-sync-delay',
  '0',
  '--hz',
  '50',
];

/** Returns a free port whose cluster bus port is also free. */
export const freeNodePort = async (): Promise<number> => {
  for (;;) {
    const port = await freePort();
    if (await isFree(port + BUS_OFFSET)) return port;
  }
};

/**
 * Starts a cluster node. `location` sets its directory and port, for reuse across restarts. That directory is not
 * removed when the node stops.
 */
export const startNode = async (
  kind: VersionedKind,
  directives: readonly string[] = [],
  location: { readonly port?: number; readonly directory: string } | null = null,
): Promise<ClusterProcess> => {
  const port = location?.port ?? (await freeNodePort());
  const server = await startServerProcess(
    kind,
    [...DIRECTIVES, ...directives],
    [],
    [],
    port,
    location?.directory ?? null,
  );
  return { ...server, kind, name: server.cli('CLUSTER', 'MYID') };
};

/** Saves and stops the node, then starts the other implementation (Redis or Faultline) on its files and port. */
export const changeKind = async (node: ClusterProcess, directives: readonly string[]): Promise<ClusterProcess> => {
  node.cli('SAVE');
  await node.stop('SIGTERM');
  return startNode(node.kind === 'redis' ? 'faultline' : 'redis', directives, node);
};

/** Starts the nodes in parallel and calls `use`. Stops them all afterwards, even if `use` throws. */
export const withNodes = async (
  kinds: readonly VersionedKind[],
  use: (nodes: readonly ClusterProcess[]) => Promise<void>,
  directives: readonly string[] = [],
): Promise<void> => {
  const results = await Promise.allSettled(kinds.map((kind) => startNode(kind, directives)));
  const nodes = results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
  try {
    for (const result of results) if (result.status === 'rejected') throw result.reason;
    await use(nodes);
  } finally {
    await Promise.all(nodes.map((node) => node.stop()));
  }
};

/** Waits until each node reports cluster_state:ok and `known` known nodes. */
export const untilServing = async (nodes: readonly ClusterProcess[], known: number): Promise<void> => {
  for (const node of nodes) {
    await eventually(
      () => node.cli('CLUSTER', 'INFO'),
      (info) => info.includes('cluster_state:ok') && info.includes(`cluster_known_nodes:${known}\r`),
    );
  }
};

export const SLOTS = 16_384;

/** Joins the nodes into a cluster of primaries with equal slot ranges. Faster than `redis-cli --cluster create`. */
export const makeCluster = async (nodes: readonly ClusterProcess[]): Promise<void> => {
  const share = Math.ceil(SLOTS / nodes.length);
  for (const [index, node] of nodes.entries()) {
    node.cli('CLUSTER', 'SET-CONFIG-EPOCH', String(index + 1));
    node.cli('CLUSTER', 'ADDSLOTSRANGE', String(index * share), String(Math.min(SLOTS, (index + 1) * share) - 1));
    if (index > 0) nodes[0]?.cli('CLUSTER', 'MEET', '127.0.0.1', String(node.port));
  }
  await untilServing(nodes, nodes.length);
};

/** Makes a node a replica of `primary`, and waits until it has synced and the primary lists it as its replica. */
export const follow = async (replica: ClusterProcess, primary: ClusterProcess): Promise<void> => {
  replica.cli('CLUSTER', 'MEET', '127.0.0.1', String(primary.port));
  await eventually(
    () => replica.cli('CLUSTER', 'REPLICATE', primary.name),
    (answer) => answer === 'OK',
  );
  await eventually(
    () => replica.cli('INFO', 'replication'),
    (text) => text.includes('master_link_status:up'),
  );
  await eventually(
    () => clusterNodesLine(primary, replica),
    (line) => line.includes(` ${primary.name} `),
  );
};

/** Returns the line about `node` in the CLUSTER NODES reply of `by`. */
export const clusterNodesLine = (by: ClusterProcess, node: ClusterProcess): string =>
  by
    .cli('CLUSTER', 'NODES')
    .split('\n')
    .find((line) => line.startsWith(node.name)) ?? '';

/** Calls `use` with a temporary directory that survives restarts of a node, and removes the directory afterwards. */
export const withDirectory = async (use: (directory: string) => Promise<void>): Promise<void> => {
  const directory = machine().files.temporary('node');
  try {
    await use(directory);
  } finally {
    machine().files.remove(directory);
  }
};
