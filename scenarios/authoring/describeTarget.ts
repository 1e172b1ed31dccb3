/** Describes a plan step's target, parameters and duration as text. */
import { commandText } from '../../sim/base/schema/commandWords.ts';
import type { PlanEntry } from '../../sim/model/scenario.ts';

/**
 * Describes a step's target, parameters and duration. Callbacks format a duration (`formatDuration`), a role or name
 * (`formatTarget`) and a partition's number of groups (`formatGroups`).
 */
export const describeTarget = (
  entry: PlanEntry,
  formatDuration: (seconds: number) => string = (seconds) => `for ${seconds} s`,
  formatTarget: (target: string) => string = (target) => target,
  formatGroups: (groups: number) => string = (groups) => `${groups} groups`,
): string => {
  const parameters = Object.entries(entry.with ?? {}).map(([name, value]) => {
    if (typeof value !== 'object') return `${name}: ${typeof value === 'string' ? formatTarget(value) : String(value)}`;
    return value.some((item) => Array.isArray(item)) ? formatGroups(value.length) : commandText(value);
  });
  return [
    ...(entry.target === undefined ? [] : [formatTarget(entry.target)]),
    ...parameters,
    ...(entry.forMs === undefined ? [] : [formatDuration(entry.forMs / 1000)]),
  ].join(', ');
};
