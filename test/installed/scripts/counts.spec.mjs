/** Runs the tests of `counts.cjs` under Vitest, with those of its soft assertions and concurrent tests. */
import { createRequire } from 'node:module';
import { simulate } from 'faultline/test';
import { expect, test, vi } from 'vitest';

createRequire(import.meta.url)('./counts.cjs')(test, expect, vi.fn);

const run = (body) => simulate({ deployment: 'standalone', seeds: 3, saveTo: null }, body);

test('fails with seed 2: a soft assertion', () => run((sim) => expect.soft(sim.seed).not.toBe(2)));

test('fails with seed 2: two soft assertions', () =>
  run((sim) => [1, 2].map((value) => expect.soft(value * sim.seed).toBe(value))));

test("fails with seed 3: a soft assertion of the test's context", (context) =>
  run((sim) => context.expect.soft(sim.seed).not.toBe(3)));

test.concurrent.for([1, 2, 3])('passes: concurrent test %i has its own mocks and counts', async (calls, context) => {
  context.expect.assertions(2);
  const outer = vi.fn().mockReturnValueOnce('first');
  await run(async (sim) => {
    const inner = vi.fn();
    for (let call = 0; call < calls; call++) await sim.sleep(inner(outer()) ?? 100);
    context.expect([inner.mock.calls[0], inner.mock.calls.length]).toEqual([['first'], calls]);
  });
  context.expect(outer).toHaveBeenCalledTimes(calls);
});
