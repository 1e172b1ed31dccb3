/** Compares edge cases of keys and databases with redis-server 7.0. The replies must be identical. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type Step, converse } from '../support/conversation.ts';
import { type ServerKind, type ServerProcess, startServerProcess } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { field, until } from '../support/serverState.ts';

const KINDS: readonly ServerKind[] = ['redis', 'faultline'];
const EXEC: readonly Step[] = [
  ['a', 'MULTI'],
  ['a', 'PING'],
  ['a', 'EXEC'],
];
const SWAP: Step = ['b', 'SWAPDB', '0', '1'];

const CONVERSATIONS: readonly (readonly [about: string, steps: readonly Step[]])[] = [
  [
    'a set of integers stays one when a member moves',
    [
      ['a', 'SADD', 's', '1', '2', '3'],
      ['a', 'SMOVE', 's', 'new', '2'],
      ['a', 'OBJECT', 'ENCODING', 's'],
      ['a', 'OBJECT', 'ENCODING', 'new'],
      ['a', 'SADD', 't', 'x'],
      ['a', 'SMOVE', 't', 's', 'x'],
      ['a', 'OBJECT', 'ENCODING', 's'],
      ['a', 'SMOVE', 's', 'new', 'x'],
      ['a', 'OBJECT', 'ENCODING', 's'],
      ['a', 'FLUSHALL'],
    ],
  ],
  [
    'values of each type with one element are unlinked',
    [
      ['a', 'RPUSH', 'list', 'x'],
      ['a', 'SADD', 'set', 'x'],
      ['a', 'SADD', 'integers', '1'],
      ['a', 'HSET', 'hash', 'f', 'v'],
      ['a', 'ZADD', 'sorted', '1', 'x'],
      ['a', 'XADD', 'stream', '1-1', 'f', 'v'],
      ['a', 'SET', 'text', 'x'],
      ['a', 'XGROUP', 'CREATE', 'empty', 'group', '0', 'MKSTREAM'],
      ['a', 'UNLINK', 'list', 'set', 'integers', 'hash', 'sorted', 'stream', 'text', 'empty', 'nothing'],
      ['a', 'DBSIZE'],
    ],
  ],
  [
    'SWAPDB changes only what is there before or afterwards',
    [
      ['a', 'WATCH', 'x'],
      SWAP,
      ...EXEC,
      ['b', 'SET', 'x', '1'],
      ['a', 'WATCH', 'x'],
      SWAP,
      ...EXEC,
      ['a', 'WATCH', 'x'],
      SWAP,
      ...EXEC,
      ['a', 'WATCH', 'y'],
      SWAP,
      ...EXEC,
      ['a', 'WATCH', 'x'],
      ['b', 'SWAPDB', '0', '0'],
      ...EXEC,
      ['b', 'FLUSHALL'],
    ],
  ],
  [
    'SWAPDB, and keys that have expired but are still there',
    [
      ['b', 'DEBUG', 'SET-ACTIVE-EXPIRE', '0'],
      ['b', 'SET', 'x', '1', 'PX', '1'],
      ['b', 'SELECT', '1'],
      ['b', 'SET', 'y', '1', 'PX', '1'],
      ['b', 'SET', 'z', '1'],
      ['b', 'DEBUG', 'SLEEP', '0.01'],
      ['a', 'WATCH', 'x', 'y'],
      SWAP,
      ...EXEC,
      ['a', 'WATCH', 'x', 'y'],
      SWAP,
      ...EXEC,
      ['a', 'WATCH', 'z'],
      SWAP,
      ...EXEC,
      ['a', 'WATCH', 'x'],
      ['b', 'FLUSHALL'],
      ...EXEC,
      ['b', 'DEBUG', 'SET-ACTIVE-EXPIRE', '1'],
    ],
  ],
];

let servers: readonly ServerProcess[] = [];

describe('edge cases of keys compared with redis-server 7.0', () =>
  requireRedis(() => {
    beforeAll(async () => {
      servers = await Promise.all(
        KINDS.map((kind) => startServerProcess(kind, ['--enable-debug-command', 'yes', '--save', '3600 1'])),
      );
    });

    afterAll(() => Promise.all(servers.map((server) => server.stop())));

    test.each(CONVERSATIONS)('the engine replies like Redis: %s', async (_about, steps) => {
      const [theirs, ours] = await Promise.all(servers.map(({ port }) => converse(port, steps)));
      expect(ours).toEqual(theirs);
    });

    test('the engine lazily frees the same values as Redis, for each type and size', async () => {
      const fill = (
        count: number,
      ): string => `for i = 1, ${count} do redis.call('xadd', 'stream', i .. '-1', 'f', 'v') redis.call('sadd', 'set', 'm' .. i)
      redis.call('hset', 'hash', i, 'v') redis.call('zadd', 'sorted', i, i) redis.call('sadd', 'integers', i) redis.call('rpush', 'list', string.rep('x', 500)) end`;
      const counted = await Promise.all(
        servers.map(async (server) => {
          const freed: string[] = [];
          const count = async (...commands: readonly (readonly string[])[]): Promise<void> => {
            await converse(
              server.port,
              commands.map((words): Step => ['a', ...words]),
            );
            await until(
              () => field(server, 'lazyfree_pending_objects'),
              (pending) => pending === '0',
            );
            freed.push(`${String(commands.at(-1))}: ${await field(server, 'lazyfreed_objects')}`);
          };
          await count(['FLUSHALL'], ['CONFIG', 'RESETSTAT']);
          for (const size of [60, 3000]) {
            await count(['EVAL', fill(size), '0']);
            for (const key of ['stream', 'set', 'hash', 'sorted', 'integers', 'list']) await count(['UNLINK', key]);
          }
          await count(['SADD', 'set', ...Array.from({ length: 100 }, (_, index) => `m${index}`)], ['DEL', 'set']);
          await count(['SET', 'k', 'v'], ['SET', 'l', 'v'], ['FLUSHALL', 'ASYNC']);
          return freed;
        }),
      );
      expect(counted[1]).toEqual(counted[0]);
    });

    test('rdb_changes_since_last_save matches Redis after FLUSHALL and FLUSHDB with save points', async () => {
      const changes = await Promise.all(
        servers.map(async (server) => {
          await converse(server.port, [
            ['a', 'MSET', 'x', '1', 'y', '2'],
            ['a', 'FLUSHALL'],
          ]);
          const flushed = await field(server, 'rdb_changes_since_last_save');
          await converse(server.port, [
            ['a', 'SET', 'x', '1'],
            ['a', 'FLUSHDB'],
          ]);
          return [flushed, await field(server, 'rdb_changes_since_last_save')];
        }),
      );
      expect(changes[1]).toEqual(changes[0]);
    });
  }));
