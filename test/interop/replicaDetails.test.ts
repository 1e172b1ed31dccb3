/**
 * Compares a primary and its replica with the same pair of redis-server 7.0: which node deletes expired keys, which
 * replicated commands a replica refuses, and what blocked clients receive after REPLICAOF or a full sync.
 */
import { connect } from 'node:net';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Reply } from '../../engine/protocol/reply.ts';
import { RawClient, RawEvents } from '../support/rawClient.ts';
import { type ServerKind, type ServerProcess, startServerProcess } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';

const KINDS: readonly ServerKind[] = ['redis', 'faultline'];
const ATTEMPTS_MAX = 2000;
const DIRECTIVES: readonly string[] = [
  '--repl-diskless-sync-delay',
  '0',
  '--enable-debug-command',
  'local',
  '--hz',
  '100',
  '--notify-keyspace-events',
  'EA',
  '--repl-ping-replica-period',
  '3600',
];

interface Pair {
  readonly primary: RawClient;
  readonly replica: RawClient;
  readonly primaryPort: number;
  readonly primaryServer: ServerProcess;
  readonly replicaServer: ServerProcess;
}

let servers: ServerProcess[] = [];
let clients: RawClient[] = [];
let pairs: readonly Pair[] = [];

const open = async (port: number): Promise<RawClient> => {
  const client = await RawClient.open(port);
  clients.push(client);
  return client;
};

const info = async (client: RawClient, name: string): Promise<string> =>
  new RegExp(`^${name}:([^\r\n]*)`, 'm').exec(String(await client.run('INFO', 'everything')))?.[1] ?? '';

const until = async (what: string, ask: () => Promise<boolean>): Promise<void> => {
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    if (await ask()) return;
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
  throw new Error(`never so: ${what}`);
};

/** Waits until the replica has applied the primary's whole replication stream. */
const caughtUp = ({ primary, replica }: Pair): Promise<void> =>
  until(
    'the replica has all',
    async () =>
      (await info(replica, 'master_link_status')) === 'up' &&
      (await info(primary, 'master_repl_offset')) === (await info(replica, 'master_repl_offset')),
  );

const startPair = async (kind: ServerKind): Promise<Pair> => {
  const first = await startServerProcess(kind, DIRECTIVES);
  servers.push(first);
  const second = await startServerProcess(kind, [
    ...DIRECTIVES,
    '--appendonly',
    'yes',
    '--replicaof',
    '127.0.0.1',
    String(first.port),
  ]);
  servers.push(second);
  const pair = {
    primary: await open(first.port),
    replica: await open(second.port),
    primaryPort: first.port,
    primaryServer: first,
    replicaServer: second,
  };
  // The primary sends the replication stream only after the replica's first acknowledgement.
  await pair.primary.run('SET', 'first', '1');
  await until('the stream flows', async () => (await pair.replica.run('GET', 'first')) === '1');
  return pair;
};

/** Runs `scenario` on the Redis pair and the engine pair, asserts equal results, and returns the result. */
const same = async (scenario: (pair: Pair) => Promise<unknown>): Promise<unknown> => {
  const [theirs, ours] = await Promise.all(
    pairs.map(async (pair) => {
      await pair.primary.run('FLUSHALL');
      await caughtUp(pair);
      return scenario(pair);
    }),
  );
  expect(ours).toEqual(theirs);
  return ours;
};

/** Sends a blocking command to the replica, waits until the client is blocked, and returns the pending reply. */
const waits = async (
  { replica }: Pair,
  client: RawClient,
  ...words: readonly string[]
): Promise<{ readonly answer: Promise<Reply> }> => {
  const before = Number(await info(replica, 'blocked_clients'));
  const answer = client.run(...words);
  await until('the client waits', async () => Number(await info(replica, 'blocked_clients')) > before);
  return { answer };
};

