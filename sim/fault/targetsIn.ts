/** Parses a step's targets from its `resolved` text, which is all that traces and runs on real processes record. */
import type { StrikeReport } from '../report.ts';

const UNTARGETED: readonly string[] = ['world', 'the name server'];

export const targetsIn = (resolved: string | null): Pick<StrikeReport, 'targets' | 'sides'> => {
  if (resolved === null) return {};
  const sides = UNTARGETED.includes(resolved) ? [] : resolved.split(' | ').map((side) => side.split(' '));
  return { targets: sides.flat(), ...(sides.length > 1 ? { sides } : {}) };
};
