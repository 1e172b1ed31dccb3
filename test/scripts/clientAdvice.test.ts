/** Proves the advice of a sweep: a fault fails, the report names an option, and the fault passes with that very text. */
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { Queue, Worker } from 'bullmq';
import { Cluster, Redis } from 'ioredis';
import { Redis as Valkey } from 'iovalkey';
import { createClient, createCluster } from 'redis';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { SimulateError, SimulateOptions, Simulation } from '../../scenarios/api/test.ts';
import type { Shape } from '../../scenarios/authoring/shapes.ts';
import type { Outage } from '../../scenarios/node/sweep/outages.ts';
import { ignore } from './clients.ts';
import { capturePrinted, failureOf, run } from './helpers.ts';

capturePrinted();

interface Client {
  set(key: string, value: string): Promise<unknown>;
  subscribe(channel: string, listener: () => void): Promise<unknown>;
}
type Connect = (sim: Simulation, options: object, shape: Shape) => Client | Promise<Client>;
/** Sets the application up, and returns the function to sweep. `code` is the text of the options. */
type App = (sim: Simulation, options: object, shape: Shape, code: string) => Promise<() => unknown>;

const io = (sim: Simulation, options: object, shape: Shape): Redis =>
  (shape === 'cluster'
    ? (new Cluster(sim.nodes, options) as unknown as Redis)
    : shape === 'sentinel'
      ? new Redis({ ...sim.sentinel, ...options })
      : new Redis(sim.url, options)
  ).on('error', ignore);
const valkey: Connect = (sim, options) => new Valkey(sim.url, options).on('error', ignore);
const nodeRedis: Connect = (sim, options, shape) =>
  shape === 'cluster'
    ? createCluster({ rootNodes: sim.nodes, ...options })
        .on('error', ignore)
        .connect()
    : createClient({ url: sim.url, ...options })
        .on('error', ignore)
        .connect();

const writer =
  (connect: Connect): App =>
  async (sim, options, shape) => {
    const client = await connect(sim, options, shape);
    await client.set('b', '0');
    return () => client.set('b', '1');
  };

/** The function itself has a new client each time, so only the subscriber can be stuck. */
const subscriber =
  (connect: Connect): App =>
  async (sim, options, shape) => {
    await (await connect(sim, options, shape)).subscribe('news', ignore);
    return () => io(sim, {}, shape).publish('news', 'hello');
  };

const consumer =
  (seconds: number): App =>
  async (sim, options, shape) => {
    const client = io(sim, options, shape);
    const consume = (): unknown => client.blpop('jobs', seconds).then(consume, consume);
    await client.ping().then(() => void consume());
    return () => io(sim, {}, shape).set('b', '1');
  };

const pingingSubscriber: App = async (sim, options, shape) => {
  const client = io(sim, options, shape);
  await client.subscribe('news');
  setInterval(() => client.ping().catch(ignore), 2000);
  return () => io(sim, {}, shape).publish('news', 'hello');
};

/** A cluster's subscriber chooses its node at random, so the function writes to a key of that node. */
const clusterSubscriber: App = async (sim, options) => {
  const client = new Cluster(sim.nodes, { ...options, subscriberNodeRole: 'master' } as object).on('error', ignore);
  await client.subscribe('news');
  for (const key of ['a', 'b', 'c'])
    if (String(await sim.node(`the primary of key ${key}`).call('PUBSUB', 'CHANNELS')) === 'news')
      return () => io(sim, { redisOptions: { socketTimeout: 5000 } }, 'cluster').set(key, '1');
  return expect.fail('no primary has the subscription');
};

const scripter: App = async (sim, options, shape) => {
  const client = io(sim, options, shape);
  await client.ping();
  return () => client.eval("return redis.call('SET', KEYS[1], 1)", 1, 'b');
};

const waiter: App = async (sim, options, shape) => {
  const client = io(sim, options, shape);
  await client.ping();
  return () => client.pipeline().set('b', '1').wait(1, 1000).exec();
};

const bullMq: App = async (sim, options) => {
  const connection = { url: sim.url, ...options };
  const queue = new Queue('mail', { connection }).on('error', ignore);
  const worker = new Worker('mail', async () => {}, { connection }).on('error', ignore);
  await Promise.all([queue.waitUntilReady(), worker.waitUntilReady()]);
  return () => Promise.all([new Promise((done) => worker.once('completed', done)), queue.add('send', {})]);
};

