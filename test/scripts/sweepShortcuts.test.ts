/** What makes the runs of a sweep cheaper must not change what they show. */
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import { capturePrinted, failureOf, run } from './helpers.ts';

capturePrinted();

test.for(['redis-6.2', 'redis-7.0'] as const)(
  'a script of %s behaves alike whether it is compiled or known',
  async (version) => {
    const SCRIPT = `local function make() return function() end end return {tostring(make), tostring(make()), tostring({})} -- ${version}`;
    const seen: unknown[] = [];
    await run(
      async (sim) => {
        const { call } = sim.node('primary');
        const replies = [await call('EVAL', `${SCRIPT}\nend`, 0).catch(String), await call('EVAL', SCRIPT, 0)];
        seen.push([...replies, sim.report().traceHash]);
      },
      { version, seeds: [1, 1] },
    );
    expect(seen[0]).toEqual([expect.stringContaining('Error compiling script'), expect.any(Array), expect.any(String)]);
    expect(seen[1]).toEqual(seen[0]);
  },
);

test('an import() that only an error leads to takes no simulated time, and the failure after it is found', async () => {
  const error = await failureOf(async (sim) => {
    const redis = new Redis(sim.url, { maxRetriesPerRequest: 0 }).on('error', () => {});
    await redis.ping();
    let isHandled = false;
    const handle = async () => {
      await import(`./modules/random.mjs?${'only after an error'}`);
      isHandled = true;
    };
    await sim.everyFault(() => redis.get('k').catch(() => void handle()), { kinds: ['replyLost'] });
    expect(isHandled).toBe(false);
  });
  expect(error.message).toMatch(/1\. replyLost at GET k[^]*expected true to be false/);
});
