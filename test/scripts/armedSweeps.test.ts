/** Tests sweeps of a body that has armed a fault of its own with `sim.atCommand`. */
import assert from 'node:assert/strict';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import type { CommandFault, SimulateError, Simulation } from '../../scenarios/api/test.ts';
import { faultlineAt } from '../support/inProcess.ts';
import { ignore } from './clients.ts';
import { AT_COMMANDS, type Body, capturePrinted, failureOf, recordingOf, run } from './helpers.ts';

const printed = capturePrinted();
const io = (sim: Simulation) =>
  new Redis(sim.url, { autoResendUnfulfilledCommands: false, commandTimeout: 1000 }).on('error', ignore);
const pairsOf = (error: Error) => (error as SimulateError).failures.map(({ fault, command }) => `${fault} ${command}`);

test.for([false, true])('only the compensation fails (it rethrows: %s)', async (rethrows) => {
  const error = await failureOf(async (sim) => {
    const redis = io(sim);
    await redis.set('stock', 5);
    await sim.atCommand('SET order', 'requestLost');
    const order = async () => {
      await redis.decr('stock');
      await redis.set('order', 1).catch(async () => {
        await redis.incr('stock');
        if (rethrows) throw new Error('no order');
      });
    };
    await sim.everyFault(order, { kinds: ['requestLost'] });
    assert.equal(Number(await redis.get('stock')) + (await redis.exists('order')), 5);
  });
  expect(pairsOf(error)).toEqual(['requestLost INCR stock']);
  expect(error.message).toContain("Not tried: 1 fault at SET order, where the test's own fault begins.");
});

const FAULTS: readonly CommandFault[] = ['requestLost', 'replyLost', 'delayed', 'paused', 'killed', 'killedBefore'];
const KEYS = ['a', 'b', 'c'];

test.for(FAULTS.flatMap((fault) => KEYS.flatMap((key) => [false, true].map((resends) => ({ fault, key, resends })))))(
  'correct code passes with $fault armed at $key (its client resends: $resends)',
  ({ fault, key, resends }) =>
    run(async (sim) => {
      await sim.atCommand(`GET ${key}`, fault);
      const read = async () => {
        const redis = resends ? new Redis(sim.url).on('error', ignore) : io(sim);
        for (const one of ['first', ...KEYS]) await redis.get(one);
      };
      await sim.everyFault(() => sim.spawn('a', () => read().catch(ignore)), { ...AT_COMMANDS, lengthsMs: [2000] });
      // If the function has not come as far as the armed fault, that must not hit these reads instead.
      const redis = io(sim);
      for (const one of KEYS) assert.equal(await redis.get(one), null);
    }),
);

test('a fault that is armed for a command after the function still hits it, and must still begin', async () => {
  const body =
    (pattern: string): Body =>
    async (sim) => {
      const redis = io(sim);
      await sim.atCommand(pattern, 'requestLost');
      await sim.everyFault(() => redis.set('k', 1), { kinds: ['replyLost'] });
      if (pattern === 'GET k') await assert.rejects(redis.get('k'));
    };
  await run(body('GET k'));
  expect(printed()).toMatch(/passed 1 fault/);
  expect((await failureOf(body('GET other'))).message).toMatch(/^sim\.atCommand: the fault requestLost never began/);
});

test('a sweep whose only fault is taken fails', async () => {
  const { message } = await failureOf(async (sim) => {
    await sim.atCommand('GET k', 'delayed', { forMs: 10 });
    await sim.everyFault(() => io(sim).get('k'), { kinds: ['requestLost'] });
  });
  expect(message).toMatch(/^sim\.everyFault: no fault was tried\. Not tried: 1 fault at GET k/);
});

test('the recording of a run whose armed fault was withdrawn replays exactly', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-armed-'));
  const body: Body = async (sim) => {
    const redis = io(sim);
    await sim.atCommand('GET k', 'requestLost');
    await sim.everyFault(() => redis.set('k', 1).then(() => redis.get('k')), { kinds: ['requestLost'] });
    assert.equal(await redis.get('k'), '1');
  };
  const { out } = await faultlineAt(
    {},
    'replay',
    recordingOf(await failureOf(body, { saveTo: folder.path })),
    '--json',
  );
  expect(JSON.parse(out)).toMatchObject({
    replayed: { hashAsSaved: true },
    strikes: [{ atMs: null }, { resolved: 'test' }],
  });
});
