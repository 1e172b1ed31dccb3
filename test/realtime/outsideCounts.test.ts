/** Runs the application of `appCounts.test.ts` under `faultline up`, as an ordinary process in real time. */
import { execFile } from 'node:child_process';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { up } from '../../scenarios/api/up.ts';
import type { Step } from '../../sim/index.ts';
import { fewerInCi } from '../support/tiers.ts';
import { COUNTED, type CountedRun, LIVE, expectOwnCounts, record } from '../gate/apps/recordings.ts';
import { sample } from '../support/sample.ts';

const FAULTS: readonly Step[] = [
  { do: 'reset', with: { from: 'outside', to: 'n1' } },
  { do: 'pause', target: 'n1', forMs: 2500 },
  // The server restarts with no data.
  { do: 'kill', target: 'n1', forMs: 1500 },
];

/**
 * Loads the library before the application and the fault timer start, as loading can take seconds on a busy machine.
 */
const LOADER = `require(process.env.LIBRARY); console.error('loaded'); require('./test/support/apps/ownCount.cjs')`;

const cases = fc.record({
  payload: fc.constantFrom('unique', 'large', 'awkward'),
  afterMs: fc.integer({ min: 1000, max: 2000 }),
});
type Case = typeof cases extends fc.Arbitrary<infer One> ? One : never;

const run = async (library: string, pattern: string, fault: Step, { payload, afterMs }: Case): Promise<CountedRun> => {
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
    const own = JSON.parse(await line) as CountedRun['own'];
    child.kill();
    const stallMs = stalls.max / 1e6;
    const { report, saved } = await redis.stop();
    return { own, fault, stallMs, report, saved: saved ?? expect.fail('no recording') };
  } finally {
    stalls.disable();
    child.kill();
    await redis.close();
  }
};

test('faultline up reports as many acknowledged writes as the application counted', async () => {
  const reset = FAULTS[0] as Step;
  expectOwnCounts('command', await run('ioredis', 'command', reset, { payload: 'unique', afterMs: 1000 }));
});

test.concurrent.each(COUNTED)(
  'the reported counts under faults match those kept by an application using %s (%s pattern)',
  LIVE,
  async (library, pattern) => {
    const runs: CountedRun[] = [];
    for (const [index, one] of sample(cases, fewerInCi(3, 1) * FAULTS.length).entries())
      runs.push(await run(library, pattern, FAULTS[index % FAULTS.length] as Step, one));
    record(`${library} ${pattern}`, runs);
    for (const one of runs) expectOwnCounts(pattern, one);
  },
);
