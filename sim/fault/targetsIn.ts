/**
 * Parses the targets of an injected fault from text such as `n1 | n2 n3`, where `|` separates the sides of a partition.
 * Traces and runs on real processes record only this text.
 */
import type { StrikeReport } from '../model/report.ts';

const UNTARGETED: readonly string[] = ['world', 'the name server'];

export const targetsIn = (resolved: string | null): Pick<StrikeReport, 'targets' | 'sides'> => {
  if (resolved === null) return {};
  const sides = UNTARGETED.includes(resolved) ? [] : resolved.split(' | ').map((side) => side.split(' '));
  return { targets: sides.flat(), ...(sides.length > 1 ? { sides } : {}) };
};
