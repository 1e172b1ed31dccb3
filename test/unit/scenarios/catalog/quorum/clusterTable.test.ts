/** Tests how rows of the cluster quorum table are built from known-good and known-bad runs. */
import { expect, test } from 'vitest';
import type { ClusterCellRun } from '../../../../../scenarios/catalog/quorum/clusterCellRun.ts';
import type { ClusterCell } from '../../../../../scenarios/catalog/quorum/clusterCells.ts';
import { clusterRow } from '../../../../../scenarios/catalog/quorum/clusterTable.ts';

const CELL: ClusterCell = { primaries: 3, replicas: 1, failed: 1, order: 'at once', fullCoverage: true };
const good = (seed: number): ClusterCellRun => ({ seed, served: 'all', recoveredMs: 7000 + seed, violated: [] });

test('a cluster table row reports no differences when all runs match the predicted outcome', () => {
  expect(clusterRow(CELL, [1, 2, 3].map(good))).toMatchObject({
    state: 'all',
    expected: 'all',
    recoveredMs: { median: 7002, max: 7003 },
    seeds: 3,
    differs: [],
  });
});

test('a cluster table row is marked "mixed" and names the seed if one run has an unpredicted outcome', () => {
  const row = clusterRow(CELL, [good(1), { ...good(2), served: 'nothing', recoveredMs: null }]);
  expect(row).toMatchObject({ state: 'mixed', differs: [{ seed: 2, what: 'served nothing, expected all' }] });
});

test('a cluster table row lists a violated invariant as a difference from the prediction', () => {
  expect(clusterRow(CELL, [{ ...good(4), violated: ['one-elected-per-epoch'] }]).differs).toEqual([
    { seed: 4, what: 'one-elected-per-epoch violated' },
  ]);
});
