/** Tests the recordings of a failed sweep: they have its table of outages, and replay its faults. */
import { mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { OutageRow } from '../../scenarios/api/test.ts';
import { readSavedRun } from '../../scenarios/authoring/savedRun.ts';
import { faultlineAt } from '../support/inProcess.ts';
import { ignore } from './clients.ts';
import { type Body, failureOf, recordingOf } from './helpers.ts';

const SECRET = 'Xk29-long-1';

let saveTo = '';
beforeEach(() => void (saveTo = mkdtempSync(join(tmpdir(), 'faultline-sweep-'))));
afterEach(() => {
  rmSync(saveTo, { recursive: true });
  vi.unstubAllEnvs();
});

/** Fails with each fault that makes its write fail. */
const writing =
  (...kinds: readonly ('full' | 'restarted' | 'down')[]): Body =>
  async (sim) => {
    const redis = new Redis(sim.url, { maxRetriesPerRequest: 0 }).on('error', ignore);
    await redis.ping();
    const write = (): Promise<unknown> => redis.set('k', 'v').catch(() => Promise.reject(new Error(`no ${SECRET}`)));
    expect((await sim.everyFault(write, { kinds })).status).toBe('fulfilled');
  };

test('each recording has the whole table without secrets, even if it was saved before the outages ran', async () => {
  vi.stubEnv('REDIS_PASSWORD', SECRET);
  let table: readonly OutageRow[] = [];
  await failureOf(writing('full', 'restarted', 'down'), { saveTo, onOutages: (rows) => (table = rows) });
  expect(table.map(({ fault, got }) => `${fault} ${got}`)).toEqual([
    'restarted error',
    'restarted result',
    'down error',
  ]);
  const texts = readdirSync(saveTo).map((name) => readFileSync(join(saveTo, name), 'utf8'));
  expect(texts.map((text) => readSavedRun(JSON.parse(text), 'run').test?.outages)).toEqual([table, table]);
  expect(texts.join()).not.toContain(SECRET);

  const damaged = JSON.parse(texts[0]?.replace('"got": "error"', '"got": "luck"') ?? '');
  expect(() => readSavedRun(damaged, 'run')).toThrow('test.outages[0].got');
});

test('a sweep without outages saves no table', async () => {
  const error = await failureOf(writing('full'), { saveTo });
  expect(JSON.parse(readFileSync(recordingOf(error), 'utf8')).test).not.toHaveProperty('outages');
});

test.for([
  ['full', /SET k v → \(error\) OOM.*n1 runs out of memory just before SET k of test\. \(for 3\.0 s\)/s],
  ['restarted', /n1 receives SIGTERM\..*n1 rejects requests with LOADING\./s],
] as const)('a recording with %s replays with the same hash, and names its fault', async ([kind, told]) => {
  const error = await failureOf(writing(kind), { saveTo });
  const { out } = await faultlineAt({ cwd: saveTo }, 'replay', recordingOf(error));
  expect(out).toMatch(told);
  expect(out).toContain('The trace hash matches the saved run.');
});
