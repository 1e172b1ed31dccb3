/** Tests what a failure shows of a program of `sim.start`: its log, its errors while loading, and refused calls. */
import { mkdtempSync, readFileSync, readdirSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import seedrandom from 'seedrandom';
import { afterAll, describe, expect, test } from 'vitest';
import type { SimulateOptions, StartOptions } from '../../scenarios/api/test.ts';
import { readSavedRun } from '../../scenarios/authoring/savedRun.ts';
import { renderMessage } from '../../sim/base/text/phrase.ts';
import { runScenario } from '../../sim/index.ts';
import { fewerInCi } from '../support/tiers.ts';
import { type Body, failureOf } from './helpers.ts';

const FOLDER = realpathSync(mkdtempSync(join(tmpdir(), 'faultline-output-')));
symlinkSync(resolve('node_modules'), join(FOLDER, 'node_modules'));
afterAll(() => rmSync(FOLDER, { recursive: true }));

let count = 0;
const fileWith = (text: string, extension = 'mjs'): string => {
  const file = join(FOLDER, `program-${++count}.${extension}`);
  writeFileSync(file, text);
  return file;
};

/** Returns a failure's message, its recording, and the actions that a replay of the recording lists. */
const failed = async (body: Body, options: SimulateOptions = {}) => {
  const saveTo = join(FOLDER, `saved-${++count}`);
  const { message } = await failureOf(body, { ...options, saveTo });
  const recording = readFileSync(join(saveTo, readdirSync(saveTo)[0] ?? ''), 'utf8');
  const saved = readSavedRun(JSON.parse(recording), 'recording');
  const { actions = [] } = runScenario(saved.scenario, saved.seed, { test: saved.test });
  const logs = actions.filter(({ kind }) => kind === 'log');
  return { message, recording, actions, logs, texts: logs.map(({ text }) => renderMessage(text)) };
};

const printing = (text: string, options?: StartOptions) => {
  const file = fileWith(text);
  return failed(async (sim) => {
    await sim.start('a', file, options);
    await sim.sleep(100);
    expect.fail('unrelated');
  });
};

describe("a program's log", () => {
  const SEEDS = Array.from({ length: 30 }, (_, index) => index + 1);
  const STEPS = fileWith(`import { Redis } from 'ioredis';
    const redis = new Redis(process.env.REDIS_URL);
    await redis.ping();
    for (const [how, word] of JSON.parse(process.argv[2])) {
      if (how === 'command') await redis.get(word);
      else if (how === 'pieces') for (const piece of [...word, '\\n']) process.stdout.write(piece);
      else console[how](word);
      await new Promise((resolve) => setTimeout(resolve, 1));
    }`);

  test.each(fewerInCi(SEEDS, 3))('is among the commands, in order, in script %i', async (seed) => {
    const random = seedrandom(String(seed));
    const below = (limit: number): number => Math.floor(random() * limit);
    const stepsOf = (machine: string) =>
      Array.from({ length: 1 + below(40) }, (_, index) => [
        index === 0 ? 'log' : ['command', 'command', 'log', 'error', 'pieces'][below(5)],
        `${machine}${'ghijklmnop'[Math.floor(index / 10)]}${'qrstuvwxyz'[index % 10]}_`,
      ]);
    const steps = { a: stepsOf('a'), b: stepsOf('b') };
    const { message, actions, logs } = await failed(
      async (sim) => {
        await sim.pause('n1', { forMs: 1 });
        for (const [machine, own] of Object.entries(steps))
          await sim.start(machine, STEPS, { args: [JSON.stringify(own)] });
        expect.fail('unrelated');
      },
      { seeds: [seed] },
    );
    for (const [machine, own] of Object.entries(steps)) {
      const texts = own.map(([how, word]) => (how === 'command' ? `GET ${word}` : word));
      expect(actions.filter((action) => action.machine === machine).map(({ text }) => text)).toEqual(texts);
      expect(message).toMatch(new RegExp(`s {2}${machine} log +${own.findLast(([how]) => how !== 'command')?.[1]}`));
    }
    const shown = actions.filter(({ isShown }) => isShown);
    expect(message.match(/\b[ab][g-p][q-z]_/g)).toEqual(shown.flatMap(({ text }) => /\w+_/.exec(String(text)) ?? []));
    expect(logs.filter(({ isShown }) => isShown)).toHaveLength(Math.min(8, logs.length));
    expect([shown[0]?.kind, shown.at(-1)?.kind]).toEqual(['fault', 'failure']);
  });

  test('is bounded, and keeps the last error and both ends of a long line', async () => {
    const { message, recording, logs } = await printing(`
      console.error('the cause');
      for (let count = 0; count < 5000; count++) console.log('start', count, '😀'.repeat(900), 'end');`);
    expect(message).toMatch(/a log +the cause\n +… more log lines\n[^]*start 4999 😀+…😀+ end/u);
    expect([logs.length <= 110, message.length < 6000, recording.length < 100_000]).toEqual([true, true, true]);
  });

  test('has one row for an error with its stack, and counts repetitions', async () => {
    const { logs } = await printing(`
      for (const _ of 'abcd') console.error(Object.assign(new RangeError('planted'), { code: 'E_PLANTED' }));
      console.log('foreign\\n    at file://host/a%2Fb.js:1:1');
      for (let count = 0; count < 500; count++) console.log(new Date(count).toISOString(), 'retrying');`);
    expect(logs).toMatchObject([
      { repeats: { count: 3 } },
      { text: "RangeError: planted { code: 'E_PLANTED' }", place: expect.stringMatching(/program-\d+\.mjs:2$/) },
      { text: 'foreign' },
      { text: '1970-01-01T00:00:00.000Z retrying', repeats: { count: 499 } },
      { text: '1970-01-01T00:00:00.499Z retrying' },
    ]);
  });

  test.each(['', 'throw new Error("x")'])('has no secrets or control characters (%s)', async (end) => {
    const [given, own] = ['Gv71', 'Ow52'].map((start) => `${start}-${'abcdefghij'.repeat(3)}`) as [string, string];
    const { message, recording, texts } = await printing(
      String.raw`const own = process.argv[2];
      console.log('x'.repeat(140), own, 'y'.repeat(300));
      process.env.SESSION_SECRET = own;
      for (const piece of process.env.API_TOKEN.match(/.{9}|.+/g)) process.stdout.write(piece);
      console.log('\nredis://u:Pw93' + 'x@host', { password: 'Li' + 'te44' });
      console.log('\x1b[31mred\x1b[0m\x07\b\u202e\x01\r::error::x');
      ${end}`,
      { env: { API_TOKEN: given }, args: [own] },
    );
    expect(texts).toHaveLength(4);
    expect(message + recording).not.toMatch(/Gv71|Ow52|Pw93|Lite44|abcdefghij/);
    expect(message + texts.join()).not.toMatch(/[^\P{C}\n]|^\s*::/mu);
  });

  test('spans restarts, which do not hide the fault', async () => {
    const file = fileWith(`process.stdout.write('up'); setTimeout(() => { throw new Error('down'); }, 10);`);
    const { texts, message } = await failed(async (sim) => {
      await sim.kill('n1');
      await sim.start('a', file, { restart: true });
      await sim.sleep(20_500);
      expect.fail('unrelated');
    });
    expect(texts).toEqual(Array.from({ length: 21 }, () => ['up', 'Uncaught Error: down']).flat());
    expect(message).toMatch(/fault +n1 is killed/);
  });

  test('is in the error of a sweep', async () => {
    const file = fileWith(`import { Redis } from 'ioredis'; import { createServer } from 'node:http';
      const redis = new Redis(process.env.REDIS_URL).on('reconnecting', () => console.warn('lost Redis')).on('error', () => {});
      createServer(async (_, response) => response.end(String(await redis.incr('n')))).listen(80);`);
    const { message } = await failed(async (sim) => {
      await sim.start('a', file, { port: 80 });
      await sim.everyFault(() => fetch('http://a/'), { kinds: ['replyLost'] });
      expect(await sim.node('n1').call('GET', 'n')).toBe('1');
    });
    expect(message).toMatch(/What the test did[^]*INCR n → no reply[^]*a log +lost Redis[^]*INCR n → \(integer\) 2/);
  });
});

describe('an error while loading is reported as itself', () => {
  const THROW = `throw new RangeError('DATA_DIR is missing');`;
  const WAYS = [
    ['cjs', THROW],
    ['cjs', `require(${JSON.stringify(fileWith(THROW, 'cjs'))});`],
    ['mjs', THROW],
    ['mjs', `await new Promise((resolve) => setTimeout(resolve, 50)); ${THROW}`],
    ['mjs', `await import(${JSON.stringify(fileWith(THROW))});`],
    ['ts', THROW],
  ] as const;
  const HANDLERS = [null, '{}', 'process.exit(0)', 'process.exit(1)', 'setTimeout(() => process.exit(1), 100)'];
  const OPTIONS: StartOptions[] = [{}, { port: 80 }, { restart: true }];
  const CASES = WAYS.flatMap((way) => HANDLERS.map((handler) => [...way, handler] as const));

  test.each(CASES)('in .%s, by %s, with the handler %s', async (extension, text, handler) => {
    const first = handler === null ? '' : `process.on('uncaughtException', () => ${handler});`;
    const file = fileWith(`${first}\n${text}`, extension);
    for (const options of OPTIONS) {
      const { message, stack } = await failureOf((sim) => sim.start('a', file, options));
      expect(message.split('\n')[0]).toMatch(/^the program on a .*RangeError: DATA_DIR is missing$/);
      expect(message).not.toContain('top-level');
      expect(stack).toMatch(/\n +at .*program-\d+\.\w+:\d/);
    }
  });

  test('unless a restart overcomes it', async () => {
    const file = fileWith(`if (Date.now() < Number(process.argv[2])) ${THROW}`);
    const body: Body = async (sim) => {
      await sim.start('a', file, { restart: true, args: [String(Date.now() + 2500)] });
      expect.fail('started');
    };
    expect((await failureOf(body)).message).toMatch(/^started/);
  });

  test('also if it comes from an asynchronous function, and a handler swallows it', async () => {
    const file = fileWith(`process.on('unhandledRejection', () => {}); (async () => { ${THROW} })();`, 'cjs');
    const { message } = await failureOf((sim) => sim.start('a', file, { port: 80 }));
    expect(message).toMatch(/did not listen[^]*RangeError: DATA_DIR is missing/);
  });
});

describe.each([
  ['child_process.fork', `require('node:child_process').fork('absent.js')`],
  ['cluster.fork', `require('node:cluster').fork()`],
])('a refused %s is named', (name, call) => {
  const LISTEN = `require('node:http').createServer().listen(80);`;
  test.each([
    `${call};`,
    `process.on('uncaughtException', () => {}); ${call};`,
    `try { ${call}; } catch {}`,
    `try { ${call}; } catch { process.exit(1); }`,
    `try { ${call}; } catch { throw new Error('no workers'); }`,
    `try { ${call}; } catch {} for (let count = 0; count < 500; count++) console.error(count); ${LISTEN}`,
  ])('in %s', async (text) => {
    const file = fileWith(text, 'cjs');
    const { message } = await failureOf(async (sim) => {
      await sim.start('a', file, { port: 80 });
      expect.fail('unrelated');
    });
    expect(message).toContain(`${name}: the simulation does not support child processes`);
  });
});
