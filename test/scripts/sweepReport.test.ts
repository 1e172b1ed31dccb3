/** Tests what the error of a sweep shows first, and what it leaves out. */
import assert from 'node:assert';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Queue } from 'bullmq';
import { Redis } from 'ioredis';
import { createClient, defineScript } from 'redis';
import seedrandom from 'seedrandom';
import { expect, test } from 'vitest';
import type { AcceptedFailure, SimulateError } from '../../scenarios/api/test.ts';
import { SEED } from '../support/seed.ts';
import { ROOT } from '../support/sources.ts';
import { fewerInCi } from '../support/tiers.ts';
import { ignore } from './clients.ts';
import { type Body, capturePrinted, failureOf, printedEntries, run, wholeReportOf } from './helpers.ts';

const printed = capturePrinted();
const REPLY_LOST = { kinds: ['replyLost'], recovery: false } as const;

/** Each has its own line. Their messages are constant, or differ in a number or in a word. */
const ASSERTIONS: readonly ((key: string, index: number) => never)[] = [
  () => assert.fail('A: wrong'),
  (_, index) => assert.fail(`B: ${index} too many`),
  (key) => assert.fail(`C: ${key} is wrong`),
  () => assert.fail('D: wrong'),
];

const SEEDS = Array.from({ length: 30 }, (_, index) => SEED + index);

test.for(fewerInCi(SEEDS, 3))('each failed assertion is shown before any comes again, with seed %i', async (seed) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-report-'));
  const random = seedrandom(String(seed));
  const keys = [...'ghijklmnopqrst'];
  // The assertion that fails if the key's command runs twice. The last key has a rare one.
  const failing = keys.map((key) => (key === 't' ? 3 : Math.floor(random() * 3)));
  const bodyWith =
    (accept: readonly AcceptedFailure[]): Body =>
    async (sim) => {
      const redis = new Redis(sim.url).on('error', ignore);
      const work = async () => {
        for (const key of keys) await redis.incr(key);
      };
      await sim.everyFault(work, { ...REPLY_LOST, accept });
      const index = (await redis.mget(keys)).indexOf('2');
      ASSERTIONS[failing[index] ?? -1]?.(keys[index] as string, index);
    };
  const error = await failureOf(bodyWith([]), { saveTo: folder.path });
  const messagesIn = (text: string) => [...text.matchAll(/^ +Failure: +(.*) \(/gm)].map(([, message = '']) => message);
  const [shown, whole, letters] = [
    messagesIn(error.message),
    wholeReportOf(error),
    new Set(failing.map((one) => 'ABCD'[one])),
  ];
  expect(new Set(shown.slice(0, letters.size).map((message) => message[0]))).toEqual(letters);
  expect(messagesIn(whole)).toEqual([...new Set((error as SimulateError).failures.map(({ message }) => message))]);
  for (const [index, key] of keys.entries())
    expect(whole).toMatch(new RegExp(`at INCR ${key},.*\\(fault ${index + 1}\\)`));
  for (const text of [/FAULTLINE_FAULT/g, /faultline view/g]) expect(error.message.match(text)).toHaveLength(1);
  await run(bodyWith(printedEntries(whole)));
});

test('the stack of a failure has the frames of the test, and none of Faultline', async () => {
  const { stack = '' } = await failureOf(async (sim) => {
    const redis = new Redis(sim.url).on('error', ignore);
    await sim.everyFault(() => redis.get('k'), { kinds: ['frozen'] });
  });
  expect(stack).toMatch(/\n +at .*sweepReport\.test\.ts/);
  expect(stack).not.toContain(join(ROOT, 'scenarios'));
});

