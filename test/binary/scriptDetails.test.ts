/** Compares details of scripts, functions and command introspection with redis-server 7.0, byte by byte. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { bytes, toHex } from '../../engine/core/bytes.ts';
import { sha1 } from '../../engine/core/sha.ts';
import { encodeReply } from '../../engine/protocol/encode.ts';
import { type Step, converse } from '../support/conversation.ts';
import { RawClient } from '../support/rawClient.ts';
import { type ServerKind, type ServerProcess, freePort, startServerProcess } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { wireText } from '../support/wireText.ts';
import { simulateEachTest } from '../support/machine/simulatedTest.ts';
import { machine } from '../support/machine/testMachine.ts';

const KINDS: readonly ServerKind[] = ['redis', 'faultline'];

const SAVED = "#!lua name=saved\nredis.register_function('saved', function() return 1 end)";
const LATER = "#!lua name=later\nredis.register_function('later', function() return 2 end)";

const CONVERSATIONS: readonly (readonly [about: string, commands: readonly (readonly string[])[]])[] = [
  [
    'functions know the version, and are found in any case',
    [
      [
        'FUNCTION',
        'LOAD',
        "#!lua name=v\nlocal a,b = redis.REDIS_VERSION, redis.REDIS_VERSION_NUM redis.register_function('Vers', function() return {a,b} end)",
      ],
      ['FCALL', 'Vers', '0'],
      ['FCALL', 'vers', '0'],
      ['FCALL', 'VERS', '0'],
      ['FUNCTION', 'LOAD', "#!lua name=e\nredis.register_function('Wrong', function() error('x') end)"],
      ['FCALL', 'wrong', '0'],
      ['FUNCTION', 'DELETE', 'e'],
      ['FUNCTION', 'LOAD', "#!lua name=w\nredis.register_function('vers', function() return 1 end)"],
      ['FUNCTION', 'LOAD', "#!lua name=V\nredis.register_function('other', function() return 1 end)"],
      ['FUNCTION', 'DELETE', 'v'],
      [
        'FUNCTION',
        'LOAD',
        "#!lua name=both\nredis.register_function('one', function() return 1 end)\nredis.register_function('ONE', function() return 1 end)",
      ],
      ['FCALL', 'One', '0'],
      ['FUNCTION', 'STATS'],
      ['FUNCTION', 'FLUSH'],
    ],
  ],
  [
    'read-only scripts may not publish',
    [
      ['EVAL_RO', "return redis.call('publish','a','b')", '0'],
      ['EVAL_RO', "return redis.call('spublish','a','b')", '0'],
      ['EVAL', "#!lua flags=no-writes\nreturn redis.call('publish','a','b')", '0'],
    ],
  ],
  [
    'a sort by nothing is in order within scripts',
    [
      ['RPUSH', 'l', '3', '1', '2'],
      ['SADD', 's', 'c', 'a', 'b', '10', '9'],
      ['EVAL', "return redis.call('sort','s','by','nosort')", '0'],
      ['EVAL', "return redis.call('sort','s','by','x','alpha')", '0'],
      ['EVAL', "return redis.call('sort','l','by','nosort')", '0'],
    ],
  ],
  [
    'what COMMAND says of keys and of names with too many parts',
    [
      ['COMMAND', 'GETKEYS', 'EVAL', 'return 1', '0'],
      ['COMMAND', 'GETKEYS', 'EVAL', 'return 1', '1', 'k'],
      ['COMMAND', 'GETKEYS', 'FCALL', 'x', '0'],
      ['COMMAND', 'INFO', 'config|get|key'],
      ['COMMAND', 'INFO', 'config|get'],
      ['COMMAND', 'GETKEYS', 'GET'],
    ],
  ],
  [
    'function libraries after DEBUG RELOAD',
    [
      ['FLUSHALL'],
      ['FUNCTION', 'LOAD', SAVED],
      ['SAVE'],
      ['FUNCTION', 'LOAD', LATER],
      ['DEBUG', 'RELOAD', 'NOSAVE'],
      ['FCALL', 'saved', '0'],
      ['FCALL', 'later', '0'],
      ['FUNCTION', 'LOAD', LATER],
      ['DEBUG', 'RELOAD', 'NOSAVE', 'NOFLUSH'],
      ['FCALL', 'later', '0'],
      ['DEBUG', 'RELOAD', 'NOSAVE', 'NOFLUSH', 'MERGE'],
      ['FCALL', 'saved', '0'],
      ['FCALL', 'later', '0'],
      ['FUNCTION', 'FLUSH'],
      ['DEBUG', 'RELOAD', 'NOSAVE', 'NOFLUSH'],
      ['FCALL', 'saved', '0'],
      ['FUNCTION', 'FLUSH'],
    ],
  ],
  [
    'too few words, and wrong ones',
    `EVAL;EVAL x;EVAL x y;EVAL x -1;EVAL x 1;EVALSHA;EVALSHA x 0;EVALSHA x y;EVAL_RO;EVALSHA_RO x;FCALL;FCALL x;FCALL x y;FCALL_RO;FCALL_RO x 0;
    FUNCTION;FUNCTION x;FUNCTION LOAD;FUNCTION LOAD REPLACE;FUNCTION LOAD x;FUNCTION LOAD x y;FUNCTION DELETE;FUNCTION DELETE x;FUNCTION LIST x;FUNCTION LIST LIBRARYNAME;
    FUNCTION LIST WITHCODE WITHCODE;FUNCTION FLUSH x;FUNCTION RESTORE x;FUNCTION RESTORE x FLUSH;FUNCTION RESTORE x y;FUNCTION KILL;FUNCTION STATS x;SCRIPT;SCRIPT x;SCRIPT LOAD;
    SCRIPT EXISTS;SCRIPT EXISTS x y;SCRIPT FLUSH x;SCRIPT KILL;SCRIPT DEBUG x;SCRIPT DEBUG`
      .split(/;\s*/)
      .map((line) => line.split(' ')),
  ],
  [
    'replies of RESP3 that pass through a script',
    [
      ['DEBUG', 'SET-DISABLE-DENY-SCRIPTS', '1'],
      ...['string', 'integer', 'double', 'null', 'array', 'set', 'map', 'verbatim', 'true', 'bignum'].flatMap(
        (type) => [
          ['EVAL', `return redis.call('debug', 'protocol', '${type}')`, '0'],
          ['EVAL', `redis.setresp(3) return redis.call('debug', 'protocol', '${type}')`, '0'],
        ],
      ),
      ['EVAL', "redis.setresp(3) return redis.call('debug', 'protocol', 'bignum').big_number", '0'],
      ['DEBUG', 'SET-DISABLE-DENY-SCRIPTS', '0'],
    ],
  ],
  ['a reload without a dump', [['DEBUG', 'RELOAD', 'NOSAVE', 'NOFLUSH'], ['PING'], ['DEBUG', 'RELOAD'], ['PING']]],
];