const program: App = async (sim, _, __, code) => {
  await sim.start('a', join(folder.path, 'app/server.mjs'), { port: 3000, env: { OPTIONS: code } });
  return async () => (await fetch('http://a:3000/')).text();
};
const folder = { path: '' };
const PROGRAM = `import { createServer } from 'node:http';
import { Redis } from 'ioredis';
const redis = new Redis(process.env.REDIS_URL, eval(\`({ \${process.env.OPTIONS} })\`)).on('error', () => {});
await redis.ping();
createServer(async (_, response) => response.end(await redis.set('b', '1').catch(() => 'failed'))).listen(3000);`;

/** A package that opens its clients later, so that no stack has a line of the user. Only `cache` is used. */
const KIT = `const { Redis } = require('ioredis');
const options = eval(\`({ \${process.env.OPTIONS} })\`);
const open = (connectionName) => new Redis(process.env.REDIS_URL, { connectionName, ...options }).on('error', () => {});
setImmediate(() => {
  const [, cache] = ['queue', 'cache'].map(open);
  const serve = async (_, response) => response.end(await cache.set('b', '1').catch(() => 'failed'));
  require('node:http').createServer(serve).listen(3000);
});`;

const writeProgram = (files: Readonly<Record<string, string>>): void => {
  folder.path = realpathSync(mkdtempSync(join(tmpdir(), 'faultline-advice-')));
  onTestFinished(() => rmSync(folder.path, { recursive: true }));
  symlinkSync(resolve('node_modules'), join(folder.path, 'node_modules'));
  for (const [name, text] of Object.entries(files)) {
    const path = join(folder.path, 'app', name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
};

const evaluate = (code: string): { readonly socket?: object } => new Function(`return { ${code} }`)();

type Kinds = Outage | readonly Outage[];

/** `code` has the application's own options, and the advised ones on a second line. */
const bodyOf = (app: App, shape: Shape, kinds: Kinds, code: string) => async (sim: Simulation) => {
  const [given, advised] = code.split('\n').map(evaluate);
  const socket = advised?.socket && { socket: { ...given?.socket, ...advised.socket } };
  const work = await app(sim, { ...given, ...advised, ...socket }, shape, code);
  await sim.everyFault(work, { kinds: [kinds].flat() });
};

const adviceIn = ({ message }: Error): string =>
  [...message.matchAll(/^Advice: +(.*?)\n\n/gms)].map(([, text]) => text).join('\n');
const codeIn = (advice: string): string => [...advice.matchAll(/options:\n +(.*)/g)].map(([, code]) => code).join(' ');

type Case = readonly [title: string, app: App, shape: Shape, kinds: Kinds, given: string, advised: RegExp];

const proveCure = async ([, app, shape, kind, given, advised]: Case, more: SimulateOptions = {}): Promise<string> => {
  const error = await failureOf(bodyOf(app, shape, kind, given), { deployment: shape, ...more });
  expect(codeIn(adviceIn(error)), error.message).toMatch(advised);
  expect(JSON.stringify((error as SimulateError).failures)).not.toContain('its options');
  await run(bodyOf(app, shape, kind, `${given}\n${codeIn(adviceIn(error))}`), { deployment: shape, ...more });
  return adviceIn(error);
};

const NO_KEEPALIVE = 'keepAlive: 0,';
const GIVES_UP = '(times) => (times > 3 ? false : 100)';
const [IO_GIVES_UP, NODE_GIVES_UP] = [`retryStrategy: ${GIVES_UP},`, `socket: { reconnectStrategy: ${GIVES_UP} },`];

describe('the printed option cures', () => {
  test.for<Case>([
    ['ioredis on READONLY', writer(io), 'managed', 'demoted', '', /^reconnectOnError/],
    ['ioredis on a silent endpoint', writer(io), 'managed', 'silent', '', /^socketTimeout: 5000,$/],
    [
      'a subscriber of ioredis under sentinels',
      subscriber(io),
      'sentinel',
      'silent',
      NO_KEEPALIVE,
      /^failoverDetector/,
    ],
    [
      'a subscriber of ioredis on an endpoint',
      subscriber(io),
      'managed',
      'silent',
      NO_KEEPALIVE,
      /^keepAlive: 30000,$/,
    ],
    ['a subscriber that sends PING', pingingSubscriber, 'managed', 'silent', '', /^socketTimeout: 5000,$/],
    ['ioredis that has given up', writer(io), 'standalone', 'restarted', IO_GIVES_UP, /^retryStrategy/],
    [
      'ioredis that does not resubscribe',
      subscriber(io),
      'standalone',
      'resetTwice',
      'autoResubscribe: false,',
      /^autoR/,
    ],
    ['node-redis on a silent endpoint', writer(nodeRedis), 'managed', 'silent', '', /socketTimeout.*pingInterval/],
    ['node-redis that has given up', writer(nodeRedis), 'standalone', 'restarted', NODE_GIVES_UP, /^socket: { rec/],
  ])('%s', async (one) => void (await proveCure(one)));

  test.for<Case>([
    ['ioredis under sentinels', writer(io), 'sentinel', 'silent', '', /^socketTimeout/],
    ['ioredis with a command timeout', writer(io), 'managed', 'silent', 'commandTimeout: 500,', /^socketTimeout/],
    ['a cluster of ioredis', writer(io), 'cluster', 'silent', '', /^redisOptions: { socketTimeout/],
    [
      'a cluster that has given up',
      writer(io),
      'cluster',
      'restarted',
      `clusterRetryStrategy: ${GIVES_UP},`,
      /^clusterR/,
    ],
    [
      'ioredis that has given up under sentinels',
      writer(io),
      'sentinel',
      'resetTwice',
      'retryStrategy: null,',
      /^retryS/,
    ],
    ['a subscriber that has given up', subscriber(io), 'standalone', 'restarted', IO_GIVES_UP, /^retryStrategy/],
    ['an endless BLPOP under sentinels', consumer(0), 'sentinel', 'silent', NO_KEEPALIVE, /^failoverDetector/],
    ['an endless BLPOP on an endpoint', consumer(0), 'managed', 'silent', NO_KEEPALIVE, /^keepAlive/],
    ['a subscriber of iovalkey', subscriber(valkey), 'managed', 'silent', '', /^keepAlive/],
    [
      'a subscriber of a cluster',
      clusterSubscriber,
      'cluster',
      'silent',
      'redisOptions: { keepAlive: 0 },',
      /^redisOptions: { keepAlive: 30000 },$/,
    ],
    [
      'a cluster with two problems',
      writer(io),
      'cluster',
      ['restarted', 'silent'],
      `clusterRetryStrategy: ${GIVES_UP},`,
      /^redisOptions: { socketTimeout: 5000 }, clusterR/,
    ],
    ['a BLPOP of 5 s', consumer(5), 'managed', 'silent', NO_KEEPALIVE, /^socketTimeout: 15000,$/],
    ['ioredis with a short WAIT', waiter, 'sentinel', 'silent', '', /^socketTimeout: 5000,$/],
    ['iovalkey on READONLY', writer(valkey), 'managed', 'demoted', '', /^reconnectOnError/],
    ['iovalkey on a silent endpoint', writer(valkey), 'managed', 'silent', '', /^socketTimeout/],
    [
      'a subscriber of node-redis',
      subscriber(nodeRedis),
      'managed',
      'silent',
      'socket: { keepAlive: false },',
      /pingInterval/,
    ],
    ['node-redis with its own PING', writer(nodeRedis), 'managed', 'silent', 'pingInterval: 2000,', /^socket: .* },$/],
    ['a cluster of node-redis', writer(nodeRedis), 'cluster', 'silent', '', /^defaults: { socket: .*pingInterval/],
    [
      'node-redis that gives up after its socket timeout',
      writer(nodeRedis),
      'managed',
      'silent',
      'pingInterval: 1000, socket: { socketTimeout: 5000 },',
      /^socket: { reconnectStrategy/,
    ],
    ['BullMQ on READONLY', bullMq, 'managed', 'demoted', '', /^reconnectOnError/],
    ['BullMQ on a silent endpoint', bullMq, 'managed', 'silent', '', /^socketTimeout: 15000/],
  ])('%s', { tags: 'nightly' }, async (one) => void (await proveCure(one)));

  test('a program that swallows its errors, whose machine and line are named', async () => {
    writeProgram({ 'server.mjs': PROGRAM });
    expect(await proveCure(['', program, 'managed', 'demoted', '', /^reconnectOnError/])).toMatch(
      /^The ioredis client of 'a' \(.*server\.mjs:3\) stays connected to the former primary \(demoted\)\./,
    );
  });

  test('a client of a package, whose connection name and package are named', async () => {
    writeProgram({
      'server.mjs': "import '@shop/kit';",
      'node_modules/@shop/kit/package.json': '{ "main": "index.js" }',
      'node_modules/@shop/kit/index.js': KIT,
    });
    const advice = await proveCure(['', program, 'managed', 'demoted', '', /^reconnectOnError/]);
    expect(advice).toMatch(/^The ioredis client 'cache' of 'a' \(opened by @shop\/kit\) stays connected/);
    expect(advice).not.toContain('queue');
  });

  test.for(['', "reconnectOnError: (error) => error.message.startsWith('READONLY'),"])(
    'a script on Redis 6.2, which wraps READONLY, with the options { %s }',
    async (given) =>
      void (await proveCure(['', scripter, 'managed', 'demoted', given, /^reconnectOnError/], {
        version: 'redis-6.2',
      })),
  );

  test('three failures of one client, with one merged set of options and its price', async () => {
    const kinds = ['restarted', 'demoted', 'silent'] as const;
    const merged = /^socketTimeout: 5000, reconnectOnError: [^:]*, retryStrategy: [^:]*,$/;
    const advice = await proveCure(['', writer(io), 'managed', kinds, IO_GIVES_UP, merged]);
    expect(advice.match(/Set in its options:/g)).toHaveLength(1);
    expect(advice).toMatch(
      /\(restarted\), .*\(demoted\) and .*\(silent\)\. Set in its options:\n.*\n.*a write can run twice/,
    );
  });

  test("BullMQ, whose worker's two connections share one block", async () => {
    const advice = await proveCure(['', bullMq, 'managed', ['demoted', 'silent'], '', /^socketTimeout: 15000, rec/]);
    expect(advice.match(/\(opened by bullmq, .*clientAdvice\.test\.ts:\d+\)/g)).toHaveLength(2);
    expect(advice).toMatch(/, with the connections 'bull:\S+' and one without a name, stays/);
  });

  test('two failures of node-redis, whose socket options are merged', async () => {
    const merged = /^socket: { socketTimeout: 5000, reconnectStrategy: [^:]* }, pingInterval: 1000,$/;
    await proveCure(['', writer(nodeRedis), 'managed', ['restarted', 'silent'], NODE_GIVES_UP, merged]);
  });

  test('two clients, each with its own options', async () => {
    const body = (options: readonly object[]) => async (sim: Simulation) => {
      const publisher = new Redis(sim.url, { ...options[0] }).on('error', ignore);
      const listener = new Redis(sim.url, { keepAlive: 0, ...options[1] }).on('error', ignore);
      await Promise.all([publisher.ping(), listener.subscribe('news')]);
      await sim.everyFault(() => publisher.publish('news', 'hello'), { kinds: ['silent'] });
    };
    const blocks = adviceIn(await failureOf(body([]), { deployment: 'managed' })).split(/^(?=The ioredis)/m);
    expect(blocks.map(codeIn)).toEqual(['socketTimeout: 5000,', 'keepAlive: 30000,']);
    await run(body(blocks.map(codeIn).map(evaluate)), { deployment: 'managed' });
  });

  test('a failed assertion of a body that closes its client, without the recovery check', async () => {
    const body = (options: object) => async (sim: Simulation) => {
      const client = io(sim, options, 'managed');
      await client.ping();
      const { status } = await sim.everyFault(() => client.set('b', '1'), { kinds: ['demoted'], recovery: false });
      client.disconnect();
      assert.equal(status, 'fulfilled');
    };
    const code = codeIn(adviceIn(await failureOf(body({}), { deployment: 'managed' })));
    await run(body(evaluate(code)), { deployment: 'managed' });
  });
});

describe('there is no advice for', () => {
  const direct: Connect = () => new Redis(6379, 'n1').on('error', ignore);
  const blockedWriter: App = async (...args) => (await consumer(0)(...args), writer(io)(...args));
  const closer: App = async (sim, options, shape) => {
    const client = io(sim, options, shape);
    await client.ping();
    client.on('reconnecting', () => client.once('connect', () => client.disconnect()));
    return () => client.set('b', '1');
  };

  test.for<readonly [string, App, Shape, Outage, string]>([
    ['node-redis on READONLY', writer(nodeRedis), 'managed', 'demoted', ''],
    ['a client with the address of one server', writer(direct), 'managed', 'demoted', ''],
    ['an option that is already set', writer(io), 'managed', 'demoted', 'reconnectOnError: () => false'],
    ['a client that the application has closed', closer, 'standalone', 'resetTwice', IO_GIVES_UP],
    [
      'a writer whose machine has an endless BLPOP, which any timeout would break',
      blockedWriter,
      'managed',
      'silent',
      '',
    ],
  ])('%s', async ([, app, shape, kind, given]) => {
    const { message } = await failureOf(bodyOf(app, shape, kind, given), { deployment: shape });
    expect(message).toContain('Repeat:');
    expect(message).not.toContain('Advice:');
  });
});
