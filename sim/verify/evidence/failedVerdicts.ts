/** The violations that make a run fail. */
import type { LostWrite, RunReport, VerdictReport } from '../../model/report.ts';

export const LEDGER_CHECK = 'ledger-no-bugs';

/** Returns the violations that fail the run, earliest trace event first, since later ones are often consequences. */
export const failedVerdicts = ({
  verdicts,
  failurePhrases = [],
}: Pick<RunReport, 'verdicts' | 'failurePhrases'>): readonly VerdictReport[] => {
  const failed = new Set(failurePhrases.map((failure) => (typeof failure === 'string' ? '' : failure.values['check'])));
  const rankOf = ({ event }: VerdictReport): number => event ?? Number.MAX_SAFE_INTEGER;
  return verdicts
    .filter(({ name, verdict }) => verdict === 'violated' && failed.has(name))
    .sort((left, right) => rankOf(left) - rankOf(right));
};

type Judged = Pick<RunReport, 'verdicts' | 'failurePhrases' | 'ledger'>;

/** Whether a lost write is classified as a bug only because of another violated invariant that fails the run. */
export const followsFromViolation = (report: Judged, { phrase: cause }: LostWrite): boolean =>
  cause?.code.startsWith('doubt.') === true &&
  failedVerdicts(report).some(({ name }) => name === cause.values['check']);

/**
 * Whether `check` is the lost-write invariant, and all its unexpected losses result from another violated invariant.
 */
export const isConsequence = (report: Judged, check: string): boolean =>
  check === LEDGER_CHECK &&
  report.ledger.bugs > 0 &&
  report.ledger.lostWrites.every((write) => write.permitted || followsFromViolation(report, write));

/** Returns the violation to show first: the earliest that fails the run and is not a consequence of another. */
export const leadingViolation = (report: Judged): VerdictReport | undefined =>
  failedVerdicts(report).find(({ name }) => !isConsequence(report, name));
