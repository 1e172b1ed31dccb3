/** Tests that `faultline sweep` stops where it cannot work, touches nothing else, and leaves no process behind. */
import { once } from 'node:events';
import { existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { describe, expect, test, vi } from 'vitest';
import { SWEPT_URL, sweptFolder } from '../support/sweepCommand.ts';

const INCR = "await redis.incr('orders');";
const isAlive = (pid: string): boolean =>
  existsSync(`/proc/${pid}`) && !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));

describe.concurrent('faultline sweep', { timeout: 300_000 }, () => {
  test.for([
    [['--url', SWEPT_URL, '--call', 'true'], 'either --url or --call'],
    [['--junit', 'missing/sweep.xml'], '--junit: missing/sweep.xml'],
    [['--out', 'service.mjs'], '--out: service.mjs: not a directory'],
    [['--'], 'expected a command after --'],
  ] as const)('the flags %j are refused before the service starts', async ([flags, message], { onTestFinished }) => {
    const { sweep, lines } = sweptFolder(onTestFinished, INCR);
    const { status, errors } = await sweep(flags);
    expect([status, errors, lines('starts')]).toEqual([2, expect.stringContaining(message), []]);
  });

  test('a request that sends no command is the only one', async ({ onTestFinished }) => {
    const { sweep, lines } = sweptFolder(onTestFinished, '', "note('variables', env.REDIS_SENTINELS);");
    const { status, errors } = await sweep(['--jobs', '4'], 'standalone', { REDIS_SENTINELS: '127.0.0.1:1' });
    expect(errors).toMatch(/^.*other dependencies.*get every request\.\n.*the service may be using a real Redis/);
    expect([status, lines('requests'), lines('variables')]).toEqual([2, ['/order'], ['']]);
    expect(lines('starts').filter(isAlive)).toEqual([]);
  });

  test('a program that already has the port gets no request', async ({ onTestFinished }) => {
    const requests = vi.fn();
    const other = createServer(requests).listen(0, '127.0.0.1');
    onTestFinished(() => void other.close());
    await once(other, 'listening');
    const { port } = other.address() as AddressInfo;
    const { status, errors } = await sweptFolder(onTestFinished, INCR).sweep(['--url', `http://127.0.0.1:${port}/`]);
    expect([status, errors]).toEqual([2, expect.stringContaining(`port ${port} is already in use`)]);
    expect(requests).not.toHaveBeenCalled();
  });

  test.for([
    ['cannot be found', INCR, ['--', 'no-such-service'], /no-such-service: command not found/],
    [
      'exits',
      INCR,
      ['--', 'sh', '-c', 'echo no config; exit 3'],
      /no config\n.*exit status 3 before the first fault\n/,
    ],
    ['goes into the background', INCR, ['--', 'sh', '-c', 'sleep 100 &'], /must stay in the foreground/],
    [
      'never connects',
      '',
      [
        '--',
        process.execPath,
        '-e',
        "http.createServer((_, out) => out.writeHead(404).end()).listen(process.env.PORT, '127.0.0.1')",
      ],
      /has not connected to the simulated deployment; it gets the address as REDIS_HOST, REDIS_PORT, REDIS_URL/,
    ],
    ['refuses the request', 'return 404;', [], /the request failed with HTTP 404, even without a fault/],
    [
      'has a failing set-up',
      INCR,
      ['--set-up', 'echo no table; false'],
      /no table\n.*--set-up failed with exit status 1/,
    ],
    [
      'needs a newer Redis',
      "await redis.call('HEXPIRE', 'a', 1, 'FIELDS', 1, 'b').catch(() => {});",
      [],
      /no command HEXPIRE.*--as redis-7\.4/,
    ],
    ['uses Redis only once', "globalThis.value ??= await redis.incr('a');", [], /no Redis command in common/],
    [
      'works only once',
      `${INCR} if (globalThis.isDone) return 409; globalThis.isDone = true;`,
      [],
      /failed with HTTP 409.*--set-up-each-round/,
    ],
    ['has no such fault', INCR, ['--only', 'silent'], / {2}replyLost at INCR orders\n.*has no fault 'silent'/s],
    [
      'has no fault that can be tried',
      "const own = connect(); await own.incr('a'); own.disconnect(); redis.disconnect();",
      ['--only', 'restarted for 2 s, earlier'],
      /no fault could be tried.*no client was connected/,
    ],
  ] as const)(
    'a service that %s ends the sweep with its cause',
    async ([, handler, flags, error], { onTestFinished }) => {
      const { sweep, lines } = sweptFolder(onTestFinished, handler);
      const { status, errors, out } = await sweep(flags);
      expect([status, errors, out]).toEqual([2, expect.stringMatching(error), '']);
      expect(lines('starts').filter(isAlive)).toEqual([]);
    },
  );

  test('a service that cannot run twice is told to use one job', async ({ onTestFinished }) => {
    const lock = "if (existsSync('lock')) throw new Error('locked'); note('lock');";
    const { status, errors } = await sweptFolder(onTestFinished, INCR, lock).sweep(['--jobs', '2']);
    expect([status, errors]).toEqual([2, expect.stringMatching(/try --jobs 1: the service ended with exit status 1/)]);
  });

  test('a deployment without DUMP cannot have its data restored', async ({ onTestFinished }) => {
    const { sweep, path } = sweptFolder(onTestFinished, INCR, "await redis.set('a', 1);");
    writeFileSync(path('redis.conf'), 'protected-mode no\nrename-command DUMP ""\n');
    const { status, errors } = await sweep([], 'redis.conf');
    expect([status, errors]).toEqual([2, expect.stringContaining('the data cannot be copied or restored')]);
  });

  test.for([
    ['SIGINT', 130],
    ['SIGKILL', null],
  ] as const)('%s leaves no service, child or call behind', async ([signal, expected], { onTestFinished }) => {
    const { begin, wordsOf, lines } = sweptFolder(onTestFinished, INCR, "process.on('SIGTERM', () => {});");
    const call = `curl -fsm 1 127.0.0.1:{port} || { sleep 600 & echo $! >> calls; wait; }`;
    const service = ['sh', '-c', `sleep 600 & echo $! >> children; "${process.execPath}" service.mjs`];
    const flags = ['--call', call, '--only', 'frozen', '--only', 'down', '--within', '5m', '--jobs', '2'];
    const { child, ended } = begin(wordsOf([...flags, '--', ...service]));
    await vi.waitFor(() => expect(lines('calls').length).toBe(2), { timeout: 120_000 });
    const pids = ['starts', 'children', 'calls'].flatMap(lines);
    expect(pids.filter(isAlive)).toHaveLength(6);
    child.kill(signal);
    expect((await ended).status).toBe(expected);
    await vi.waitFor(() => expect(pids.filter(isAlive)).toEqual([]), { timeout: 60_000 });
  });

  test('no output has a secret of a variable, the URL or the deployment', async ({ onTestFinished }) => {
    const secrets = {
      API_TOKEN: 'tk9Xw2Lq8Zr4Vb7N',
      other: 'Qm3vT8xK2pL9wZ5c',
      query: 'k7Hd92Lmx0Pq4RtY',
      redis: 'Zp4Rt7Yq1Wm8',
    };
    const handler = `console.log(path, env.API_TOKEN, env.OTHER, env.REDIS_URL); await redis.set('a', env[env.STORED]).catch(() => {});`;
    const { sweep, path } = sweptFolder(onTestFinished, handler);
    writeFileSync(path('redis.conf'), `requirepass ${secrets.redis}\n`);
    const flags = ['--url', `${SWEPT_URL}?key=${secrets.query}`, '--only', 'requestLost', '--junit', 'out.xml'];
    const run = (stored: string) =>
      sweep(flags, 'redis.conf', { API_TOKEN: secrets.API_TOKEN, OTHER: secrets.other, STORED: stored });
    const [unsaved, saved] = [await run('OTHER'), await run('API_TOKEN')];
    expect(unsaved.out).toContain('not saved, since its commands contain what may be a secret');
    const files = ['out.xml', ...readdirSync(path('faultline-failures')).map((name) => `faultline-failures/${name}`)];
    const all = [unsaved, saved].flatMap(({ out, errors }) => [out, errors]);
    const text = [...all, ...files.map((name) => readFileSync(path(name), 'utf8'))].join();
    expect([files.length, saved.out]).toEqual([2, expect.stringMatching(/Log: +\/order\?key=/)]);
    expect(Object.values(secrets).filter((secret) => text.includes(secret))).toEqual([]);
  });
});
