/**
 * Tests that `down` and `frozen` take a circuit breaker through all its states, and that their many calls blame no correct
 * code. The oracle generates breakers with a threshold, a pause and at most one defect.
 */
import { Redis } from 'ioredis';
import seedrandom from 'seedrandom';
import { expect, test } from 'vitest';
import type { SimulateError } from '../../scenarios/api/test.ts';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';
import { PROMPT, ignore } from './clients.ts';
import { type Body, capturePrinted, failureOf, run } from './helpers.ts';

const printed = capturePrinted();
const AWAY = { kinds: ['down', 'frozen'] } as const;

const DEFECTS = {
  'has no fallback while it is open': /the breaker is open/,
  'probes without a timeout': /a call waited more than 12 s/,
  'never closes': /all 7 calls ended without a successful command/,
};

interface Breaker {
  readonly defect: keyof typeof DEFECTS | null;
  /** The number of failures in a row that open it. */
  readonly threshold: number;
  readonly pauseMs: number;
}

const bodyOf =
  ({ defect, threshold, pauseMs }: Breaker): Body =>
  async (sim) => {
    const redis = new Redis(sim.url, { maxRetriesPerRequest: 0, retryStrategy: () => 500 }).on('error', ignore);
    await redis.ping();
    let [failures, openUntil] = [0, 0];
    const count = async () => {
      if (Date.now() < openUntil) {
        if (defect === 'has no fallback while it is open') throw new Error('the breaker is open');
        return;
      }
      const isEndless = failures >= threshold && defect === 'probes without a timeout';
      const timeout = new Promise((resolve) => isEndless || setTimeout(resolve, 1000, false));
      if (await Promise.race([redis.incr('hits').catch(() => false), timeout])) failures = 0;
      else if (++failures >= threshold) openUntil = defect === 'never closes' ? Infinity : Date.now() + pauseMs;
    };
    await sim.everyFault(count, { ...AWAY, optional: true });
  };

const random = seedrandom(String(SEED));
const SHAPES = Array.from({ length: 12 }, (_, index) => ({
  threshold: index === 0 ? 20 : 1 + Math.floor(random() * 20),
  pauseMs: 1000 * (1 + Math.floor(random() * 30)),
}));

test.for(fewerInCi(SHAPES, 2))('a breaker that opens after $threshold failures for $pauseMs ms', async (shape) => {
  await run(bodyOf({ ...shape, defect: null }));
  expect(printed()).not.toMatch(/later calls|many calls/);
  for (const [defect, message] of Object.entries(DEFECTS))
    expect((await failureOf(bodyOf({ ...shape, defect } as Breaker))).message, defect).toMatch(message);
});

test.for([
  ['rejects', () => Promise.reject(new Error('sold out'))],
  ['does nothing', () => {}],
] as const)('code that %s once the many calls have used up its data passes', async ([, whenSoldOut]) => {
  await run(async (sim) => {
    const redis = new Redis(sim.url, { commandTimeout: 1000 }).on('error', ignore);
    await redis.set('stock', 8);
    const order = async () => ((await redis.decr('stock')) < 0 ? whenSoldOut() : redis.sadd('orders', 1));
    await sim.everyFault(order, AWAY);
  });
  expect(printed()).toMatch(/passed 2 faults.*Not judged: .*the recovery after many calls/s);
});

const cached =
  (lifeMs: number, options: object): Body =>
  async (sim) => {
    const redis = new Redis(sim.url, options).on('error', ignore);
    await redis.subscribe('changes');
    let freshUntil = 0;
    const read = () => Date.now() < freshUntil || redis.get('price').then(() => (freshUntil = Date.now() + lifeMs));
    await sim.everyFault(read, AWAY);
  };

test('a pass says so if a cache in the process has answered the calls', async () => {
  await run(cached(300_000, {}));
  expect(printed()).toContain(
    'Not tried: how long a caller waits under down and frozen, since later calls send no command',
  );
});

test('a call that waits once that cache has expired names its command, and gets advice', async () => {
  const { message } = await failureOf(cached(60_000, { maxRetriesPerRequest: null }));
  expect(message).toMatch(/waited more than 12 s for GET price.*Advice: /s);
});

test('the advised timeout is shorter than withinMs', async () => {
  const bodyWith =
    (options: object): Body =>
    async (sim) => {
      const redis = new Redis(sim.url, options).on('error', ignore);
      await redis.ping();
      await sim.everyFault(() => redis.get('k'), { ...AWAY, withinMs: 500 });
    };
  const error = (await failureOf(bodyWith(PROMPT))) as SimulateError;
  expect(error.message).toMatch(/Advice: .*commandTimeout: 250,/s);
  await run(bodyWith({ ...PROMPT, commandTimeout: 250 }));
});
