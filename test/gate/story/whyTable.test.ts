/** The table of `--why` offers the setting that helps, and has no figure that was not measured. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { causesTable } from '../../../scenarios/cli/output/causesText.ts';
import { styleFor } from '../../../scenarios/node/io/tables.ts';
import { type ExpandedScenario, expandScenario } from '../../../sim/index.ts';
import { resolvedScenario } from '../../simulation/resolved.ts';
import { loaded, searched } from '../causes/search.ts';

const tableOf = (scenario: ExpandedScenario): string => {
  const { report, causes } = searched(scenario);
  return causesTable(styleFor({}), report, causes, Infinity);
};

test('a loss that the ledger does not track is unknown, with and without a harm', () => {
  const locks = expandScenario(resolvedScenario('sentinel/lock-held-twice'), 1);
  expect(tableOf(locks)).toMatch(/^ +as it ran +unknown +6\.2 s/m);
  expect(tableOf({ ...locks, plan: [] })).toBe('No experiments were run: no loss, downtime or violation was found.');
});

test('a cluster that waits for a shard is offered to serve the other shards', { tags: 'nightly' }, () => {
  const file = JSON.parse(readFileSync('test/gate/story/cases/never-saved.json', 'utf8')) as object;
  expect(tableOf(loaded(file))).toMatch(/^ +cluster-require-full-coverage no +277 +29\.3 s +Clients find only part/m);
});
