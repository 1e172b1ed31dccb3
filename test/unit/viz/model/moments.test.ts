import { expect, test } from 'vitest';
import { buildMoments } from '../../../../viz/model/moments.ts';
import { cachedRun } from '../../../support/cachedRun.ts';

test('a failover produces timeline markers for SDOWN, ODOWN, leader, promotion and switch, in order', () => {
  const { recording, report } = cachedRun('sentinel/primary-killed');
  const moments = buildMoments(recording, report);
  const first = (kind: string, label: string): number =>
    moments.findIndex((moment) => moment.kind === kind && moment.label.includes(label));
  const order = [
    first('sdown', '+sdown'),
    first('odown', 'quorum 2'),
    first('leader', 'epoch 1'),
    first('promotion', 'primary'),
    first('switch', '+switch'),
  ];
  expect(order.every((place) => place >= 0)).toBe(true);
  expect([...order].sort((left, right) => left - right)).toEqual(order);
  expect(moments.filter(({ kind }) => kind === 'vote').length).toBeGreaterThanOrEqual(2);
});

test("a violation's timeline marker is placed at the trace record that it refers to", () => {
  const { recording, report } = cachedRun('sentinel/primary-killed');
  const verdict = { name: 'made-up', verdict: 'violated' as const, expected: null, detail: 'so it is', event: 1234 };
  const moment = buildMoments(recording, { ...report, verdicts: [verdict] }).find(({ kind }) => kind === 'violation');
  expect(moment).toMatchObject({ row: 1233, label: 'made-up: so it is', at: recording.rows.at[1233] });
});