test("a program's lines from its start are shown only if the test fails without a fault", async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-report-'));
  const file = join(folder.path, 'service.cjs');
  writeFileSync(
    file,
    `const { Redis } = require(${JSON.stringify(join(ROOT, 'node_modules/ioredis'))});
    console.warn(new Date().toISOString(), 'no secret is set');
    const redis = new Redis(process.env.REDIS_URL).on('error', () => {});
    require('node:http').createServer(async (_, response) => {
      if ((await redis.incr('hits')) > 1) console.error('counted twice'), process.exit(3);
      response.end();
    }).listen(3000);`,
  );
  const call = async () => (await fetch('http://a:3000/')).text();
  const messageOf = async (rest: Body) =>
    (await failureOf(async (sim) => (await sim.start('a', file, { port: 3000 }), rest(sim)))).message;
  expect(await messageOf(() => call().then(call))).toMatch(/Its last output:\n.*no secret.*a log .*no secret/s);
  for (const kind of ['replyLost', 'killed'] as const) {
    const message = await messageOf(async (sim) => {
      const { status } = await sim.everyFault(call, { kinds: [kind], recovery: false });
      if (status === 'rejected') await call();
    });
    expect(message).toMatch(/Its last output:\n {2}counted twice.*a log +counted twice/s);
    expect(message).not.toContain('no secret');
  }
});

const INCR = "return redis.call('INCR', KEYS[1])";
const GET = "return redis.call('GET', KEYS[1])";

const ioredisScripts = (url: string, read: string) => {
  const scripts = { count: { lua: INCR, numberOfKeys: 1 }, [read]: { lua: GET, numberOfKeys: 1 } };
  const redis = new Redis(url, { scripts }).on('error', ignore) as unknown as Record<string, (key: string) => unknown>;
  return async () => [await redis[read]?.('k'), await redis['count']?.('k')];
};

test.for<[string, string, (url: string) => Promise<() => unknown>]>([
  ['ioredis', 'count', async (url) => ioredisScripts(url, 'read')],
  [
    'node-redis',
    'count',
    async (url) => {
      const script = (SCRIPT: string) =>
        defineScript({
          SCRIPT,
          NUMBER_OF_KEYS: 1,
          parseCommand: (parser) => parser.pushKey('k'),
          transformReply: String,
        });
      const redis = createClient({ url, scripts: { count: script(INCR), read: script(GET) } }).on('error', ignore);
      await redis.connect();
      await Promise.all([redis.scriptLoad(INCR), redis.scriptLoad(GET)]);
      return async () => [await redis.read().catch(ignore), await redis.count().catch(() => redis.count())];
    },
  ],
])('a script of %s has its name in the report and in accept', async ([, name, start]) => {
  const bodyWith =
    (accept: readonly AcceptedFailure[]): Body =>
    async (sim) => {
      await sim.everyFault(await start(sim.url), { ...REPLY_LOST, accept });
      assert.notEqual(await sim.node('primary').call('GET', 'k'), '2');
    };
  const { message } = await failureOf(bodyWith([]));
  expect(message).toMatch(new RegExp(`1\\. replyLost at EVAL\\w* k \\(script ${name}\\).* EVAL\\w* ${name} 1 k`, 's'));
  expect(printed()).toContain(`(script ${name}) fails`);
  expect(printedEntries(message)).toMatchObject([{ script: name }]);
  await run(bodyWith(printedEntries(message)));
});

test('two scripts with the same name are accepted by their hashes', async () => {
  const { message } = await failureOf(async (sim) => {
    await sim.everyFault(ioredisScripts(sim.url, 'count:2'), REPLY_LOST);
    assert.notEqual(await sim.node('primary').call('GET', 'k'), '2');
  });
  expect(printedEntries(message)).toMatchObject([{ script: expect.stringMatching(/^[\da-f]{6}$/) }]);
});

test("a script of BullMQ is named without the package's version", async () => {
  const { message } = await failureOf(async (sim) => {
    const queue = new Queue('mail', { connection: { url: sim.url } }).on('error', ignore);
    await queue.count();
    await sim.everyFault(() => queue.add('welcome', {}), REPLY_LOST);
    assert.ok((await queue.count()) < 2);
  });
  expect(message).toContain('1. replyLost at EVAL bull:mail:wait (script addStandardJob)');
});
