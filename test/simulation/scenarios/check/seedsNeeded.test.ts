/**
 * Tests how many seeds `check` gives each fault case, using mock outcomes, and that the order of runs is irrelevant.
 */
import { describe, expect, test } from 'vitest';
import { type CaseOutcome, runFaultCase } from '../../../../scenarios/check/caseRun.ts';
import { checkDeployment } from '../../../../scenarios/check/checkDeployment.ts';
import { parseRequirements } from '../../../../scenarios/check/requirements.ts';
import type { CheckRunner } from '../../../../scenarios/check/runs.ts';
import { seedsNeeded } from '../../../../scenarios/check/seedsNeeded.ts';
import { measured } from '../../../../sim/model/results/outcome.ts';
import { readSeed } from '../../resolvedScenario.ts';

const run = (downtimeMs: number, lost = 0): CaseOutcome => ({
  seed: 1,
  outcome: {
    data: measured({
      extent: lost === 0 ? 'none' : 'recent',
      writes: lost,
      losses: Math.min(1, lost),
      spanMs: lost * 100,
      rpoMs: lost * 100,
      node: null,
      clients: [],
    }),
    downtime: measured({ recovery: downtimeMs === 0 ? 'uninterrupted' : 'recovered', totalMs: downtimeMs }),
    redundancy: measured({ state: 'kept' }),
    application: null,
    stranded: [],
    restarted: [],
  },
  availability: downtimeMs < 1000 ? 'serves on' : 'recovers',
  acknowledged: 1000,
  lost,
  before: { acknowledged: 600, lost },
  unknown: 0,
  writeOutageMs: downtimeMs,
  readOutageMs: 0,
  switches: 0,
  strikes: [],
  problems: [],
  unserved: null,
  primaries: [],
  leftBehind: [],
});

const thrice = (one: CaseOutcome): readonly CaseOutcome[] => [one, one, one];

describe('the number of seeds for a fault case', () => {
  test.each([
    ['the first run has no downtime', [run(0)], null, 1],
    ['the first run has downtime', [run(6000)], null, 3],
    ['three runs agree', [run(6000), run(6400), run(5900)], null, 3],
    ['the downtime varies', [run(6000), run(9000), run(6000)], null, 12],
    ['the downtime varies, but the verdict cannot get worse', [run(6000, 5), run(9000, 5), run(6000, 5)], null, 6],
    ['only some runs lose data', [run(6000), run(6000, 1), run(6000)], null, 12],
    ['the downtime is nearly long enough to count', thrice(run(900)), null, 12],
    ['the downtime is near its limit', thrice(run(6000)), 'rto<=7s', 12],
    ['the downtime is far below its limit', thrice(run(6000)), 'rto<=60s', 3],
    ['the downtime already exceeds its limit', thrice(run(6000)), 'rto<=5s', 3],
    ['the loss is near its limit', thrice(run(6000, 9)), 'rpo<=1s', 12],
    ['no loss is allowed', thrice(run(6000)), 'lost<=0%', 12],
  ])('seedsNeeded returns the expected number of seeds when %s', (_what, outcomes, require, seeds) => {
    const requirements = require === null ? null : parseRequirements(require);
    expect(seedsNeeded(outcomes, { max: 12, requirements })).toBe(seeds);
  });

  test.each([
    ['explains the differences in downtime', [19_000, 24_000, 20_000], null, 3],
    ['does not explain the differences in downtime', [16_000, 24_000, 20_000], null, 12],
    ['could make the outage a long one', [24_000, 28_000, 25_000], null, 12],
    ['affects a downtime requirement', [19_000, 24_000, 20_000], 'rto<=60s', 12],
  ])(
    'the number of seeds for a fault depends on whether the phase of the ping timer %s',
    (_what, times, require, seeds) => {
      const requirements = require === null ? null : parseRequirements(require);
      expect(
        seedsNeeded(
          times.map((ms) => run(ms)),
          { max: 12, phaseMs: 7500, requirements },
        ),
      ).toBe(seeds);
    },
  );

  test('a fault of a primary gets three seeds even if the first run shows no effect', () => {
    expect(seedsNeeded([run(0)], { max: 12, disturbs: true })).toBe(3);
  });

  test('check gives the same result whatever order its runs finish in, and repeats no run', async () => {
    const made: string[] = [];
    const runner =
      (isReversed: boolean): CheckRunner =>
      (jobs, _phase, done) => {
        const entries = [...jobs.entries()];
        for (const [index, { scenario, seed, endsEarly }] of isReversed ? entries.reverse() : entries) {
          if (isReversed) made.push(JSON.stringify([scenario, seed]));
          done(index, runFaultCase(scenario, seed, {}, endsEarly));
        }
        return Promise.resolve();
      };
    const files = [{ file: 'compose.yaml', text: readSeed('standalone.compose.yaml') }];
    const result = await checkDeployment(files, { only: '/kill', runner: runner(false) });
    expect(await checkDeployment(files, { only: '/kill', runner: runner(true) })).toEqual(result);
    expect(result.findings.map(({ proof }) => proof.failure)).toContain(result.report.faults[0]?.cell);
    expect(new Set(made).size).toBe(made.length);
  });
});
