/** Tests that signatures distinguish runs by their behaviour, not by exact times or names. */
import { expect, test } from 'vitest';
import { featuresOf, signatureOf } from '../../../../../sim/search/explore/signature.ts';
import { reportWith } from '../../../../support/sim/exploredReports.ts';

test('two runs get the same fingerprint if their event counts are similar and their nodes end in the same states', () => {
  const base = { marks: { tiltEntered: 5 }, fired: { kill: 2 }, unavailableMs: 4100 };
  const same = { marks: { tiltEntered: 7 }, fired: { kill: 3 }, unavailableMs: 5900 };
  const other = { marks: { tiltEntered: 8 }, fired: { kill: 2 }, unavailableMs: 4100 };
  const signature = (more: Parameters<typeof reportWith>[1]): string => signatureOf(featuresOf(reportWith([], more)));
  expect(signature(same)).toBe(signature(base));
  expect(signature(other)).not.toBe(signature(base));
  const turned = reportWith([], base).nodes.toReversed();
  expect(signature({ ...base, nodes: turned })).toBe(signature(base));
  expect(signature({ ...base, nodes: turned.slice(1) })).not.toBe(signature(base));
});

test("the labels that summarise a run's behaviour are sorted and have no duplicates", () => {
  const features = featuresOf(reportWith([], { marks: { a: 1, b: 40 }, fired: { kill: 1 } }));
  expect(features).toEqual([...new Set(features)].sort());
  expect(features).toEqual(
    expect.arrayContaining(['mark:a~1', 'mark:b~32', 'fired:kill~1', 'losses~0', 'ended:running replica~3']),
  );
});
