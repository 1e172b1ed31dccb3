/**
 * Tests that the stream state of Redis 8.8 transfers between a real server and the engine: idempotent producers, and
 * entries released with XNACK.
 */
import { describe, expect, test } from 'vitest';
import { handOverFiles } from '../support/handOverFiles.ts';
import { RawClient } from '../support/rawClient.ts';
import { type ServerProcess, eventually, startServerProcess, withServers } from '../support/redisServer.ts';
import { type VersionedKind, requireVersions } from '../support/versionPrograms.ts';

const fill = (server: ServerProcess, key: string): void => {
  for (const id of ['1-1', '2-1', '3-1']) server.cli('XADD', key, id, 'f', 'v');
  server.cli('XGROUP', 'CREATE', key, 'g', '0');
  server.cli('XREADGROUP', 'GROUP', 'g', 'c', 'STREAMS', key, '>');
  server.cli('XNACK', key, 'g', 'FATAL', 'IDS', '1', '3-1');
  server.cli('XNACK', key, 'g', 'SILENT', 'IDS', '1', '1-1');
  server.cli('XCFGSET', key, 'IDMP-MAXSIZE', '7');
  server.cli('XADD', key, 'IDMP', 'one', 'a', '*', 'f', 'v');
};

/** Asserts that the server has the entries, producer state and pending entries that `fill` created. */
const expectWhole = (server: ServerProcess, key: string): void => {
  expect(server.cli('XLEN', key)).toBe('4');
  server.cli('XADD', key, 'IDMP', 'one', 'a', '*', 'f', 'v');
  expect(server.cli('XLEN', key), 'what is sent again').toBe('4');
  expect(server.cli('XINFO', 'STREAM', key).split('\n')).toEqual(expect.arrayContaining(['idmp-maxsize', '7']));
  expect(server.cli('XPENDING', key, 'g', '-', '+', '9', 'c').split('\n')).toEqual(
    expect.arrayContaining(['2-1', 'c']),
  );
  expect(
    server
      .cli('XREADGROUP', 'GROUP', 'g', 'd', 'COUNT', '2', 'CLAIM', '1000000', 'STREAMS', key, '>')
      .split('\n')
      .filter((line) => line.endsWith('-1')),
  ).toEqual(['3-1', '1-1']);
};

requireVersions(() =>
  describe('streams of Redis 8.8', () => {
    const pairs: readonly (readonly [VersionedKind, VersionedKind])[] = [
      ['real redis-8.8', 'our redis-8.8'],
      ['our redis-8.8', 'real redis-8.8'],
    ];

    test.each(pairs)('%s replicates idempotent producers and XNACK state to %s', async (first, second) => {
      const common = ['--repl-diskless-sync-delay', '0'];
      await withServers([startServerProcess(first, common), startServerProcess(second, common)], async (...servers) => {
        const [primary, replica] = servers as readonly [ServerProcess, ServerProcess];
        fill(primary, 'before');
        primary.cli('XADD', 'auto', 'IDMPAUTO', 'one', '*', 'f', 'v');
        replica.cli('REPLICAOF', '127.0.0.1', String(primary.port));
        await eventually(
          () => replica.cli('INFO', 'replication'),
          (text) => text.includes('master_link_status:up'),
        );
        primary.cli('XADD', 'auto', 'IDMPAUTO', 'one', '*', 'f', 'v');
        fill(primary, 'after');
        await eventually(
          () => replica.cli('XLEN', 'after'),
          (text) => text === '4',
        );
        expect(replica.cli('XLEN', 'auto')).toBe('1');
        replica.cli('REPLICAOF', 'NO', 'ONE');
        for (const key of ['before', 'after']) expectWhole(replica, key);
      });
    });

    test.each(
      pairs.flatMap(
        ([writer, reader]) =>
          [
            [writer, reader, 'no'],
            [writer, reader, 'yes'],
          ] as const,
      ),
    )(
      'idempotent producers and XNACK state saved by %s load in %s (appendonly %s)',
      async (writer, reader, appendonly) => {
        await handOverFiles(writer, reader, appendonly, fill, expectWhole);
      },
    );

    test.each(['real redis-8.8', 'our redis-8.8'] as const)(
      'a blocked XREADGROUP CLAIM on %s gets idle entries and entries released with XNACK',
      async (kind) => {
        await withServers([startServerProcess(kind)], async (server) => {
          const [other, waiting] = [await RawClient.open(server.port), await RawClient.open(server.port)];
          const claim = (idleMs: number): Promise<unknown> =>
            waiting.run(
              'XREADGROUP',
              'GROUP',
              'g',
              'd',
              'CLAIM',
              String(idleMs),
              'BLOCK',
              '20000',
              'STREAMS',
              's',
              '>',
            );
          const taken = (deliveries: number): unknown => [['s', [['1-1', ['f', 'v'], expect.any(Number), deliveries]]]];
          await other.run('XADD', 's', '1-1', 'f', 'v');
          await other.run('XGROUP', 'CREATE', 's', 'g', '0');
          await other.run('XREADGROUP', 'GROUP', 'g', 'c', 'STREAMS', 's', '>');
          expect(await claim(200)).toEqual(taken(1));
          const answer = claim(1_000_000);
          await eventually(
            () => server.cli('INFO', 'clients'),
            (text) => text.includes('blocked_clients:1'),
          );
          await other.run('XNACK', 's', 'g', 'FAIL', 'IDS', '1', '1-1');
          expect(await answer).toEqual(taken(2));
          for (const client of [other, waiting]) client.close();
        });
      },
    );
  }),
);