describe('a primary and its replica compared with redis-server 7.0', () =>
  requireRedis(() => {
    beforeAll(async () => {
      pairs = await Promise.all(KINDS.map(startPair));
    });

    afterAll(async () => {
      for (const client of clients) client.close();
      clients = [];
      await Promise.all(servers.map((server) => server.stop()));
      servers = [];
    });

    test('with replica-ignore-maxmemory no, a replica over maxmemory drops writes but advances its offset', async () => {
      const said = await same(async (pair) => {
        const { primary, replica } = pair;
        const before = Number(await info(replica, 'unexpected_error_replies'));
        await replica.run('CONFIG', 'SET', 'replica-ignore-maxmemory', 'no', 'maxmemory', '1');
        for (const words of [
          ['SET', 'a', '1'],
          ['SADD', 's', 'x'],
          ['DEL', 'a'],
        ])
          await primary.run(...words);
        for (const words of [['MULTI'], ['SET', 'b', '1'], ['DEL', 's'], ['EXEC']]) await primary.run(...words);
        await caughtUp(pair);
        await replica.run('CONFIG', 'SET', 'replica-ignore-maxmemory', 'yes', 'maxmemory', '0');
        const log = pair.replicaServer
          .log()
          .split('\n')
          .flatMap((line) => /== CRITICAL == .*/.exec(line)?.[0] ?? []);
        return [
          await primary.run('DBSIZE'),
          await replica.run('DBSIZE'),
          Number(await info(replica, 'unexpected_error_replies')) - before,
          log,
        ];
      });
      expect((said as readonly unknown[]).slice(0, 2)).toEqual([1, 0]);
    });

    test('with replica-ignore-maxmemory no, a replica evicts keys independently of its primary', () =>
      same(async (pair) => {
        const { primary, replica, replicaServer } = pair;
        for (let index = 0; index < 5; index++) await primary.run('SET', `k${index}`, 'v');
        await caughtUp(pair);
        const events = await RawEvents.open(replicaServer.port);
        await replica.run(
          'CONFIG',
          'SET',
          'replica-ignore-maxmemory',
          'no',
          'maxmemory-policy',
          'allkeys-random',
          'maxmemory',
          '1',
        );
        await primary.run('SET', 'one more', 'v');
        await caughtUp(pair);
        const left = await replica.run('DBSIZE');
        await replica.run(
          'CONFIG',
          'SET',
          'replica-ignore-maxmemory',
          'yes',
          'maxmemory-policy',
          'noeviction',
          'maxmemory',
          '0',
        );
        await primary.run('SET', 'last', 'v');
        const told = await events.takeUntil('0 set last');
        events.close();
        return [left, told.sort()];
      }));

    test('a key that expires during CLIENT PAUSE is deleted only after the pause', () =>
      same(async (pair) => {
        const { primary, replica } = pair;
        // This key expires during the pause.
        await primary.run('SET', 'a', '1', 'PX', '30');
        await primary.run('SET', 'b', '1');
        await primary.run('MULTI');
        // Commands queued after CLIENT PAUSE in the same transaction still run.
        for (const words of [
          ['CLIENT', 'PAUSE', '200', 'WRITE'],
          ['EXPIRE', 'b', '-1'],
          ['SET', 'c', '1'],
        ])
          await primary.run(...words);
        const said = [await primary.run('EXEC')];
        await new Promise((resolve) => {
          setTimeout(resolve, 60);
        });
        said.push(await primary.run('GET', 'a'));
        await until('the key is gone', async () => (await replica.run('DBSIZE')) === 1);
        return said;
      }));

    test('a writable replica expires keys as Redis does, including keys whose TTL was set on the replica', () =>
      same(async (pair) => {
        const { primary, replica, replicaServer } = pair;
        await primary.run('DEBUG', 'SET-ACTIVE-EXPIRE', '0');
        const commands = [
          ['DEL', 'a'],
          ['UNLINK', 'b'],
          ['HSET', 'c', 'f', 'v'],
          ['APPEND', 'd', 'x'],
          ['SET', 'e', 'x'],
          ['GET', 'f'],
          ['RENAME', 'g', 'z'],
          ['PERSIST', 'h'],
          ['GETEX', 'i', 'EX', '10'],
          ['GETDEL', 'j'],
          ['COPY', 'k', 'z'],
          ['SETNX', 'l', 'y'],
          ['TOUCH', 'm'],
          ['EXPIRE', 'n', '10'],
          ['GETSET', 'o', 'x'],
        ];
        for (const [, key] of commands) await primary.run('SET', key as string, 'v', 'PX', '1');
        await caughtUp(pair);
        await until(
          'all have expired',
          async () => (await replica.run('EXISTS', ...commands.map(([, key]) => key as string))) === 0,
        );
        await replica.run('CONFIG', 'SET', 'replica-read-only', 'no');
        const events = await RawEvents.open(replicaServer.port);
        const said: unknown[] = [];
        for (const words of commands)
          said.push([words.join(' '), await replica.run(...words), await replica.run('DBSIZE')]);
        await replica.run('SET', 'own', '1', 'PX', '20');
        await replica.run('SET', 'past', '1');
        await replica.run('EXPIRE', 'past', '-1');
        await replica.run('SET', 'later', '1', 'EX', '1000');
        await until(
          'only what stays is watched',
          async () => (await info(replica, 'slave_expires_tracked_keys')) === '1',
        );
        said.push(await replica.run('DBSIZE'));
        await replica.run('SET', 'last', '1');
        said.push((await events.takeUntil('0 set last')).sort());
        events.close();
        await replica.run('CONFIG', 'SET', 'replica-read-only', 'yes');
        await primary.run('DEBUG', 'SET-ACTIVE-EXPIRE', '1');
        return said;
      }));

    test.each(['disabled', 'swapdb'])(
      'XREAD blocked on a replica during a full sync behaves as in Redis (repl-diskless-load %s)',
      async (load) => {
        await same(async (pair) => {
          const { primary, replica, replicaServer } = pair;
          await replica.run('CONFIG', 'SET', 'repl-diskless-load', load);
          await primary.run('XADD', 'known', '1-1', 'f', 'v');
          await caughtUp(pair);
          const known = await waits(
            pair,
            await open(replicaServer.port),
            'XREAD',
            'BLOCK',
            '0',
            'STREAMS',
            'known',
            '$',
          );
          const fresh = await waits(
            pair,
            await open(replicaServer.port),
            'XREAD',
            'BLOCK',
            '0',
            'STREAMS',
            'fresh',
            '0',
          );
          const syncs = await info(primary, 'sync_full');
          await primary.run('MULTI');
          for (const words of [
            ['DEBUG', 'CHANGE-REPL-ID'],
            ['CLIENT', 'KILL', 'TYPE', 'replica'],
            ['XADD', 'known', '2-1', 'f', 'v'],
            ['XADD', 'fresh', '2-1', 'f', 'v'],
          ])
            await primary.run(...words);
          await primary.run('EXEC');
          await until('another full synchronisation', async () => (await info(primary, 'sync_full')) !== syncs);
          await caughtUp(pair);
          // The primary delays the replication stream for up to a second, until the replica acknowledges.
          await primary.run('SET', 'x', '1');
          await until('the stream flows', async () => (await replica.run('GET', 'x')) === '1');
          await primary.run('XADD', 'fresh', '3-1', 'f', 'v');
          return Promise.all([known.answer, fresh.answer]);
        });
      },
    );

    test('keys do not expire on a replica during an asynchronous swapdb load', async () => {
      const said = await same(async (pair) => {
        const { primary, replica } = pair;
        await primary.run('DEBUG', 'POPULATE', '1000');
        await primary.run('DEBUG', 'SET-ACTIVE-EXPIRE', '0');
        await primary.run('SET', 'gone', 'v', 'PX', '1');
        await caughtUp(pair);
        await until('it has expired', async () => (await replica.run('EXISTS', 'gone')) === 0);
        await replica.run(
          'CONFIG',
          'SET',
          'repl-diskless-load',
          'swapdb',
          'loading-process-events-interval-bytes',
          '1024',
          'key-load-delay',
          '1000',
        );
        // Overflow the backlog to force a full sync with the same replication ID.
        await primary.run('CONFIG', 'SET', 'repl-backlog-size', '16384');
        await primary.run('MULTI');
        await primary.run('CLIENT', 'KILL', 'TYPE', 'replica');
        for (let index = 0; index < 20; index++) await primary.run('SET', 'big', 'x'.repeat(20_000));
        await primary.run('EXEC');
        await until('the replica reads them', async () => (await info(replica, 'async_loading')) === '1');
        const during = [await replica.run('GET', 'gone'), await replica.run('TTL', 'gone')];
        await replica.run('CONFIG', 'SET', 'key-load-delay', '0');
        await caughtUp(pair);
        const after = await replica.run('GET', 'gone');
        await primary.run('DEBUG', 'SET-ACTIVE-EXPIRE', '1');
        await primary.run('CONFIG', 'SET', 'repl-backlog-size', '1mb');
        return [...during, after];
      });
      expect(said).toEqual(['v', 0, null]);
    });

    test('a primary disconnects and logs a replica whose command would generate a reply', () =>
      same(async ({ primary, primaryPort, primaryServer }) => {
        const before = Number(await info(primary, 'unexpected_error_replies'));
        for (const question of ['GET x', 'PING', 'NOTHING', 'SUBSCRIBE x', 'REPLCONF x y']) {
          const replicas = await info(primary, 'connected_slaves');
          await new Promise<void>((resolve) => {
            const socket = connect(primaryPort, '127.0.0.1', () => socket.write(`PSYNC ? -1\r\n`));
            socket
              .once('data', () => socket.write(`${question}\r\n`))
              .on('data', () => undefined)
              .on('close', () => resolve());
          });
          await until('it is gone', async () => (await info(primary, 'connected_slaves')) === replicas);
        }
        const log = primaryServer
          .log()
          .split('\n')
          .flatMap((line) => /== CRITICAL == .*|Replica generated .*?(?=: id=)/.exec(line)?.[0] ?? []);
        return [Number(await info(primary, 'unexpected_error_replies')) - before, log];
      }));

    test('a paused replica keeps reading the replication stream, and applies it after the pause', () =>
      same(async (pair) => {
        const { primary, replica } = pair;
        await replica.run('CLIENT', 'PAUSE', '100000', 'WRITE');
        for (const element of ['1', '2', '3']) {
          await primary.run('RPUSH', 'list', element);
          await until(
            'it was read',
            async () => (await info(replica, 'slave_read_repl_offset')) === (await info(primary, 'master_repl_offset')),
          );
        }
        const during = await replica.run('LRANGE', 'list', '0', '-1');
        await replica.run('CLIENT', 'UNPAUSE');
        await caughtUp(pair);
        const resumed = Number(await info(primary, 'sync_partial_ok'));
        await primary.run('CLIENT', 'KILL', 'TYPE', 'replica');
        await until('it has resumed', async () => Number(await info(primary, 'sync_partial_ok')) > resumed);
        await caughtUp(pair);
        return [during, await replica.run('LRANGE', 'list', '0', '-1')];
      }));

    test("after CLIENT UNPAUSE, each client's whole pipeline runs before the next client's", async () => {
      const said = await same(async ({ primary, primaryPort }) => {
        const answers: Promise<Reply>[] = [];
        await primary.run('CLIENT', 'PAUSE', '100000', 'WRITE');
        for (const name of ['a', 'b']) {
          const before = Number(await info(primary, 'blocked_clients'));
          const client = await open(primaryPort);
          for (const number of [1, 2, 3]) answers.push(client.run('RPUSH', 'list', `${name}${number}`));
          await until('the client waits', async () => Number(await info(primary, 'blocked_clients')) > before);
        }
        await primary.run('CLIENT', 'UNPAUSE');
        await Promise.all(answers);
        return primary.run('LRANGE', 'list', '0', '-1');
      });
      expect(said).toEqual(['a1', 'a2', 'a3', 'b1', 'b2', 'b3']);
    });

    test('a primary that becomes a replica disconnects blocked clients and refuses paused writes', async () => {
      const said = await same(async (pair) => {
        const { primary, primaryPort, replicaServer } = pair;
        await primary.run('XGROUP', 'CREATE', 's', 'g', '$', 'MKSTREAM');
        const answers: Promise<Reply>[] = [];
        const ask = async (...words: readonly string[]): Promise<void> => {
          const before = await info(primary, 'blocked_clients');
          answers.push((await open(primaryPort)).run(...words));
          await until('the client waits', async () => (await info(primary, 'blocked_clients')) > before);
        };
        for (const words of [
          ['BLPOP', 'a', '0'],
          ['BLMOVE', 'a', 'b', 'LEFT', 'RIGHT', '0'],
          ['BZPOPMIN', 'z', '0'],
          ['XREADGROUP', 'GROUP', 'g', 'c', 'BLOCK', '0', 'STREAMS', 's', '>'],
          ['WAIT', '9', '0'],
        ])
          await ask(...words);
        const inMulti = await open(primaryPort);
        await inMulti.run('MULTI');
        await primary.run('CLIENT', 'PAUSE', '100000', 'WRITE');
        await ask('SET', 'x', '1');
        await ask('PUBLISH', 'x', '1');
        // The pause also delays a write inside MULTI, so that write is refused after the role change.
        const queued = inMulti.run('SET', 'y', '1');
        await primary.run('REPLICAOF', '127.0.0.1', String(replicaServer.port));
        await primary.run('CLIENT', 'UNPAUSE');
        const last = [await queued, await inMulti.run('EXEC'), ...(await Promise.all(answers))];
        await primary.run('REPLICAOF', 'NO', 'ONE');
        return last;
      });
      expect(said).toMatchObject([
        { code: 'READONLY' },
        { code: 'EXECABORT' },
        { code: 'UNBLOCKED' },
        {},
        {},
        {},
        {},
        { code: 'READONLY' },
        0,
      ]);
    });

    test('a replica that is pointed at another primary disconnects its blocked clients', async () => {
      const said = await same(async (pair) => {
        const waiting = await waits(
          pair,
          await open(pair.replicaServer.port),
          'XREAD',
          'BLOCK',
          '0',
          'STREAMS',
          's',
          '$',
        );
        await pair.replica.run('REPLICAOF', 'localhost', String(pair.primaryPort));
        const answer = await waiting.answer;
        await caughtUp(pair);
        return answer;
      });
      expect(said).toMatchObject({ code: 'UNBLOCKED' });
    });
  }));
