/** Explains a finished run: collects its steps, links each to its causes, and finds the chain that led to the outcome. */
import type { RunReport } from '../report.ts';
import type { ExpandedScenario } from '../scenario.ts';
import { inWords } from '../text/phrase.ts';
import { Course, type Witnesses } from './course.ts';
import { addLossSteps, addViolationSteps } from './dataSteps.ts';
import { addFailoverSteps, addStallSteps } from './failoverSteps.ts';
import { addMigrationSteps, addPlatformSteps, addRoleSteps, addSyncSteps } from './nodeSteps.ts';
import { addPlanSteps } from './planSteps.ts';
import { addObstacleSteps, addUnsyncedSteps } from './obstacleSteps.ts';
import { accountsOf } from './accounts.ts';
import { type Results, addOutageSteps, addRefusalSteps, beginning, ending } from './serviceSteps.ts';
import type { ExplanationStep, RunExplanation } from './step.ts';
import { stepPhrases } from './stepWords.ts';
import { whyOf } from './why.ts';

/** The report with its `explanation`, and with the causes in its summary. */
export const withExplanation = (scenario: ExpandedScenario, witnesses: Witnesses, report: RunReport): RunReport => {
  const course = new Course(scenario, witnesses, report);
  const results = addSteps(course);
  const explanation = linked(course, results);
  if (report.outcome === undefined) return { ...report, explanation };
  const { accounts, outcome } = accountsOf(course, report.outcome, results.outages[0]);
  return { ...report, outcome, explanation: { ...explanation, accounts } };
};

const addSteps = (course: Course): Results => {
  // Each looks for its causes among the steps of those before it.
  for (const add of [addPlanSteps, addPlatformSteps, addFailoverSteps, addRoleSteps, addObstacleSteps, addStallSteps])
    add(course);
  addSyncSteps(course);
  addUnsyncedSteps(course);
  addMigrationSteps(course);
  addRefusalSteps(course);
  return { losses: addLossSteps(course), anomalies: addViolationSteps(course), outages: addOutageSteps(course) };
};

const linked = (course: Course, results: Results): RunExplanation => {
  // The sort is stable, so a cause stays before an effect of the same instant.
  const during = [beginning(course), ...course.steps.filter(({ atMs }) => atMs <= course.endMs)];
  const drafts = [...during.sort((left, right) => left.atMs - right.atMs), ending(course, results)];
  const indexes = new Map(drafts.map((step, index) => [step, index]));
  const steps = drafts.map((step, index): ExplanationStep => {
    const { title, reason } = stepPhrases(step);
    const causes = step.causes.flatMap((cause) => indexes.get(cause) ?? []).filter((cause) => cause < index);
    return { ...step, text: `${inWords(title)} ${inWords(reason)}`, causes: [...new Set(causes)] };
  });
  return { steps, why: whyOf(steps, steps.length - 1) };
};
