/** Compares the errors of scripts with Redis 6.2 and 7.0, byte by byte. Client libraries branch on their wording. */
import { describe, expect } from 'vitest';
import { encodeReply } from '../../engine/protocol/encode.ts';
import { SCRIPTS } from '../interop/scriptTable.ts';
import { startNode } from '../support/clusterNodes.ts';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { machine } from '../support/machine/testMachine.ts';
import { RawClient } from '../support/rawClient.ts';
import { type ServerProcess, eventually, startServerProcess, withServers } from '../support/redisServer.ts';
import { type VersionedKind, requireVersions } from '../support/versionPrograms.ts';

type Command = readonly string[];

const evaluate = (script: string): Command => ['EVAL', script, '0'];

/** Runs a command from a script in each of the ways in which the script or its caller can see an error. */
const calls = (args: string): readonly Command[] =>
  [
    `return redis.call(${args})`,
    `local function f()\n  local reply = redis.call(${args})\n  return reply\nend\nreturn {f()}`,
    `return redis.pcall(${args})`,
    `\nreturn {1, redis.pcall(${args})}`,
    `return redis.pcall(${args}).err`,
    `local count = 0 for _ in pairs(redis.pcall(${args})) do count = count + 1 end return count`,
    `local ok, why = pcall(redis.call, ${args}) return {type(why), why}`,
    `local ok, why = pcall(function() redis.call(${args}) end) return {type(why), why}`,
    `return {xpcall(function() redis.call(${args}) end, type)}`,
    `error(redis.pcall(${args}).err)`,
    `return redis.error_reply(redis.pcall(${args}).err)`,
  ].map(evaluate);

const TEXTS = ['MISSING', 'two words', 'ERR known', '-DASHED', '-DASHED text', '', 'a\\r\\nb', 'END of line\\r\\n'];

const WRITE = calls("'set', 'k', 'v'");

const CONVERSATIONS: Readonly<Record<string, readonly Command[]>> = {
  'errors that a script returns': [
    ...TEXTS.flatMap((text) => [
      `return redis.error_reply('${text}')`,
      `return redis.error_reply('${text}').err`,
      `return {err = '${text}'}`,
      `return {{err = '${text}'}}`,
    ]),
    'return redis.error_reply()',
    'return redis.error_reply(1)',
    'return redis.status_reply({})',
  ].map(evaluate),
  'errors that a script raises': [
    ...TEXTS.flatMap((text) => [`error('${text}')`, `error('${text}', 0)`]),
    "error({err = 'CODE text'})",
    "error(redis.error_reply('CODE text'))",
    "error(redis.pcall('incr'))",
    'error()',
    'error(true)',
    'error(12.5)',
    'error(12.5, 0)',
    "\n\nassert(false, 'CODE text')",
    "local ok, why = pcall(error, {err = 'CODE text'}) return type(why)",
    "local ok, why = pcall(error, 'text') return why",
    "coroutine.wrap(function() redis.call('incr') end)()",
    "table.sort({1, 2}, function()\nerror('text')\nend)",
    "loadstring('error(1)')()",
  ].map(evaluate),
  'runtime errors': [
    'return nil + 1',
    'local t\nreturn t.field',
    "return 'a' .. {}",
    'return missing',
    'created = 1',
    'function created() end',
    'return redis.missing()',
    "return ('a'):rep()",
    "return cjson.decode('{')",
    'return cmsgpack.pack()',
    "return struct.pack('?')",
  ].map(evaluate),
  'compile errors': ['return (', '\nlocal = 1', "return 'a", 'if true then'].flatMap((script) => [
    evaluate(script),
    ['SCRIPT', 'LOAD', script],
  ]),
  'misuse of the redis library': [
    'redis.sha1hex()',
    'redis.log()',
    "redis.log('a', 'b')",
    "redis.log(9, 'b')",
    'redis.setresp()',
    'redis.setresp(4)',
    'redis.set_repl()',
    'redis.set_repl(9)',
  ].flatMap((call) => [call, `return {pcall(function() ${call} end)}`].map(evaluate)),
  'commands that fail': [['SET', 'text', 'v'], ...calls("'lpush', 'text', 'v'"), ...calls("'incr', 'text'")],
  'commands that a script cannot call': [
    ...["'missing'", "'get'", "'multi'", "'get', {}"].flatMap(calls),
    ...['redis.call()', 'return redis.pcall()'].map(evaluate),
  ],
  'scripts that cannot start': [
    ['EVALSHA', 'f'.repeat(40), '0'],
    ['EVALSHA', 'short', '0'],
    ...['1', '-1', 'x'].map((count) => ['EVAL', 'return 1', count]),
  ],
  'a read-only replica': [['REPLICAOF', '127.0.0.1', '1'], ...WRITE],
  'a stale replica': [['CONFIG', 'SET', 'replica-serve-stale-data', 'no'], ['REPLICAOF', '127.0.0.1', '1'], ...WRITE],
  'too little memory': [['CONFIG', 'SET', 'maxmemory', '1'], ...WRITE],
  'a user without permission': [
    ['ACL', 'SETUSER', 'limited', 'on', 'nopass', '+@all', '-incr', '~mine', 'resetchannels'],
    ['AUTH', 'limited', 'any'],
    ...["'incr', 'mine'", "'get', 'theirs'", "'publish', 'news', 'text'"].flatMap(calls),
  ],
};

