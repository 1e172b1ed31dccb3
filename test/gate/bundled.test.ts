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

test.each(others)('the oracle confirms each row and the summary of %s', expectConfirmed);
test.each(LARGEST)('the oracle confirms each row and the summary of %s', { tags: 'nightly' }, expectConfirmed);
