/**
 * Starts real redis-server processes with the topology and timeouts of `faultline up sentinel` or `faultline up
 * cluster`. A mock of the control API can only kill or pause the first primary.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { follow, makeCluster, untilServing, withNodes } from './clusterNodes.ts';
import { type ServerProcess, eventually } from './redisServer.ts';
import { NAME, SentinelDeployment } from './sentinelDeployment.ts';

export type Variables = Readonly<Record<string, string>>;

/** A test body. It gets the environment variables, and the list of faults injected so far. */
type Use = (variables: Variables, injected: readonly string[]) => Promise<void>;

const DETECTION_MS = 2000;
const FAILOVER_TIMEOUT_MS = 5000;

const addresses = (servers: readonly { readonly port: number }[]): string =>
  servers.map(({ port }) => `127.0.0.1:${port}`).join(',');

const withControl = async ([primary]: readonly ServerProcess[], variables: Variables, use: Use): Promise<void> => {
  if (primary === undefined) throw new Error('there is no primary');
  const injected: string[] = [];
  const inject = async (body: string): Promise<void> => {
    const step = JSON.parse(body) as { readonly do: string; readonly target: string };
    if (!['primary', 'n1'].includes(step.target)) throw new Error(`unsupported target: ${body}`);
    if (step.do === 'kill') await primary.stop('SIGKILL');
    else if (step.do === 'pause') process.kill(primary.pid, 'SIGSTOP');
    else throw new Error(`unsupported fault: ${body}`);
    injected.push(step.do);
  };
  const control = createServer((request, response) => {
    if (request.url === '/reset')
      return void response.end(JSON.stringify({ clients: [{ env: variables, addresses: {} }] }));
    if (request.url !== '/inject') return void response.writeHead(404).end();
    text(request)
      .then(inject)
      .then(
        () => response.end('{}'),
        (error: unknown) => response.writeHead(400).end(String(error)),
      );
  });
  await once(control.listen(0, '127.0.0.1'), 'listening');
  try {
    await use({ ...variables, FAULTLINE_URL: `http://${addresses([control.address() as AddressInfo])}` }, injected);
  } finally {
    control.close().closeAllConnections();
  }
};

/** Waits until the replica receives the stream, which after a diskless sync starts only at its first ACK. */
const untilStreaming = (primary: ServerProcess, replica: ServerProcess): Promise<unknown> => {
  const offsetOf = (server: ServerProcess): number =>
    Number(/master_repl_offset:(\d+)/.exec(server.cli('INFO', 'replication'))?.[1]);
  primary.cli('FLUSHALL');
  const offset = offsetOf(primary);
  return eventually(
    () => offsetOf(replica),
    (reached) => reached >= offset,
  );
};

const withSentinels = (use: Use): Promise<void> => {
  const three = ['redis', 'redis', 'redis'] as const;
  return SentinelDeployment.with(
    { servers: three, sentinels: three, quorum: 2, downAfterMs: DETECTION_MS, failoverTimeoutMs: FAILOVER_TIMEOUT_MS },
    ({ servers, sentinels }) =>
      withControl(servers, { REDIS_SENTINELS: addresses(sentinels), REDIS_SENTINEL_NAME: NAME }, use),
  );
};

const withCluster = (use: Use): Promise<void> =>
  withNodes(
    Array.from({ length: 6 }, () => 'redis'),
    async (nodes) => {
      await makeCluster(nodes.slice(0, 3));
      for (const [index, replica] of nodes.slice(3).entries()) {
        const primary = nodes[index] ?? replica;
        await follow(replica, primary);
        await untilStreaming(primary, replica);
      }
      await untilServing(nodes, nodes.length);
      for (const node of nodes) {
        await eventually(
          () => node.cli('CLUSTER', 'NODES'),
          (lines) => lines.match(/slave/g)?.length === 3,
        );
      }
      await withControl(nodes, { REDIS_NODES: addresses(nodes) }, use);
    },
    ['--cluster-node-timeout', String(DETECTION_MS), '--hz', '10'],
  );

/** Calls `use` with the variables that `faultline up` would set, and stops all processes afterwards. */
export const withRealShape = (shape: 'sentinel' | 'cluster', use: Use): Promise<void> =>
  shape === 'sentinel' ? withSentinels(use) : withCluster(use);
