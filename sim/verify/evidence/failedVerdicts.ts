/** The violations that make a run fail. */
import type { RunReport, VerdictReport } from '../../report.ts';

/** Those with an event come first, in its order, since later ones often follow from it. */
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
