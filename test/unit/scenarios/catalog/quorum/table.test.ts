/** Tests how rows and verdicts of the Sentinel quorum table are built from known-good and known-bad runs. */
import { describe, expect, test } from 'vitest';
import { quorumCells, canDetect, canFailOver, type QuorumCell } from '../../../../../scenarios/catalog/quorum/cells.ts';
import type { CellRun } from '../../../../../scenarios/catalog/quorum/cellRun.ts';
import { quorumReport, quorumRow } from '../../../../../scenarios/catalog/quorum/table.ts';

/** Returns a run of `cell` whose outcome is exactly what quorum arithmetic predicts. */
const usual = (cell: QuorumCell, seed: number): CellRun => ({
  seed,
  odown: canDetect(cell),
  authorised: canFailOver(cell),
  failoverMs: canFailOver(cell) ? 4000 + seed : null,
  tries: canDetect(cell) ? 1 : 0,
  violated: [],
});

const rows = (change: (cell: QuorumCell, run: CellRun) => CellRun = (_, run) => run): ReturnType<typeof quorumRow>[] =>
  quorumCells(5).map((cell) =>
    quorumRow(
      cell,
      [1, 2, 3].map((seed) => change(cell, usual(cell, seed))),
    ),
  );

describe('the Sentinel quorum table', () => {
  test('the quorum report is ok and confirms the documented rows when all runs match the prediction', () => {
    const report = quorumReport(rows());
    expect(report.ok).toBe(true);
    expect(report.document.map(({ verdict }) => verdict)).toEqual(['right', 'right', 'right', 'right', 'right']);
    expect(report.misreadings.every(({ verdict }) => verdict === 'shown')).toBe(true);
    expect(report.sentinel[0]).toMatchObject({
      sentinels: 1,
      quorum: 1,
      failed: 0,
      odown: true,
      authorised: true,
      failover: true,
      expected: true,
      failoverMs: { median: 4002, max: 4003 },
    });
  });

  test('the quorum report names the seed of a missing failover and marks the documented row as wrong', () => {
    const report = quorumReport(
      rows((cell, run) =>
        cell.sentinels === 3 && cell.quorum === 2 && cell.failed === 1 && run.seed === 2
          ? { ...run, failoverMs: null, tries: 3 }
          : run,
      ),
    );
    expect(report.ok).toBe(false);
    const row = report.sentinel.find(
      ({ sentinels, quorum, failed }) => sentinels === 3 && quorum === 2 && failed === 1,
    );
    expect(row).toMatchObject({
      failover: false,
      tries: 3,
      runs: { seeds: 3, failover: 2 },
      differs: [{ seed: 2, what: 'no failover in three attempts' }],
    });
    expect(report.document.find(({ servers }) => servers === 3)).toMatchObject({ verdict: 'wrong', measured: 0 });
  });

  test('the quorum report fails if a run violates an invariant, and names that invariant', () => {
    const report = quorumReport(
      rows((cell, run) =>
        cell.sentinels === 1 && cell.failed === 0 ? { ...run, violated: ['one-vote-per-epoch'] } : run,
      ),
    );
    expect(report.sentinel[0]?.differs[0]?.what).toBe('one-vote-per-epoch violated');
    expect(report.ok).toBe(false);
  });

  test('the quorum report marks documented rows without runs as not run', () => {
    const report = quorumReport(rows().filter(({ sentinels }) => sentinels < 3));
    expect(report.document.map(({ verdict }) => verdict)).toEqual(['right', 'right', 'not run', 'not run', 'not run']);
  });
});
