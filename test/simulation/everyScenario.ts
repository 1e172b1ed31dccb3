/**
 * Shared helpers for testing a family of scenarios. Each scenario runs once per seed, and all tests reuse its report.
 */
import { expect, test } from 'vitest';
import { scenarios } from '../../scenarios/index.ts';
import { type RunReport, runScenario } from '../../sim/index.ts';
import { resolvedScenario, safetyProblems } from './resolvedScenario.ts';
import { expectTrueStory } from './expectTrueStory.ts';

export type RunByName = (name: string, seed: number) => RunReport;

/** Returns a function that runs a scenario by name, and caches the report for each name and seed. */
export const cachedRuns = (): RunByName => {
  const reports = new Map<string, RunReport>();
  return (name, seed) => {
    const key = `${name} ${seed}`;
    const report = reports.get(key) ?? runScenario(resolvedScenario(name), seed);
    reports.set(key, report);
    return report;
  };
};

/**
 * Returns whether the run is expected to end unavailable, which leaves the outcome of some writes unknown. A random
 * plan may stop a shard permanently.
 */
const endsWithoutService = (name: string, { verdicts }: RunReport): boolean =>
  name.endsWith('/random')
    ? verdicts.some((one) => one.name === 'service-restored' && one.excuse !== undefined)
    : resolvedScenario(name).expects.verdicts['service-restored'] === 'violated';

/**
 * Registers a test for each scenario whose name matches `namePattern`. The run must meet its expectations, violate nothing
 * else, and have a correct explanation.
 */
export const testEveryScenario = (namePattern: RegExp, seeds: readonly number[], run: RunByName): void => {
  test.each(scenarios.map(({ name }) => name).filter((name) => namePattern.test(name)))(
    'the scenario %s meets its expectations',
    (name) => {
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
    },
  );
};
