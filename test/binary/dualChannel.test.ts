/** Tests Valkey's dual-channel replication between real servers and the engine, in either role. */
import { describe, expect } from 'vitest';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { type ServerProcess, eventually, startServerProcess, withServers } from '../support/redisServer.ts';
import { type VersionedKind, requireVersions } from '../support/versionPrograms.ts';

const KEYS = 300;
const DUAL = ['--dual-channel-replication-enabled', 'yes'];
const PRIMARY = ['--repl-diskless-sync-delay', '0', '--enable-debug-command', 'yes'];

const pairs = (...versions: readonly ('valkey-8' | 'valkey-9')[]): (readonly [VersionedKind, VersionedKind])[] =>
  versions.flatMap((version) => [
    [`real ${version}`, `our ${version}`] as const,
    [`our ${version}`, `real ${version}`] as const,
  ]);

const shows = (server: ServerProcess, text: string): Promise<string> =>
  eventually(
    () => server.cli('INFO', 'replication'),
    (info) => info.includes(text),
  );

const syncs = (primary: ServerProcess): string =>
  (primary.cli('INFO', 'stats').match(/sync_(?:full|partial_ok):\d+/g) ?? []).join(' ');

const expectSameData = async (primary: ServerProcess, replica: ServerProcess, keys: number): Promise<void> => {
  await shows(primary, 'state=online');
  primary.cli('SET', 'after', '1');
  await eventually(
    () => replica.cli('GET', 'after'),
    (value) => value === '1',
  );
  expect(replica.cli('DBSIZE')).toBe(String(keys + 1));
};

requireVersions(() =>
  describe('dual-channel replication', () => {
    simulatedTest.each(pairs('valkey-8', 'valkey-9'))(
      'a primary (%s) sends the replication stream to its replica (%s) during the snapshot',
      async (first, second) => {
        const slow = ['--rdb-key-save-delay', '7000'];
        await withServers(
          [startServerProcess(first, [...DUAL, ...PRIMARY, ...slow]), startServerProcess(second, DUAL)],
          async (...servers) => {
            const [primary, replica] = servers as readonly [ServerProcess, ServerProcess];
            primary.cli('DEBUG', 'POPULATE', String(KEYS));
            replica.cli('REPLICAOF', '127.0.0.1', String(primary.port));
            const info = await shows(primary, 'state=bg_transfer');
            primary.cli('EVAL', "for i = 1, 50 do redis.call('INCR', 'during') end", '0');
            expect(info.match(/connected_slaves:\d+|slave\d:.*/g)).toEqual([
              'connected_slaves:2',
              `slave0:ip=127.0.0.1,port=${replica.port},state=wait_bgsave,offset=0,lag=0,type=rdb-channel`,
              `slave1:ip=127.0.0.1,port=${replica.port},state=bg_transfer,offset=0,lag=0,type=main-channel`,
            ]);
            await expectSameData(primary, replica, KEYS + 1);
            expect(replica.cli('GET', 'during')).toBe('50');
            await shows(primary, 'connected_slaves:1');
            expect(syncs(primary)).toBe('sync_full:1 sync_partial_ok:1');
          },
        );
      },
    );

    simulatedTest.each(pairs('valkey-9'))(
      '%s syncs %s with a password and diskless load when the snapshot ends before the second PSYNC',
      async (first, second) => {
        const user = ['--user', 'copier', 'on', '>secret', '+@all'];
        const login = ['--masteruser', 'copier', '--masterauth', 'secret', '--repl-diskless-load', 'swapdb'];
        await withServers(
          [startServerProcess(first, [...DUAL, ...PRIMARY, ...user]), startServerProcess(second, [...DUAL, ...login])],
          async (...servers) => {
            const [primary, replica] = servers as readonly [ServerProcess, ServerProcess];
            primary.cli('SET', 'before', '1');
            replica.cli('REPLICAOF', '127.0.0.1', String(primary.port));
            await expectSameData(primary, replica, 1);
            expect(syncs(primary)).toBe('sync_full:1 sync_partial_ok:1');
          },
        );
      },
    );

    simulatedTest.each<readonly [VersionedKind, readonly string[], VersionedKind, readonly string[]]>([
      ['real valkey-9', [], 'our valkey-9', DUAL],
      ['our valkey-9', [], 'real valkey-9', DUAL],
      ['real valkey-9', [...DUAL, '--repl-diskless-sync', 'no'], 'our valkey-9', DUAL],
      ['our valkey-9', [...DUAL, '--repl-diskless-sync', 'no'], 'real valkey-9', DUAL],
    ])(
      'a primary (%s %j) falls back to a single connection for its replica (%s %j)',
      async (first, ofPrimary, second, ofReplica) => {
        await withServers(
          [startServerProcess(first, [...PRIMARY, ...ofPrimary]), startServerProcess(second, ofReplica)],
          async (...servers) => {
            const [primary, replica] = servers as readonly [ServerProcess, ServerProcess];
            replica.cli('REPLICAOF', '127.0.0.1', String(primary.port));
            await expectSameData(primary, replica, 0);
            expect(syncs(primary)).toBe('sync_full:1 sync_partial_ok:0');
          },
        );
      },
    );
  }),
);
