/** Runs a lesson as the web UI does: its own run A, and run B with its one change. */
import { readFileSync } from 'node:fs';
import { type Lesson, stagedScenario } from '../../scenarios/catalog/lessons/lesson.ts';
import { resolve } from '../../scenarios/index.ts';
import type { Scenario } from '../../sim/model/scenario.ts';
import { type FoundAnchor, findAnchors } from '../../viz/model/anchors.ts';
import { RunStore, type RunView } from '../../viz/model/runStore.ts';
import { finished } from './finished.ts';

export const readSeedFile = (file: string): string =>
  readFileSync(new URL(`../../scenarios/seeds/${file}`, import.meta.url), 'utf8');

interface LessonRuns {
  readonly store: RunStore;
  readonly a: RunView;
  readonly anchors: readonly (FoundAnchor | null)[];
  open(scenario: Scenario): RunView;
  changed(): RunView;
}

export const lessonRuns = (lesson: Lesson): LessonRuns => {
  const { seed, steps, change } = lesson;
  const store = new RunStore();
  const open = (scenario: Scenario) => finished(store.open(resolve(scenario, readSeedFile), seed));
  const a = open(stagedScenario(lesson));
  const anchors = findAnchors(
    store.recording(a.id),
    steps.map(({ when }) => when),
  );
  const changed = () => (change.kind === 'variant' ? open(change.scenario) : finished(store.fork(a.id, change)));
  return { store, a, anchors, open, changed };
};
