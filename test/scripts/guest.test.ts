/** Tests how `simulate` coexists with other code in the process. `noNetwork.ts` mocks real sockets and resolvers. */
import { execFile, execFileSync } from 'node:child_process';
import { pbkdf2Sync, subtle } from 'node:crypto';
import dns from 'node:dns';
import { once } from 'node:events';
import { createReadStream, readFileSync } from 'node:fs';
import { open, readFile, writeFile } from 'node:fs/promises';
import { get } from 'node:http';
import net from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { createGzip, gunzipSync, gzip } from 'node:zlib';
import { Redis } from 'ioredis';
import { afterEach, expect, test, vi } from 'vitest';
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

test('importing a module that awaits a timer at its top level fails the test', { tags: 'nightly' }, async () =>
  expect((await failureOf(() => import(`./modules/${'sleeps'}.mjs`))).message).toContain('move it into a function'),
);

test('connections through new Socket(), TLS and localhost reach the simulated server', () =>
  run(async () => {
    const socket = new net.Socket().setTimeout(1000).setEncoding('utf8').connect(6379, 'n1');
    socket.write('PING\r\n');
    expect(await once(socket, 'data')).toEqual(['+PONG\r\n']);
    await once(socket, 'timeout');
    expect([await new Redis().ping(), await new Redis('rediss://n1').ping()]).toEqual(['PONG', 'PONG']);
    expect(await promisify(original(dns.lookup))('n1')).toEqual({ address: '10.0.0.1', family: 4 });
    expect(await once(original(net.connect)(6379, 'n1'), 'connect')).toEqual([]);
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

test.each<[RegExp, Body]>([
  [/^fetch: .*mock it/, () => fetch('http://127.0.0.1:1/')],
  [/^http.get: .*mock it/, () => get('http://127.0.0.1:1/')],
  [/^net.connect: nothing is simulated at 127.0.0.1:1; mock/, () => net.connect(1, '127.0.0.1')],
  [/^dns.resolve: .*mock it/, () => dns.promises.resolve4('n1')],
  [/^dns.promises.lookup: .*before the library/, () => original(dns.promises.lookup)('localhost')],
  [/^setTimeout: .*before that library/, () => original(setTimeout)(ignore, 1)],
  [/^server.listen: /, () => net.createServer().listen(0, '127.0.0.1')],
  [/^child_process.execFile: .*use up/, () => execFile(process.execPath, ['--version'])],
  [/^child_process.execFileSync: /, () => execFileSync(process.execPath, ['--version'])],
  [/^fs.writeFile: .*writeFileSync/, () => writeFile(join(tmpdir(), 'faultline-absent', 'file'), '')],
  [/^digest: .*synchronous form/, () => subtle.digest('SHA-1', new Uint8Array())],
  [/^zlib: /, () => createGzip().end('x').toArray()],
  [/^set\w+: .*real timer.*sim.until/, () => vi.waitUntil(() => false, { timeout: 1 })],
  [/fake timers are active/, () => vi.useFakeTimers()],
])(
  'an operation that cannot be simulated fails the test with %s, even if the error is caught',
  async (message, body) => {
    // Thread pool work is detected only when it calls back, so the time limit must allow for a busy machine.
    const error = await failureOf((sim) => Promise.resolve(sim).then(body).catch(ignore), { limitMs: 36_000_000 });
    expect(error.message).toMatch(message);
  },
);

test('simulate lets a test call its own mock of fetch', async () => {
  vi.stubGlobal('fetch', async () => Response.json(7));
  await run(async () => expect(await (await fetch('http://127.0.0.1:1/')).json()).toBe(7));
});

test.each([() => vi.useFakeTimers(), () => vi.setSystemTime(0)])(
  'simulate rejects fake timers, and works again once real timers are restored (case %#)',
  async (fake) => {
    fake();
    await expect(run(ignore)).rejects.toThrow(/fake timers are active.*useRealTimers/);
    vi.useRealTimers();
    await run(() => expect(new Date().getUTCFullYear()).toBe(2023));
  },
);

test('a client that outlives its run gets errors, and reaches no real socket or resolver', async () => {
  const clients: Redis[] = [];
  await run(async (sim) => {
    clients.push(new Redis(sim.url, { retryStrategy: null }));
    await clients[0]?.ping();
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
