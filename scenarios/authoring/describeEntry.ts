/** Describes a plan step's target, parameters and duration as text. */
import { commandText } from '../../sim/schema/commandWords.ts';
import type { PlanEntry } from '../../sim/scenario.ts';

/**
 * Describes a step's target, parameters and duration. The callbacks format a duration (`lasting`), a role or name
 * (`named`) and a partition's number of groups (`parted`).
 */
export const describeTarget = (
  entry: PlanEntry,
  lasting: (seconds: number) => string = (seconds) => `for ${seconds} s`,
  named: (target: string) => string = (target) => target,
  parted: (groups: number) => string = (groups) => `${groups} groups`,
): string => {
  const parameters = Object.entries(entry.with ?? {}).map(([name, value]) => {
    if (typeof value !== 'object') return `${name}: ${typeof value === 'string' ? named(value) : String(value)}`;
    return value.some((item) => Array.isArray(item)) ? parted(value.length) : commandText(value);
  });
  return [
    ...(entry.target === undefined ? [] : [named(entry.target)]),
    ...parameters,
    ...(entry.forMs === undefined ? [] : [lasting(entry.forMs / 1000)]),
  ].join(', ');
};
