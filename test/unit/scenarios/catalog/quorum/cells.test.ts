/** Tests the cells of the Sentinel quorum table, and the outcomes that quorum arithmetic predicts for them. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  DOCUMENT_ROWS,
  MISREADINGS,
  canDetect,
  canFailOver,
  quorumCells,
  survivableFailures,
} from '../../../../../scenarios/catalog/quorum/cells.ts';

describe('cells of the Sentinel quorum table', () => {
  test('quorumCells lists each combination of sentinel count, quorum and failed sentinels once', () => {
    const cells = quorumCells(7);
    expect(cells).toHaveLength(168);
    expect(new Set(cells.map((cell) => JSON.stringify(cell))).size).toBe(168);
  });

  test('failover is predicted only if the surviving sentinels form both a quorum and a majority', async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...quorumCells(7)), (cell) => {
        if (canFailOver(cell)) expect(canDetect(cell)).toBe(true);
        expect(canFailOver(cell)).toBe(
          cell.failed <= survivableFailures(cell.sentinels, cell.quorum) &&
            cell.sentinels - cell.failed >= Math.max(cell.quorum, Math.floor(cell.sentinels / 2) + 1),
        );
      }),
    );
  });

  test('survivableFailures agrees with each documented row of sentinel count and quorum', () => {
    for (const { servers, quorum, survives } of DOCUMENT_ROWS)
      expect(survivableFailures(servers, quorum)).toBe(survives);
  });

  test('every listed misconception about quorums refers to existing cells of the quorum table', () => {
    const known = quorumCells(7).map((cell) => JSON.stringify(cell));
    for (const { shows } of MISREADINGS) for (const cell of shows) expect(known).toContain(JSON.stringify(cell));
  });
});
