/** The same cases for every test runner. The client libraries are loaded before Faultline, which is the harder order. */
const assert = require('node:assert');
const { Queue, Worker } = require('bullmq');
const { Redis } = require('ioredis');
const { Cluster } = require('iovalkey');
const { createClient } = require('redis');
const { simulate } = require('faultline/test');

const run = (body, options) => simulate({ deployment: 'standalone', saveTo: null, ...options }, body);
const boom = () => assert.fail('boom');

/**
 * Returns the test cases for a runner. `load` imports a module dynamically in that runner's way. `fakeTimers` enables
 * its fake timers and returns a function that restores the real ones. The other fields are for `habits.cjs`.
 */
module.exports = ({ load, fakeTimers, ...mocks }) => ({
  'each library works, with the same recording twice': async () => {
    const seen = new Set();
    const body = async (sim) => {
      const start = performance.now();
      await load();
      assert.equal(performance.now(), start);
      await new Cluster(sim.nodes).set('b', `${new Date().toISOString()} ${Math.random()} ${crypto.randomUUID()}`);
      const connection = new Redis.Cluster(sim.nodes);
      await new Queue('{q}', { connection }).add('job', {}, { delay: 500 });
      const token = await new Promise((resolve) =>
        new Worker('{q}', async (_, lock) => resolve(lock), { connection }).on('error', boom),
      );
      const client = await createClient({ url: sim.node('n1').url }).connect();
      seen.add(`${sim.report().traceHash} ${token} ${await client.get('b')}`);
      process.stdout.write(`seen: ${[...seen].join()}\n`);
    };
    await run(body, { deployment: 'cluster', seeds: [1, 1], shared: ['seen'] });
    assert.equal(seen.size, 1);
  },
  'a program serves HTTP, with the same trace in any order of seeds': async () => {
    const traces = new Set();
    const body = async (sim) => {
      await sim.start('web', `${__dirname}/counter.ts`, { port: 80 });
      const count = async () => (await fetch('http://web/')).text();
      assert.equal(await count(), '1');
      await sim.sleep(60_000);
      assert.equal(await count(), '2');
      await sim.partition('web');
      await assert.rejects(count(), /fetch failed/);
      traces.add(`${sim.seed} ${Date.now()} ${sim.report().traceHash}`);
    };
    await run(body, { machines: ['web'], seeds: [1, 2, 2, 1], limitMs: 900_000 });
    assert.equal(traces.size, 2);
  },
  'the watchdog stops a program that never yields': async () => {
    const body = (sim) => sim.start('web', `${__dirname}/spinning.mjs`, { watchdogMs: 500 });
    await assert.rejects(run(body, { machines: ['web'] }), ({ stack }) =>
      /without yielding[^]*spinning.mjs:3/.test(stack),
    );
  },
  'uncaught errors fail only their script': async () => {
    const ways = [
      () => Promise.resolve().then(boom),
      () => process.nextTick(boom),
      () => queueMicrotask(boom),
      () => setTimeout(boom),
    ];
    for (const way of ways)
      await assert.rejects(
        run((sim) => (way(), sim.sleep(10))),
        /boom.*seed 1/s,
      );
  },
  'whatever is not simulated is refused': () => require('./refusals.cjs')(),
  'no byte reaches a real connection': () => require('./realConnections.cjs')(17),
  "the runner's mocks do not carry over to the next seed": () => require('./habits.cjs')(mocks),
  'fake timers are an error': async () => {
    const restore = fakeTimers();
    await assert.rejects(run(boom), /fake timers/).finally(restore);
    await run(() => assert.equal(new Date().getUTCFullYear(), 2023));
    assert.ok(new Date().getUTCFullYear() > 2023);
  },
  'this one fails': () => run(async (sim) => assert.strictEqual(await new Redis(sim.url).get('k'), 'v')),
});
