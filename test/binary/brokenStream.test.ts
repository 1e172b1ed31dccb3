/** After a protocol error in the replication stream, a replica cannot trust its offset and requests a full sync. */
import { describe, expect } from 'vitest';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { type ServerProcess, startServerProcess, withServers } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { requireVersions } from '../support/versionPrograms.ts';
import { count, digest, field, until, untilInSync, untilLinked } from '../support/serverState.ts';
import { TcpProxy } from '../support/tcpProxy.ts';

const DIRECTIVES: readonly string[] = ['--repl-diskless-sync-delay', '0', '--enable-debug-command', 'local'];

describe('a protocol error in the stream from the primary', () =>
  requireRedis(() => {
    simulatedTest.each(['redis', 'faultline'] as const)(
      'a %s replica requests a full sync after a protocol error in the replication stream',
      (kind) =>
        withServers([startServerProcess('redis', DIRECTIVES)], async (primary) => {
          if (primary === undefined) return;
          const link = await TcpProxy.open(primary.port);
          try {
            await withServers(
              [startServerProcess(kind, [...DIRECTIVES, '--replicaof', '127.0.0.1', String(link.port)])],
              async (replica) => {
                if (replica === undefined) return;
                await untilLinked(replica);
                primary.cli('SET', 'before', '1');
                await untilInSync(primary, [replica]);
                link.sendToClients('*1\r\n!nothing\r\n');
                // The rest of the stream is ignored until the next acknowledgement is due.
                primary.cli('SET', 'after', '1');
                await until(
                  () => count(primary, 'sync_full'),
                  (full) => full === 2,
                );
                await untilInSync(primary, [replica]);
                expect(await digest(replica)).toBe(await digest(primary));
                expect([await count(primary, 'sync_full'), await count(primary, 'sync_partial_ok')]).toEqual([2, 0]);
              },
            );
          } finally {
            link.close();
          }
        }),
    );
  }));

requireVersions(() =>
  describe('a protocol error in the stream to a Valkey replica', () => {
    simulatedTest.each(['real valkey-8', 'our valkey-8'] as const)(
      'after a protocol error, a replica (%s) stalls until its primary disconnects it',
      (kind) => {
        const directives = [...DIRECTIVES, '--repl-timeout', '4', '--repl-ping-replica-period', '1'];
        return withServers([startServerProcess('redis', directives)], async (...primaries) => {
          const [primary] = primaries as [ServerProcess];
          const link = await TcpProxy.open(primary.port);
          try {
            await withServers(
              [startServerProcess(kind, [...directives, '--replicaof', '127.0.0.1', String(link.port)])],
              async (...replicas) => {
                const [replica] = replicas as [ServerProcess];
                await untilLinked(replica);
                await untilInSync(primary, [replica]);
                link.sendToClients('*1\r\n!nothing\r\n');
                primary.cli('SET', 'after', '1');
                await until(
                  () => field(primary, 'slave0'),
                  (text) => Number(/lag=([0-9]+)/.exec(text)?.[1]) >= 3,
                );
                expect([
                  await count(primary, 'sync_full'),
                  await field(replica, 'master_link_status'),
                  replica.cli('GET', 'after'),
                ]).toEqual([1, 'up', '']);
                await until(
                  () => count(primary, 'sync_full'),
                  (full) => full === 2,
                );
                await untilInSync(primary, [replica]);
              },
            );
          } finally {
            link.close();
          }
        });
      },
    );
  }),
);
