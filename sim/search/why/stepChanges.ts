/**
 * Experiments that each remove one plan step. Equal simultaneous steps, such as both directions of a link, are removed
 * together.
 */
import { said } from '../../../engine/core/said.ts';
import { findKind } from '../../fault/kinds.ts';
import { targetPhrase } from '../../fault/targetPhrase.ts';
import { groupBy } from '../../base/groupBy.ts';
import type { ExpandedScenario, PlanEntry } from '../../model/scenario.ts';
import { commandText } from '../../base/schema/commandWords.ts';
import type { Wording } from '../../base/text/phrase.ts';
import { instant } from '../../base/text/formatValues.ts';
import type { Change } from './change.ts';

/** The maximum number of words of a command shown in a step's label. */
const WORDS_MAX = 4;

const keyOf = (step: PlanEntry): string => JSON.stringify([step.when, step.do, step.target, step.with?.['argv']]);

/** Marks an event-triggered step as `mayMiss`, since the removed step may have caused its event. */
const optional = (step: PlanEntry): PlanEntry => ('after' in step.when ? { ...step, mayMiss: true } : step);

export const stepChanges = ({ plan }: ExpandedScenario): readonly Change[] =>
  groupBy(plan, keyOf).map((same) => ({
    id: `no-step-${plan.indexOf(same[0]) + 1}`,
    kind: 'step',
    label: labelOf(same[0]),
    ...shortOf(
      same[0],
      plan.filter((step) => !same.includes(step)),
    ),
    planIndexes: same.map((step) => plan.indexOf(step)),
    fits: ({ report }) => (report.strikes[plan.indexOf(same[0])]?.resolved ?? null) !== null,
    apply: (scenario) => ({
      ...scenario,
      plan: scenario.plan.filter((step) => keyOf(step) !== keyOf(same[0])).map(optional),
    }),
  }));

/**
 * Returns a short label such as "without the fault at 5 s", unless the step has no fixed time or another step is within
 * 100 ms of it.
 */
const shortOf = ({ when, do: kind }: PlanEntry, others: readonly PlanEntry[]): Pick<Change, 'short'> => {
  if (!('atMs' in when) || others.some((other) => 'atMs' in other.when && Math.abs(other.when.atMs - when.atMs) < 100))
    return {};
  const at = instant(when.atMs);
  return {
    short: findKind(kind)?.isFault === true ? said`without the fault at ${at}` : said`without the action at ${at}`,
  };
};

const labelOf = ({ when, do: kind, target, with: values }: PlanEntry): Wording => {
  const what = kind === 'command' ? commandText(values?.['argv']).split(' ').slice(0, WORDS_MAX).join(' ') : kind;
  const step = target === undefined ? `\`${what}\`` : said`\`${what}\` on ${targetPhrase(target) ?? target}`;
  if ('after' in when) return said`without the step ${step} after ${when.after.kind}`;
  return said`without the step ${step} at ${instant('atMs' in when ? when.atMs : when.atMicros / 1000)}`;
};
