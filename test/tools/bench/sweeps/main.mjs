/**
 * Runs one realistic sweep with the package in the folder ROOT, and prints as JSON its CPU time, its number of runs and
 * the faults that fail. With `--strict`, it has assertions that some faults break.
 *
 *     node main.mjs ROOT SWEEP [--strict] [--no-recovery]
 */
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { join } from 'node:path';

const [root, name, ...flags] = process.argv.slice(2);
const { simulate } = createRequire(join(root, 'package.json'))('faultline/test');
const isStrict = flags.includes('--strict');
/** The kinds that a client with its default options survives. */
const OPTIONS = {
  kinds: ['requestLost', 'replyLost', 'delayed', 'paused', 'killed', 'primaryLost'],
  ...(flags.includes('--no-recovery') && { recovery: false }),
};
const quiet = (client) => client.on('error', () => {});

const jobs = async (deployment) => {
  const { Queue, Worker } = await import('bullmq');
  const body = async (sim) => {
    const connection = deployment === 'sentinel' ? sim.sentinel : { url: sim.url };
    const [queue, added, done] = [quiet(new Queue('mail', { connection })), [], []];
    await queue.waitUntilReady();
    await quiet(new Worker('mail', async (job) => void done.push(job.name), { connection })).waitUntilReady();
    await sim.everyFault(async () => {
      for (const to of ['1', '2', '3']) added.push((await queue.add(to, { to })).name);
      await sim.until(() => new Set(done).size === 3, { timeoutMs: 130_000 }).catch(() => {});
    }, OPTIONS);
    if (isStrict) assert.deepEqual(done.toSorted(), added);
    // A failover may lose one job.
    else assert.ok(new Set(done).size >= added.length - Number(deployment === 'sentinel'));
  };
  return [{ deployment }, body];
};

const service = async () => {
  const machines = ['web-1', 'web-2'];
  const get = async (url, cookie = '') => {
    const response = await fetch(url, { headers: { cookie } });
    return { status: response.status, text: await response.text() };
  };
  const call = async (url, cookie) => {
    const { status, text } = await get(url, cookie);
    if (status !== 200) throw new Error(`status ${status}`);
    return text;
  };
  const body = async (sim) => {
    const options = { env: isStrict ? { UNSAFE: '1' } : {}, port: 3000 };
    for (const machine of machines) await sim.start(machine, new URL('logins.mjs', import.meta.url), options);
    let cookie;
    const { status } = await sim.everyFault(async () => {
      cookie = await call('http://web-1:3000/login');
      await call('http://web-2:3000/me', cookie);
      await call('http://web-1:3000/logout', cookie);
    }, OPTIONS);
    const me = await get('http://web-2:3000/me', cookie);
    if (status === 'fulfilled') assert.equal(me.status, 401);
  };
  return [{ deployment: 'sentinel', machines }, body];
};

const checkout = async () => {
  const { createCluster } = await import('redis');
  const body = async (sim) => {
    const redis = await quiet(createCluster({ rootNodes: sim.nodes })).connect();
    await redis.set('stock:1', 5);
    const { status } = await sim.everyFault(async () => {
      await redis.get('session:ada');
      await redis.set('lock:ada', 'me', { NX: true, PX: 120_000 });
      await redis.hSet('cart:ada', 'item:1', 1);
      await redis.hGetAll('cart:ada');
      await redis.decr('stock:1');
      await redis.incr('order-id');
      await redis.hSet('order:1', { user: 'ada', item: 1 });
      await redis.lPush('orders:ada', '1');
      await redis.zAdd('sales', { score: 1, value: 'item:1' });
      await redis.xAdd('events', '*', { order: '1' });
      await redis.expire('cart:ada', 3600);
      await redis.del('lock:ada');
    }, OPTIONS);
    const stock = await sim.until(() => redis.get('stock:1').catch(() => null));
    assert.ok((isStrict ? [status === 'fulfilled' ? '4' : '5'] : ['4', '5']).includes(stock), `the stock is ${stock}`);
  };
  return [{ deployment: 'cluster' }, body];
};

const SWEEPS = { jobs: () => jobs('standalone'), 'jobs-sentinel': () => jobs('sentinel'), service, cluster: checkout };

const [options, body] = await SWEEPS[name]();
const start = process.cpuUsage();
let runs = 0;
const failures = await simulate({ ...options, saveTo: null }, (sim) => (runs++, body(sim))).then(
  () => [],
  (error) =>
    error.failures?.map(({ faultNumber, fault, command }) => `${faultNumber} ${fault} ${command}`) ?? [error.message],
);
const { user, system } = process.cpuUsage(start);
process.stdout.write(`${JSON.stringify({ cpuMs: Math.round((user + system) / 1000), runs, failures })}\n`);
