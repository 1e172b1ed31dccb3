import { describe, expect, test } from 'vitest';
import { compareReports } from '../../../../viz/model/comparison.ts';
import { played } from '../../../unit/viz/model/played.ts';

describe('compareReports', () => {
  const { report } = played('sentinel/primary-killed');

  test('says which run did better in what, by the sense of each figure', () => {
    const other = {
      ...report,
      syncs: { ...report.syncs, full: report.syncs.full + 1 },
      ledger: { ...report.ledger, acknowledged: report.ledger.acknowledged + 5, lost: 0 },
      verdicts: report.verdicts.map((verdict, index) =>
        index === 0 ? { ...verdict, verdict: 'violated' as const } : verdict,
      ),
    };
    const { figures, verdicts } = compareReports(report, other);
    const pair = (name: string): unknown => figures.find((one) => one.name === name);
    expect(pair('fullSyncs')).toMatchObject({ left: report.syncs.full, better: 'left', isMs: false });
    expect(pair('acknowledged')).toMatchObject({ better: 'right' });
    expect(pair('lost')).toMatchObject({ left: 0, right: 0, better: null });
    expect(pair('failoverMs')).toMatchObject({ left: expect.any(Number) });
    // Nobody reads in this scenario.
    expect(pair('staleMs')).toBeUndefined();
    expect(verdicts).toEqual([
      { name: report.verdicts[0]?.name, left: report.verdicts[0]?.verdict, right: 'violated' },
    ]);
  });

  test('compares downtime for each group of clients, so that no group hides behind another', () => {
    const [left, right] = [played('sentinel/minority-primary').report, played('sentinel/primary-isolated').report];
    expect(compareReports(report, report).downtimes).toMatchObject([{ group: null, better: null }]);
    expect(compareReports(left, right).downtimes.slice(0, 2)).toMatchObject([
      { group: { name: 'minority' }, left: { value: { totalMs: expect.closeTo(70_300, -3) } } },
      { group: { name: 'majority' }, left: { value: { totalMs: expect.closeTo(5500, -3) } } },
    ]);
  });

  test('does not count writes that could not be read back as none lost', () => {
    const { figures } = compareReports(
      played('sentinel/two-sentinels').report,
      played('sentinel/certificate-expires').report,
    );
    expect(figures.find(({ name }) => name === 'lost')).toMatchObject({ left: 6, right: null, better: null });
  });

  test('a run is as good as itself', () => {
    const { figures, verdicts } = compareReports(report, report);
    expect(figures.every(({ better, left, right }) => better === null && left === right)).toBe(true);
    expect(verdicts).toEqual([]);
  });
});
