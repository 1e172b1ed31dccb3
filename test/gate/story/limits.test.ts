/** The report of each built-in scenario must stay within its length limits, even with the table of `--why`. */
import { expect, test } from 'vitest';
import { scenarios } from '../../../scenarios/index.ts';
import { expandScenario } from '../../../sim/index.ts';
import { resolvedScenario } from '../../simulation/resolvedScenario.ts';
import { readingProblems } from '../../support/readableReport.ts';
import { searched } from '../causes/search.ts';
import { fewerInCi } from '../../support/tiers.ts';

/** The scenarios to test. One run of `cluster/hundred-nodes` takes longer than all experiments of most others. */
const NAMES = scenarios.map(({ name }) => name).filter((name) => name !== 'cluster/hundred-nodes');

test.each(fewerInCi(NAMES, { every: 90 }))(
  'the report of %s stays within its length limits with --why',
  { timeout: 900_000 },
  (name) => {
    const scenario = expandScenario(resolvedScenario(name), 1);
    const { report, causes } = searched(scenario);
    expect(readingProblems(scenario, { ...report, causes })).toEqual([]);
  },
);
