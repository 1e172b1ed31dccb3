/**
 * Tests the RDB channel of Redis 8, with which a replica receives the replication stream during its snapshot. Real 8.2
 * and 8.8 servers and the engine take both roles.
 */
import { describe, expect } from 'vitest';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { type ServerProcess, eventually, startServerProcess, withServers } from '../support/redisServer.ts';
import { REDIS_8, type VersionedKind, availableVersions, requireVersions } from '../support/versionPrograms.ts';

const KEYS = 300;
/** Options that make the snapshot take more than a second. */
const SLOW: readonly string[] = [
  '--rdb-key-save-delay',
  '5000',
  '--repl-diskless-sync-delay',
  '0',
  '--enable-debug-command',
  'yes',
];
const VALUE = 'x'.repeat(1000);

requireVersions(() =>
  describe('a full sync over the RDB channel', () => {
    simulatedTest.each<readonly [VersionedKind, VersionedKind]>([
      ...availableVersions(['redis-8.2', 'redis-8.8']).flatMap(
        (version) =>
          [
            [`real ${version}`, `our ${version}`],
            [`our ${version}`, `real ${version}`],
          ] as const,
      ),
      ['our redis-8.2', 'our redis-8.2'],
    ])('a primary (%s) sends its replica (%s) the snapshot and the stream simultaneously', async (first, second) => {
      await withServers([startServerProcess(first, SLOW), startServerProcess(second)], async (...servers) => {
        const [primary, replica] = servers as readonly [ServerProcess, ServerProcess];
        primary.cli('DEBUG', 'POPULATE', String(KEYS));
        replica.cli('REPLICAOF', '127.0.0.1', String(primary.port));
        await eventually(
          () => primary.cli('INFO', 'replication'),
          (text) => text.includes('state=send_bulk_and_stream'),
        );
        expect(primary.cli('INFO', 'replication')).toContain('connected_slaves:1');

        primary.cli('EVAL', "for i = 1, 50 do redis.call('SET', 'during:' .. i, ARGV[1]) end", '0', VALUE);
        expect(primary.cli('INFO', 'replication')).toContain('state=send_bulk_and_stream');
        await eventually(
          () => replica.cli('INFO', 'replication'),
          (text) => text.includes('master_link_status:up'),
        );
        await eventually(
          () => replica.cli('DBSIZE'),
          (text) => text === String(KEYS + 50),
        );
        await eventually(
          () => primary.cli('INFO', 'replication'),
          (text) => text.includes('state=online'),
        );
        expect(primary.cli('INFO', 'stats')).toContain('sync_full:1');
        const offset = (server: ServerProcess): string =>
          /master_repl_offset:(\d+)/.exec(server.cli('INFO', 'replication'))?.[1] ?? '';
        await eventually(
          () => [offset(primary), offset(replica)],
          ([one, other]) => one === other,
        );
        primary.cli('SET', 'after', '1');
        await eventually(
          () => replica.cli('GET', 'after'),
          (text) => text === '1',
        );
      });
    });

    simulatedTest.each<readonly [VersionedKind, VersionedKind]>([
      [`real ${REDIS_8}`, `our ${REDIS_8}`],
      [`our ${REDIS_8}`, `real ${REDIS_8}`],
    ])('%s sends %s the stream only after the snapshot if either has repl-rdb-channel no', async (first, second) => {
      const none = ['--repl-rdb-channel', 'no'];
      await withServers(
        [
          startServerProcess(first, SLOW),
          startServerProcess(second, none),
          startServerProcess(first, [...SLOW, ...none]),
          startServerProcess(second),
        ],
        async (...servers) => {
          for (const place of [0, 2]) {
            const [primary, replica] = servers.slice(place) as readonly ServerProcess[] as readonly [
              ServerProcess,
              ServerProcess,
            ];
            primary.cli('DEBUG', 'POPULATE', String(KEYS));
            replica.cli('REPLICAOF', '127.0.0.1', String(primary.port));
            const states = new Set<string | undefined>();
            await eventually(
              () => states.add(/state=([^,]+)/.exec(primary.cli('INFO', 'replication'))?.[1]),
              (seen) => seen.has('online'),
            );
            expect([...states]).not.toContain('send_bulk_and_stream');
            await eventually(
              () => replica.cli('INFO', 'replication'),
              (text) => text.includes('master_link_status:up'),
            );
          }
        },
      );
    });

    simulatedTest.each<VersionedKind>(['real redis-8.8', 'our redis-8.8'])(
      '%s waits for a snapshot that begins later than repl-timeout',
      async (kind) => {
        await withServers(
          [
            startServerProcess('real redis-8.8', ['--repl-diskless-sync-delay', '5']),
            startServerProcess(kind, ['--repl-timeout', '3']),
          ],
          async (...servers) => {
            const [primary, replica] = servers as readonly [ServerProcess, ServerProcess];
            replica.cli('REPLICAOF', '127.0.0.1', String(primary.port));
            await eventually(
              () => replica.cli('INFO', 'replication'),
              (text) => text.includes('master_link_status:up'),
            );
            expect(replica.log()).not.toContain('Timeout');
            expect(primary.cli('INFO', 'stats')).toContain('sync_full:1');
          },
        );
      },
    );

    simulatedTest('a replica that leaves during a sync is fully disconnected and can sync again', async () => {
      await withServers(
        [startServerProcess('our redis-8.2', SLOW), startServerProcess('our redis-8.2')],
        async (...servers) => {
          const [primary, replica] = servers as readonly [ServerProcess, ServerProcess];
          primary.cli('DEBUG', 'POPULATE', String(KEYS));
          replica.cli('REPLICAOF', '127.0.0.1', String(primary.port));
          await eventually(
            () => primary.cli('INFO', 'replication'),
            (text) => text.includes('state=send_bulk_and_stream'),
          );
          replica.cli('REPLICAOF', 'NO', 'ONE');
          await eventually(
            () => primary.cli('CLIENT', 'LIST', 'TYPE', 'replica'),
            (text) => text === '',
          );
          replica.cli('REPLICAOF', '127.0.0.1', String(primary.port));
          await eventually(
            () => replica.cli('INFO', 'replication'),
            (text) => text.includes('master_link_status:up'),
          );
          expect(replica.cli('DBSIZE')).toBe(String(KEYS));
        },
      );
    });
  }),
);
