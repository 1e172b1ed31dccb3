/** Tests that a sweep covers the writes which follow its function, and no others. */
import assert from 'node:assert/strict';
import { mkdtempDisposableSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { describe, expect, test } from 'vitest';
import type { EveryFaultOptions, SimulateError, Simulation } from '../../scenarios/api/test.ts';
import { RandomStreams } from '../../sim/base/random/streams.ts';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';
import { ignore } from './clients.ts';
import { capturePrinted, failureOf, run } from './helpers.ts';

const printed = capturePrinted();
const LOST: EveryFaultOptions = { kinds: ['replyLost'] };
const io = (sim: Simulation) => new Redis(sim.url).on('error', ignore);
const commandsOf = (error: Error) => (error as SimulateError).failures.map(({ command }) => command);

const random = new RandomStreams(SEED).named('later work');
const workers = Array.from({ length: fewerInCi(30, 6) }, (_, index) => ({
  takes: (['by polling', 'by blocking', 'by a timer'] as const)[index % 3],
  delayMs: random.pick([40, 700, 6000]),
  beatMs: random.pick([0, 90, 2500]),
  machine: random.pick(['test', 'a']),
  seed: 1 + random.below(100),
}));

describe.for(workers)('a worker on $machine that takes a job $takes, in $delayMs ms, beside $beatMs', (worker) => {
  const { takes, delayMs, beatMs, machine, seed } = worker;
  const bodyWith = (ship: (redis: Redis) => Promise<unknown>) => async (sim: Simulation) => {
    const web = io(sim);
    const start = async () => {
      const [own, beating] = [io(sim), io(sim)];
      if (beatMs > 0) setInterval(() => beating.incr('beats').catch(ignore), beatMs);
      const work = async () => {
        for (;;) {
          // Neither takes the job away, so no lost reply loses it.
          if (takes === 'by blocking') await own.xread('BLOCK', 0, 'STREAMS', 'jobs', 0);
          await sim.sleep(delayMs);
          if (takes === 'by a timer' || (await own.exists('jobs')) === 1) return ship(own);
        }
      };
      await own.ping();
      if (takes !== 'by a timer') void work();
      return work;
    };
    const work = machine === 'test' || takes === 'by a timer' ? await start() : await sim.spawn(machine, start);
    await web.ping();
    const order = () => web.xadd('jobs', '*', 'id', 1).then(() => void (takes === 'by a timer' && work?.()));
    await sim.everyFault(order, { ...LOST, recovery: false });
    assert.equal(await web.get('shipped'), '1');
  };

  test('fails at the write that counts twice', async () => {
    const error = await failureOf(
      bodyWith((redis) => redis.incr('shipped')),
      { seeds: [seed] },
    );
    expect(commandsOf(error)).toEqual(['INCR shipped']);
  });

  test('passes with a write that can be repeated, and no fault goes to the heartbeat', async () => {
    await run(
      bodyWith((redis) => redis.set('shipped', 1)),
      { seeds: [seed] },
    );
    const count = { 'by a timer': 2, 'by polling': 3, 'by blocking': 4 }[takes ?? 'by polling'];
    expect(printed()).toContain(`passed ${count} faults at ${count} commands`);
    expect(printed()).not.toContain('beats');
  });
});

test('a call without later work takes as long beside a heartbeat as alone', async () => {
  const lengths = new Set<number>();
  for (const hasBeat of [false, true])
    await run(
      async (sim) => {
        const [redis, beating] = [io(sim), io(sim)];
        if (hasBeat) setInterval(() => beating.incr('beats'), 300);
        await Promise.all([redis.ping(), beating.ping()]);
        let calledAt = 0;
        const { status } = await sim.everyFault(() => ((calledAt = Date.now()), redis.get('k')), {
          kinds: ['delayed'],
          lengthsMs: [1],
        });
        const isHeld = Date.now() - calledAt >= 60_000;
        if (status === 'fulfilled' && !isHeld) lengths.add(Math.round((Date.now() - calledAt) / 10));
      },
      { shared: ['lengths'] },
    );
  expect(Math.max(...lengths)).toBeLessThanOrEqual(4);
});

test.for([2000, 7000])('a write is told from a heartbeat of the same kind, which comes every %i ms', async (beatMs) => {
  const error = await failureOf(async (sim) => {
    const [redis, beating] = [io(sim), io(sim)];
    setInterval(() => beating.incr('count:1').catch(ignore), beatMs);
    const order = () => redis.get('k').then(() => void setTimeout(() => redis.incr('count:2'), 500));
    await sim.everyFault(order, { ...LOST, recovery: false });
    assert.equal(await redis.get('count:2'), '1');
  });
  expect(commandsOf(error)).toEqual(['INCR count:2']);
});

test('a periodic write is tried where the call changes its arguments', async () => {
  const error = await failureOf(async (sim) => {
    const [redis, pending] = [io(sim), [] as unknown[]];
    setInterval(() => redis.incrby('views', pending.splice(0).length), 2000);
    await sim.everyFault(async () => pending.push(await redis.get('page')), { ...LOST, recovery: false });
    assert.equal(await redis.get('views'), '1');
  });
  expect(commandsOf(error)).toEqual(['INCRBY views']);
});

test('a read that follows the function, and no write, is named as not tried', async () => {
  await run(async (sim) => {
    const redis = io(sim);
    await sim.everyFault(() => redis.set('k', 1).then(() => void setTimeout(() => redis.get('flags'), 100)), LOST);
  });
  expect(printed()).toMatch(/Not tried: .*GET flags after the function/);
});

test('a hold that a busy client has shortened says so', async () => {
  await run(async (sim) => {
    const redis = io(sim);
    setInterval(() => redis.pipeline(Array.from({ length: 50 }, () => ['exists', 'busy'])).exec(), 100);
    await sim.everyFault(() => redis.set('k', 1), { ...LOST, recovery: false });
  });
  expect(printed()).toMatch(/writes more than 2\.\d+ s after the function, since the clients send too many commands/);
});

test('a job of BullMQ is awaited, and its commands get their faults', async () => {
  const error = await failureOf(async (sim) => {
    const [connection, redis] = [{ url: sim.url }, io(sim)];
    const queue = new Queue('mail', { connection }).on('error', ignore);
    const worker = new Worker('mail', () => redis.incr('mails'), { connection }).on('error', ignore);
    await Promise.all([queue.waitUntilReady(), worker.waitUntilReady(), sim.sleep(100)]);
    await sim.everyFault(() => queue.add('send', {}, { jobId: 'one', delay: 2000 }), { ...LOST, recovery: false });
    assert.ok(Number(await redis.get('mails')) < 2, 'sent twice');
  });
  expect(commandsOf(error)).toContain('INCR mails');
});

test('of a series that goes on, only the first write is awaited, and the others are named', async () => {
  await run(async (sim) => {
    const redis = io(sim);
    const lease = () => redis.set('lease', 1).then(() => void setInterval(() => redis.pexpire('lease', 9000), 3000));
    await sim.everyFault(lease, LOST);
    assert.ok((await redis.pttl('lease')) > 0);
  });
  expect(printed()).toMatch(/passed 2 faults at 2 commands.*\n {2}Not tried: PEXPIRE lease after the function/);
});

test.for([30_000, 300_000])("a program's write after %i ms is named as not tried", async (delayMs) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-later-'));
  symlinkSync(resolve('node_modules'), join(folder.path, 'node_modules'));
  const file = join(folder.path, 'server.cjs');
  writeFileSync(
    file,
    `const redis = new (require('ioredis'))(process.env.REDIS_URL).on('error', () => {});
    require('node:http').createServer(async (_, response) => {
      setTimeout(() => redis.incr('reminders'), ${delayMs});
      response.end(await redis.set('order', 1));
    }).listen(3000);`,
  );
  await run(
    async (sim) => {
      await sim.start('a', file, { port: 3000 });
      await sim.everyFault(async () => (await fetch('http://a:3000/')).text(), { ...LOST, recovery: false });
      if (delayMs > 60_000) await sim.sleep(delayMs + 1000);
    },
    { limitMs: 600_000 },
  );
  expect(printed()).toMatch(/passed 1 fault at 1 command.*\n {2}Not tried: INCR reminders after the function/);
});

test('each of two calls has its own later work', async () => {
  const error = await failureOf(async (sim) => {
    const redis = io(sim);
    for (const key of ['first', 'second']) {
      await sim.everyFault(() => redis.get('k').then(() => void setTimeout(() => redis.incr(key), 500)), LOST);
      assert.equal(await redis.get(key), '1');
    }
  });
  expect(commandsOf(error)).toEqual(['INCR first', 'INCR second']);
});

test('a function that sends more commands at once than a flood has keeps its later work', async () => {
  const error = await failureOf(async (sim) => {
    const redis = io(sim);
    const work = async () => {
      await redis.pipeline(Array.from({ length: 10_500 }, () => ['exists', 'k'])).exec();
      setTimeout(() => redis.incr('n'), 1500);
    };
    await sim.everyFault(work, { ...LOST, repeats: 1, recovery: false });
    assert.equal(await redis.get('n'), '1');
  });
  expect(commandsOf(error)).toEqual(['INCR n']);
});
