/** Tests `sim.start`. For how a program ends, the oracle is the same program in a real process. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { crc32 } from 'node:zlib';
import { pathToFileURL } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { afterAll, describe, expect, test } from 'vitest';
import type { Simulation, StartOptions } from '../../scenarios/api/test.ts';
import { COMMAND_FAULT_NAMES } from '../../sim/fault/commandKind.ts';
import { faultlineAt } from '../support/inProcess.ts';
import { type Body, failureOf, run } from './helpers.ts';

const FOLDER = realpathSync(mkdtempSync(join(tmpdir(), 'faultline-start-')));
symlinkSync(resolve('node_modules'), join(FOLDER, 'node_modules'));
afterAll(() => rmSync(FOLDER, { recursive: true }));

const fileWith = (text: string, extension = 'mjs'): string => {
  const file = join(FOLDER, `program-${crc32(text)}.${extension}`);
  writeFileSync(file, text);
  return file;
};

const get = async (url: string) => (await fetch(url)).text();

const COUNTER = fileWith(
  `import { createServer } from 'node:http';
import { createClient } from 'redis';

interface Unused {
  readonly erased: true;
}

const redis = await createClient({ url: process.env.REDIS_URL }).on('error', () => {}).connect();
let served: number = 0;
createServer(async (request, response) => {
  if (request.url === '/crash') throw new RangeError('planted');
  if (request.url === '/id') return response.end(\`\${++served} \${ID}\`);
  if (request.url === '/secret') return response.end(await redis.set('token', process.env.API_TOKEN));
  await redis.incr('n');
  await redis.expire('n', 3600);
  response.end('counted');
}).listen(3000, () => console.log('listening'));
const ID = Math.random();
`,
  'ts',
);
const counter = (sim: Simulation, machine = 'a', options: StartOptions = {}) =>
  sim.start(machine, COUNTER, { port: 3000, ...options });

describe('a program ends as in Node.js', () => {
  const READY = `console.log('ready');`;
  const LISTEN = `const server = require('http').createServer().listen(0, '127.0.0.1');`;
  const PROGRAMS = {
    'without a handler': `setInterval(() => {}, 1000); ${READY}`,
    'when its handler has cleared its timer': `const timer = setInterval(() => {}, 1000);
      process.on('SIGTERM', (...args) => { console.log(...args); process.exitCode = 3; clearInterval(timer); });
      process.on('exit', (status) => console.log('exit', status)); ${READY}`,
    'when its server has closed, despite an unreferenced timer': `${LISTEN} setInterval(() => {}, 10).unref();
      process.once('SIGTERM', () => setTimeout(() => server.close(() => console.log('closed')), 50)); ${READY}`,
    'when its last connection has closed': `const net = require('net');
      const server = net.createServer((far) => far.unref().resume()).listen(0, '127.0.0.1', () => {
        const near = net.connect(server.address().port, '127.0.0.1', () => { ${READY} }).on('close', () => console.log('closed'));
        process.on('SIGTERM', () => { server.unref(); setTimeout(() => near.end(), 50).unref(); });
      });`,
    'by process.exit, which stops the code after it': `${LISTEN}
      process.on('exit', (status) => console.log('exit', status));
      process.on('SIGTERM', async () => { await null; process.exit(258); console.log('unreachable'); }); ${READY}`,
    'by an error in its handler': `${LISTEN} process.on('SIGTERM', () => { throw new Error('x'); }); ${READY}`,
    'after it has handled uncaught errors': `${LISTEN}
      process.on('uncaughtException', (error, origin) => console.log(error, origin));
      process.once('unhandledRejection', (error, promise) => {
        console.log(error, promise instanceof Promise);
        setTimeout(() => Promise.reject(new Error('second').message), 1);
        process.on('unhandledRejection', () => { ${READY} });
      });
      process.nextTick(() => { throw 'tick'; });
      setTimeout(() => { Promise.reject('first'); throw 'timer'; }, 20);`,
  };

  test.for(Object.entries(PROGRAMS))('%s', async ([, text]) => {
    const file = fileWith(text, 'cjs');
    const child = spawn(process.execPath, [file], { stdio: ['ignore', 'pipe', 'ignore'] });
    let printed = '';
    child.stdout.on('data', (chunk) => (printed += chunk).endsWith('ready\n') && child.kill());
    const [status, signal] = await once(child, 'close');
    await run(async (sim) => {
      const { output, exits } = await sim.start('a', file, { restart: true });
      await sim.until(() => output.includes('ready'));
      await sim.terminate('a');
      await sim.sleep(5000);
      expect(exits).toEqual([status ?? 128 + constants.signals[signal as 'SIGTERM']]);
      const own = output.filter((line) => !/^Uncaught |^ +at /.test(line));
      expect(own).toEqual(printed.trimEnd().split('\n'));
    });
  });
});

describe('a start', () => {
  test('has its own modules, globals, environment and directory', async () => {
    const file = fileWith(`import path from 'node:path';
      import crypto from 'node:crypto';
      const state = () => [globalThis.mark, [].mark, Date.mark, crypto.mark, process.env.MARK, path.resolve() === '/'];
      console.log(JSON.stringify([...state(), process.env.NAME, process.env.REDIS_URL, process.argv[2], process.env.VITEST]));
      globalThis.mark = Array.prototype.mark = Date.mark = crypto.mark = process.env.MARK = 1;
      process.chdir('/');
      console.log(JSON.stringify(state()));`);
    const body: Body = async (sim) => {
      for (const name of ['a', 'b']) {
        const { output } = await sim.start(name, pathToFileURL(file), { env: { NAME: name }, args: ['x'] });
        expect(output.map((line) => JSON.parse(line))).toEqual([
          [null, null, null, null, null, false, name, sim.url, 'x', null],
          [1, 1, 1, 1, '1', true],
        ]);
      }
      expect([Reflect.get([], 'mark'), process.env['MARK'], resolve() === '/']).toEqual([undefined, undefined, false]);
    };
    await run(body, { seeds: 2 });
  });

  test("has simulated clocks, and recognises Node's objects", () =>
    run(async (sim) => {
      const file = fileWith(
        `const error = (() => { try { require('path').join(1); } catch (thrown) { return thrown; } })();
        console.log(new Date().getUTCFullYear(), new Intl.DateTimeFormat('en', { year: 'numeric' }).format(),
          require('vm').runInNewContext('new Date().getUTCFullYear()'), performance.eventLoopUtilization().utilization,
          error instanceof TypeError, error instanceof RangeError, Buffer.alloc(1) instanceof Uint8Array, require.main === module);`,
        'cjs',
      );
      expect((await sim.start('a', file)).output).toEqual(['2023 2023 2023 0 true false true true']);
    }));

  test('follows a kill, from scratch and with other random values, but with its disk', () =>
    run(async (sim) => {
      const log = join(FOLDER, 'starts.log');
      const file = fileWith(`import fs from 'node:fs';
        fs.appendFileSync('${log}', 'x');
        console.log(fs.readFileSync('${log}', 'utf8'));`);
      const { output } = await sim.start('b', file);
      await counter(sim);
      const ids = [await get('http://a:3000/id')];
      for (const restart of [
        () => sim.kill('a', { forMs: 500 }),
        () => sim.power('a').then(() => sim.heal()),
        () => sim.power('a', { forMs: 500 }),
      ]) {
        await restart();
        await sim.kill('b', { forMs: 500 });
        await sim.sleep(60_000);
        ids.push(await get('http://a:3000/id'));
      }
      expect(ids).toEqual(Array(4).fill(expect.stringMatching(/^1 0\./)));
      expect(new Set(ids).size).toBe(4);
      expect([output, existsSync(log)]).toEqual([['x', 'xx', 'xxx', 'xxxx'], false]);
    }));

  test('follows a crash with restart', () =>
    run(async (sim) => {
      const { exits, output } = await counter(sim, 'a', { restart: true });
      await expect(get('http://a:3000/crash')).rejects.toThrow('fetch failed');
      await sim.sleep(2000);
      expect([exits, await get('http://a:3000/')]).toEqual([[1], 'counted']);
      expect(output).toContain('Uncaught RangeError: planted');
    }));

  test.each(['mjs', 'ts'])('runs the current text of a module that its .%s file imports', async (extension) => {
    const imported = fileWith('export let value = 1;', extension);
    const barrel = fileWith(`export * from ${JSON.stringify(imported)};`, extension);
    const file = fileWith(`import { value } from ${JSON.stringify(barrel)}; console.log(value);`, extension);
    const prints = (text: string) => run(async (sim) => expect((await sim.start('a', file)).output).toEqual([text]));
    await prints('1');
    writeFileSync(imported, 'export let value = 22;');
    await prints('22');
    writeFileSync(barrel, 'export let value = 3;');
    await prints('3');
  });

  test('gets its mocks', () =>
    run(async (sim) => {
      const mocks = fileWith(`export const modules = { pg: { query: () => 1 } }; export const globals = { extra: 2 };`);
      for (const [machine, extension] of Object.entries({ a: 'mjs', b: 'ts' })) {
        const file = fileWith(`import pg from 'pg'; console.log(pg.query(), extra);`, extension);
        expect((await sim.start(machine, file, { mocks })).output).toEqual(['1 2']);
      }
    }));

  test('gives the same trace and values in any order of seeds', async () => {
    const seen = new Set<string>();
    const body: Body = async (sim) => {
      await counter(sim, 'a', { restart: true });
      await sim.chaos(4, { killTasks: true });
      await sim.sleep(5000);
      seen.add(
        `${await get('http://a:3000/id')} ${await get('http://a:3000/').catch(String)} ${sim.report().traceHash}`,
      );
    };
    await run(body, { seeds: [1, 2, 3, 3, 2, 1] });
    expect(seen.size).toBe(3);
  });
});

describe('a test fails', () => {
  test('at a crash, with the source line and the last output', async () => {
    const error = await failureOf(async (sim) => {
      await counter(sim);
      await get('http://a:3000/crash').catch(() => sim.sleep(10));
    });
    expect(error.message).toMatch(
      /^the program on a crashed: RangeError: planted\n\nIts last output:\n {2}listening\n/,
    );
    expect(error.stack).toContain(`${COUNTER}:11:`);
  });

  const start =
    (text: string, options?: StartOptions): Body =>
    (sim) =>
      sim.start('a', fileWith(text), options);
  const LOCAL = `import http from 'node:http'; http.createServer().listen(80, 'localhost');`;

  test.for<[RegExp, Body]>([
    [/^sim.start: 'n1' is a server .* sim.heal\('n1'\)/, (sim) => sim.start('n1', undefined as never)],
    [/^sim.start: unknown machine 'c'/, (sim) => counter(sim, 'c')],
    [/^sim.start: 'test' runs the body/, (sim) => counter(sim, 'test')],
    [/^sim.start: 'a' already has a program/, (sim) => counter(sim).then(() => counter(sim))],
    [/^sim.spawn: 'a' runs a program/, (sim) => counter(sim).then(() => sim.spawn('a', () => {}))],
    [/^sim.start: there is no file absent.js/, (sim) => sim.start('a', 'absent.js')],
    [/port.*must be/, start('', { port: 0 })],
    [/^the program on a exited with status 2; set restart/, start('process.exit(2)')],
    [/^the program on a was not running 60 s after/, start('process.exit(0)', { port: 80 })],
    [/^the program on a was still in a top-level await/, start('await new Promise(() => {})')],
    [/did not listen on 0.0.0.0:80 within 60 s, but on 127.0.0.1:80/, start(LOCAL, { port: 80 })],
    [/:1: cannot find package 'absent'; .*mocks option of sim.start/, start("import 'absent'", { restart: true })],
    [/crashed: .*:2: syntax error/, start('\nlet let')],
    [
      /crashed: child_process.execSync: /,
      start("import { execSync } from 'child_process'; execSync('true')", { restart: true }),
    ],
    [/crashed: process.kill: /, start('process.kill(1)')],
    [/crashed: module.register: /, start("import { register } from 'module'; register('x')")],
    [/nothing is simulated at absent:80/, start("await fetch('http://absent/').catch(() => {})")],
  ])('with %s', async ([message, body]) => expect((await failureOf(body)).message).toMatch(message));

  test('at an error of Node.js, with the path of the program', async () => {
    const file = fileWith("\nnew URL('nowhere');", "with ' and space.mjs");
    expect((await failureOf((sim) => sim.start('a', file))).stack).toContain(`${file}:2:1`);
  });

  test.for([
    ['killed', 'INCR', 14],
    ['killedBefore', 'EXPIRE', 15],
  ] as const)(
    'when everyFault tries %s between two commands of a program, and names the source line',
    async ([kind, name, line]) => {
      const { message } = await failureOf(async (sim) => {
        await counter(sim);
        await sim.everyFault(() => get('http://a:3000/'), { kinds: [kind] });
        expect(await get('http://a:3000/id')).toMatch(/^1 /);
        expect(await sim.node('n1').call('TTL', 'n')).toBeGreaterThan(0);
      });
      expect(message).toMatch(
        new RegExp(`${kind} at ${name} n.*program-\\d+\\.ts:${line} .*\n.*\n.*\n.*expected -1 to be greater than 0`),
      );
    },
  );

  test('with a recording that replays without the program, and has none of its secrets', async () => {
    const [saveTo, secret] = [join(FOLDER, 'saved'), ['k3y', 'Of', 'TheProgram77'].join('')];
    const body: Body = async (sim) => {
      await counter(sim, 'a', { env: { API_TOKEN: secret }, restart: true });
      await get('http://a:3000/secret');
      await get('http://a:3000/crash').catch(() => sim.sleep(2000));
      await sim.terminate('a', { forMs: 100 });
      await sim.sleep(1000);
      expect(await get(`http://a:3000/${secret}`)).toBe('planted');
    };
    expect((await failureOf(body, { saveTo })).message).toMatch(/^expected 'counted'/);
    const { out } = await faultlineAt({ cwd: saveTo }, 'replay', readdirSync(saveTo).join(), '--json');
    expect(JSON.parse(out)).toMatchObject({ replayed: { hashAsSaved: true }, apps: [{ starts: 3 }] });
    expect(readFileSync(join(saveTo, readdirSync(saveTo).join()), 'utf8')).not.toContain(secret);
  });
});

describe('the watchdog', () => {
  const PLACES = {
    'the top level': 'spin();',
    'a timer': 'setTimeout(spin, 10);',
    'a tick': 'setTimeout(() => process.nextTick(spin), 10);',
    'a microtask': 'await new Promise((resolve) => setTimeout(resolve, 10)); spin();',
    'a tick of a microtask': 'await new Promise((resolve) => setTimeout(resolve, 10)); process.nextTick(spin);',
    'a microtask and its tick': 'await 0; process.nextTick(spin); spin();',
    'a timer and its microtask': 'setTimeout(() => spin(Promise.resolve().then(spin)), 10);',
    'the reply of Redis': `const { Redis } = await import('ioredis'); await new Redis(process.env.REDIS_URL).ping(); spin();`,
    'the result of the thread pool': `await crypto.subtle.digest('SHA-1', Buffer.from('')); spin();`,
    'a handler of HTTP': `(await import('node:http')).createServer(spin).listen(80, () => fetch('http://a/'));`,
  };
  const stopped = (text: string, options: StartOptions) =>
    failureOf(async (sim) => {
      await sim.start('b', fileWith('setInterval(() => {}, 5);'), options);
      await sim.start('a', fileWith(text), options);
      await sim.sleep(1000);
    });

  test.each(Object.entries(PLACES))('stops an endless loop in %s, and later runs work', async (_, text) => {
    const error = await stopped(`function spin() {\n  for (;;);\n}\n${text}`, { watchdogMs: 1000 });
    expect(error.message).toMatch(/^a: stopped at [01]\.\d+ s of simulated time: it ran for 1 s of CPU time/);
    expect(error.message).toContain('FAULTLINE_SEED=1');
    expect(/^ +at .*/m.exec(error.stack ?? '')?.[0]).toMatch(/at .*spin .*program-\d+\.mjs:[12]:/);
    await run(
      async (sim) => {
        await counter(sim);
        expect(await get('http://a:3000')).toBe('counted');
      },
      { seeds: 1 },
    );
  });

  test('stops ticks that never end', async () => {
    const error = await stopped('const again = () => process.nextTick(again); again(); again();', { watchdogMs: 500 });
    expect(error.message).toContain('without yielding');
  });

  test('stops a callback that exhausts memory', async () => {
    const text = 'await 0; const all = []; for (;;) all.push(Buffer.alloc(1e5, 1));';
    expect((await stopped(text, { watchdogMemoryMb: 100 })).message).toContain('allocated more than 100 MB');
  });
});

