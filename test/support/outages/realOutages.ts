/** The deployments of `simulate` and the outages of a sweep, made of real redis-server on 127.0.0.1. */
import { keySlot } from '../../../engine/cluster/slots.ts';
import { bytes } from '../../../engine/core/bytes.ts';
import { type ClusterProcess, follow, makeCluster, startNode, untilServing, withNodes } from '../clusterNodes.ts';
import { sleep } from '../machine/testMachine.ts';
import { type ServerProcess, eventually, startServerProcess, withServers } from '../redisServer.ts';
import { NAME, SentinelDeployment } from '../sentinelDeployment.ts';
import { TcpProxy } from '../tcpProxy.ts';
import { KEY, type Place } from './probes.ts';

export type RealShape = 'standalone' | 'managed' | 'sentinel' | 'cluster';
/** `loading` is the short restart, with a call while the server replies LOADING. */
export type RealOutage =
  | ('restarted briefly' | 'restarted' | 'loading' | 'resetTwice' | 'demoted' | 'silent' | 'resharded')
  | ('down' | 'frozen' | 'full' | 'emptied');

/** Injects the outage, calls `call` at the point where a sweep calls its function, and resolves when both are over. */
type Inject = (call: () => Promise<void>) => Promise<void>;
type Use = (place: Place, outages: Partial<Record<RealOutage, Inject>>) => Promise<void>;

const host = '127.0.0.1';
const SYNC: readonly string[] = ['--repl-diskless-sync-delay', '0'];
const NODE_TIMEOUT: readonly string[] = ['--cluster-node-timeout', '2000'];
const WAIT_MS_MAX = 120_000;
/** A sweep gives the clients at most this long to reconnect before the call. */
const RECONNECT_MS = 10_000;
const ASK_MS = 850;
/** A sweep calls its function this long after it has terminated the servers. */
const STOPPING_MS = 150;
const HANDSHAKE_MS = 500;
/** With these settings and keys, a server loads for minutes, and replies meanwhile. */
const SLOW_LOAD: readonly string[] = ['--key-load-delay', '2000', '--loading-process-events-interval-bytes', '1024'];
const POPULATE = "for key = 1, 50000 do redis.call('SET', 'filler:' .. key, key) end";

/** Waits for all, so that no server outlives a failure. */
export const together = async (parts: readonly Promise<unknown>[]): Promise<void> => {
  await Promise.allSettled(parts);
  await Promise.all(parts);
};

const untilInfo = (server: ServerProcess, pattern: RegExp): Promise<string> =>
  eventually(
    () => server.cli('INFO', 'replication'),
    (text) => pattern.test(text),
    WAIT_MS_MAX,
  );
const untilFollowing = (server: ServerProcess): Promise<string> => untilInfo(server, /link_status:up/);
const follows = ({ port }: ServerProcess): readonly string[] => ['--replicaof', host, String(port)];

const before =
  (outage: () => Promise<unknown>, pauseMs: number = RECONNECT_MS): Inject =>
  async (call) => {
    await outage();
    await sleep(pauseMs);
    await call();
  };

/** Returns the number of a server's clients, including the one that asks. */
const clientsOf = (server: ServerProcess): number =>
  Number(/connected_clients:(\d+)/.exec(server.cli('INFO', 'clients'))?.[1]);

const untilReconnected = async (server: ServerProcess, clients: number): Promise<void> => {
  await eventually(
    () => clientsOf(server),
    (count) => count >= clients,
    WAIT_MS_MAX,
  );
  await sleep(HANDSHAKE_MS);
};

/**
 * Calls `use` with the outages of all the servers. Those that a sweep keeps up for two minutes last only as long as the
 * call. `start` starts a server again in its directory.
 */
const withServerOutages = async (
  servers: readonly ServerProcess[],
  start: (server: ServerProcess, index: number) => Promise<ServerProcess>,
  use: (outages: Parameters<Use>[1]) => Promise<void>,
): Promise<void> => {
  const [first, successors] = [servers[0] as ServerProcess, [] as ServerProcess[]];
  const onAll = (...words: readonly string[]): void => servers.forEach((server) => server.cli(...words));
  const signal = (name: NodeJS.Signals): void => servers.forEach((server) => server.signal(name));
  const stop = async (): Promise<void> => {
    onAll('CONFIG', 'SET', 'save', '3600 1');
    signal('SIGTERM');
    await eventually(() => servers.every((server) => server.exitStatus() !== null), Boolean, WAIT_MS_MAX);
  };
  const startAfter = async (forMs: number): Promise<void> => {
    await sleep(forMs);
    for (const [index, server] of servers.entries()) successors.push(await start(server, index));
  };
  const loading: Inject = async (call) => {
    const clients = clientsOf(first);
    first.cli('EVAL', POPULATE, '0');
    await stop();
    const loaded = startAgain(first, SLOW_LOAD).then((server) => successors.push(server));
    const called = untilReconnected(first, clients).then(call);
    await together([loaded, called.finally(() => first.cli('CONFIG', 'SET', 'key-load-delay', '0'))]);
  };
  await use({
    'restarted briefly': (call) => stop().then(async () => void (await Promise.all([call(), startAfter(8000)]))),
    restarted: before(() => stop().then(() => startAfter(120_000))),
    loading,
    down: (call) => before(stop, STOPPING_MS)(call).then(() => startAfter(0)),
    frozen: (call) => (signal('SIGSTOP'), call().finally(() => signal('SIGCONT'))),
    full: (call) => (
      onAll('CONFIG', 'SET', 'maxmemory', '1'),
      call().then(() => onAll('CONFIG', 'SET', 'maxmemory', '0'))
    ),
    emptied: async (call) => {
      const clients = clientsOf(first);
      onAll('FLUSHALL');
      await stop();
      await startAfter(1000);
      await (servers.length === 1 ? untilReconnected(first, clients) : sleep(RECONNECT_MS));
      await call();
    },
  }).finally(() => Promise.all(successors.map((server) => server.stop())));
};

