/** The memory of replication buffers and of clients, and the limits on it, compared with redis-server. */
import { describe, expect, test } from 'vitest';
import type { Bytes } from '../../engine/core/bytes.ts';
import { encodeCommand } from '../../engine/protocol/encode.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { KINDS, ObservedServer, SLOW_POLL_OPTIONS } from './observedServer.ts';

const MB = 1024 * 1024;
const command = (...words: readonly string[]): string => encodeCommand(words as readonly Bytes[]);
const times = <Item>(count: number, make: (index: number) => Item): Item[] =>
  Array.from({ length: count }, (_, index) => make(index));

const BUFFER_FIELDS = [
  'mem_total_replication_buffers',
  'mem_replication_backlog',
  'mem_clients_slaves',
  'mem_not_counted_for_evict',
] as const;

/** Queues 10 MB of writes for two stalled replicas, then disconnects them. Returns INFO from before and after that. */
const stalledStream = async (server: ObservedServer): Promise<Record<string, string>[]> => {
  const replicas = [await server.stalledReplica(), await server.stalledReplica()];
  for (let round = 0; round < 10; round++)
    await Promise.all(times(1000, (index) => server.client.run('SET', `k${index}`, 'x'.repeat(1000))));
  const stalled = await server.info();
  expect(Number(stalled['total_net_output_bytes']), 'what waits has not been sent').toBeLessThan(MB);
  for (const { socket } of replicas) socket.destroy();
  await expect.poll(() => server.number('mem_total_replication_buffers'), SLOW_POLL_OPTIONS).toBeLessThan(2 * MB);
  return [stalled, await server.info()];
};

/** Requests that each exceed `maxmemory-clients 1mb` in a different way. */
const GREEDY: readonly (readonly [string, string])[] = [
  ['one argument', command('SET', 'k', 'x'.repeat(1.5 * MB))],
  ['many arguments', command('RPUSH', 'k', ...times(1500, () => 'x'.repeat(1000)))],
  ['a transaction', `MULTI\r\n${command('SET', 'k', 'x'.repeat(1000)).repeat(1500)}EXEC\r\n`],
  ['replies', `${'GET value\r\n'.repeat(30)}SET k v\r\n`],
];

describe('memory of buffers, compared with redis-server 7.0', () =>
  requireRedis(() => {
    test('stalled replicas share one buffer with the backlog, and cause no eviction', async () => {
      const directives = '--repl-diskless-sync-delay 0 --maxmemory 6mb --maxmemory-policy allkeys-lru';
      const [theirs = [], ours = []] = await Promise.all(
        KINDS.map((kind) => ObservedServer.during(kind, directives, stalledStream)),
      );
      expect(Number(theirs[0]?.['mem_clients_slaves'])).toBeGreaterThan(8 * MB);
      for (const [phase, real] of theirs.entries()) {
        expect([real['evicted_keys'], ours[phase]?.['evicted_keys']]).toEqual(['0', '0']);
        // Allow for one extra 20 KB buffer block, which a PING in the replication stream may start.
        for (const name of BUFFER_FIELDS)
          expect(Math.abs(Number(ours[phase]?.[name]) - Number(real[name])), name).toBeLessThan(24_000);
        expect(Math.abs(Number(ours[phase]?.['used_memory']) - Number(real['used_memory']))).toBeLessThan(MB / 2);
      }
    });

    test.each(KINDS)('%s: a client above maxmemory-clients is evicted before its command runs', (kind) =>
      ObservedServer.during(kind, '--maxmemory-clients 1mb', async (server) => {
        await server.client.run('SETRANGE', 'value', '100000', 'x');
        for (const [index, [name, requests]] of GREEDY.entries()) {
          const { socket } = server.send(`${requests}QUIT\r\n`);
          await expect.poll(() => socket.closed, SLOW_POLL_OPTIONS).toBe(true);
          const outcome = [await server.number('evicted_clients'), await server.client.run('EXISTS', 'k')];
          expect(outcome, name).toEqual([index + 1, 0]);
        }
        expect(await server.client.run('SET', 'k', 'x'.repeat(MB / 2))).toEqual({ text: 'OK' });
      }),
    );

    test.each(KINDS)('%s evicts clients with unread replies instead of keys when maxmemory-clients is set', (kind) =>
      ObservedServer.during(
        kind,
        '--maxmemory 11mb --maxmemory-policy allkeys-lru --maxmemory-clients 3mb',
        async (server) => {
          await server.client.run('CLIENT', 'NO-EVICT', 'on');
          await Promise.all(times(50, (index) => server.client.run('SETRANGE', `k${index}`, '100000', 'x')));
          times(10, () => server.send('MGET k1\r\n'.repeat(200)).socket.pause());
          await expect.poll(() => server.number('evicted_clients'), SLOW_POLL_OPTIONS).toBe(10);
          expect(await server.client.run('DBSIZE')).toBe(50);
        },
      ),
    );

    test.each(KINDS)('%s: a single large unread reply counts towards maxmemory-clients', (kind) =>
      ObservedServer.during(kind, '--maxmemory-clients 3mb', async (server) => {
        await server.client.run('SETRANGE', 'value', String(30 * MB), 'x');
        server.send('GET value\r\n').socket.pause();
        await expect.poll(() => server.number('evicted_clients'), SLOW_POLL_OPTIONS).toBe(1);
      }),
    );

    test.each(KINDS)('%s: a reply of many small elements reaches the output buffer limit', (kind) =>
      ObservedServer.during(kind, '', async (server) => {
        await server.client.run('DEBUG', 'POPULATE', '1000', 'k'.repeat(100));
        await server.client.run('CONFIG', 'SET', 'client-output-buffer-limit', 'normal 100000 0 0');
        const peer = server.send('KEYS *\r\nQUIT\r\n');
        await expect.poll(() => peer.socket.closed, SLOW_POLL_OPTIONS).toBe(true);
        expect(peer.text.length).toBe(0);
      }),
    );
  }));
