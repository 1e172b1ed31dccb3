/** Tests the matchers on runs, explorations and checks, and on results without measurements. */
import { beforeAll, expect, test } from 'vitest';
import {
  type Exploration,
  type RunOutcome,
  type RunReport,
  checkDeployment,
  defineScenario,
  explore,
  runScenario,
} from '../../../../scenarios/api/library.ts';
import { type FaultlineMatchers, matchers } from '../../../../scenarios/api/matchers.ts';
import { runFaultCase } from '../../../../scenarios/check/caseRun.ts';
import type { CheckRunner } from '../../../../scenarios/check/runs.ts';
import { measured, notMeasured } from '../../../../sim/model/results/outcome.ts';
import { phrase } from '../../../../sim/base/text/phrase.ts';
import { SHORT } from '../../../support/shortScenario.ts';

declare module 'vitest' {
  interface Assertion extends FaultlineMatchers {}
}

expect.extend(matchers);

const scenario = defineScenario(SHORT);
let lossy: RunReport;
let calm: RunReport;
let found: Exploration;
beforeAll(async () => {
  lossy = runScenario(scenario, 3, { replay: 'again' });
  calm = runScenario({ ...scenario, plan: [] }, 1, { replay: 'again' });
  found = await explore({ scenario, seeds: 2, workers: 1, saveTo: null });
});

const withOutcomes = (...changes: readonly (Partial<RunOutcome> | null)[]): Exploration => ({
  ...found,
  runs: changes.length,
  outcomes: changes.map((change, index) => ({
    seed: index + 1,
    outcome: change === null ? null : { ...(calm.outcome as RunOutcome), ...change },
  })),
});

test('the matchers assert on the data loss, downtime and failures of a single run', () => {
  expect(calm).toLoseNoWrites();
  expect(calm).toRecoverWithin('0s');
  expect(lossy).toHold();
  expect(lossy).toRecoverWithin('1.5s');
  expect(lossy).not.toRecoverWithin('500ms');
  expect(lossy).toLoseAtMost('10m');
  expect(lossy).not.toLoseAtMost('1s');
  expect(() => expect(lossy).toLoseNoWrites()).toThrow(
    /short, seed 3: lost \d+ acknowledged writes: .*\n\nRedis lost \d+ acknowledged writes after redis was killed\.[^]*\nreproduce: again/,
  );
  expect(() => expect(calm).not.toLoseNoWrites()).toThrow('seed 1: lost no writes');
  expect(() => expect({ ...lossy, ok: false, failures: ['wrong'] }).toHold()).toThrow(
    /seed 3: wrong\n[^]*\nreproduce: again/,
  );
});

test('a matcher that fails on the result of explore() names the seed of the worst run', () => {
  expect(found).toHold();
  expect(() => expect(found).toLoseNoWrites()).toThrow(
    /2 of 2 runs exceeded.*to reproduce in this test: seeds: \[\d\]/s,
  );
  const { availability } = calm.outcome as RunOutcome;
  const down = (totalMs: number): Partial<RunOutcome> => ({
    availability: { ...availability, downtime: measured({ recovery: 'recovered', totalMs }) },
  });
  const never = {
    availability: { ...availability, downtime: measured({ recovery: 'never', sinceMs: 0, otherMs: 0 } as const) },
  };
  expect(withOutcomes(down(1000), down(3000))).toRecoverWithin('3s');
  expect(() => expect(withOutcomes(down(2000), down(3000), down(0))).toRecoverWithin('1s')).toThrow(
    '2 of 3 runs exceeded the limit. The worst:\nshort, seed 2: downtime: 3.0 s',
  );
  expect(() => expect(withOutcomes(down(3000), never)).toRecoverWithin('60m')).toThrow('seed 2');
});

test('the matchers fail if nothing was measured, even with .not', () => {
  const unknown = { data: notMeasured(phrase('require.noFault')) };
  for (const result of [
    withOutcomes(),
    withOutcomes({}, unknown),
    withOutcomes({ data: lossy.outcome?.data ?? unknown.data }, null),
  ]) {
    expect(() => expect(result).toLoseNoWrites()).toThrow('not measured');
    expect(() => expect(result).not.toLoseNoWrites()).toThrow('not measured');
    expect(() => expect(result).not.toLoseAtMost('1s')).toThrow('not measured');
  }
  expect(() => expect(withOutcomes()).toHold()).toThrow('there were no runs');
  expect(() => expect(withOutcomes()).not.toHold()).toThrow('there were no runs');
});

test('the matchers reject a promise, and a duration without a unit', () => {
  expect(() => expect(Promise.resolve(found)).not.toHold()).toThrow('is an await missing?');
  expect(() => expect(found).not.toRecoverWithin('10' as '10s')).toThrow('a time with its unit');
});

test("a matcher's failure inside a property does not repeat the reproduction command", async () => {
  const property = (report: RunReport): void => expect(report).toLoseNoWrites();
  const result = await explore({ scenario, seeds: 1, workers: 1, saveTo: null, property });
  expect(result.failed[0]?.failures).toEqual([expect.not.stringContaining('reproduce')]);
  expect(() => expect(result).toHold()).toThrow('property: expect(result).toLoseNoWrites() short, seed 1: lost');
});

test('the matchers accept a checkDeployment result only if the check is complete', async () => {
  const runner: CheckRunner = async (jobs, _, done) => {
    for (const [index, job] of jobs.entries()) done(index, runFaultCase(job.scenario, job.seed, {}, job.endsEarly));
  };
  const text = 'services:\n  redis:\n    image: redis:7.0\n    restart: always\n';
  const check = await checkDeployment([{ file: 'compose.yaml', text }], {
    only: 'redis/kill',
    seeds: 1,
    findings: false,
    withinMs: 5000,
    runner,
  });
  expect(check).toHold();
  expect(check).toRecoverWithin('5s');
  expect(check).not.toLoseNoWrites();
  const { report } = check;
  const changed = (change: object): object => ({
    ...check,
    report: { ...report, outcome: { ...report.outcome, ...change } },
  });
  const partial = changed({ coverage: { ...report.outcome.coverage, notRun: ['redis/pause'] } });
  expect(() => expect(partial).not.toLoseNoWrites()).toThrow('not run with all their seeds: redis/pause');
  expect(() => expect(partial).toHold()).toThrow('not measured');
  const omitted = changed({ scope: { ...report.outcome.scope, omissions: [{ name: 'service' }] } });
  expect(() => expect(omitted).toRecoverWithin('5s')).toThrow('pass accept: ["service"]');
});
