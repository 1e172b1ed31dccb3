/** The targets of a step of which only the text `resolved` is known, as in a trace or on real processes. */
import type { StrikeReport } from '../report.ts';

const UNTARGETED: readonly string[] = ['world', 'the name server'];

export const targetsIn = (resolved: string | null): Pick<StrikeReport, 'targets' | 'sides'> => {
  if (resolved === null) return {};
  const sides = UNTARGETED.includes(resolved) ? [] : resolved.split(' | ').map((side) => side.split(' '));
  return { targets: sides.flat(), ...(sides.length > 1 ? { sides } : {}) };
};
