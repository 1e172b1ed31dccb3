/**
 * A mock of HTTP answers its own hosts, and changes nothing else in a body. The arguments are its package, and when it
 * starts: `before` or `after` Faultline has loaded, or `inside` the body. Nothing may reach Node's TCP and DNS bindings.
 */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import http from 'node:http';
import https from 'node:https';
import net from 'node:net';
import { text } from 'node:stream/consumers';

const [library, moment] = process.argv.slice(2);

const reached = [];
const [resolver, { TCP }] = [process.binding('cares_wrap'), process.binding('tcp_wrap')];
const record = (_request, host) => (reached.push(host), -1);
Object.assign(TCP.prototype, { connect: record, connect6: record });
resolver.getaddrinfo = record;

const MOCKED = ['http://pay.test/', 'https://pay.test/', 'http://192.0.2.1:8080/'];

/** Adds an answer to the running mock. */
let answer;

/** Returns a function that starts the mock, and returns the function that stops it. */
const load = async () => {
  if (library.startsWith('nock')) {
    const { default: nock } = await import(library);
    nock.restore();
    answer = (url, reply) => nock(url).persist().get('/').reply(200, reply);
    return () => {
      nock.activate();
      for (const url of MOCKED) nock(url).persist().get('/').reply(200, 'paid');
      return () => (nock.cleanAll(), nock.restore());
    };
  }
  const [msw, { setupServer }] = [await import(library), await import(`${library}/node`)];
  return () => {
    const server = setupServer(...MOCKED.map((url) => msw.http.get(url, () => new Response('paid'))));
    answer = (url, reply) => server.use(msw.http.get(url, () => new Response(reply())));
    server.listen({ onUnhandledRequest: 'bypass', onUnhandledFrame: 'bypass' });
    return () => server.close();
  };
};

if (moment !== 'before') await import('faultline/test');
const start = await load();
if (moment !== 'inside') start();
const { simulate } = await import('faultline/test');
const { Redis } = await import('ioredis');
const { createClient } = await import('redis4');

/** The mocks that a failed body has left running. */
const stops = [];
const run = (body, options) =>
  simulate({ deployment: 'standalone', machines: ['web'], limitMs: 60_000, saveTo: null, ...options }, async (sim) => {
    if (moment === 'inside') stops.push(start());
    await body(sim);
    stops.pop()?.();
  }).finally(() => stops.splice(0).forEach((stop) => stop()));

const get = async (url) => {
  const [response] = await once((url.startsWith('https') ? https : http).get(url), 'response');
  return text(response);
};
const fetched = async (url) => (await fetch(url)).text();
// nock 13 does not know fetch.
const CLIENTS = library === 'nock13' ? { get } : { get, fetched };
const connect = (sim, options) => new Redis(sim.url, options).on('error', () => {});
const serve = (sim, module, port) =>
  sim.spawn('web', () => once(module.createServer((_, response) => response.end('served')).listen(port), 'listening'));

const WORKING = {
  ioredis: async (sim) => assert.equal(await connect(sim).ping(), 'PONG'),
  'node-redis': async (sim) => assert.equal(await (await createClient({ url: sim.url }).connect()).ping(), 'PONG'),
  'a large value': async (sim) => {
    const [redis, value] = [connect(sim), 'x'.repeat(3_000_000)];
    await redis.set('key', value);
    assert.ok((await redis.get('key')) === value);
    await redis.quit();
  },
  'a reconnection': async (sim) => {
    const redis = connect(sim);
    const first = await redis.client('ID');
    await connect(sim).client('KILL', 'ID', first);
    assert.notEqual(await redis.client('ID'), first);
  },
};
const REFUSED = [];
const raw = (port, host) => once(net.connect(port, host).end('hello').resume(), 'close');
for (const [name, request] of Object.entries(CLIENTS)) {
  for (const url of MOCKED)
    WORKING[`${name} ${url}`] = async () =>
      assert.deepEqual([await request(url), await request(url)], ['paid', 'paid']);
  for (const [scheme, module] of Object.entries({ http, https })) {
    WORKING[`${name} ${scheme} to a machine`] = async (sim) => {
      await serve(sim, module, 3000);
      for (const _ of [1, 2]) assert.equal(await request(`${scheme}://web:3000/`), 'served');
    };
    for (const place of ['other.test:81', '192.0.2.2:81', '127.0.0.1:81'])
      REFUSED.push([() => request(`${scheme}://${place}/`), `nothing is simulated at ${place}`]);
  }
}
REFUSED.push(
  [() => raw(81, 'other.test'), 'nothing is simulated at other.test:81'],
  [() => raw(81, '192.0.2.2'), 'nothing is simulated at 192.0.2.2:81'],
  [() => raw(81, '2001:db8::1'), 'nothing is simulated at 2001:db8::1:81'],
  [() => new Redis('redis://other.test').on('error', () => {}).ping(), 'the deployment has no such host'],
);

const problems = [];
const check = (name, work) => work().catch((error) => problems.push(`${name}: ${error.message.slice(0, 300)}`));

for (const [name, body] of Object.entries(WORKING))
  await check(name, async () => {
    const traces = new Set();
    await run(async (sim) => (await body(sim), traces.add(sim.report().traceHash)), { seeds: [1, 2, 1] });
    assert.equal(traces.size, 2);
  });

// The test fails even though the body catches the error.
for (const [body, message] of REFUSED)
  await check(`${body} ${message}`, () =>
    assert.rejects(
      run(() => body().catch(() => {})),
      (error) => assert.ok(error.message.includes(message), error.message) ?? true,
    ),
  );

if (moment !== 'inside')
  await check("an earlier run's answer is gone", () =>
    run(
      async (sim) => {
        let calls = 0;
        answer('http://count.test/', () => String(++calls));
        assert.deepEqual([await get('http://count.test/'), calls, await get(MOCKED[0])], ['1', 1, 'paid']);
        // Either the mock or the simulation refuses this request.
        if (sim.seed === 1) answer('http://first.test/', () => 'first');
        else assert.notEqual(await get('http://first.test/').catch(String), 'first');
      },
      { seeds: 2 },
    ).catch(({ message }) => assert.match(message, /nothing is simulated at first\.test[^]*seed 2/)),
  );

await check('a sweep', () =>
  assert.rejects(
    run(async (sim) => {
      const redis = connect(sim);
      await sim.everyFault(() => redis.incr('count'), { kinds: ['replyLost'] });
      assert.equal(await redis.get('count'), '1');
    }),
    /'2' !== '1'/,
  ),
);

assert.deepEqual({ problems, reached }, { problems: [], reached: [] });
