/**
 * Compares a sample of the quorum tables with the results that vote counting predicts: up to five sentinels with two
 * seeds each, and clusters of up to three primaries.
 */
import { expect, test } from 'vitest';
import { clusterCells } from '../../scenarios/catalog/quorum/clusterCells.ts';
import { runClusterCell } from '../../scenarios/catalog/quorum/clusterCellRun.ts';
import { clusterRow } from '../../scenarios/catalog/quorum/clusterTable.ts';
import { quorumCells } from '../../scenarios/catalog/quorum/cells.ts';
import { runCell } from '../../scenarios/catalog/quorum/cellRun.ts';
import { quorumReport, quorumRow } from '../../scenarios/catalog/quorum/table.ts';

test('simulated failovers match quorum arithmetic for up to five sentinels', () => {
  const sentinelsMax = 5;
  const rows = quorumCells(sentinelsMax).map((cell) =>
    quorumRow(
      cell,
      [1, 2].map((seed) => runCell(cell, seed)),
    ),
  );
  expect(
    rows.flatMap(({ sentinels, quorum, failed, differs }) =>
      differs.map(
        ({ seed, what }) => `${sentinels} sentinels, quorum ${quorum}, ${failed} failed, seed ${seed}: ${what}`,
      ),
    ),
  ).toEqual([]);
  expect(quorumReport(rows).document.filter(({ verdict }) => verdict === 'right')).toHaveLength(sentinelsMax);
});

test('a failover with five sentinels and a quorum of three gives the same result for the same seed', () => {
  const cell = { sentinels: 5, quorum: 3, failed: 1 };
  expect(runCell(cell, 7)).toEqual(runCell(cell, 7));
});

test('simulated cluster availability matches majority arithmetic for up to three primaries', () => {
  const rows = clusterCells(3).map((cell) => clusterRow(cell, [runClusterCell(cell, 1)]));
  expect(rows.flatMap(({ differs, ...row }) => differs.map(({ what }) => `${JSON.stringify(row)}: ${what}`))).toEqual(
    [],
  );
  expect(new Set(rows.map(({ state }) => state))).toEqual(new Set(['all', 'part', 'nothing']));
});
