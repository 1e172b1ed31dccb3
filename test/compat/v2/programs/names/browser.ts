/** All that faultline exports. */
import {
  type Incident, type Lesson, type LessonAnchor, type LessonClaim, type LessonFigure, type LessonStep, type OwnNames,
  type SavedRun, defineScenario, findLesson, findScenario, incidents, isSavedRun, lessons, readSavedRun, readScenario,
  resolve, saveRun, savedRunText, scenarioFor, scenarios,
} from 'faultline';

type Has<Type, Field extends Type extends unknown ? keyof Type : never> = Field;

export type Fields = [
  Has<Incident, 'scenario' | 'reports' | 'says' | 'today' | 'notes'>,
  Has<Lesson, 'name' | 'scenario' | 'seed' | 'steps' | 'prediction' | 'change' | 'comparisons'>,
  Has<LessonClaim, 'figure' | 'min' | 'max' | 'is'>,
  Has<LessonStep, 'key' | 'when' | 'about'>,
  Has<OwnNames, 'checks' | 'workloads' | 'property' | 'apps'>,
  Has<SavedRun, 'faultline' | 'killsLast' | 'seed' | 'traceHash' | 'scenario'>,
];

export type Others = [
  LessonAnchor, LessonFigure,
];

export const values: readonly unknown[] = [
  defineScenario, findLesson, findScenario, incidents, isSavedRun, lessons, readSavedRun, readScenario, resolve,
  saveRun, savedRunText, scenarioFor, scenarios,
];
if (values.includes(undefined)) throw new Error('a value is not there');