test('a killed program is freed before its run ends', async () => {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  const ballastMb = 8;
  const file = fileWith(
    `require('http').ballast = globalThis.ballast = new Array(${ballastMb} * 2 ** 17).fill(0.5); setInterval(() => {}, 1000);`,
    'cjs',
  );
  const heapsMb: number[] = [];
  await run(async (sim) => {
    await sim.start('a', file);
    for (let starts = 1; starts <= 22; starts++) {
      await sim.kill('a', { forMs: 100 });
      await sim.sleep(200);
      if (starts !== 2 && starts !== 22) continue;
      // V8 may free a context only several collections after its last use.
      for (let round = 0; round < 6; round++) collect();
      heapsMb.push(process.memoryUsage().heapUsed / 2 ** 20);
    }
  });
  const [first = NaN, last = NaN] = heapsMb;
  expect(last - first).toBeLessThan(10 * ballastMb);
});

describe('the steps that a sweep prints for a regression test', () => {
  const SERVICE = fileWith(
    `const redis = new (require('ioredis'))({ sentinels: [{ host: 's1' }, { host: 's2' }], name: process.env.REDIS_SENTINEL_NAME });
    redis.on('error', () => {});
    require('http').createServer((_, response) => redis.set('k', 'v').catch(String).then((reply) => response.end(reply))).listen(80);`,
    'cjs',
  );
  const options = { deployment: 'sentinel' } as const;

  test.for(COMMAND_FAULT_NAMES)('pass on a correct service under %s', async (kind) => {
    const { message } = await failureOf(async (sim) => {
      await sim.start('a', SERVICE, { port: 80 });
      await get('http://a');
      await sim.everyFault(() => get('http://a'), { kinds: [kind], lengthsMs: [500], recovery: false });
      expect(sim.report().strikes).toEqual([]);
    }, options);
    const [arm] = /await sim\.atCommand\(.*\);/.exec(message) ?? expect.unreachable(message);
    const [, forMs = '0'] = /forMs: (\d+)/.exec(arm) ?? [];
    const steps = message.slice(message.indexOf('In a regression test')).match(/sim\.\w+\([^)]*\)/g) ?? [];
    const follow = (sim: Simulation, code: string): unknown => new Function('sim', `return ${code}`)(sim);
    await run(async (sim) => {
      await sim.start('a', SERVICE, { port: 80 });
      await get('http://a');
      await follow(sim, arm.replace('await ', ''));
      await Promise.allSettled([get('http://a')]);
      await sim.sleep(Number(forMs));
      for (const step of steps.filter((one) => !one.includes('everyFault'))) await follow(sim, step);
      expect(await get('http://a')).toBe('OK');
    }, options);
  });
});
