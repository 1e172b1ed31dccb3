/** The findings and invariants that this release can detect. A baseline records them for later comparisons. */
import { CHECKS } from '../../../sim/verify/checkRows.ts';
import { FINDING_RULES } from '../../check/findings/findingRules.ts';
import type { CheckRow } from '../../check/table.ts';

/** The IDs of all findings and the names of all invariants of this release. */
export const KNOWN_NOW: readonly string[] = [...FINDING_RULES.map(({ id }) => id), ...CHECKS.map(({ name }) => name)];

/**
 * Whether a fault has problems, and all of them are violations of invariants that the baseline's release did not have.
 * `known` lists the invariants that it did have.
 */
export const violatesOnlyUnknown = ({ problemPhrases = [] }: CheckRow, known: readonly string[]): boolean =>
  problemPhrases.length > 0 &&
  problemPhrases.every((problem) => {
    const failure = typeof problem === 'string' ? problem : problem.values['failure'];
    const check = typeof failure === 'object' && failure.code === 'failure.violated' ? failure.values['check'] : null;
    return typeof check === 'string' && KNOWN_NOW.includes(check) && !known.includes(check);
  });
