/**
 * The library as a browser gets it: the built-in scenarios and lessons, the helpers for writing and resolving a scenario,
 * saved runs, and `checkDeployment` on the calling thread. Files are read through a reader that the caller passes in.
 *
 * Invariant: this module never imports code that needs Node.js, even indirectly.
 */
export { checkDeployment } from './check/checkHere.ts';
export type { CheckDeploymentOptions, DeploymentCheck } from './check/checkDeployment.ts';
export type { CheckProgress } from './check/faultTable.ts';
export type { CheckJob, CheckPhase, CheckRunner } from './check/runs.ts';
export type { CheckOutcome } from './check/summary/checkOutcome.ts';
export type { Finding, FindingSeverity, FoldedFinding, Rollout } from './check/findings/finding.ts';
export type { Judgement } from './check/requirements.ts';
export type { CheckReport, CheckRow } from './check/table.ts';
export { findLesson, lessons } from './catalog/lessons/index.ts';
export type { Lesson, LessonAnchor, LessonClaim, LessonFigure, LessonStep } from './catalog/lessons/lesson.ts';
export { incidents } from './catalog/incidents/index.ts';
export type { Incident } from './catalog/incidents/incident.ts';
export { scenarioFor } from './check/importedScenario.ts';
export { defineScenario, readScenario, resolve } from './authoring/resolve.ts';
export { isSavedRun, readSavedRun, saveRun, savedRunText } from './authoring/savedRun.ts';
export type { OwnNames, SavedRun } from './authoring/savedRun.ts';
export { findScenario, scenarios } from './catalog/builtIn.ts';
