/** `appCounts.test.ts` under `up`: the same program, as an ordinary process in real time. */
import { execFile } from 'node:child_process';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { up } from '../../scenarios/api/up.ts';
import type { AppReport, Step } from '../../sim/index.ts';
import { fewerInCi } from '../support/tiers.ts';

const FAULTS: readonly Step[] = [
  { do: 'reset', with: { from: 'outside', to: 'n1' } },
  { do: 'pause', target: 'n1', forMs: 2500 },
  // The server comes back empty.
  { do: 'kill', target: 'n1', forMs: 1500 },
];

/** On a busy machine a library takes seconds to load, so the program's clock and the fault's start after that. */
const LOADER = `require(process.env.LIBRARY); console.error('loaded'); require('./test/support/apps/ownCount.cjs')`;

const cases = fc.record({
  payload: fc.constantFrom('unique', 'large', 'awkward'),
  fault: fc.constantFrom(...FAULTS),
  afterMs: fc.integer({ min: 1000, max: 2000 }),
});
type Case = typeof cases extends fc.Arbitrary<infer One> ? One : never;
type Own = Readonly<Record<'acknowledged' | 'received' | 'receivedTwice' | 'missed' | 'longestGapMs', number>>;

const run = async (library: string, pattern: string, { payload, fault, afterMs }: Case) => {
  const redis = await up('standalone');
  const env = { ...process.env, ...redis.env, LIBRARY: library, PATTERN: pattern, PAYLOAD: payload };
  const child = execFile(process.execPath, ['-e', LOADER], { env: { ...env, TIMES: '1000,9000,13000,1500' } });
  const stalls = monitorEventLoopDelay();
  try {
    const line = new Promise<string>((resolve) => child.stdout?.once('data', resolve));
    await new Promise((resolve) => child.stderr?.once('data', resolve));
    await sleep(1500 + afterMs);
    stalls.enable();
    await redis.inject(fault);
    const own = JSON.parse(await line) as Own;
    child.kill();
    const stallMs = stalls.max / 1e6;
    return { own, stallMs, app: (await redis.stop()).report.apps?.[0] ?? expect.fail('no report') };
  } finally {
    stalls.disable();
    child.kill();
    await redis.close();
  }
};

const jobs = ({ jobs: counted }: AppReport, { acknowledged, received, receivedTwice, missed }: Own): void =>
  expect(counted).toMatchObject({ added: acknowledged, run: received, runTwice: receivedTwice, neverRun: missed });

test.concurrent.each<[string, string, (app: AppReport, own: Own, given: Case & { stallMs: number }) => void]>([
  [
    'ioredis',
    'command',
    (app, own, { fault, stallMs }) => {
      expect(app.writes?.acknowledged).toBe(own.acknowledged);
      // While this process stalls, the program waits in real time, and the simulated clock stands still.
      if (fault.do !== 'reset') expect(Math.abs(app.outageMs - own.longestGapMs)).toBeLessThan(500 + stallMs);
    },
  ],
  ['ioredis', 'list', jobs],
  ['redis', 'list', jobs],
  ['bull', '', jobs],
  ['bullmq', '', jobs],
  [
    'ioredis',
    'stream',
    ({ streams }, own) =>
      expect(streams).toMatchObject({ added: own.acknowledged, processed: own.received, neverProcessed: own.missed }),
  ],
  [
    'redis',
    'pubsub',
    ({ messages }, own) => expect(messages).toMatchObject({ published: own.acknowledged, received: own.received }),
  ],
])('%s %s', (library, pattern, compare) =>
  fc.assert(
    fc.asyncProperty(cases, async (given) => {
      const { app, own, stallMs } = await run(library, pattern, given);
      expect(own.acknowledged).toBeGreaterThan(0);
      compare(app, own, { ...given, stallMs });
    }),
    { numRuns: fewerInCi(8, 1), endOnFailure: true, includeErrorInReport: true },
  ),
);
