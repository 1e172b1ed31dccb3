/** Tests how `simulate` coexists with other code in the process. `noNetwork.ts` mocks real sockets and resolvers. */
import { pbkdf2Sync } from 'node:crypto';
import dns from 'node:dns';
import { once } from 'node:events';
import { createReadStream, readFileSync } from 'node:fs';
import { open, readFile } from 'node:fs/promises';
import net from 'node:net';
import { Duplex } from 'node:stream';
import { promisify } from 'node:util';
import { gunzipSync, gzip } from 'node:zlib';
import { Redis } from 'ioredis';
import { createClient } from 'redis';
import { afterEach, expect, test, vi } from 'vitest';
import { installing, intercept } from '../../scenarios/node/loop/replace.ts';
import { ignore } from './clients.ts';
import { type Body, failureOf, run } from './helpers.ts';
import { reached } from './noNetwork.ts';

/** Returns the function from before Faultline replaced it, as held by a library that was loaded earlier. */
const original = <Call extends object>(call: Call): Call =>
  (Reflect.get(call, Symbol.for('faultline.replacement')) as { original: Call }).original;

afterEach(() => void vi.useRealTimers().unstubAllGlobals());

const FILE = new URL(import.meta.url);

test('code outside simulate keeps the real clock, timers and network while a simulation runs', async () => {
  const before = Date.now();
  let year = 0;
  const running = run(async (sim) => {
    year = new Date().getUTCFullYear();
    await sim.sleep(100_000);
  });
  await vi.waitUntil(() => year);
  expect(year).toBe(2023);
  expect(new Date().getTime()).toBeGreaterThanOrEqual(before);
  expect(new Date().constructor).toBe(Date);
  expect(() => net.connect(1, 'localhost')).toThrow('the mock was reached');
  expect(reached.splice(0)).toEqual(['localhost']);
  await running;
});

test('imports, file reads and compression take no simulated time and do not affect random values', async () => {
  const values = new Set();
  await run(
    async () => {
      const start = performance.now();
      await import(`./modules/random.mjs?${'guest'}`);
      await import('pino');
      await vi.importActual('./clients.ts');
      await expect(import(`./modules/${'absent'}.mjs`)).rejects.toThrow('absent');
      const handle = await open(FILE);
      const texts = [
        await readFile(FILE),
        await handle.readFile(),
        Buffer.concat(await createReadStream(FILE).toArray()),
        gunzipSync(await promisify(gzip)(readFileSync(FILE))),
      ];
      await handle.close();
      pbkdf2Sync('a', 'b', 1, 8, 'sha1');
      expect(new Set(texts.map(String))).toEqual(new Set([readFileSync(FILE, 'utf8')]));
      expect(performance.now()).toBe(start);
      values.add(Math.random() + crypto.randomUUID());
    },
    { seeds: [1, 1, 2] },
  );
  expect(values.size).toBe(2);
});

test('importing a module that awaits a timer at its top level fails the test', async () =>
  expect((await failureOf(() => import(`./modules/${'sleeps'}.mjs`))).message).toContain('move it into a function'));

test('connections through new Socket() and localhost reach the simulated server', () =>
  run(async () => {
    const socket = new net.Socket().setTimeout(1000).setEncoding('utf8').connect(6379, 'n1');
    socket.write('PING\r\n');
    expect(await once(socket, 'data')).toEqual(['+PONG\r\n']);
    await once(socket, 'timeout');
    expect(await new Redis().ping()).toBe('PONG');
    expect(await promisify(original(dns.lookup))('n1')).toEqual({ address: '10.0.0.1', family: 4 });
    expect(await once(net.connect(6379, 'n1'), 'connect')).toEqual([]);
    expect(await dns.promises.lookup('n1')).toEqual({ address: '10.0.0.1', family: 4 });
  }));

test.each<[string, boolean, () => NodeJS.EventEmitter]>([
  ['no keepalive', false, () => new Redis()],
  ["ioredis's keepAlive", true, () => new Redis({ keepAlive: 5000 })],
  ['setKeepAlive', true, () => net.connect(6379, 'n1').setKeepAlive(true, 5000)],
  [
    'keepalive that is switched off again',
    false,
    () => net.connect(6379, 'n1').setKeepAlive(true, 5000).setKeepAlive(false),
  ],
  ['the option keepAlive', true, () => net.connect({ port: 6379, keepAlive: true, keepAliveInitialDelay: 5000 })],
  ['the option timeout', true, () => net.connect({ port: 6379, timeout: 5000 })],
])("a client with %s notices the server's power loss: %s", (_, expected, connect) =>
  run(async (sim) => {
    let hasNoticed = false;
    const client = connect();
    for (const event of ['error', 'timeout']) client.on(event, () => (hasNoticed = true));
    await sim.sleep(100);
    await sim.power('n1');
    await sim.sleep(30_000);
    expect(hasNoticed).toBe(expected);
  }),
);

// `test/installed/scripts/refusals.cjs` has the refusals that do not depend on the test runner.
test.each<[RegExp, Body]>([
  [/^set\w+: .*real timer.*sim.until/, () => vi.waitUntil(() => false, { timeout: 1 })],
  [/fake timers are active/, () => vi.useFakeTimers()],
])(
  'a function of Vitest that cannot be simulated fails the test with %s, even if the error is caught',
  async (message, body) =>
    expect((await failureOf((sim) => Promise.resolve(sim).then(body).catch(ignore))).message).toMatch(message),
);

