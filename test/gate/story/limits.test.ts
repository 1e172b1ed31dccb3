/** With the table of `--why`, the report of each scenario in the catalogue stays within its limits. */
import { expect, test } from 'vitest';
import { scenarios } from '../../../scenarios/index.ts';
import { expandScenario } from '../../../sim/index.ts';
import { resolvedScenario } from '../../simulation/resolved.ts';
import { readingProblems } from '../../support/readableReport.ts';
import { searched } from '../causes/search.ts';
import { fewerInCi } from '../../support/tiers.ts';

/** One run of this scenario takes longer than all reruns of most others. */
const NAMES = scenarios.map(({ name }) => name).filter((name) => name !== 'cluster/hundred-nodes');

test.each(fewerInCi(NAMES, { every: 90 }))('%s', { timeout: 900_000 }, (name) => {
  const scenario = expandScenario(resolvedScenario(name), 1);
  const { report, causes } = searched(scenario);
  expect(readingProblems(scenario, { ...report, causes })).toEqual([]);
});
