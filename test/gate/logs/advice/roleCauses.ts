/** The causes for which `explain` advises to promote a server or to reset a sentinel. They run in simulated time. */
import { machine, sleep } from '../../../support/machine/testMachine.ts';
import { type ServerProcess, eventually, freePort, startServerProcess } from '../../../support/redisServer.ts';
import type { SentinelProcess } from '../../../support/sentinelProcess.ts';
import type { VersionedKind } from '../../../support/versionPrograms.ts';
import { deployCluster, deploySentinel, monitor } from '../messages/deployments.ts';
import { untilReply } from '../messages/rowCases.ts';
import type { Cause, Situation } from './trial.ts';

type Server = Pick<ServerProcess, 'cli' | 'log'>;

/** The tag puts the keys into the first shard of a cluster. */
const [SHARED, LATE] = ['{b}shared', '{b}late'];
/** Sentinels have corrected every role by then. */
const SETTLED_MS = 40_000;

const cause = (
  title: string,
  rows: readonly string[],
  arrange: (kind: VersionedKind) => Promise<Situation>,
): Cause => ({ title, rows, arrange: (version) => arrange(`real ${version}`) });

const logs = (server: Server, part: string): Promise<string> =>
  eventually(server.log, (log) => log.includes(part), 120_000);

const isPrimary = (server: Server): boolean => server.cli('ROLE').startsWith('master');

/** Returns the keys that all primaries have, once the roles have settled. There must be a primary. */
const servedBy =
  (...servers: Server[]): Situation['survivors'] =>
  async () => {
    await sleep(SETTLED_MS);
    const held = servers.filter(isPrimary).map((server) => server.cli('KEYS', '*').split('\n'));
    return (held[0] ?? []).filter((key) => held.every((keys) => keys.includes(key)));
  };

const share = async (primary: Server, ...replicas: Server[]): Promise<void> => {
  primary.cli('SET', SHARED, 'value');
  for (const replica of replicas) await untilReply(replica, 'KEYS *', SHARED);
};

const follow = (replica: Server, { port }: { readonly port: number }): string =>
  replica.cli('REPLICAOF', '127.0.0.1', String(port));

/** Three servers, of which the last has missed a write. `mislead` leaves them without a primary. */
const withoutPrimary =
  (mislead: (primary: ServerProcess, near: ServerProcess) => unknown) =>
  async (kind: VersionedKind): Promise<Situation> => {
    const start = () => startServerProcess(kind, ['--repl-diskless-sync', 'no']);
    const [primary, near, far] = [await start(), await start(), await start()];
    for (const replica of [near, far]) follow(replica, primary);
    await share(primary, near, far);
    follow(far, { port: await freePort() });
    primary.cli('SET', LATE, 'value');
    await untilReply(near, 'KEYS *', LATE);
    await mislead(primary, near);
    await sleep(100);
    follow(far, near);
    const log = await logs(far, 'NOMASTERLINK');
    const living = [primary, near, far].filter((server) => server.exitStatus() === null);
    const offsetOf = (server: Server) => Number(/master_repl_offset:(\d+)/.exec(server.cli('INFO'))?.[1]);
    const [newest] = living.toSorted((a, b) => offsetOf(b) - offsetOf(a));
    return {
      logs: { 'far.log': log },
      keys: [SHARED, LATE],
      steps: { promote: () => newest?.cli('REPLICAOF', 'NO', 'ONE') },
      survivors: servedBy(...living),
    };
  };

/** A reset must leave a sentinel that can still fail over, so the primary is killed afterwards. */
const withReset = (
  { primary, replica, sentinel }: Awaited<ReturnType<typeof deploySentinel>>,
  bringUp: () => unknown = () => {},
): Situation => ({
  logs: { 'sentinel.log': sentinel.log() },
  keys: [SHARED],
  steps: {
    resetSentinels: async () => {
      await bringUp();
      await sleep(5000);
      sentinel.cli('SENTINEL', 'RESET', 'orders');
      await sleep(30_000);
      await primary.stop();
    },
  },
  survivors: servedBy(replica),
});

const sharedSentinel = async (kind: VersionedKind) => {
  const deployment = await deploySentinel(kind);
  await share(deployment.primary, deployment.replica);
  return deployment;
};

const ownReplica = async (kind: VersionedKind, primary: ServerProcess, sentinel: SentinelProcess) => {
  await share(primary);
  const log = await logs(sentinel, '+convert-to-slave');
  const mend = async () => {
    await sentinel.stop();
    const line = new RegExp(`^sentinel known-replica .* ${primary.port}$`, 'm');
    machine().files.write(sentinel.file, sentinel.configuration().replace(line, ''));
    await sentinel.restart(kind);
    primary.cli('REPLICAOF', 'NO', 'ONE');
  };
  return { logs: { 'sentinel.log': log }, keys: [SHARED], steps: { removeKnownReplica: mend, promote: mend } };
};

