/** Compares `check` with the independent test oracle on the deployment files in `scenarios/seeds`. */
import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkDisagreements } from './agreement.ts';
import { observedCheck } from './observedRuns.ts';

const SEEDS = 'scenarios/seeds';

const LARGEST = ['kubernetes.values.yaml', 'cluster.compose.yaml', 'five-pods.values.yaml'];
const others = readdirSync(SEEDS).filter((name) => name.endsWith('.yaml') && !LARGEST.includes(name));

const expectConfirmed = async (name: string): Promise<void> => {
  const observed = await observedCheck({ file: name, text: readFileSync(`${SEEDS}/${name}`, 'utf8') }, {});
  expect(observed.truths.size).toBe(observed.report.outcome.coverage.all);
  expect(checkDisagreements(observed)).toEqual([]);
};

test.each(others)("check's results for %s agree with independently measured loss and downtime", expectConfirmed);
test.each(LARGEST)(
  "check's results for %s agree with independently measured loss and downtime",
  { tags: 'nightly' },
  expectConfirmed,
);
