/** Tests Lua scripts that exceed limits. The engine must reply like redis-server 7.0, and survive every script. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { OK } from '../../engine/protocol/reply.ts';
import { RawClient } from '../support/rawClient.ts';
import { type ServerKind, type ServerProcess, startServerProcess } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { startFuzzedServer } from '../support/fuzzedServer.ts';
import { fuzzScripts } from '../support/scriptFuzz.ts';
import { wireText } from '../support/wireText.ts';
import { HOSTILE_SCRIPTS } from './hostileTable.ts';
import { fewerInCi } from '../support/tiers.ts';

const KINDS: readonly ServerKind[] = ['redis', 'faultline'];

describe('hostile scripts compared with redis-server 7.0', () =>
  requireRedis(() => {
    let servers: readonly ServerProcess[];

    beforeAll(async () => {
      servers = await Promise.all(KINDS.map((kind) => startServerProcess(kind)));
    });

    afterAll(() => Promise.all((servers ?? []).map((server) => server.stop())));

    test.each(fewerInCi(Object.entries(HOSTILE_SCRIPTS), { every: 3 }))(
      'hostile scripts get the same replies as from Redis: %s',
      async (_about, scripts) => {
        for (const script of scripts) {
          for (const version of ['2', '3']) {
            const [theirs, ours] = await Promise.all(
              servers.map(({ port }) =>
                wireText(port, ['HELLO', version], ['CLIENT', 'REPLY', 'ON'], ['EVAL', script, '0']),
              ),
            );
            const isSame = answerOf(ours) === answerOf(theirs);
            expect(isSame, `${script}\nredis-server: ${shown(theirs)}\nours: ${shown(ours)}`).toBe(true);
          }
        }
      },
    );
  }));

/** Scripts that crash redis-server or never finish on it, each with the error that the engine returns. */
const EXHAUSTING: readonly (readonly [about: string, script: string, answer: RegExp])[] = [
  ['a text that doubles', "local s = 'x' while true do s = s .. s end", /^-ERR not enough memory/],
  ['many texts', "local t = {} while true do t[#t + 1] = string.rep('x', 1e6):upper() end", /^-ERR not enough memory/],
  ['a text beyond any memory', "return string.rep('x', 1e9)", /^-ERR not enough memory/],
  [
    'JSON of any depth',
    "cjson.decode_max_depth(1e9) return cjson.decode(string.rep('[', 1e6))",
    /^-ERR not enough memory/,
  ],
  [
    'many values in MessagePack',
    "return {cmsgpack.unpack(string.rep('\\144', 1e6))}",
    /^-ERR user_script:1: stack overflow/,
  ],
  [
    'a list that is longer than its text',
    "return {cmsgpack.unpack('\\221\\255\\255\\255\\255')}",
    /^-ERR user_script:1: Missing bytes in input/,
  ],
  ['a pattern that tries for ever', "return ('a'):rep(30):find(('a-'):rep(30) .. 'b')", /^-ERR pattern too complex/],
  [
    'a long pattern',
    "return string.find(string.rep('a', 300000), string.rep('a?', 300000))",
    /^-ERR user_script:1: pattern too complex/,
  ],
  [
    'a place far before a list',
    'return table.insert({}, -2147483648, 1)',
    /^-ERR user_script:1: too many places to move/,
  ],
  ['an error that is a table', 'error({})', /^-ERR unknown error/],
  ['an error whose text is none', 'error({err = {}})', /^-ERR unknown error/],
  // The remaining cases take seconds each.
  [
    'a text that is kept at each length',
    "local s, t = 'x', {} while true do s = s .. 'y' t[#t + 1] = s end",
    /^-ERR not enough memory/,
  ],
  ['tables in tables', 'local t = {} while true do t = {t} end', /^-ERR not enough memory/],
  [
    'coroutines',
    'local t = {} while true do t[#t + 1] = coroutine.create(function() end) end',
    /^-ERR not enough memory/,
  ],
  [
    'a reply of a million millions',
    'local t = {1} for i = 1, 40 do t = {t, t} end return t',
    /^-ERR not enough memory/,
  ],
  [
    'the same as JSON',
    'local t = {1} for i = 1, 40 do t = {t, t} end return cjson.encode(t)',
    /^-ERR not enough memory/,
  ],
  [
    'the same in MessagePack',
    'local t = {1} for i = 1, 15 do t = {t, t, t, t, t, t, t, t} end return cmsgpack.pack(t)',
    /^-ERR not enough memory/,
  ],
];

/** Scripts that only SCRIPT KILL can stop. */
const ENDLESS: readonly string[] = [
  "local t = {} while true do t[string.rep('x', 1e7)] = 1 end",
  'while true do end',
  'while true do pcall(error) end',
  'while true do xpcall(error, function() end) end',
  "while true do pcall(string.find, string.rep('a', 1e5), '.-b') end",
  'local co = coroutine.wrap(function() while true do pcall(error) coroutine.yield() end end) while true do co() end',
  'local f f = function() pcall(f) pcall(f) end f()',
  "local t = {} while true do pcall(function() while true do t[#t + 1] = string.rep('x', 1e6) end end) end",
];

describe("scripts that exhaust the engine's resources", () => {
  let server: ServerProcess;

  beforeAll(async () => {
    server = await startServerProcess('faultline', ['--busy-reply-threshold', '50']);
  });

  afterAll(() => server?.stop());

  test.each(fewerInCi(EXHAUSTING, 3))(
    'the engine returns an error for a hostile script: %s',
    async (_about, script, answer) => {
      expect(await wireText(server.port, ['EVAL', script, '0'])).toMatch(answer);
      expect(server.log()).not.toContain('unforeseen');
    },
  );

  test('a callback that cannot be interrupted may allocate many times', async () => {
    const script = "return #string.gsub(string.rep('a', 100000), '.', function(c) return c .. c end)";
    expect(await wireText(server.port, ['EVAL', script, '0'])).toBe(':200000\r\n');
  });

  test.each(fewerInCi(ENDLESS, 2))('SCRIPT KILL stops the endless script %s', async (script) => {
    const answer = wireText(server.port, ['EVAL', script, '0']);
    const other = await RawClient.open(server.port);
    while ((await other.run('SCRIPT', 'KILL')) !== OK);
    other.close();
    expect(await answer).toMatch(/^-ERR Script killed by user with SCRIPT KILL/);
  });
});

/** The memory limit of the fuzzed server: two full script heaps, plus garbage that is not yet collected. */
const SCRIPT_MEMORY_MB_MAX = 4000;

test('the server survives randomly generated scripts', { tags: 'nightly' }, async () => {
  const server = await startFuzzedServer();
  try {
    await fuzzScripts({ port: server.port, seed: 1, scripts: fewerInCi(2000, 100) });
    server.check(SCRIPT_MEMORY_MB_MAX);
  } finally {
    await server.stop();
  }
});

/** Drops the HELLO reply from the received text, because that reply contains the connection ID. */
const answerOf = (text = ''): string => text.slice(text.indexOf('+OK\r\n'));

const shown = (text = ''): string => JSON.stringify(answerOf(text).slice(0, 200));
