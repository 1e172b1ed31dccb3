/** Counters of INFO and LATENCY. Each expectation holds for redis-server and for our server. */
import { describe, expect, test } from 'vitest';
import { requireRedis } from '../support/requireRedis.ts';
import { KINDS, ObservedServer, SLOW_POLL_OPTIONS } from './observedServer.ts';

/** Makes as many counters as possible positive. */
const exercise = async (server: ObservedServer): Promise<void> => {
  const { client } = server;
  const idle = (): Promise<void> =>
    expect
      .poll(() => server.info(), SLOW_POLL_OPTIONS)
      .toMatchObject({ rdb_bgsave_in_progress: '0', aof_rewrite_in_progress: '0' });
  server.send('PSYNC unknown 1\r\n');
  await expect.poll(async () => (await server.info())['slave0'], SLOW_POLL_OPTIONS).toContain('online');
  server.send(`PSYNC ${(await server.info())['master_replid']} 1\r\n`);
  await expect.poll(() => server.number('sync_partial_ok'), SLOW_POLL_OPTIONS).toBe(1);
  await idle();
  await client.run('BGREWRITEAOF');
  await idle();
  for (const line of [
    'SET evicted v EX 1000',
    'CONFIG SET maxmemory-policy volatile-random maxmemory 1',
    'CONFIG SET maxmemory 0',
    'SET k v',
    'GET k',
    'GET missing',
    'INCR k',
    'SAVE',
    'DEBUG RELOAD',
    'SET expired v PX 1',
  ])
    await client.run(...line.split(' '));
  await expect.poll(() => server.number('expired_keys'), SLOW_POLL_OPTIONS).toBe(1);
  await expect.poll(() => server.number('instantaneous_ops_per_sec'), SLOW_POLL_OPTIONS).toBeGreaterThan(0);
};

/** Returns, for each INFO field that is positive after `exercise`, whether CONFIG RESETSTAT resets it to zero. */
const resetFields = async (server: ObservedServer): Promise<Map<string, boolean>> => {
  await exercise(server);
  const { client } = server;
  await client.run('MULTI');
  await Promise.all([client.run('INFO'), client.run('CONFIG', 'RESETSTAT'), client.run('INFO')]);
  const [before, , after] = (await client.run('EXEC')) as readonly string[];
  const positive = [...String(before).matchAll(/^(\w+):([0-9.]+)\r/gm)].filter(([, , value]) => Number(value) > 0);
  return new Map(positive.map(([, name = '']) => [name, new RegExp(`^${name}:[0.]+\r`, 'm').test(String(after))]));
};

describe('counters, compared with redis-server 7.0', () =>
  requireRedis(() => {
    test('CONFIG RESETSTAT resets the same INFO fields as in Redis', async () => {
      const [theirs, ours] = await Promise.all(
        KINDS.map((kind) => ObservedServer.during(kind, '--repl-diskless-sync no', resetFields)),
      );
      // Redis counts a command after it has run, so RESETSTAT counts itself.
      const shared = [...(theirs?.keys() ?? [])].filter(
        (name) => ours?.has(name) && name !== 'total_commands_processed',
      );
      expect(shared).toEqual(
        expect.arrayContaining([
          'sync_full',
          'sync_partial_err',
          'total_forks',
          'rdb_saves',
          'aof_rewrites',
          'evicted_keys',
        ]),
      );
      expect(shared.filter((name) => ours?.get(name) !== theirs?.get(name))).toEqual([]);
    });

    test.each(KINDS)('%s: CLIENT UNBLOCK ERROR counts as a failed call', (kind) =>
      ObservedServer.during(kind, '', async (server) => {
        const peer = server.send('CLIENT ID\r\nBLPOP list 1000\r\n');
        server.send('BLPOP list 0\r\n');
        await expect.poll(() => server.number('blocked_clients'), SLOW_POLL_OPTIONS).toBe(2);
        expect(await server.number('clients_in_timeout_table')).toBe(1);
        await expect.poll(() => peer.text, SLOW_POLL_OPTIONS).toMatch(/^:\d+\r\n/);
        await server.client.run('CLIENT', 'UNBLOCK', peer.text.slice(1, -2), 'ERROR');
        expect((await server.info())['cmdstat_blpop']).toMatch(/^calls=2,.*,failed_calls=1$/);
      }),
    );

    test.each(KINDS)('%s: a replica counts its primary among the connected clients', (kind) =>
      ObservedServer.during('redis', '--repl-diskless-sync no', ({ process: { port } }) =>
        ObservedServer.during(kind, `--replicaof 127.0.0.1 ${port}`, async (replica) => {
          await expect.poll(() => replica.info(), SLOW_POLL_OPTIONS).toMatchObject({ master_link_status: 'up' });
          await expect.poll(() => replica.number('connected_clients'), SLOW_POLL_OPTIONS).toBe(2);
        }),
      ),
    );

    test.each(KINDS)('%s: LATENCY reports a long expiry cycle', (kind) =>
      ObservedServer.during(kind, '--latency-monitor-threshold 1', async (server) => {
        const { client } = server;
        await client.run('DEBUG', 'SET-ACTIVE-EXPIRE', '0');
        server.send(Array.from({ length: 30_000 }, (_, index) => `SET k${index} v PX 1\r\n`).join(''));
        await expect.poll(() => client.run('DBSIZE'), SLOW_POLL_OPTIONS).toBe(30_000);
        await client.run('DEBUG', 'SET-ACTIVE-EXPIRE', '1');
        await expect.poll(() => client.run('DBSIZE'), SLOW_POLL_OPTIONS).toBe(0);
        expect(String(await client.run('LATENCY', 'LATEST'))).toContain('expire-cycle');
      }),
    );
  }));
