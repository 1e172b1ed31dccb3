/** Tests that a rejection or throw without a value is described in a sentence, wherever it happens. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import type { Simulation } from '../../scenarios/api/test.ts';
import { failureOf } from './helpers.ts';

const FOLDER = mkdtempSync(join(tmpdir(), 'faultline-empty-'));
afterAll(() => rmSync(FOLDER, { recursive: true }));

const VALUES = [
  ['undefined', 'no reason was given for the rejection or throw'],
  ['null', 'the reason for the rejection or throw was null'],
  ["''", 'the reason for the rejection or throw was an empty string'],
  ['new Error()', 'Error was thrown without a message'],
  ["new (class TimeoutError extends Error {})(' ')", 'TimeoutError was thrown without a message'],
  ["new AggregateError([new Error('inner')])", 'AggregateError was thrown without a message, and wraps: inner'],
] as const;

const incr = (sim: Simulation) => sim.node('n1').call('INCR', 'n');
const KINDS = { kinds: ['replyLost'] } as const;
let count = 0;
const start = (sim: Simulation, text: string, restart = false) => {
  const file = join(FOLDER, `${++count}.mjs`);
  writeFileSync(file, text);
  return sim.start('a', file, { restart }).then(() => sim.sleep(10));
};

const PLACES: Record<string, (sim: Simulation, raise: () => never, code: string) => unknown> = {
  'the body': (sim, raise) => incr(sim).then(raise),
  'a task': (sim, raise) => sim.spawn('a', raise),
  'a timer': (sim, raise) => Promise.all([setTimeout(raise, 1), sim.sleep(10)]),
  'a promise that nothing awaits': (sim, raise) => (void incr(sim).then(raise), sim.sleep(10)),
  'a condition': (sim, raise) => sim.until(raise),
  'a sweep, without a fault': (sim, raise) => sim.everyFault(() => incr(sim).then(raise), KINDS),
  'a sweep, after a fault': async (sim, raise) =>
    expect((await sim.everyFault(() => incr(sim).catch(raise), KINDS)).status).toBe('fulfilled'),
  'a program that loads': (sim, _, code) => start(sim, `throw ${code}`),
  'a program that has a handler': (sim, _, code) =>
    start(sim, `process.on('uncaughtException', () => {}); await 0; throw ${code}`),
  'a program that runs': (sim, _, code) => start(sim, `setTimeout(() => Promise.reject(${code}), 1)`),
  'a program that restarts': (sim, _, code) =>
    start(sim, `setTimeout(() => Promise.reject(${code}), 1)`, true).then(() => expect.fail('unrelated')),
};

describe.each(VALUES)('%s', (code, sentence) => {
  test.each(Object.entries(PLACES))('is described in %s', async (_, place) => {
    const raise = new Function(`throw ${code}`) as () => never;
    const { message } = await failureOf((sim) => place(sim, raise, code), { seeds: 1 });
    expect(message).toContain(sentence);
    expect(message).not.toContain('undefined');
  });
});
