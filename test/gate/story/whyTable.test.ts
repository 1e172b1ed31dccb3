/** The table of `--why` must suggest the setting that helps, and show no value that was not measured. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { causesTable } from '../../../scenarios/cli/output/causesText.ts';
import { styleFor } from '../../../scenarios/node/io/tables.ts';
import { type ExpandedScenario, expandScenario } from '../../../sim/index.ts';
import { resolvedScenario } from '../../simulation/resolvedScenario.ts';
import { loaded, searched } from '../causes/search.ts';

const tableOf = (scenario: ExpandedScenario): string => {
  const { report, causes } = searched(scenario);
  return causesTable(styleFor({}), report, causes, Infinity);
};

test('--why shows untracked data loss as unknown, and runs no experiments if nothing went wrong', () => {
  const locks = expandScenario(resolvedScenario('sentinel/lock-held-twice'), 1);
  expect(tableOf(locks)).toMatch(/^ +as it ran +unknown +6\.2 s/m);
  expect(tableOf({ ...locks, plan: [] })).toBe('No experiments were run: no loss, downtime or violation was found.');
});

test(
  '--why suggests cluster-require-full-coverage no when one shard blocks the whole cluster',
  { tags: 'nightly' },
  () => {
    const file = JSON.parse(readFileSync('test/gate/story/cases/never-saved.json', 'utf8')) as object;
    expect(tableOf(loaded(file))).toMatch(/^ +cluster-require-full-coverage no +277 +29\.3 s +Clients find only part/m);
  },
);
