/**
 * Selects the events that the web UI narrates for a run: its setup, its most important events, and its outcome.
 *
 * Invariant: the story also includes every action of the user.
 */
import { isToldByActions } from '../../../sim/analysis/actions/testAccount.ts';
import type { TestAction } from '../../../sim/model/results/testActions.ts';
import { isOneOf } from '../../../sim/analysis/story/runHistory.ts';
import type { ExplanationStep } from '../../../sim/model/results/explanation.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { NONE } from '../recording.ts';
import type { StoryMoment, StorySource } from './storyMoment.ts';

export const MOMENTS_MAX = 10;
/** Minor events are added to a run's narrative only while it has fewer than this many events. */
const MOMENTS_MIN = 7;

export const buildStory = (source: StorySource): readonly StoryMoment[] => {
  const { steps = [], account } = source.report.explanation ?? {};
  const where = (isMeant: (step: ExplanationStep) => boolean): readonly number[] =>
    steps.flatMap((step, index) => (isMeant(step) ? [index] : []));
  const chosen = new Set(where((step) => isOneOf(step, ['begins', 'ends'])));
  // Faults that the user added do not count towards the limit on narrated events. They thus never displace the key
  // events of the original run.
  const injected = where((step) => isInjected(source, step) || isPinned(source, step));
  for (const { step, rank } of (account?.events ?? []).toSorted((left, right) => right.rank - left.rank))
    if (!injected.includes(step) && chosen.size < (rank >= 0 ? MOMENTS_MAX : MOMENTS_MIN)) chosen.add(step);
  const story = [...chosen, ...injected]
    .map((index) => momentOf(source, index))
    .sort((left, right) => left.at - right.at || left.step - right.step);
  const failure = source.report.actions?.at(-1);
  return failure?.kind === 'failure' ? untilFailure(story, failure) : story;
};

/** Ends the story of a test at its failure, and leaves out what its actions tell in the test's own words. */
const untilFailure = (story: readonly StoryMoment[], { at, text }: TestAction): readonly StoryMoment[] => [
  ...story.filter((moment) => moment.at <= at && !isToldByActions(moment)),
  {
    ...{ at, row: NONE, step: story.at(-1)?.step ?? 0, code: 'testFails', values: { error: text } },
    ...{ facts: [], tone: 'loss', about: [], isInjected: false, hasWhy: false },
  },
];

const isInjected = ({ report: { plan }, injected }: StorySource, { planIndexes }: ExplanationStep): boolean =>
  planIndexes.some((index) => index >= plan.length - injected);

/**
 * Returns whether an explanation step comes from a plan step timed with `atMicros`. The web UI times the user's actions
 * that way, so this identifies them even in a saved run.
 */
const isPinned = ({ report: { plan } }: StorySource, { planIndexes }: ExplanationStep): boolean =>
  planIndexes.some((index) => 'atMicros' in (plan[index]?.when ?? {}));

/**
 * Converts a step of the run's explanation into an event that the web UI narrates. Throws `RangeError` if there is no
 * such step.
 */
export const momentOf = (source: StorySource, index: number): StoryMoment => {
  const step = source.report.explanation?.steps[index];
  if (step === undefined) throw new RangeError(`the explanation has no step ${index}`);
  const { code, values, facts, tone, about, atMs, event, causes } = step;
  const row = event > 0 ? event - 1 : rowOf(source, step);
  // A custom invariant may report the event of a violation without its time.
  const violation =
    code === 'violated'
      ? source.moments.find((moment) => moment.kind === 'violation' && moment.row === row)
      : undefined;
  const at = Math.min(violation?.at ?? Infinity, Math.round(atMs * MICROS_PER_MS));
  const hasWhy = causes.length > 0 || code.startsWith('doomed');
  const { steps = [], account } = source.report.explanation ?? {};
  const headline = index === steps.length - 1 ? (account?.headline ?? []).map(({ phrase }) => phrase) : [];
  return {
    ...(headline.length > 0 && { headline }),
    at,
    row,
    step: index,
    code,
    values,
    facts,
    tone,
    about,
    isInjected: isInjected(source, step),
    hasWhy,
  };
};

const rowOf = ({ faults, operations }: StorySource, { planIndexes, code, atMs, about }: ExplanationStep): number =>
  (code.startsWith('doomed')
    ? operations.losses.find(({ write }) => write.acknowledgedMs === atMs && about.includes(write.client))
    : faults.find(({ ordinal }) => planIndexes.includes(ordinal))
  )?.row ?? NONE;