const startAgain = (server: ServerProcess, directives: readonly string[] = []): Promise<ServerProcess> =>
  startServerProcess('redis', [...SYNC, ...directives], [], [], server.port, server.directory);

const withEndpoint = async (port: number, use: (proxy: TcpProxy, place: Place) => Promise<void>): Promise<void> => {
  const proxy = await TcpProxy.open(port);
  await use(proxy, { url: `redis://${host}:${proxy.port}` }).finally(() => proxy.close());
};

/** Only `resetTwice` goes through a proxy, which would accept connections while the server is down. */
const standalone = (use: Use, outage: RealOutage): Promise<void> =>
  withServers([startServerProcess('redis')], (server) =>
    outage === 'resetTwice'
      ? withEndpoint(server.port, (proxy, place) =>
          use(place, {
            resetTwice: (call) => {
              proxy.doomed = proxy.cut();
              return call();
            },
          }),
        )
      : withServerOutages(
          [server],
          () => startAgain(server),
          (outages) => use({ url: `redis://${host}:${server.port}` }, outages),
        ),
  );

/** The proxy stands for the endpoint's name: it leads new connections to the primary, and leaves the others alone. */
const managed = (use: Use): Promise<void> =>
  withServers([startServerProcess('redis', SYNC), startServerProcess('redis', SYNC)], async (primary, replica) => {
    replica.cli('REPLICAOF', host, String(primary.port));
    await Promise.all([untilFollowing(replica), untilInfo(primary, /state=online/)]);
    await withEndpoint(primary.port, (proxy, place) =>
      use(place, {
        demoted: before(async () => {
          primary.cli('FAILOVER');
          await untilFollowing(primary);
          proxy.targetPort = replica.port;
        }, 0),
        silent: before(async () => {
          primary.signal('SIGSTOP');
          await sleep(5000);
          replica.cli('REPLICAOF', 'NO', 'ONE');
          proxy.targetPort = replica.port;
        }),
      }),
    );
  });

const sentinel = (use: Use): Promise<void> => {
  const three = ['redis', 'redis', 'redis'] as const;
  return SentinelDeployment.with({ servers: three, sentinels: three, quorum: 2 }, (deployment) => {
    const { servers, sentinels } = deployment;
    const primary = servers[0] as ServerProcess;
    const place = { sentinel: { name: NAME, sentinels: sentinels.map(({ port }) => ({ host, port })) } };
    const demoted = before(() => (sentinels[0]?.cli('SENTINEL', 'FAILOVER', NAME), untilFollowing(primary)));
    const silent = before(() => (primary.signal('SIGSTOP'), deployment.untilSwitched(primary.port, WAIT_MS_MAX)));
    return withServerOutages(
      servers,
      (server, index) => startAgain(server, index === 0 ? [] : follows(primary)),
      (outages) => use(place, { ...outages, demoted, silent }),
    );
  });
};

const reshard =
  (from: ClusterProcess, to: ClusterProcess, members: readonly ClusterProcess[]): Inject =>
  async (call) => {
    const slot = String(keySlot(bytes(KEY)));
    to.cli('CLUSTER', 'MEET', host, String(from.port));
    await untilServing([...members, to], members.length + 1);
    to.cli('CLUSTER', 'SETSLOT', slot, 'IMPORTING', from.name);
    from.cli('CLUSTER', 'SETSLOT', slot, 'MIGRATING', to.name);
    from.cli('MIGRATE', host, String(to.port), KEY, '0', String(WAIT_MS_MAX));
    const called = call();
    await sleep(ASK_MS);
    for (const node of [to, from]) node.cli('CLUSTER', 'SETSLOT', slot, 'NODE', to.name);
    await called;
  };

/** The first of three primaries has the key, and only it has a replica. The last node is a spare. */
const cluster = (use: Use): Promise<void> =>
  withNodes(
    ['redis', 'redis', 'redis', 'redis', 'redis'],
    async (nodes) => {
      const [primary, , , replica, spare] = nodes as Record<0 | 1 | 2 | 3 | 4, ClusterProcess> & typeof nodes;
      const members = nodes.slice(0, -1);
      await makeCluster(nodes.slice(0, 3));
      await follow(replica, primary);
      await untilServing(members, members.length);
      const place = { nodes: members.map(({ port }) => ({ host, port })) };
      const demoted = before(() => (replica.cli('CLUSTER', 'FAILOVER'), untilFollowing(primary)));
      const silent = before(() => (primary.signal('SIGSTOP'), untilInfo(replica, /^role:m/m)));
      await withServerOutages(
        members,
        (node) => startNode('redis', NODE_TIMEOUT, node),
        (outages) => use(place, { ...outages, demoted, silent, resharded: reshard(primary, spare, members) }),
      );
    },
    NODE_TIMEOUT,
  );

/** Starts the deployment, calls `use` with it and its outage, and stops it. */
export const withRealOutage = (
  shape: RealShape,
  outage: RealOutage,
  use: (place: Place, inject: Inject) => Promise<void>,
): Promise<void> =>
  ({ standalone, managed, sentinel, cluster })[shape](
    (place, outages) => use(place, outages[outage] as Inject),
    outage,
  );
