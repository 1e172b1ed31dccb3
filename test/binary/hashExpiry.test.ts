/**
 * Tests the transfer of hash field expiry times between the engine and real Redis 7.4, 8.2, 8.8 and Valkey 9: by
 * replication stream, full sync, files and MIGRATE.
 */
import { describe, expect } from 'vitest';
import { handOverFiles } from '../support/handOverFiles.ts';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { type ServerProcess, eventually, startServerProcess, withServers } from '../support/redisServer.ts';
import { type VersionedKind, availableVersions, requireVersions } from '../support/versionPrograms.ts';
import { fewerInCi } from '../support/tiers.ts';

const FAR = '4102444800123';
const FIELDS = ['FIELDS', '3', 'a', 'b', 'c'] as const;

const fill = (server: ServerProcess, key: string): void => {
  server.cli('HSET', key, 'a', '1', 'b', '2', 'c', '3');
  server.cli('HPEXPIREAT', key, FAR, 'FIELDS', '1', 'a');
  server.cli('HPEXPIREAT', key, String(Number(FAR) + 70_000_000_000), 'FIELDS', '1', 'b');
};
const times = (server: ServerProcess, key: string): string => server.cli('HPEXPIRETIME', key, ...FIELDS);
const EXPECTED = `${FAR}\n${Number(FAR) + 70_000_000_000}\n-1`;

requireVersions(() =>
  describe.each(fewerInCi(availableVersions(['redis-8.2', 'valkey-9', 'redis-7.4', 'redis-8.8'])))(
    'hash field expiry in %s',
    (version) => {
      const pairs: readonly (readonly [VersionedKind, VersionedKind])[] = [
        [`real ${version}`, `our ${version}`],
        [`our ${version}`, `real ${version}`],
        [`our ${version}`, `our ${version}`],
      ];

      simulatedTest.each(pairs)('%s replicates the expiry times of hash fields to %s', async (first, second) => {
        const common = ['--repl-diskless-sync-delay', '0'];
        await withServers(
          [startServerProcess(first, common), startServerProcess(second, common)],
          async (...servers) => {
            const [primary, replica] = servers as readonly [ServerProcess, ServerProcess];
            fill(primary, 'before');
            replica.cli('REPLICAOF', '127.0.0.1', String(primary.port));
            await eventually(
              () => replica.cli('INFO', 'replication'),
              (text) => text.includes('master_link_status:up'),
            );
            expect(times(replica, 'before')).toBe(EXPECTED);
            fill(primary, 'after');
            await eventually(
              () => times(replica, 'after'),
              (text) => text === EXPECTED,
            );
            primary.cli('HPEXPIRE', 'after', '300', ...FIELDS);
            primary.cli('HPEXPIRE', 'before', '300', 'FIELDS', '1', 'a');
            await eventually(
              () => replica.cli('EXISTS', 'after'),
              (text) => text === '0',
            );
            await eventually(
              () => replica.cli('HGETALL', 'before'),
              (text) => text === 'b\n2\nc\n3',
            );
            primary.cli('HSET', 'last', 'a', '1');
            await eventually(
              () => replica.cli('EXISTS', 'last'),
              (text) => text === '1',
            );
            // The replica hides an expired field immediately, but HLEN counts it until the primary deletes it.
            await eventually(
              () => replica.cli('HLEN', 'before'),
              (text) => text === '2',
            );
          },
        );
      });

      simulatedTest.each(
        pairs.flatMap(
          ([writer, reader]) =>
            [
              [writer, reader, 'no'],
              [writer, reader, 'yes'],
            ] as const,
        ),
      )('hash field expiry times saved by %s are loaded by %s (appendonly %s)', async (writer, reader, appendonly) => {
        await handOverFiles(writer, reader, appendonly, fill, (server, key) =>
          expect(times(server, key)).toBe(EXPECTED),
        );
      });

      simulatedTest.each(pairs)(
        'MIGRATE from %s to %s keeps the expiry times of hash fields',
        async (first, second) => {
          await withServers([startServerProcess(first), startServerProcess(second)], async (...servers) => {
            const [source, target] = servers as readonly [ServerProcess, ServerProcess];
            fill(source, 'small');
            source.cli('CONFIG', 'SET', 'hash-max-listpack-entries', '1');
            fill(source, 'large');
            for (const key of ['small', 'large']) {
              expect(source.cli('MIGRATE', '127.0.0.1', String(target.port), key, '0', '5000')).toBe('OK');
              expect(times(target, key)).toBe(EXPECTED);
            }
          });
        },
      );
    },
  ),
);
