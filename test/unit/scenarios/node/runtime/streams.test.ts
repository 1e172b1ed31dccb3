/** Tests that the stream and promise APIs of Node.js work in the simulation, in simulated time. */
import { expect, test } from 'vitest';
import { createAppDirectory, linesOf } from '../../../../support/appRun.ts';

const { run } = createAppDirectory();

/** Runs `body` as an async function in an application, and returns its result or error text, passed through JSON. */
const told = async (body: string): Promise<unknown> => {
  const lines = linesOf(
    await run(`
    const begun = Date.now();
    const main = async () => { ${body} };
    main().then((value) => console.log(JSON.stringify(value)), (error) => console.log(JSON.stringify(error.name + ': ' + error.message)));`),
  );
  expect(lines).toHaveLength(1);
  return JSON.parse(lines[0] ?? 'null');
};

test('stream pipelines and async iteration run in simulated time', async () => {
  expect(
    await told(`
    const { Readable, Transform, Writable } = require('node:stream');
    const { pipeline } = require('stream/promises');
    const said = [];
    const twice = new Transform({ objectMode: true, transform(chunk, _, done) { setTimeout(() => done(null, chunk * 2), 100); } });
    await pipeline(Readable.from([1, 2, 3]), twice, async function* (source) { for await (const chunk of source) yield chunk + 1; },
      new Writable({ objectMode: true, write(chunk, _, done) { said.push(chunk); done(); } }));
    for await (const chunk of Readable.from(['a', 'b']).map((text) => text.toUpperCase())) said.push(chunk);
    return [said, Date.now() - begun];`),
  ).toEqual([[3, 5, 7, 'A', 'B'], 300]);
});

const PING = '*1\\r\\n$4\\r\\nPING\\r\\n';

test('a simulated socket can be piped and read with for await', async () => {
  expect(
    await told(`
    const { PassThrough } = require('stream');
    const net = require('net');
    const url = new URL(process.env.REDIS_URL);
    const open = () => { const socket = net.connect(Number(url.port), url.hostname); socket.write('${PING}'); return socket; };
    const piped = await new Promise((resolve) => open().pipe(new PassThrough()).on('data', (chunk) => resolve(String(chunk))));
    const lines = [];
    for await (const line of require('readline').createInterface({ input: open() })) { lines.push(line); break; }
    for await (const chunk of open()) { lines.push(String(chunk)); break; }
    return [piped, lines];`),
  ).toEqual(['+PONG\r\n', ['+PONG', '+PONG\r\n']]);
});

test('readline splits lines correctly regardless of chunk boundaries', async () => {
  expect(
    await told(`
    const { PassThrough } = require('stream');
    const readline = require('readline/promises');
    const input = new PassThrough();
    const lines = readline.createInterface(input);
    setTimeout(() => input.write('Ann\\nb'), 10);
    setTimeout(() => { input.write('c\\r'); input.end('\\nd'); }, 20);
    const name = await lines.question('who? ');
    const rest = [];
    for await (const line of lines) rest.push(line);
    return [name, rest];`),
  ).toEqual(['Ann', ['bc', 'd']]);
});

test('events.on and events.once deliver events in order and then remove their listeners', async () => {
  expect(
    await told(`
    const { EventEmitter, on, once } = require('events');
    const emitter = new EventEmitter();
    setTimeout(() => { emitter.emit('order', 1); emitter.emit('order', 2); }, 50);
    setTimeout(() => emitter.emit('order', 3), 100);
    const seen = [];
    for await (const [order] of on(emitter, 'order')) if (seen.push(order) === 3) break;
    setTimeout(() => emitter.emit('error', new Error('broken')), 10);
    const failure = await once(emitter, 'order').catch(({ message }) => message);
    return [seen, failure, emitter.listenerCount('order'), emitter.listenerCount('error')];`),
  ).toEqual([[1, 2, 3], 'broken', 0, 0]);
});

test('promise-based timers run in simulated time and can be aborted by a signal', async () => {
  expect(
    await told(`
    const timers = require('timers/promises');
    const { promisify, callbackify } = require('util');
    const ticks = [];
    for await (const value of timers.setInterval(500, 'tick')) if (ticks.push([value, Date.now() - begun]) === 2) break;
    const ended = await timers.setTimeout(5000, null, { signal: AbortSignal.timeout(200) }).catch(({ name, cause }) => [name, cause.name, Date.now() - begun]);
    await promisify(setTimeout)(300);
    const called = await new Promise((resolve) => callbackify(async (left, right) => left + right)(1, 2, (_, sum) => resolve(sum)));
    return [ticks, ended, Date.now() - begun, called, AbortSignal.abort() instanceof AbortSignal];`),
  ).toEqual([
    [
      ['tick', 500],
      ['tick', 1000],
    ],
    ['AbortError', 'TimeoutError', 1200],
    1500,
    3,
    true,
  ]);
});

test('zlib and crypto calls that use the thread pool in Node.js take no simulated time', async () => {
  expect(
    await told(`
    const { promisify } = require('util');
    const zlib = require('zlib');
    const { pbkdf2, pbkdf2Sync } = require('crypto');
    const packed = await promisify(zlib.gzip)('mail');
    const key = await promisify(pbkdf2)('secret', 'salt', 10, 16, 'sha256');
    const failure = await promisify(zlib.gunzip)('no gzip').catch(({ code }) => code);
    return [String(zlib.gunzipSync(packed)), key.equals(pbkdf2Sync('secret', 'salt', 10, 16, 'sha256')), failure, Date.now() - begun];`),
  ).toEqual(['mail', true, 'Z_DATA_ERROR', 0]);
});
