/** Proves the advice of a sweep: a fault fails, the report names an option, and the fault passes with that very text. */
import assert from 'node:assert/strict';
import { mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { Queue, Worker } from 'bullmq';
import { Cluster, Redis } from 'ioredis';
import { Redis as Valkey } from 'iovalkey';
import { createClient, createCluster } from 'redis';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { SimulateError, Simulation } from '../../scenarios/api/test.ts';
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
  await sim.start('a', join(folder.path, 'server.mjs'), { port: 3000, env: { OPTIONS: code } });
  return async () => (await fetch('http://a:3000/')).text();
};
const folder = { path: '' };
const PROGRAM = `import { createServer } from 'node:http';
import { Redis } from 'ioredis';
const redis = new Redis(process.env.REDIS_URL, eval(\`({ \${process.env.OPTIONS} })\`)).on('error', () => {});
await redis.ping();
createServer(async (_, response) => response.end(await redis.set('b', '1').catch(() => 'failed'))).listen(3000);`;

const evaluate = (code: string): { readonly socket?: object } => new Function(`return { ${code} }`)();

/** `code` has the application's own options, and the advised ones on a second line. */
const bodyOf = (app: App, shape: Shape, kind: Outage, code: string) => async (sim: Simulation) => {
  const [given, advised] = code.split('\n').map(evaluate);
  const socket = advised?.socket && { socket: { ...given?.socket, ...advised.socket } };
  const work = await app(sim, { ...given, ...advised, ...socket }, shape, code);
  await sim.everyFault(work, { kinds: [kind] });
};

const adviceIn = ({ message }: Error): string => /^ +Advice: +(.*?)\n +Repeat:/ms.exec(message)?.[1] ?? '';
const codeIn = (advice: string): string => [...advice.matchAll(/options:\n +(.*)/g)].map(([, code]) => code).join(' ');

type Case = readonly [title: string, app: App, shape: Shape, kind: Outage, given: string, advised: RegExp];

const proveCure = async ([, app, shape, kind, given, advised]: Case): Promise<string> => {
  const error = await failureOf(bodyOf(app, shape, kind, given), { deployment: shape });
  expect(codeIn(adviceIn(error)), error.message).toMatch(advised);
  expect(JSON.stringify((error as SimulateError).failures)).not.toContain('its options');
  await run(bodyOf(app, shape, kind, `${given}\n${codeIn(adviceIn(error))}`), { deployment: shape });
  return adviceIn(error);
};

const GIVES_UP = '(times) => (times > 3 ? false : 100)';
const [IO_GIVES_UP, NODE_GIVES_UP] = [`retryStrategy: ${GIVES_UP},`, `socket: { reconnectStrategy: ${GIVES_UP} },`];

describe('the printed option cures', () => {
  test.for<Case>([
    ['ioredis on READONLY', writer(io), 'managed', 'demoted', '', /^reconnectOnError/],
    ['ioredis on a silent endpoint', writer(io), 'managed', 'silent', '', /^socketTimeout: 5000,$/],
    ['a subscriber of ioredis under sentinels', subscriber(io), 'sentinel', 'silent', '', /^failoverDetector/],
    ['ioredis that has given up', writer(io), 'standalone', 'restarted', IO_GIVES_UP, /^retryStrategy/],
    [
      'ioredis that does not resubscribe',
      subscriber(io),
      'standalone',
      'resetTwice',
      'autoResubscribe: false,',
      /^autoR/,
    ],
    ['node-redis on a silent endpoint', writer(nodeRedis), 'managed', 'silent', '', /^pingInterval.*socketTimeout/],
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
    ['an endless BLPOP under sentinels', consumer(0), 'sentinel', 'silent', '', /^failoverDetector/],
    ['a BLPOP of 5 s', consumer(5), 'managed', 'silent', '', /^socketTimeout: 15000,$/],
    ['ioredis with a short WAIT', waiter, 'sentinel', 'silent', '', /^socketTimeout: 5000,$/],
    ['iovalkey on READONLY', writer(valkey), 'managed', 'demoted', '', /^reconnectOnError/],
    ['iovalkey on a silent endpoint', writer(valkey), 'managed', 'silent', '', /^socketTimeout/],
    ['a subscriber of node-redis', subscriber(nodeRedis), 'managed', 'silent', '', /^pingInterval/],
    ['node-redis with its own PING', writer(nodeRedis), 'managed', 'silent', 'pingInterval: 2000,', /^socket: /],
    ['a cluster of node-redis', writer(nodeRedis), 'cluster', 'silent', '', /^defaults: { pingInterval/],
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
    folder.path = realpathSync(mkdtempSync(join(tmpdir(), 'faultline-advice-')));
    onTestFinished(() => rmSync(folder.path, { recursive: true }));
    symlinkSync(resolve('node_modules'), join(folder.path, 'node_modules'));
    writeFileSync(join(folder.path, 'server.mjs'), PROGRAM);
    expect(await proveCure(['', program, 'managed', 'demoted', '', /^reconnectOnError/])).toMatch(
      /^The ioredis client of 'a' \(.*server\.mjs:3\) stays connected to the former primary\./,
    );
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
    ['an endless BLPOP, which any timeout would break', consumer(0), 'managed', 'silent', ''],
    ['an idle subscriber of ioredis on an endpoint', subscriber(io), 'managed', 'silent', ''],
  ])('%s', async ([, app, shape, kind, given]) => {
    const { message } = await failureOf(bodyOf(app, shape, kind, given), { deployment: shape });
    expect(message).toContain('Repeat:');
    expect(message).not.toContain('Advice:');
  });
});
