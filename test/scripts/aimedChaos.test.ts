/** Tests the faults of `sim.chaos` that begin at a command. */
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import type { ChaosOptions, Simulation } from '../../scenarios/api/test.ts';
import type { StrikeReport } from '../../sim/index.ts';
import { ignore } from './clients.ts';
import { type Body, failureOf, run } from './helpers.ts';

const io = (sim: Simulation) => new Redis(sim.url, { maxRetriesPerRequest: null, keepAlive: 2000 }).on('error', ignore);

/** Sends `GET common` ten times as often as `INCR rare`. */
const work = async (sim: Simulation) => {
  const redis = io(sim);
  for (let n = 0; ; n++, await sim.sleep(100)) await (n % 10 === 0 ? redis.incr('rare') : redis.get('common'));
};

/** Returns the steps that had an effect in all seeds, without the restarts. */
const stepsOf = async (seeds: number, options: ChaosOptions, begin: Body): Promise<readonly StrikeReport[]> => {
  const steps: StrikeReport[] = [];
  await run(
    async (sim) => {
      void begin(sim);
      await sim.chaos(8, options);
      steps.push(...sim.report().strikes.filter(({ atMs, entry }) => atMs !== null && entry.do !== 'start'));
    },
    { seeds },
  );
  return steps;
};

const kindOf = ({ entry }: StrikeReport) => String(entry.with?.['fault'] ?? entry.do);
const onTask: Body = async (sim) => {
  for (;;) await sim.spawn('a', () => work(sim));
};

test('a rare command is hit about as often as a common one, and each fault begins once', async () => {
  const steps = await stepsOf(15, { kinds: ['reset'] }, work);
  const hits = (pattern: string) => steps.filter(({ entry }) => entry.with?.['command'] === pattern).length;
  expect(steps).toHaveLength(15 * 8);
  expect(hits('INCR rare') / hits('GET common')).toSatisfy((ratio: number) => ratio > 0.6 && ratio < 1.6);
  expect(new Set(steps.map(kindOf))).toEqual(new Set(['reset', 'replyLost', 'requestLost']));
});

test.for<[ChaosOptions, Body, readonly string[]]>([
  [{ kinds: ['clog', 'pause', 'kill'] }, work, ['clog', 'delayed', 'kill', 'pause']],
  [{ kinds: ['pause', 'kill'] }, onTask, ['kill', 'pause', 'paused']],
  [{ kinds: ['kill'], killTasks: true }, onTask, ['kill', 'killed']],
  [{ kinds: ['partition'] }, onTask, ['partition']],
])('%j keeps its meaning, and the body is neither paused nor killed', async ([options, begin, kinds]) => {
  const steps = await stepsOf(5, options, begin);
  expect([...new Set(steps.map(kindOf))].sort()).toEqual(kinds);
  expect(steps.filter((step) => /pause|kill/.test(kindOf(step)) && step.resolved === 'test')).toEqual([]);
});

test('if no command comes, each fault begins at its own time', async () => {
  const timesOf = async (begin: Body) =>
    (await stepsOf(3, { kinds: ['reset'] }, begin)).map((step) => `${kindOf(step)} ${Math.round(step.atMs ?? 0)}`);
  const idle = await timesOf(ignore);
  expect(idle).toHaveLength(3 * 8);
  expect(await timesOf((sim) => io(sim).get('once'))).toEqual(idle);
});

test('the faults of one seed are independent of each other', async () => {
  const steps = await stepsOf(30, {}, ignore);
  const variety = Array.from(
    { length: 30 },
    (_, seed) => new Set(steps.slice(seed * 8, seed * 8 + 8).map(kindOf)).size,
  );
  expect(Math.min(...variety)).toBeGreaterThanOrEqual(3);
});

test('a failure is reduced to the aimed fault that it needs', async () => {
  const { message } = await failureOf(
    async (sim) => {
      const redis = io(sim);
      let sent = 0;
      setInterval(() => {
        sent++;
        void redis.incr('n').then((count) => expect(count).toBeLessThanOrEqual(sent), ignore);
      }, 100);
      await sim.chaos(8, { kinds: ['reset', 'clog', 'partition'] });
    },
    { seeds: 10 },
  );
  expect(message).toMatch(
    /It needs 1 of the \d random faults? before the failure:\n.* replyLost test: the reply to INCR n lost/,
  );
});
