import { expect, test } from 'vitest';
import { FIRST_PRIMARY, onDown, onNote, onStep } from '../../../../scenarios/catalog/lessons/lesson.ts';
import { findAnchors } from '../../../../viz/model/anchors.ts';
import { cachedRun } from '../../../support/cachedRun.ts';

const { recording } = cachedRun('lessons/two-sentinels');

test('findAnchors locates an executed plan step by its index in the plan', () => {
  const [power, boot, none] = findAnchors(recording, [onStep(0), onStep(1), onStep(2)]);
  expect(power).toMatchObject({ at: 10_000_000 });
  expect(recording.detail(power?.row as number)).toMatchObject({ do: 'power', resolved: 'n1' });
  expect(boot).toMatchObject({ at: 30_000_000 });
  expect(none).toBeNull();
});

test('findAnchors locates an instrumentation event by kind, fields, node and occurrence', () => {
  const [down, secondDown, odown, elsewhere] = findAnchors(recording, [
    onDown(),
    onDown(2),
    onNote('odown'),
    onNote('odown', {}, 1, 'n1-sentinel'),
  ]);
  expect(down?.node).toBe('n2-sentinel');
  expect(recording.detail(down?.row as number)?.['note']).toMatchObject({ event: '+sdown', instance: FIRST_PRIMARY });
  // Only one sentinel is left, so there is no second SDOWN of the primary.
  expect(secondDown).toBeNull();
  expect(odown?.row).toBeGreaterThan(down?.row as number);
  expect(elsewhere).toBeNull();
});

test('findAnchors locates an ordinary trace record by its kind', () => {
  const [first, second] = findAnchors(recording, [
    { event: { kind: 'start', node: 'n1' } },
    { event: { kind: 'start', node: 'n1' }, nth: 2 },
  ]);
  expect(first?.at).toBeLessThan(1_000_000);
  expect(second?.at).toBeGreaterThanOrEqual(30_000_000);
});
