/**
 * Checks each lesson against its runs. Its scenario (run A) meets its expectations, its steps match events in order,
 * and the report proves its prediction's answer. Run B, with one setting changed, differs as the lesson states.
 */
import { describe, expect, test } from 'vitest';
import { lessons } from '../../scenarios/index.ts';
import { compareDowntime } from '../../viz/model/comparison.ts';
import { lessonMetricOf } from '../../viz/model/lessons/lessonMetrics.ts';
import type { RunView } from '../../viz/model/runStore.ts';
import { safetyProblems } from './resolvedScenario.ts';
import { storyFlaws } from '../support/storyFlaws.ts';
import { lessonRuns } from '../support/lessonRuns.ts';
import { claimHolds } from '../../viz/model/lessons/lessonTask.ts';

test('there are 26 lessons with unique names, and each scenario is named after its lesson', () => {
  expect(new Set(lessons.map(({ name }) => name)).size).toBe(26);
  for (const { name, scenario } of lessons) expect(scenario.name).toBe(`lessons/${name}`);
});

describe.each(lessons.map((lesson) => [lesson.name, lesson] as const))('the lesson %s', (_name, lesson) => {
  let runs: ReturnType<typeof lessonRuns>;
  let a: RunView;
  let b: RunView;

  test("the lesson's run meets its expectations, and its one change gives a different run", () => {
    runs = lessonRuns(lesson);
    ({ a } = runs);
    expect([...a.report.failures, ...safetyProblems(a.report)], a.report.replay).toEqual([]);
    expect(a.report.ledger).toMatchObject({ bugs: 0, unknown: 0 });
    b = runs.changed();
    expect(b.report.ledger).toMatchObject({ bugs: 0, unknown: 0 });
    expect(runs.store.difference(a.id, b.id)).not.toBeNull();
    for (const { explanation } of [a.report, b.report]) {
      expect(storyFlaws(explanation?.steps ?? [])).toEqual([]);
      expect(explanation?.account?.headline.map(({ text }) => text).join(' ')).not.toContain('no client wrote');
    }
  });

  test('each step of the lesson matches an event of the run, in order', () => {
    const found = runs.anchors;
    expect(found.map((anchor, index) => (anchor === null ? lesson.steps[index]?.key : ''))).toEqual(
      lesson.steps.map(() => ''),
    );
    const rows = found.map((anchor) => anchor?.row ?? -1);
    expect(rows).toEqual([...rows].sort((left, right) => left - right));
    const lanes = new Set(a.lanes.map(({ name }) => name));
    for (const name of lesson.steps.flatMap(({ about = [] }) => about)) expect(lanes).toContain(name);
  });

  test('a lesson asks its quiz question before the last step, and the run confirms the correct answer', () => {
    const { after, options, answer, proof } = lesson.prediction;
    expect(lesson.steps.findIndex(({ key }) => key === after)).toBeGreaterThanOrEqual(0);
    expect(lesson.steps.at(-1)?.key).not.toBe(after);
    expect(options).toContain(answer);
    expect(proof.length).toBeGreaterThan(0);
    for (const claim of proof)
      expect(claimHolds(a, claim), `${claim.figure} is ${lessonMetricOf(a, claim.figure)}`).toBe(true);
  });

  test("the downtime of a lesson's original and changed runs is within the ranges that the lesson states", () => {
    const told = lesson.comparisons.find(({ figure }) => figure === 'unavailable');
    const [row] = compareDowntime(a.report, b.report);
    for (const [figure, claim] of [
      [row?.left, told?.a],
      [row?.right, told?.b],
    ] as const) {
      expect(figure?.ms ?? 0).toBeGreaterThanOrEqual(claim?.min ?? 0);
      expect(figure?.ms ?? 0).toBeLessThanOrEqual(claim?.max ?? Infinity);
    }
  });

  test('the metrics of the original and the changed run differ as the lesson states', () => {
    const told = lesson.comparisons.flatMap(({ figure, a: inA, b: inB }) => [
      {
        run: 'A',
        value: lessonMetricOf(a, figure),
        claim: { figure, ...inA },
        holds: claimHolds(a, { figure, ...inA }),
      },
      {
        run: 'B',
        value: lessonMetricOf(b, figure),
        claim: { figure, ...inB },
        holds: claimHolds(b, { figure, ...inB }),
      },
    ]);
    expect(told.filter(({ holds }) => !holds)).toEqual([]);
    expect(lesson.comparisons.some(({ figure }) => lessonMetricOf(a, figure) !== lessonMetricOf(b, figure))).toBe(true);
  });
});
