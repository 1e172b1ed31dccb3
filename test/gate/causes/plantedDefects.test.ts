/** Checks that `--why` names a defect injected among harmless settings, and blames none of the harmless settings. */
import { expect, test } from 'vitest';
import { runScenario } from '../../../sim/index.ts';
import { amountOf, harmsIn, isClearlyLess, observe } from '../../../sim/search/why/observation.ts';
import { readingProblems } from '../../support/readableReport.ts';
import { falseSteps } from '../../support/stepFacts.ts';
import { DEFECTS } from './defects.ts';
import { HARMLESS, withDefect } from './healthy.ts';
import { LATER_DEFECTS } from './laterDefects.ts';
import { loaded, searched } from './search.ts';
import { fewerInCi } from '../../support/tiers.ts';

/** The defects and seeds to test. Outside the nightly run, only every twelfth defect is tested, with one seed. */
const CASES = fewerInCi([...DEFECTS, ...LATER_DEFECTS], { every: 12 }).flatMap((defect) =>
  fewerInCi([1, 2, 3]).map((seed) => [defect.name, seed, defect] as const),
);

test('the test set for --why has at least 30 defects', () =>
  expect(DEFECTS.length + LATER_DEFECTS.length).toBeGreaterThanOrEqual(30));

test.each(CASES)('--why finds the cause when %s (seed %i)', (_, seed, defect) => {
  const scenario = loaded(withDefect(defect, seed), seed);
  const { report, causes } = searched(scenario, seed);
  expect(readingProblems(scenario, { ...report, causes })).toEqual([]);
  const healthy = observe(runScenario(loaded(withDefect(defect, seed, false), seed), seed));
  const isExposed = harmsIn(causes.original).some((harm) =>
    isClearlyLess(harm, amountOf(causes.original, harm), amountOf(healthy, harm)),
  );
  expect(isExposed, 'the plan exposes the defect').toBe(true);

  const texts = causes.experiments.map(({ text }) => text);
  expect(texts).toContainEqual(expect.stringMatching(defect.named));
  expect(texts.filter((text) => HARMLESS.some((line) => text.includes(`\`${line}\``)))).toEqual([]);
  expect(JSON.stringify(causes)).not.toMatch(/hunter2|hidden-config/);
  expect(causes.runs).toBeLessThan(40);
  expect(report.ledger.bugs, 'losses without explanation').toBe(0);
  expect(falseSteps(scenario, report)).toEqual([]);
});