/** Command sequences to send during CLIENT PAUSE WRITE. Only some of them are delayed. */
const PAUSED: readonly (readonly (readonly string[])[])[] = [
  [['EVAL', 'return 1', '0']],
  [['EVAL_RO', 'return 1', '0']],
  [['EVAL', '#!lua flags=no-writes\nreturn 1', '0']],
  [['MULTI'], ['EVAL', 'return 1', '0'], ['EXEC']],
  [['MULTI'], ['EVAL_RO', 'return 1', '0'], ['EXEC']],
  [['MULTI'], ['PUBLISH', 'a', 'b'], ['EXEC']],
  [['FCALL', 'nothing', '0']],
  [['GET', 'a']],
];

const FUNCTIONS = `#!lua name=both
redis.register_function('writing', function() return 1 end)
redis.register_function{function_name = 'reading', callback = function() return 1 end, flags = {'no-writes'}}
redis.register_function{function_name = 'stale', callback = function() return 1 end, flags = {'no-writes', 'allow-stale'}}`;
const WRITING = '#!lua\nreturn 1';
const READING = '#!lua flags=no-writes\nreturn 1';
const LOOSE = "return redis.pcall('set', 'k', 'v')";

/** Cases in which a script's flags decide whether it may start or be queued. Each first sets up a server state. */
const ADMITTED: readonly (readonly [about: string, steps: readonly Step[]])[] = [
  [
    'a replica',
    [
      ['a', 'FUNCTION', 'LOAD', 'REPLACE', FUNCTIONS],
      ['a', 'REPLICAOF', '127.0.0.1', '$NOBODY'],
      ['a', 'EVAL', WRITING, '0'],
      ['a', 'EVAL', READING, '0'],
      ['a', 'EVAL', LOOSE, '0'],
      ['a', 'EVAL_RO', WRITING, '0'],
      ['a', 'EVALSHA', toHex(sha1(bytes(WRITING))), '0'],
      ['a', 'FCALL', 'writing', '0'],
      ['a', 'FCALL', 'reading', '0'],
      ['a', 'FCALL_RO', 'writing', '0'],
      ['a', 'MULTI'],
      ['a', 'EVAL', READING, '0'],
      ['a', 'EVAL', LOOSE, '0'],
      ['a', 'EXEC'],
      ['a', 'MULTI'],
      ['a', 'EVAL', READING, '0'],
      ['a', 'FCALL', 'writing', '0'],
      ['a', 'EXEC'],
      ['a', 'CONFIG', 'SET', 'replica-read-only', 'no'],
      ['a', 'MULTI'],
      ['a', 'CONFIG', 'SET', 'replica-read-only', 'yes'],
      ['a', 'EVAL', WRITING, '0'],
      ['a', 'EXEC'],
      ['a', 'REPLICAOF', 'NO', 'ONE'],
      ['a', 'FUNCTION', 'FLUSH'],
    ],
  ],
  [
    'too few replicas',
    [
      ['a', 'FUNCTION', 'LOAD', 'REPLACE', FUNCTIONS],
      ['a', 'CONFIG', 'SET', 'min-replicas-to-write', '1'],
      ['a', 'EVAL', WRITING, '0'],
      ['a', 'EVAL', READING, '0'],
      ['a', 'EVAL', LOOSE, '0'],
      ['a', 'FCALL', 'writing', '0'],
      ['a', 'FCALL', 'reading', '0'],
      ['a', 'MULTI'],
      ['a', 'EVAL', WRITING, '0'],
      ['a', 'EXEC'],
      ['a', 'CONFIG', 'SET', 'min-replicas-to-write', '0'],
      ['a', 'FUNCTION', 'FLUSH'],
    ],
  ],
  [
    'too little memory',
    [
      ['a', 'SCRIPT', 'FLUSH'],
      ['a', 'MULTI'],
      ['a', 'SCRIPT', 'LOAD', WRITING],
      ['a', 'EVALSHA', toHex(sha1(bytes(WRITING))), '0'],
      ['b', 'CONFIG', 'SET', 'maxmemory', '1'],
      ['a', 'EXEC'],
      ['a', 'EVAL', WRITING, '0'],
      ['a', 'EVAL', READING, '0'],
      ['a', 'EVAL', '#!lua flags=allow-oom\nreturn 1', '0'],
      ['a', 'EVAL', LOOSE, '0'],
      ['b', 'CONFIG', 'SET', 'maxmemory', '0'],
    ],
  ],
  [
    'a pause of writes, which a transaction waits for before it is queued',
    [
      ['b', 'CLIENT', 'PAUSE', '100000', 'WRITE'],
      ['a', 'MULTI'],
      ['a', 'GET', 'k'],
      ['a', 'EVAL', WRITING, '0'],
      ['b', 'CLIENT', 'LIST', 'ID', '0'],
      ['b', 'INFO', 'clients'],
      ['b', 'CLIENT', 'UNPAUSE'],
      ['a', 'EXEC'],
    ],
  ],
];

