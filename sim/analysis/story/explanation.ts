/**
 * Explains a finished run as a sequence of steps. Links each step to its causes, and finds the chain of steps that led
 * to the outcome.
 */
import { assert } from '../../../engine/core/errors.ts';
import { worstGroup } from '../outcome/availability.ts';
import { lengthWithin } from '../outcome/spans.ts';
import type { RunReport } from '../../model/report.ts';
import type { ExpandedScenario } from '../../model/scenario.ts';
import { renderMessage } from '../../base/text/phrase.ts';
import { RunHistory, type RunRecords } from './runHistory.ts';
import { addLossSteps, addViolationSteps } from './dataSteps.ts';
import { addFailoverSteps, addStallSteps } from './failoverSteps.ts';
import { addMigrationSteps, addPlatformSteps, addRoleSteps, addSyncSteps } from './nodeSteps.ts';
import { addPlanSteps } from './planSteps.ts';
import { addObstacleSteps, addUnsyncedSteps } from './obstacleSteps.ts';
import { accountOf } from './account.ts';
import { causeLinesOf, harmCausesOf } from './harmCauses.ts';
import type { Accounts, ExplanationStep, RunExplanation } from '../../model/results/explanation.ts';
import { harmsOf } from './harms.ts';
import { addOutageSteps } from './outageSteps.ts';
import { type Results, addRefusalSteps, beginning, ending } from './serviceSteps.ts';
import type { DraftStep } from './step.ts';
import { stepPhrases } from './stepWords.ts';
import { whyOf } from './why.ts';

/** Returns the report with an `explanation` added. Its summary gains lines on what caused the outcome. */
export const withExplanation = (scenario: ExpandedScenario, records: RunRecords, report: RunReport): RunReport => {
  const runHistory = new RunHistory(scenario, records, report);
  const results = addSteps(runHistory);
  // The sort is stable, so a cause stays before an effect of the same instant.
  const during = [beginning(runHistory), ...runHistory.steps.filter(({ atMs }) => atMs <= runHistory.endMs)];
  const drafts = [...during.sort((left, right) => left.atMs - right.atMs), ending(runHistory, results)];
  const harms = harmsOf(runHistory, results);
  const explanation = { ...linked(drafts), account: accountOf(runHistory, drafts, harms) };
  if (report.outcome === undefined) return { ...report, explanation };
  const { summary } = report.outcome;
  const index = summary.findIndex(({ topic }) => topic === 'redundancy');
  const outcome = { ...report.outcome, summary: summary.toSpliced(index, 0, ...causeLinesOf(runHistory, harms)) };
  const accounts = harmCausesOf(runHistory, harms);
  assertSums(accounts, report);
  return { ...report, outcome, explanation: { ...explanation, accounts } };
};

const assertSums = ({ loss, downtime }: Accounts, { ledger, outcome }: RunReport): void => {
  const { shares = [] } = loss ?? {};
  assert(shares.reduce((sum, { writes }) => sum + writes, 0) === ledger.lost, 'the shares add up to the loss');
  if (outcome === undefined || downtime === undefined || downtime.phases.length === 0) return;
  const { groups, endMs } = outcome.availability;
  const totalMs = lengthWithin(worstGroup(groups)?.outages ?? [], 0, endMs);
  assert(downtime.phases.reduce((sum, { ms }) => sum + ms, 0) === totalMs, 'the phases add up to the downtime');
};

const addSteps = (runHistory: RunHistory): Results => {
  // The order matters: each function looks for causes among the steps that the earlier functions added.
  for (const add of [addPlanSteps, addPlatformSteps, addFailoverSteps, addRoleSteps, addObstacleSteps, addStallSteps])
    add(runHistory);
  addSyncSteps(runHistory);
  addUnsyncedSteps(runHistory);
  addMigrationSteps(runHistory);
  addRefusalSteps(runHistory);
  const losses = addLossSteps(runHistory);
  return { losses, anomalies: addViolationSteps(runHistory), outages: addOutageSteps(runHistory, losses) };
};

const linked = (drafts: readonly DraftStep[]): RunExplanation => {
  const indexes = new Map(drafts.map((step, index) => [step, index]));
  const steps = drafts.map((step, index): ExplanationStep => {
    assert(step.atMs >= (drafts[index - 1]?.atMs ?? 0), 'steps are sorted by time');
    const { title, reason } = stepPhrases(step);
    const causes = step.causes.flatMap((cause) => indexes.get(cause) ?? []).filter((cause) => cause < index);
    return { ...step, text: `${renderMessage(title)} ${renderMessage(reason)}`, causes: [...new Set(causes)] };
  });
  return { steps, why: whyOf(steps, steps.length - 1) };
};
