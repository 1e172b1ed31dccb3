/** Cuts the account of a run down to what happened to the deployment while its test was running. */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { RunReport } from '../../model/report.ts';
import type { AccountEvent, ExplanationStep } from '../../model/results/explanation.ts';
import { isOneOf } from '../story/runHistory.ts';

/** Whether a step speaks of the built-in clients' downtime, or of a loss, which a test's actions tell in its own words. */
export const isToldByActions = (step: Pick<ExplanationStep, 'code' | 'tone'>): boolean =>
  step.tone === 'loss' || isOneOf(step, ['outage', 'served', 'stuck', 'doomed', 'ends']);

const EVENTS_MAX = 6;

/** Returns the most important events up to the time `endAt`, without the faults and without what `isToldByActions`. */
export const deploymentEventsOf = ({ explanation }: RunReport, endAt: number): readonly AccountEvent[] => {
  const events = (explanation?.account?.events ?? []).filter(({ atMs, step: index, rank }) => {
    const step = explanation?.steps[index];
    return atMs * MICROS_PER_MS <= endAt && rank >= 0 && step?.planIndexes.length === 0 && !isToldByActions(step);
  });
  const kept = new Set(events.toSorted((left, right) => right.rank - left.rank).slice(0, EVENTS_MAX));
  return events.filter((event) => kept.has(event));
};
