/** Makes real binaries log each replication message, and checks that they behave as the message table describes. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { rowOf } from '../../../../sim/inputs/logs/messages/messageTable.ts';
import { REPLICATION_MESSAGES } from '../../../../sim/inputs/logs/messages/replicationMessages.ts';
import { withDirectory } from '../../../support/clusterNodes.ts';
import { machine, sleep } from '../../../support/machine/testMachine.ts';
import { type ServerProcess, freePort, startServerProcess, withServers } from '../../../support/redisServer.ts';
import { startSentinelProcess } from '../../../support/sentinelProcess.ts';
import type { VersionedKind } from '../../../support/versionPrograms.ts';
import { type RowCase, alarmsOf, launch, testRows, untilReply } from './rowCases.ts';

const SIMULATED_ADDRESS = '10.0.0.1';
const QUICK = '--repl-diskless-sync no --repl-timeout 3 --repl-ping-replica-period 1';

const start = (kind: VersionedKind, directives = ''): Promise<ServerProcess> =>
  startServerProcess(kind, `${QUICK} ${directives}`.trim().split(' '));

const replicaOf = (kind: VersionedKind, port: number, directives = ''): Promise<ServerProcess> =>
  start(kind, `--replicaof 127.0.0.1 ${port} ${directives}`);

const inSync = (replica: ServerProcess): Promise<string> => untilReply(replica, 'INFO replication', 'link_status:up');

const pair = async (kind: VersionedKind, directives = ''): Promise<readonly [ServerProcess, ServerProcess]> => {
  const primary = await start(kind, directives);
  const replica = await replicaOf(kind, primary.port);
  await inSync(replica);
  primary.cli('SET', 'shared', 'value');
  await untilReply(replica, 'GET shared', 'value');
  return [primary, replica];
};

/** Starts a primary whose snapshot takes 30 s, and a replica that is waiting for that snapshot. */
const syncingPair = async (kind: VersionedKind): Promise<readonly [ServerProcess, ServerProcess]> => {
  const primary = await start(kind, '--rdb-key-save-delay 500000');
  for (let key = 0; key < 60; key++) primary.cli('SET', String(key), 'value');
  const replica = await replicaOf(kind, primary.port);
  await untilReply(replica, 'INFO replication', 'sync_in_progress:1');
  return [primary, replica];
};

