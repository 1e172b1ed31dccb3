/**
 * Returns the machine-readable causes of a run's data loss, downtime and lost redundancy. `faultline check` shows these
 * causes, and the run's summary has a line for each.
 */
import { type SummaryLine, statement } from '../../model/results/outcome.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import type { RunHistory } from './runHistory.ts';
import type { RunHarms } from './harms.ts';
import { lossAccountOf, lossReasonsOf } from './lossAccount.ts';
import { sentences, stepPhrases } from './stepWords.ts';
import type { Fault } from './symptoms.ts';
import type { Accounts } from '../../model/results/explanation.ts';

export const harmCausesOf = ({ report }: RunHistory, { downtime, unsynced }: RunHarms): Accounts => {
  const loss = lossAccountOf(report);
  return {
    ...(loss === undefined ? {} : { loss }),
    ...(downtime === undefined ? {} : { downtime: downtime.account }),
    ...(unsynced === undefined ? {} : { redundancy: { cause: unsynced === null ? null : statement(unsynced) } }),
  };
};

/** Returns the summary lines that say what caused the data loss, the downtime and any other damage. */
export const causeLinesOf = (
  { report }: RunHistory,
  { faults, downtime, unsynced, violated }: RunHarms,
): readonly SummaryLine<'cause'>[] => {
  const describe = (some: readonly Fault[], ...more: readonly (Phrase | null | undefined)[]): readonly Phrase[] => [
    ...new Set([...some.map(({ step }) => stepPhrases(step).title), ...more.flatMap((one) => one ?? [])]),
  ];
  const ofLoss = describe(faults.loss, ...lossReasonsOf(report));
  const ofDowntime = describe(faults.downtime, downtime?.account.cause?.phrase, downtime?.time);
  return [
    report.ledger.lost > 0 && phrase('summary.lossCause', { cause: sentences(ofLoss) }),
    downtime !== undefined &&
      (ofDowntime.length === 0
        ? phrase('summary.noDowntimeCause')
        : phrase('summary.downtimeCause', { cause: sentences(ofDowntime) })),
    unsynced === null
      ? phrase('summary.noRedundancyCause')
      : unsynced && phrase('summary.redundancyCause', { cause: unsynced }),
    violated !== undefined &&
      report.ledger.lost === 0 &&
      phrase('summary.violated', { check: violated.name, detail: violated.phrase ?? violated.detail }),
  ].flatMap((line) => (line ? [{ topic: 'cause', tone: 'neutral', ...statement(line) }] : []));
};
