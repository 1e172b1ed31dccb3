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

/** Returns an entry of `accept` for a fault that breaks the guarantee, and does nothing else. */
export const broken = (fault, at, reason) => ({ fault, at, error: new RegExp(`^${BROKEN}`), reason });

/** Returns an entry of `accept` for a client with default options. `outages.mjs` tries those that bound the wait. */
export const waits = (more = {}) => ({
  error: /^While Redis was away, a call waited more than 12 s/,
  reason: 'by default, the client lets its callers wait',
  ...more,
});

export const sweep = (title, options, body) =>
  test(title, () => simulate({ deployment: 'standalone', saveTo: null, ...options }, body));