/** A cluster whose first primary has acknowledged a write that its replica lacks. */
const laggingCluster = async (kind: VersionedKind) => {
  const cluster = await deployCluster(kind);
  const { primary, replica } = cluster;
  await share(primary, replica);
  replica.cli('CONFIG', 'SET', 'masterauth', 'wrong');
  replica.cli('CLIENT', 'KILL', 'TYPE', 'master');
  primary.cli('SET', LATE, 'value');
  const situation = (): Situation => ({
    logs: { 'replica.log': replica.log() },
    keys: [SHARED, LATE],
    covered: { unreplicated: [LATE] },
    steps: {
      takeover: () => replica.cli('CLUSTER', 'FAILOVER', 'TAKEOVER'),
      force: () => replica.cli('CLUSTER', 'FAILOVER', 'FORCE'),
      anyAge: () => {
        cluster.other.signal('SIGCONT');
        replica.cli('CONFIG', 'SET', 'cluster-replica-validity-factor', '0');
      },
    },
    survivors: servedBy(replica),
  });
  return { ...cluster, situation };
};

export const ROLE_CAUSES: readonly Cause[] = [
  cause(
    'a primary replicates from itself',
    ['primary-is-replica'],
    withoutPrimary((primary) => (follow(primary, primary), primary.cli('CLIENT', 'KILL', 'TYPE', 'replica'))),
  ),
  cause(
    'two servers replicate from each other',
    ['primary-is-replica'],
    withoutPrimary((primary, near) => {
      // Break the link first. While both links are up, neither server refuses a sync.
      near.cli('CONFIG', 'SET', 'masterauth', 'wrong');
      primary.cli('CLIENT', 'KILL', 'TYPE', 'replica');
      follow(primary, near);
      near.cli('CONFIG', 'SET', 'masterauth', '');
    }),
  ),
  cause(
    'the first server of a chain has died',
    ['primary-is-replica'],
    withoutPrimary((primary) => primary.stop()),
  ),
  cause('a replica is gone', ['sdown-replica'], async (kind) => {
    const deployment = await sharedSentinel(kind);
    const gone = await startServerProcess(kind, ['--replicaof', '127.0.0.1', String(deployment.primary.port)]);
    await untilReply(deployment.sentinel, 'INFO sentinel', 'slaves=2');
    await gone.stop();
    await logs(deployment.sentinel, '+sdown slave');
    return withReset(deployment);
  }),
  cause('a sentinel that is gone prevents an election', ['sdown-sentinel', 'not-elected'], async (kind) => {
    const deployment = await sharedSentinel(kind);
    const { primary, sentinel } = deployment;
    const gone = await monitor(kind, primary);
    await untilReply(sentinel, 'INFO sentinel', 'sentinels=2');
    await gone.stop();
    primary.signal('SIGSTOP');
    await logs(sentinel, 'not-elected');
    return withReset(deployment, () => primary.signal('SIGCONT'));
  }),
  cause('a sentinel has been reset', ['sentinel-reset'], async (kind) => {
    const deployment = await sharedSentinel(kind);
    deployment.sentinel.cli('SENTINEL', 'RESET', 'orders');
    return withReset(deployment);
  }),
  cause("a sentinel's file lists the primary as a replica", ['own-replica'], async (kind) => {
    const primary = await startServerProcess(kind);
    const sentinel = await monitor(kind, primary, `sentinel known-replica orders 127.0.0.1 ${primary.port}`);
    return { ...(await ownReplica(kind, primary, sentinel)), survivors: servedBy(primary) };
  }),
  cause("a replica announces the primary's address", ['own-replica'], async (kind) => {
    const primary = await startServerProcess(kind);
    const port = String(primary.port);
    await startServerProcess(kind, ['--replicaof', '127.0.0.1', port, '--replica-announce-port', port]);
    const situation = await ownReplica(kind, primary, await monitor(kind, primary));
    // The sentinel demotes the primary again until the replica's setting is corrected. The data must stay.
    return { ...situation, survivors: () => sleep(SETTLED_MS).then(() => primary.cli('KEYS', '*').split('\n')) };
  }),
  cause('an operator has promoted a replica without the sentinels', ['converted-to-replica'], async (kind) => {
    const { primary, replica, sentinel } = await sharedSentinel(kind);
    replica.cli('REPLICAOF', 'NO', 'ONE');
    const log = await logs(sentinel, '+convert-to-slave');
    await untilReply(sentinel, 'SENTINEL REPLICAS orders', 'link-status\nok');
    await sleep(15_000);
    const sentinelFailover = async () => {
      sentinel.cli('SENTINEL', 'FAILOVER', 'orders');
      await untilReply(replica, 'ROLE', 'master');
      await untilReply(primary, `SET ${LATE} value`, 'OK');
    };
    return {
      logs: { 'sentinel.log': log },
      keys: [SHARED, LATE],
      covered: { duringFailover: [LATE] },
      steps: { sentinelFailover },
      survivors: servedBy(primary, replica),
    };
  }),
  cause('a cluster lacks a majority', ['election-waiting', 'election-expired', 'replica-too-stale'], async (kind) => {
    const { primary, other, replica, situation } = await laggingCluster(kind);
    replica.cli('CONFIG', 'SET', 'cluster-replica-no-failover', 'yes');
    await primary.stop();
    await untilReply(replica, 'CLUSTER NODES', 'master,fail ');
    other.signal('SIGSTOP');
    replica.cli('CONFIG', 'SET', 'cluster-replica-no-failover', 'no');
    await logs(replica, 'for longer than allowed');
    return situation();
  }),
  cause('a replica is too far behind for a manual failover', ['manual-failover-timed-out'], async (kind) => {
    const { replica, situation } = await laggingCluster(kind);
    replica.cli('CLUSTER', 'FAILOVER');
    await logs(replica, 'Manual failover timed out');
    return situation();
  }),
];
