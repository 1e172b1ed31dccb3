/** The downtime of generated programs, with and without `--progress`, agrees with what they count themselves. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { unresumedIn } from '../../../sim/analysis/outcome/severity.ts';
import { type GeneratedProgram, WORK_ONLY, isHealthy, kindOf, mayPass, patternOf, programs } from './programs.ts';
import { run, tryProgram } from './simulated.ts';
import { HAS_FIXED_CASES } from '../../support/seed.ts';
import { fewerInCi } from '../../support/tiers.ts';
import { sample } from '../../support/sample.ts';

test('the reported downtime of generated applications matches their own counts', { timeout: 3_600_000 }, async () => {
  const wrong: string[] = [];
  const healthy: string[] = [];
  let broken = 0;
  for (const program of sample(programs, { numRuns: fewerInCi(300, 40), unbiased: true })) {
    const { problems, observed } = await tryProgram(program);
    wrong.push(...problems.map((problem) => `${problem}: ${JSON.stringify(program)}`));
    if (isHealthy(program, observed.truth))
      healthy.push(unresumedIn(observed.result.downtime) ? 'unresumed' : kindOf(observed.result));
    else broken++;
  }
  const figures = healthy.filter((kind) => kind === 'figure').length;
  process.stdout.write(`${broken} broken programs; ${figures} of ${healthy.length} healthy ones got a figure\n`);
  expect(wrong).toEqual([]);
  if (HAS_FIXED_CASES) expect([broken, figures, healthy.length]).toEqual([24, 16, 16]);
  expect(Math.min(broken, healthy.length)).toBeGreaterThan(5);
  expect(figures / healthy.length).toBeGreaterThanOrEqual(0.9);
});

test('an application that stops using one shard is not reported as recovered', { timeout: 3_600_000 }, async () => {
  const inCluster = programs.filter(({ place }) => place.shape === 'cluster');
  for (const one of sample(inCluster, { numRuns: fewerInCi(20, 3), unbiased: true })) {
    const { problems, observed } = await tryProgram({ ...one, ...WORK_ONLY, reaction: 'abandons' });
    expect([observed.truth.isStopped, problems], JSON.stringify(one)).toEqual([true, []]);
  }
});

test(
  "random pauses between an application's commands are not counted as downtime",
  { timeout: 3_600_000 },
  async () => {
    const killed = programs.filter(({ place }) => place.shape === 'managed' && place.fault.do === 'kill');
    const kinds: string[] = [];
    for (const one of sample(killed, { numRuns: fewerInCi(150, 12), unbiased: true })) {
      const work = { ...one.work, everyMs: 1000, waits: true, isRandom: true };
      const { lines, result } = await run({ ...one, ...WORK_ONLY, work, reaction: 'resumes' }, [patternOf(one)]);
      kinds.push(kindOf(result));
      if (kindOf(result) !== 'figure') continue;
      // The old primary is back as a replica ten seconds after the kill.
      const times = lines.flatMap(({ what, atMs }) => (what === 'ok' ? [atMs] : []));
      const [fromMs = 0, toMs = 35_000] = [
        times.findLast((atMs) => atMs <= one.faultAtMs),
        times.find((atMs) => atMs > one.faultAtMs + 10_000),
      ];
      expect(result.app.outageMs, JSON.stringify(one)).toBeLessThanOrEqual(toMs - fromMs + 10);
    }
    expect(kinds).not.toContain('never');
    expect(kinds.filter((kind) => kind === 'figure').length).toBeGreaterThan(kinds.length / 4);
  },
);

test('work that dies beside a heartbeat meets no bound, however rarely it ran', { timeout: 3_600_000 }, async () => {
  const killed = programs.filter(({ place }) => place.shape !== 'cluster' && place.fault.do === 'kill');
  const paced = fc.tuple(killed, fc.integer({ min: 1000, max: 8000 }));
  const successes: number[] = [];
  for (const [one, everyMs] of sample(paced, { numRuns: fewerInCi(200, 24), unbiased: true })) {
    const work = { ...one.work, everyMs, isPlain: false };
    const program: GeneratedProgram = { ...one, ...WORK_ONLY, work, reaction: 'ends', heartbeat: 'SET' };
    const { lines, result } = await run(program, []);
    if (!lines.some(({ what }) => what === 'ended')) continue;
    const declared = await run(program, [patternOf(program)]);
    expect([mayPass(declared.result), mayPass(result)], JSON.stringify(program)).toEqual([false, false]);
    successes.push(lines.filter(({ what }) => what === 'ok').length);
  }
  process.stdout.write(`${successes.length} loops died, and none met a bound\n`);
  expect(Math.min(...successes)).toBeLessThan(3);
});