const CASES: readonly RowCase[] = [
  {
    title: 'a first sync logs only notices, and replaces the data of the replica',
    rows: ['made-replica', 'replication-id-mismatch'],
    run: async (kind, logged) => {
      const [primary, replica] = [await start(kind), await start(kind)];
      replica.cli('SET', 'own', 'value');
      replica.cli('REPLICAOF', '127.0.0.1', String(primary.port));
      expect(await logged(replica, 'made-replica')).toContain(`127.0.0.1:${primary.port}`);
      await logged(primary, 'replication-id-mismatch');
      await inSync(replica);
      expect(replica.cli('DBSIZE')).toBe('0');
      expect(replica.cli('SET', 'own', 'value')).toContain('READONLY');
      expect(alarmsOf([primary, replica])).toEqual([]);
    },
  },
  {
    title: 'a replica retries every second after its primary is killed',
    rows: ['primary-link-lost', 'primary-refused-connection'],
    run: async (kind, logged) => {
      const [primary, replica] = await pair(kind);
      await primary.stop();
      await logged(replica, 'primary-link-lost');
      await logged(replica, 'primary-refused-connection');
      const before = replica.log().length;
      await sleep(5500);
      expect(
        replica
          .log()
          .slice(before)
          .match(/Connection refused/g)?.length,
      ).toBeOneOf([5, 6]);
    },
  },
  {
    title: 'the name of the primary does not resolve',
    rows: ['primary-address-unusable'],
    run: async (kind, logged) => {
      await logged(await start(kind, `--replicaof missing.invalid ${await freePort()}`), 'primary-address-unusable');
    },
  },
  {
    title: 'a replica times out on a paused primary, and reconnects',
    rows: ['primary-timed-out', 'primary-unreachable'],
    run: async (kind, logged) => {
      const [primary, replica] = await pair(kind);
      primary.signal('SIGSTOP');
      await logged(replica, 'primary-timed-out');
      await logged(replica, 'primary-unreachable');
      primary.signal('SIGCONT');
      await inSync(replica);
    },
  },
  {
    title: 'a replica whose handshake is reset rejects writes',
    rows: ['handshake-broken'],
    run: async (kind, logged) => {
      const { port } = await machine().listen((wire) => wire.on('data', () => wire.resetAndDestroy()));
      const replica = await replicaOf(kind, port);
      await logged(replica, 'handshake-broken');
      expect(replica.cli('SET', 'key', 'value')).toContain('READONLY');
    },
  },
  {
    title: 'a replica with TLS logs no reason if its primary is not running',
    rows: ['primary-connection-failed'],
    needsRealMachine: true,
    absentFrom: 'valkey-9',
    run: (kind, logged) =>
      withDirectory(async (directory) => {
        const [key, certificate] = [join(directory, 'key'), join(directory, 'certificate')];
        execFileSync(
          'openssl',
          `req -x509 -newkey ed25519 -nodes -subj /CN=a -keyout ${key} -out ${certificate}`.split(' '),
          { stdio: 'ignore' },
        );
        const tls = `--tls-replication yes --tls-key-file ${key} --tls-cert-file ${certificate} --tls-ca-cert-file ${certificate}`;
        await withServers([replicaOf(kind, await freePort(), tls)], async (replica) => {
          await logged(replica, 'primary-connection-failed');
        });
      }),
  },
  {
    title: 'a password ends protected mode',
    rows: ['primary-protected'],
    run: async (kind, logged) => {
      const port = await freePort();
      launch(kind, machine().files.temporary('primary'), ['--port', String(port)]);
      const words = ['--port', String(await freePort()), '--masterauth', 'secret'];
      const replica = launch(kind, machine().files.temporary('replica'), [
        ...words,
        '--replicaof',
        SIMULATED_ADDRESS,
        String(port),
      ]);
      await logged(replica, 'primary-protected');
      machine().cli(port, ['CONFIG', 'SET', 'requirepass', 'secret']);
      await sleep(10_000);
      expect(replica.log()).toContain('Finished with success');
    },
  },
  {
    title: 'a replica syncs only when the passwords agree',
    rows: ['primary-without-password', 'replica-not-authenticated', 'replica-not-authenticated'],
    run: async (kind, logged) => {
      const primary = await start(kind);
      const replica = await replicaOf(kind, primary.port, '--masterauth old');
      await logged(replica, 'primary-without-password');
      primary.cli('CONFIG', 'SET', 'requirepass', 'new');
      await logged(replica, 'replica-not-authenticated');
      replica.cli('CONFIG', 'SET', 'masterauth', 'new');
      await inSync(replica);
      await logged(await replicaOf(kind, primary.port), 'replica-not-authenticated');
    },
  },
  {
    title: 'a replica waits until its primary has loaded its data',
    rows: ['primary-loading'],
    run: async (kind, logged) => {
      const first = await start(kind, '--rdbcompression no');
      // A loading server replies to clients once per 2 MB.
      for (let key = 0; key < 12; key++) first.cli('SETRANGE', String(key), '1000000', 'x');
      first.cli('SAVE');
      first.signal('SIGKILL');
      const port = await freePort();
      launch(kind, first.directory, ['--port', String(port), '--key-load-delay', '400000']);
      const replica = await replicaOf(kind, port);
      await logged(replica, 'primary-loading');
      await inSync(replica);
    },
  },
  {
    title: 'a replica of a disconnected replica syncs once that is promoted',
    rows: ['primary-is-replica', 'primary-is-replica'],
    run: async (kind, logged) => {
      const middle = await replicaOf(kind, await freePort());
      const replica = await replicaOf(kind, middle.port);
      await logged(replica, 'primary-is-replica');
      middle.cli('CONFIG', 'SET', 'replica-serve-stale-data', 'no');
      await logged(await replicaOf(kind, middle.port), 'primary-is-replica');
      middle.cli('REPLICAOF', 'NO', 'ONE');
      await inSync(replica);
    },
  },
  {
    title: 'the primary has SYNC and PSYNC disabled',
    rows: ['sync-rejected'],
    run: async (kind, logged) => {
      const primary = await start(kind, '--rename-command PSYNC hidden --rename-command SYNC concealed');
      await logged(await replicaOf(kind, primary.port), 'sync-rejected');
    },
  },
  {
    title: 'the output buffer limit breaks a full sync',
    rows: ['replica-buffer-limit', 'transfer-broken'],
    run: async (kind, logged) => {
      const [primary, replica] = await syncingPair(kind);
      primary.cli('CONFIG', 'SET', 'repl-backlog-size', '16384');
      primary.cli('CONFIG', 'SET', 'client-output-buffer-limit', 'replica 65536 0 0');
      for (let count = 0; count < 10; count++) primary.cli('SET', 'large', 'x'.repeat(20_000));
      expect(await logged(primary, 'replica-buffer-limit')).toMatch(/\d KB/);
      await logged(replica, 'transfer-broken');
    },
  },
  {
    title: 'the primary is paused during a full sync',
    rows: ['transfer-timed-out'],
    run: async (kind, logged) => {
      const [primary, replica] = await syncingPair(kind);
      primary.signal('SIGSTOP');
      await logged(replica, 'transfer-timed-out');
    },
  },
  {
    title: 'a replica without persistence needs its disk for a full sync',
    rows: ['transfer-not-stored'],
    needsRealMachine: true,
    run: async (kind, logged) => {
      await withServers([start(kind), start(kind)], async (primary, replica) => {
        const obstacle = join(replica.directory, 'dump.rdb');
        machine().files.makeDirectory(obstacle);
        replica.cli('REPLICAOF', '127.0.0.1', String(primary.port));
        await logged(replica, 'transfer-not-stored');
        machine().files.remove(obstacle);
        await inSync(replica);
      });
    },
  },
  {
    title: 'a paused replica is dropped, and needs a full sync after it misses more than the backlog',
    rows: ['replica-timed-out', 'replica-link-lost', 'backlog-lacking'],
    run: async (kind, logged) => {
      const [primary, replica] = await pair(kind, '--repl-backlog-size 16384');
      const address = `127.0.0.1:${replica.port} `;
      replica.signal('SIGSTOP');
      expect(await logged(primary, 'replica-timed-out')).toContain(address.trim());
      expect(await logged(primary, 'replica-link-lost')).toContain(address);
      for (let count = 0; count < 10; count++) primary.cli('SET', 'large', 'x'.repeat(20_000));
      replica.signal('SIGCONT');
      expect(await logged(primary, 'backlog-lacking')).toContain(address);
      expect(primary.cli('INFO', 'stats')).toContain('sync_full:2');
    },
  },
  {
    title: 'a former primary loses what it accepted after a promotion',
    rows: ['made-primary', 'replica-ahead'],
    run: async (kind, logged) => {
      const [former, promoted] = await pair(kind);
      promoted.cli('REPLICAOF', 'NO', 'ONE');
      await logged(promoted, 'made-primary');
      former.cli('SET', 'late', 'x'.repeat(5080));
      former.cli('REPLICAOF', '127.0.0.1', String(promoted.port));
      expect(await logged(promoted, 'replica-ahead')).toContain('has 5 KB of');
      await inSync(former);
      expect(former.cli('KEYS', '*')).toBe('shared');
    },
  },
  {
    title: 'a sentinel demotes the primary',
    rows: ['made-replica-by-sentinel'],
    run: async (kind, logged) => {
      const [former, promoted] = await pair(kind, kind.includes('valkey') ? '--hide-user-data-from-log no' : '');
      const sentinel = await startSentinelProcess(kind, [`sentinel monitor orders 127.0.0.1 ${former.port} 1`]);
      await untilReply(sentinel, 'SENTINEL FAILOVER orders', 'OK');
      expect(await logged(former, 'made-replica-by-sentinel')).toContain(`127.0.0.1:${promoted.port}`);
    },
  },
];

testRows(REPLICATION_MESSAGES, CASES);

test.each([
  ['SLAVE OF 10.0.0.2:6379 enabled (user request)', 'made-replica'],
  ['Disconnecting timedout slave: 10.0.0.2:6379', 'replica-timed-out'],
  ['Unable to AUTH to MASTER: -ERR invalid password', 'replica-not-authenticated'],
  ['Unable to AUTH to MASTER: -ERR Client sent AUTH, but no password is set', 'primary-without-password'],
  ['Error condition on socket for SYNC: No route to host', 'primary-unreachable'],
  ['Error condition on socket for SYNC: Connection reset by peer', 'handshake-broken'],
])('the log message "%s" is recognised as %s', (message, id) => {
  expect(rowOf(message, 'replica')?.id).toBe(id);
});