/** Commands for a disconnected replica with `replica-serve-stale-data no`, which refuses even PING. */
const STALE: readonly (readonly string[])[] = [
  ['FUNCTION', 'LOAD', 'REPLACE', FUNCTIONS],
  ['CONFIG', 'SET', 'replica-serve-stale-data', 'no'],
  ['REPLICAOF', '127.0.0.1', '$NOBODY'],
  ['EVAL', READING, '0'],
  ['FCALL', 'reading', '0'],
  ['FCALL', 'stale', '0'],
  ['FCALL', 'writing', '0'],
  ['EVAL', 'return 1', '0'],
  ['MULTI'],
  ['FCALL', 'stale', '0'],
  ['EXEC'],
  ['MULTI'],
  ['FCALL', 'reading', '0'],
  ['EXEC'],
  ['REPLICAOF', 'NO', 'ONE'],
  ['CONFIG', 'SET', 'replica-serve-stale-data', 'yes'],
  ['FUNCTION', 'FLUSH'],
];

simulateEachTest();

describe('scripting details compared with redis-server 7.0', () =>
  requireRedis(() => {
    let servers: readonly ServerProcess[];

    beforeEach(async () => {
      servers = await Promise.all(KINDS.map((kind) => startServerProcess(kind, ['--enable-debug-command', 'yes'])));
    });

    afterEach(() => Promise.all((servers ?? []).map((server) => server.stop())));

    test.each(CONVERSATIONS)('the engine replies as Redis does: %s', async (_about, commands) => {
      for (const words of commands) {
        const [theirs, ours] = await Promise.all(servers.map(({ port }) => wireText(port, words)));
        expect(`${words.join(' ')} -> ${ours}`).toBe(`${words.join(' ')} -> ${theirs}`);
      }
    });

    test.each(ADMITTED)('scripts are accepted and refused as in Redis in the case of %s', async (_about, steps) => {
      const nobody = String(await freePort());
      const [theirs, ours] = await Promise.all(
        servers.map(({ port }) =>
          converse(
            port,
            steps.map(([who, ...words]): Step => [who, ...words.map((word) => (word === '$NOBODY' ? nobody : word))]),
          ),
        ),
      );
      const shown = (said: Record<string, string> = {}): string =>
        JSON.stringify(said)
          .replace(/connected_clients.*?(?=blocked_clients)/g, '')
          .replace(/\$\d+\\r\\n# Clients/g, '');
      expect(shown(ours)).toBe(shown(theirs));
    });

    test('a replica that serves no stale data accepts and refuses the same scripts as Redis', async () => {
      const nobody = String(await freePort());
      const [theirs, ours] = await Promise.all(
        servers.map(async ({ port }) => {
          const client = await RawClient.open(port);
          const replies = await Promise.all(
            STALE.map((words) => client.run(...words.map((word) => (word === '$NOBODY' ? nobody : word)))),
          );
          client.close();
          return replies.map((reply) => encodeReply(reply, 2));
        }),
      );
      expect(ours).toEqual(theirs);
    });

    test.each(PAUSED)('CLIENT PAUSE WRITE delays %j exactly when Redis does', async (...commands) => {
      const waited = await Promise.all(
        servers.map(async ({ port }) => {
          await wireText(port, ['CLIENT', 'PAUSE', '300', 'WRITE']);
          const started = machine().nowMs();
          await wireText(port, ...commands);
          const isLate = machine().nowMs() - started > 150;
          await wireText(port, ['CLIENT', 'UNPAUSE']);
          return isLate;
        }),
      );
      expect(waited[1]).toBe(waited[0]);
    });
  }));
