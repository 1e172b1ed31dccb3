/**
 * The story of a run: the most important steps of its explanation, in the order of time.
 *
 * Always holds: it has the beginning, the outcome, what triggered that outcome, whatever blocked recovery, and every
 * action of the user. Other steps fill the room that is left.
 */
import type { ExplanationStep } from '../../../sim/story/step.ts';
import { ancestorsOf, withoutRepeats } from '../../../sim/story/why.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { NONE } from '../recording.ts';
import type { StoryMoment, StorySource } from './storyMoment.ts';

export const MOMENTS_MAX = 10;
/** Lighter steps are told only if the story would otherwise have fewer than `ENOUGH`, and those up to `MINOR` never. */
const HEAVY = 60;
const ENOUGH = 7;
const MINOR = 20;
/** A heavy step that led to the outcome ranks this much higher. */
const IN_WHY = 20;
/** Of the triggers of an outcome, and of its blockers, the story must have this many. */
const CAUSES_MAX = 4;

export const buildStory = (source: StorySource): readonly StoryMoment[] => {
  const steps = source.report.explanation?.steps ?? [];
  const all = [...steps.keys()];
  const why = source.report.explanation?.why ?? [];
  const weightOf = (index: number): number => steps[index]?.weight ?? 0;
  const rankOf = (index: number): number =>
    weightOf(index) + (weightOf(index) >= HEAVY && why.includes(index) ? IN_WHY : 0);
  const where = (indexes: readonly number[], isMeant: (step: ExplanationStep) => boolean): readonly number[] =>
    indexes.filter((index) => isMeant(steps[index] as ExplanationStep));
  const causes = withoutRepeats(steps, ancestorsOf(steps, steps.length - 1));
  const chosen = new Set([
    ...where(all, ({ code }) => /^(?:begins|ends)\b/.test(code)),
    ...where(causes, ({ part }) => part === 'trigger')
      .filter((index, rank) => rank === 0 || weightOf(index) >= HEAVY)
      .slice(0, CAUSES_MAX),
    ...where(causes, ({ part }) => part === 'blocker').slice(0, CAUSES_MAX),
  ]);
  const injected = where(all, (step) => isInjected(source, step) || isPinned(source, step));
  // The user's actions are told in addition, so that a fork does not lose the turns of its parent.
  for (const index of injected) chosen.delete(index);
  for (const index of all.filter((one) => !injected.includes(one)).sort((a, b) => rankOf(b) - rankOf(a) || a - b))
    if (weightOf(index) > MINOR && chosen.size < (weightOf(index) >= HEAVY ? MOMENTS_MAX : ENOUGH)) chosen.add(index);
  return [...chosen, ...injected]
    .map((index) => momentOf(source, index))
    .sort((left, right) => left.at - right.at || left.step - right.step);
};

const isInjected = ({ report: { plan }, injected }: StorySource, { planIndexes }: ExplanationStep): boolean =>
  planIndexes.some((index) => index >= plan.length - injected);

/** The page gives the user's actions a time in microseconds, which still marks them once the run is saved as a file. */
const isPinned = ({ report: { plan } }: StorySource, { planIndexes }: ExplanationStep): boolean =>
  planIndexes.some((index) => 'atMicros' in (plan[index]?.when ?? {}));

/** Throws `RangeError` if the explanation has no such step. */
export const momentOf = (source: StorySource, index: number): StoryMoment => {
  const step = source.report.explanation?.steps[index];
  if (step === undefined) throw new RangeError(`the explanation has no step ${index}`);
  const { code, values, facts, tone, about, atMs, event, causes } = step;
  const row = event > 0 ? event - 1 : rowOf(source, step);
  // A report has the event of a violation, but not always its time.
  const violation =
    code === 'violated' ? source.moments.find((one) => one.kind === 'violation' && one.row === row) : undefined;
  const at = violation !== undefined && tone !== 'loss' ? violation.at : Math.round(atMs * MICROS_PER_MS);
  const hasWhy = causes.length > 0 || code.startsWith('doomed');
  return { at, row, step: index, code, values, facts, tone, about, isInjected: isInjected(source, step), hasWhy };
};

const rowOf = ({ faults, operations }: StorySource, { planIndexes, code, atMs, about }: ExplanationStep): number =>
  (code.startsWith('doomed')
    ? operations.losses.find(({ write }) => write.acknowledgedMs === atMs && about.includes(write.client))
    : faults.find(({ ordinal }) => planIndexes.includes(ordinal))
  )?.row ?? NONE;
