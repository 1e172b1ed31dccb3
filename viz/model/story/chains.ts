/** Finds the chain of causes that the web UI shows when the user asks "Why?" about an event or about the whole run. */
import { lastCopyOf } from '../../../sim/analysis/story/dataSteps.ts';
import type { ExplanationStep } from '../../../sim/model/results/explanation.ts';
import { whyOf } from '../../../sim/analysis/story/why.ts';
import type { LostWrite } from '../../../sim/model/report.ts';
import type { MomentKind } from '../moments.ts';
import { momentOf } from './story.ts';
import type { StoryMoment, StorySource } from './storyMoment.ts';

/**
 * For each kind of timeline marker, a pattern for the codes of the explanation steps that describe it. For example,
 * several sentinels may reach ODOWN, but share one `agreed` step.
 */
const RELATED: Partial<Record<MomentKind, RegExp>> = {
  odown: /^agreed/,
  fail: /^failed/,
  vote: /^(?:elected|notElected|forced)/,
  election: /^(?:elected|notElected)/,
  switch: /^promoted/,
};
const RELATED_MS = 12_000;

const stepsOf = ({ report }: StorySource): readonly ExplanationStep[] => report.explanation?.steps ?? [];

const nearest = (source: StorySource, atMs: number, isMeant: (step: ExplanationStep) => boolean): number | null => {
  const distanceOf = (index: number): number => Math.abs((stepsOf(source)[index]?.atMs ?? 0) - atMs);
  const meant = stepsOf(source).flatMap((step, index) => (isMeant(step) ? [index] : []));
  return meant.sort((left, right) => distanceOf(left) - distanceOf(right))[0] ?? null;
};

/**
 * Returns the step of the run's explanation in which a write disappeared from the last node that had it. If that node
 * has no such step, returns the step about lost writes that is nearest in time.
 */
const stepOfLoss = (source: StorySource, write: LostWrite): number | null => {
  const copy = lastCopyOf(write);
  const isLoss = ({ values }: ExplanationStep): boolean => 'writes' in values;
  return copy === undefined
    ? null
    : (nearest(source, copy.atMs, (step) => isLoss(step) && step.about[0] === copy.node) ??
        nearest(source, copy.atMs, isLoss));
};

/** Returns the step of the run's explanation that covers a trace record, or null if no step does. */
export const stepOfRecord = (source: StorySource, row: number): number | null => {
  const loss = source.operations.losses.find((candidate) => candidate.row === row);
  if (loss !== undefined) return stepOfLoss(source, loss.write);
  const { ordinal = -1 } = source.faults.find((fault) => fault.row === row) ?? {};
  const own = stepsOf(source).findLastIndex(
    ({ event, planIndexes }) => event === row + 1 || planIndexes.includes(ordinal),
  );
  if (own >= 0) return own;
  const moment = source.moments.find((candidate) => candidate.row === row);
  const related = moment === undefined ? undefined : RELATED[moment.kind];
  const atMs = (moment?.at ?? 0) / 1000;
  return related === undefined
    ? null
    : nearest(source, atMs, (step) => related.test(step.code) && Math.abs(step.atMs - atMs) < RELATED_MS);
};

/**
 * Returns the chain of causes for the step `index` of the run's explanation. If the step is the acknowledgement of a
 * write that is lost later, the chain explains that loss.
 */
export const chainOf = (source: StorySource, index: number): readonly StoryMoment[] => {
  if (index < 0) return [];
  const { code, row } = momentOf(source, index);
  const target = code.startsWith('doomed') ? (stepOfRecord(source, row) ?? index) : index;
  return whyOf(stepsOf(source), target).map((step) => momentOf(source, step));
};