/** The topics of `SCRIPTS` that need nothing that was added after Redis 6.2.6. */
const LANGUAGE = Object.keys(SCRIPTS).filter(
  (topic) => !['replies', 'errors', 'loading', 'redis', 'shebang'].includes(topic),
);

const replies = async ({ port }: ServerProcess, commands: readonly Command[]): Promise<readonly string[]> => {
  const client = await RawClient.open(port);
  const lines: string[] = [];
  for (const words of commands)
    lines.push(JSON.stringify([words.join(' '), encodeReply(await client.run(...words), 2)]));
  client.close();
  return lines;
};

requireVersions(() => {
  describe.each(['redis-6.2', 'redis-7.0'] as const)('the errors of scripts in %s', (version) => {
    const compare = (
      talk: (server: ServerProcess) => Promise<unknown>,
      start: (kind: VersionedKind) => Promise<ServerProcess> = startServerProcess,
    ): Promise<void> =>
      withServers([start(`real ${version}`), start(`our ${version}`)], async (real, ours) => {
        expect(await talk(ours)).toEqual(await talk(real));
      });

    simulatedTest.each(Object.entries(CONVERSATIONS))('the engine replies as Redis does for %s', (_about, commands) =>
      compare((server) => replies(server, commands)),
    );

    simulatedTest.each(LANGUAGE)('the results and errors of Lua itself are those of Redis: %s', (topic) =>
      compare((server) =>
        replies(
          server,
          (SCRIPTS[topic] ?? []).map((script) => ['EVAL', script, '1', 'key', 'argument']),
        ),
      ),
    );

    simulatedTest('a write after a failed save gets the same error as in Redis', () =>
      compare(async (server) => {
        machine().files.makeDirectory(`${server.directory}/dump.rdb`);
        server.cli('CONFIG', 'SET', 'save', '3600 1');
        server.cli('BGSAVE');
        await eventually(
          () => server.cli('INFO', 'persistence'),
          (info) => info.includes('rdb_last_bgsave_status:err'),
        );
        return replies(server, WRITE);
      }),
    );

    simulatedTest('a key that a cluster node does not serve gets the same error as in Redis', () =>
      compare((server) => replies(server, WRITE), startNode),
    );

    simulatedTest('a killed script gets the same error as in Redis', () =>
      compare(async (server) => {
        server.cli('CONFIG', 'SET', 'lua-time-limit', '1');
        const killed = replies(server, [evaluate("while true do redis.call('ping') end")]);
        await eventually(
          () => server.cli('SCRIPT', 'KILL'),
          (reply) => reply === 'OK',
        );
        return killed;
      }),
    );

    simulatedTest('the error statistics count the errors of scripts as Redis does', () =>
      compare(async (server) => {
        const scripts = ["'lpush', 'text', 'v'", "'missing'", '{}'].flatMap((args) =>
          ['return redis.call', 'return redis.pcall', 'redis.pcall'].map((call) => `${call}(${args})`),
        );
        server.cli('SET', 'text', 'v');
        await replies(server, [...scripts, "return {err = 'CODE text'}", "error('text')"].map(evaluate));
        return server.cli('INFO', 'errorstats').split(/\r?\n/).sort();
      }),
    );
  });
});