test('simulated time waits for a request to the test runner', ({ annotate, task }) =>
  run(
    async () => {
      const start = performance.now();
      await annotate('from the body');
      expect([performance.now(), task.annotations.length]).toEqual([start, 1]);
    },
    { shared: ['task'] },
  ));

test('simulate works without a global setImmediate, as under Jest with jsdom', async () => {
  vi.stubGlobal('setImmediate', undefined);
  await run(async (sim) => expect(await sim.node('n1').call('PING')).toBe('PONG'));
});

test('simulate lets a test call its own mock of fetch', async () => {
  vi.stubGlobal('fetch', async () => Response.json(7));
  await run(async () => expect(await (await fetch('http://127.0.0.1:1/')).json()).toBe(7));
});

test.each([
  () => vi.useFakeTimers(),
  () => vi.setSystemTime(0),
  () => vi.spyOn(Date, 'now').mockReturnValue(0),
  () => vi.spyOn(performance, 'now').mockReturnValue(0),
  () => vi.stubGlobal('Date', class extends Date {}),
])('simulate rejects fake timers, and works again once real timers are restored (case %#)', async (fake) => {
  fake();
  await expect(run(ignore)).rejects.toThrow(/fake timers are active.*useRealTimers/);
  vi.useRealTimers().restoreAllMocks().unstubAllGlobals();
  expect((await failureOf(fake)).message).toMatch('fake timers are active');
  vi.useRealTimers().restoreAllMocks().unstubAllGlobals();
  vi.spyOn(Date, 'now');
  await run(() =>
    expect([new Date(), new Date(Date.now())].map((date) => date.getUTCFullYear())).toEqual([2023, 2023]),
  );
  vi.restoreAllMocks();
});

test('a function that one run of a test has replaced is simulated again in the next run', async () => {
  const [{ uptime }, seen] = [process, [] as number[]];
  await run(
    () => {
      seen.push(process.uptime());
      process.uptime = () => -1;
    },
    { seeds: 2 },
  ).finally(() => (process.uptime = uptime));
  expect(seen).toEqual([expect.any(Number), expect.toSatisfy((seconds) => seconds >= 0)]);
});

test('a client that outlives its run gets errors, and reaches no real socket or resolver', async () => {
  const clients: Redis[] = [];
  await run(async (sim) => {
    const client = new Redis(sim.url, { retryStrategy: null });
    clients.push(client);
    await client.ping();
  });
  const [redis = expect.fail()] = clients;
  await expect(redis.get('k')).rejects.toThrow('create it inside the body');
  expect((await failureOf(() => redis.get('k').catch(ignore))).message).toContain('create it inside the body');
  for (const copy of [{}, { host: '10.0.0.1' }, { tls: {} }])
    expect(String(await once(redis.duplicate(copy).on('error', ignore), 'error'))).toContain('is a simulated address');
  expect(String(await once(new net.Socket().connect(6379, 'n1'), 'error'))).toContain('is a simulated address');
  for (const look of [promisify(dns.lookup), promisify(original(dns.lookup)), dns.promises.resolve4])
    await expect(look('n1')).rejects.toThrow('is a simulated address');
  expect(await redis.quit()).toBe('OK');
});

test('a function that is intercepted through two owners gets both interceptions, and through one it is an error', async () => {
  const parent = { name: () => 'real' };
  const child: typeof parent = Object.create(parent);
  const install = () => {
    intercept(parent, 'name', (_, { real }) => `parent ${String(real())}`);
    intercept(child, 'name', (_, { real }) => `child ${String(real())}`);
  };
  for (let count = 0; count < 2; count++) installing(install);
  await run(() => expect([parent.name(), child.name()]).toEqual(['parent real', 'child parent real']));
  expect(child.name()).toBe('real');
  expect(() => installing(() => [install(), install()])).toThrow('name is intercepted twice');
});

test('a command of the body is dropped if other code connects its client to a real server afterwards', async () => {
  const options = { host: '127.0.0.1', lazyConnect: true, retryStrategy: () => 60_000, enableReadyCheck: false };
  const redis = new Redis(options).on('error', ignore);
  await run(async (sim) => {
    await sim.kill('n1');
    void redis.flushall();
    await sim.sleep(100);
  });
  const written: string[] = [];
  const write = (chunk: Buffer, _: unknown, done: () => void) => {
    written.push(String(chunk));
    server.push('+OK\r\n');
    done();
  };
  const server = Object.assign(new Duplex({ read: ignore, write }), { setNoDelay: ignore, setKeepAlive: ignore });
  Object.assign(Reflect.get(redis, 'connector'), { connect: async () => server });
  await redis.connect();
  await redis.ping();
  expect(written.join()).toMatch(/ping/);
  expect(written.join()).not.toMatch(/flushall/);
});

test('a client that a body has created but not connected does not connect to a real server afterwards', async () => {
  const clients: { connect(): Promise<unknown>; ping(): Promise<unknown> }[] = [];
  await run(() => clients.push(new Redis({ lazyConnect: true }), new Redis({ lazyConnect: true }), createClient()));
  await expect(clients.shift()?.ping()).rejects.toThrow('Connection is closed');
  for (const client of clients) await expect(client.connect()).rejects.toThrow('create it inside the body');
});
