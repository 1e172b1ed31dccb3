import { describe, expect, test } from 'vitest';
import { lessonMetricOf } from '../../../../../viz/model/lessons/lessonMetrics.ts';
import { RunStore } from '../../../../../viz/model/runStore.ts';
import { resolvedScenario } from '../../../../simulation/resolvedScenario.ts';
import { finished } from '../../../../support/finished.ts';
import { claimHolds } from '../../../../../viz/model/lessons/lessonTask.ts';

const view = finished(new RunStore().open(resolvedScenario('lessons/which-replica'), 1));

describe('lesson metrics of a run', () => {
  test('lesson metrics match the report of the run', () => {
    expect(lessonMetricOf(view, 'acknowledged')).toBe(view.report.ledger.acknowledged);
    expect(lessonMetricOf(view, 'unavailable')).toBe(view.board.outageMs);
    expect(lessonMetricOf(view, 'lost')).toBe(0);
    expect(lessonMetricOf(view, 'failovers')).toBe(1);
    expect(lessonMetricOf(view, 'leaders')).toBe(1);
  });

  test('the metric "chosen" is the name of the promoted node, or null without a failover', () => {
    expect(lessonMetricOf(view, 'chosen')).toBe('n2');
    expect(lessonMetricOf({ ...view, report: { ...view.report, failovers: [] } }, 'chosen')).toBeNull();
  });

  test('the metric "odown" counts +odown events, but not -odown events', () => {
    expect(lessonMetricOf(view, 'odown')).toBe(view.moments.filter(({ label }) => label.startsWith('+odown')).length);
    expect(view.moments.some(({ kind }) => kind === 'notDown')).toBe(true);
  });
});

test("a lesson's statement about a metric is true only if the value is in range or equals the expected name", () => {
  expect(claimHolds(view, { figure: 'failovers', min: 1, max: 1 })).toBe(true);
  expect(claimHolds(view, { figure: 'failovers', min: 2 })).toBe(false);
  expect(claimHolds(view, { figure: 'failovers', max: 0 })).toBe(false);
  expect(claimHolds(view, { figure: 'chosen', is: 'n2' })).toBe(true);
  expect(claimHolds(view, { figure: 'chosen', is: 'n3' })).toBe(false);
  expect(claimHolds(view, { figure: 'chosen', min: 0 })).toBe(false);
});
