import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { compareReports } from '../../../../viz/model/comparison.ts';
import { renderMessage } from '../../../../sim/base/text/phrase.ts';
import { cachedRun } from '../../../support/cachedRun.ts';
import { finished } from '../../../support/finished.ts';
import { fewerInCi } from '../../../support/tiers.ts';
import { RunStore } from '../../../../viz/model/runStore.ts';
import { readSource } from '../../../../viz/model/files/source.ts';
import { resolvedScenario } from '../../resolvedScenario.ts';

describe('compareReports', () => {
  const { report } = cachedRun('sentinel/primary-killed');

  test('compareReports picks the better run for each metric, whether higher or lower is better', () => {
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
    // No client reads in this scenario.
    expect(pair('staleMs')).toBeUndefined();
    expect(verdicts).toEqual([
      { name: report.verdicts[0]?.name, left: report.verdicts[0]?.verdict, right: 'violated' },
    ]);
  });

  test('compareReports compares the same clients even if the two runs group them differently', () => {
    expect(compareReports(report, report).downtimes).toMatchObject([{ clients: null, part: 'down', better: null }]);
    const split = cachedRun('sentinel/minority-primary').report;
    const moved = JSON.parse(JSON.stringify(split), (key, value: string[]) =>
      key === 'members' ? value.map((name) => (name === 'C2' ? 'C3' : name === 'C3' ? 'C2' : name)) : value,
    ) as typeof split;
    const rows = compareReports(split, moved).downtimes.map(({ clients, part, left, right }) =>
      [renderMessage(clients ?? ''), part, ...[left, right].map((one) => (Number(one?.ms) / 1000).toFixed(1))].join(
        ' ',
      ),
    );
    expect(rows).toEqual([
      'C3 down 5.5 0.1',
      'C3 lost 0.0 70.2',
      'C4, C5 down 5.5 5.5',
      'C1 down 0.1 0.1',
      'C1 lost 70.2 70.2',
      'C2 down 0.1 5.5',
      'C2 lost 70.2 0.0',
    ]);
  });

  test('compareReports does not treat unmeasured data loss as zero loss', () => {
    const { figures } = compareReports(
      cachedRun('sentinel/two-sentinels').report,
      cachedRun('sentinel/certificate-expires').report,
    );
    expect(figures.find(({ name }) => name === 'lost')).toMatchObject({ left: 6, right: null, better: null });
  });

  test('compareReports finds no difference between a run and itself', () => {
    const { figures, verdicts } = compareReports(report, report);
    expect(figures.every(({ better, left, right }) => better === null && left === right)).toBe(true);
    expect(verdicts).toEqual([]);
  });
});

describe('the ranking of forks', () => {
  const setting = { kind: 'setting', process: 'data', directive: 'min-replicas-to-write', value: '1' } as const;
  const ranked = ({ downtimes, figures }: ReturnType<typeof compareReports>) =>
    [...downtimes, ...figures].filter(({ better }) => better !== null);

  test.each(fewerInCi([26_200_001, 5e6, 19e6, 21e6, 24e6, 31e6, 45e6, 58e6], 2))(
    'after a kill at %i µs, each tick is on the smaller value, and the original run is not ranked',
    (atMicros) => {
      const store = new RunStore();
      const original = finished(store.open(resolvedScenario('sentinel/primary-isolated'), 1));
      const kill = { when: { atMicros }, do: 'kill', target: 'redis-replica-1' };
      const killed = finished(store.fork(original.id, { kind: 'plan', entries: [kill] }));
      const changed = finished(store.fork(killed.id, setting));
      const { downtimes, figures, unshared } = compareReports(killed.report, changed.report);
      // Some of these writes were lost, so more of them is no gain.
      expect(figures.find(({ name }) => name === 'acknowledged')?.better).toBeNull();
      expect(unshared).toEqual({ left: [], right: [] });
      for (const { left, right, better } of downtimes.filter((row) => row.better !== null))
        expect(better).toBe(Number(left?.ms) < Number(right?.ms) ? 'left' : 'right');
      // The isolated primary stops acknowledging writes after 10 s, whatever happens to its clients afterwards.
      expect(downtimes.filter(({ part }) => part === 'lost')).toContainEqual(
        expect.objectContaining({ right: expect.objectContaining({ recovery: 'recovered' }), better: 'right' }),
      );
      const unequal = compareReports(original.report, changed.report);
      expect([ranked(unequal), unequal.unshared]).toEqual([[], { left: [], right: [kill] }]);
    },
  );

  test('a setting gets no credit if a recorded test then never sends the command of its fault', () => {
    const file = new URL('../../../compat/v9/recordings/traps/sentinel-seed-2.json', import.meta.url);
    const store = new RunStore();
    const original = finished(store.openSource(readSource(readFileSync(file, 'utf8'), 'saved.json', 1, () => '')));
    const changed = finished(store.fork(original.id, { ...setting, value: '3' }));
    const comparison = compareReports(original.report, changed.report);
    expect(ranked(comparison)).toEqual([]);
    expect(comparison.unshared.left.map((entry) => entry.with?.['fault'])).toContain('primaryLost');
  });

  test('a setting gets no credit if it keeps a fault from being injected', () => {
    const scenario = resolvedScenario('sentinel/primary-killed');
    const store = new RunStore();
    const later = { when: { after: { kind: 'note.leader' } }, do: 'kill', target: 'the sentinel leader' };
    const original = finished(
      store.open({ ...scenario, plan: [...(scenario.plan as []), later] } as typeof scenario, 1),
    );
    const patient = { process: 'sentinels', directive: 'sentinel down-after-milliseconds mymain', value: '900000' };
    const changed = finished(store.fork(original.id, { kind: 'setting', ...patient }));
    const comparison = compareReports(original.report, changed.report);
    expect([ranked(comparison), comparison.unshared]).toMatchObject([[], { left: [later], right: [] }]);
  });
});
