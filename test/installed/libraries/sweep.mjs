/** Shared parts of the libraries' tests. Import this first, so that no library keeps the real `Date` or timers. */
import { simulate } from 'faultline/test';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Redis } from 'ioredis';

const BROKEN = 'the guarantee is broken';

export const quiet = (emitter) => (emitter.on('error', () => {}), emitter);

export const connect = (sim, options = {}) => quiet(new Redis(sim.url, options));

/** Asserts the guarantee under test. `seen` describes the run. */
export const guarantee = (holds, seen) => assert.ok(holds, `${BROKEN}: ${seen}`);

/** Runs `start` as a process on `machine`, and again whenever that process is killed. */
export const supervise = async (sim, machine, start) => {
  for (;;) await sim.spawn(machine, async () => (await start(), new Promise(() => {})));
};

/**
 * Tests that exactly the faults in `brokenBy` break the body's `guarantee`, and that nothing else goes wrong. Each is
 * written as the arguments of `sim.atCommand`, and is the first of its kind of failure.
 */
export const sweep = (title, { brokenBy = [], ...options }, body) =>
  test(title, async () => {
    const report = await simulate({ deployment: 'standalone', saveTo: null, ...options }, body).then(
      () => '',
      (error) => (/passes without a fault/.test(error.message) ? error.message : Promise.reject(error)),
    );
    const all = (pattern) => [...report.matchAll(pattern)].map(([, text]) => text);
    assert.deepEqual(all(/As a test: +await sim\.atCommand\((.*)\);/g), brokenBy, report);
    assert.equal(all(/Failure: +(.*)/g).filter((text) => text.startsWith(BROKEN)).length, brokenBy.length, report);
  });
