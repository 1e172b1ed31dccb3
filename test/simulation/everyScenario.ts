/** What the tests of a family share: each scenario runs once per seed, for all checkers and for any further test. */
import { expect, test } from 'vitest';
import { scenarios } from '../../scenarios/index.ts';
import { type RunReport, runScenario } from '../../sim/index.ts';
import { resolvedScenario, safetyProblems } from './resolved.ts';
import { expectTrueStory } from './trueStory.ts';

export type RunByName = (name: string, seed: number) => RunReport;

/** Runs a scenario with a seed once, however many tests ask for it. */
export const rememberedRuns = (): RunByName => {
  const reports = new Map<string, RunReport>();
  return (name, seed) => {
    const key = `${name} ${seed}`;
    const report = reports.get(key) ?? runScenario(resolvedScenario(name), seed);
    reports.set(key, report);
    return report;
  };
};

/** Then nobody can tell what became of the writes. A random plan may stop a shard for good, which is excused. */
const endsWithoutService = (name: string, { verdicts }: RunReport): boolean =>
  name.endsWith('/random')
    ? verdicts.some((one) => one.name === 'service-restored' && one.excuse !== undefined)
    : resolvedScenario(name).expects.verdicts['service-restored'] === 'violated';

/** A test for each scenario whose name is meant: what it expects comes out, nothing else is violated, and its story is true. */
export const testEveryScenario = (isMeant: RegExp, seeds: readonly number[], run: RunByName): void => {
  test.each(scenarios.map(({ name }) => name).filter((name) => isMeant.test(name)))('%s is as expected', (name) => {
    for (const seed of seeds) {
      const report = run(name, seed);
      expect({ replay: report.replay, failures: report.failures, problems: safetyProblems(report) }).toEqual({
        replay: report.replay,
        failures: [],
        problems: [],
      });
      expect(report.ledger).toMatchObject(endsWithoutService(name, report) ? { bugs: 0 } : { bugs: 0, unknown: 0 });
      expectTrueStory(resolvedScenario(name), report);
    }
  });
};
