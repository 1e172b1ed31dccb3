/**
 * The oracle confirms `check` on the deployment files of `scenarios/seeds`. Two test files share them, so that they run
 * in parallel.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkDisagreements } from './agreement.ts';
import { observedCheck } from './observedRuns.ts';

const SEEDS = 'scenarios/seeds';

export const testBundled = (isWanted: (name: string) => boolean): void => {
  test.each(readdirSync(SEEDS).filter((name) => name.endsWith('.yaml') && isWanted(name)))(
    'the oracle confirms each row and the summary of %s',
    async (name) => {
      const observed = await observedCheck({ file: name, text: readFileSync(`${SEEDS}/${name}`, 'utf8') }, {});
      expect(observed.truths.size).toBe(observed.report.outcome.coverage.all);
      expect(checkDisagreements(observed)).toEqual([]);
    },
  );
};
