/** A plan entry's target in words: the target, what its parameters say, and for how long. */
import { commandText } from '../../sim/schema/commandWords.ts';
import type { PlanEntry } from '../../sim/scenario.ts';

/** `lasting` says how long it lasts, `named` a role, or a name as it is, and `parted` into how many groups. */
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
