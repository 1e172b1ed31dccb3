/**
 * Builds a short chain of causes, from the initial fault to an explanation step. The terminal and the web UI both show
 * this chain.
 */
import { groupBy } from '../../base/groupBy.ts';
import type { ExplanationStep } from '../../model/results/explanation.ts';

export const CHAIN_MAX = 7;

/** Returns the indexes of all steps that led to the step at `index`, sorted by time. */
const ancestorsOf = (steps: readonly ExplanationStep[], index: number): readonly number[] => {
  const found = new Set(steps[index]?.causes);
  for (const cause of found) for (const earlier of steps[cause]?.causes ?? []) found.add(earlier);
  return [...found].sort((left, right) => left - right);
};

/** Keeps only the first of several equivalent steps, such as repeated failed elections. */
const withoutRepeats = (steps: readonly ExplanationStep[], indexes: readonly number[]): readonly number[] => {
  const keyOf = (index: number): string => {
    const { code, values, about, planIndexes, part } = steps[index] as ExplanationStep;
    if (part === 'blocker') return code;
    if (code === 'elected') return `${code} ${about[1]}`;
    return planIndexes.length > 0 ? `#${index}` : `${code} ${String(values['other'] ?? about[0])}`;
  };
  return groupBy(indexes, keyOf).map(([first]) => first);
};

/** How many of the initial faults get priority when a chain of causes is shortened. */
const TRIGGERS_MAX = 2;
/**
 * The `weight` up to which an obstacle to recovery counts as minor. A minor obstacle only prolongs the downtime, so it
 * is the first to be dropped from a chain that explains a data loss.
 */
const MAJOR = 60;

/**
 * Returns the indexes of the steps that led to the step at `index`, followed by `index` itself. If there are too many,
 * it prefers the initial faults, then the obstacles to recovery, and then the most important other events. A run's last
 * step is only a summary, so that step is left out of its own chain.
 */
export const whyOf = (steps: readonly ExplanationStep[], index: number): readonly number[] => {
  const own = index === steps.length - 1 ? [] : [index];
  const direct = own.length === 0 ? (steps[index]?.causes ?? []) : [];
  const ancestors =
    own.length === 0 ? direct.flatMap((one) => [one, ...ancestorsOf(steps, one)]) : ancestorsOf(steps, index);
  const causes = withoutRepeats(
    steps,
    [...new Set(ancestors)].sort((left, right) => left - right),
  );
  const triggers = causes.filter((cause) => steps[cause]?.part === 'trigger').slice(0, TRIGGERS_MAX);
  const isLoss = [index, ...direct].some((one) => steps[one]?.tone === 'loss' && one !== steps.length - 1);
  const rankOf = (cause: number): number => {
    const { part, weight } = steps[cause] as ExplanationStep;
    const isResult = direct.includes(cause) && part === 'event';
    if (triggers.includes(cause) || isResult) return weight + 200;
    if (part !== 'blocker') return weight;
    return weight > MAJOR || !isLoss ? weight + 100 : 0;
  };
  const kept = [...causes]
    .sort((left, right) => rankOf(right) - rankOf(left) || left - right)
    .slice(0, CHAIN_MAX - own.length);
  return [...kept.sort((left, right) => left - right), ...own];
};
