/** The oracle confirms `check` on the deployment files of `scenarios/seeds`. Two test files share them, so that they run in parallel. */
import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkDisagreements } from './agreement.ts';
import { observedCheck } from './observedRuns.ts';

const SEEDS = 'scenarios/seeds';

/** Where Faultline is known to be wrong, by file. The test fails when such a defect is fixed, so that its entry is removed. */
const KNOWN_DEFECTS: Readonly<Record<string, readonly RegExp[]>> = {
  // The RPO is 0.3 s too short: the isolated node accepted writes after the last one that the built-in client sent to its shard.
  'cluster.compose.yaml': [/^redis-node-1\/partition-with-clients: data: .*"extent":"isolated","rpoMs":16\d{3}\b/],
};

export const testBundled = (isWanted: (name: string) => boolean): void => {
  test.each(readdirSync(SEEDS).filter((name) => name.endsWith('.yaml') && isWanted(name)))('the oracle confirms each row and the summary of %s', async (name) => {
    const observed = await observedCheck({ file: name, text: readFileSync(`${SEEDS}/${name}`, 'utf8') }, {});
    expect(observed.truths.size).toBe(observed.report.outcome.coverage.all);
    expect(checkDisagreements(observed)).toEqual((KNOWN_DEFECTS[name] ?? []).map((defect) => expect.stringMatching(defect) as string));
  });
};
