/**
 * The cause of each harm of a run. The terminal, `check` and the web UI all show these.
 *
 * Always holds: a cause restates steps of the explanation or records of the ledger. Where these do not account for a harm,
 * it says so.
 */
import { type RunOutcome, type Statement, statement } from '../outcome/outcome.ts';
import { ownViolations } from '../outcome/violations.ts';
import { type Phrase, phrase } from '../text/phrase.ts';
import { instant } from '../text/wording.ts';
import type { Course } from './course.ts';
import { anomaliesOf } from './dataSteps.ts';
import { type DowntimeAccount, downtimeAccountOf, sentenceOf, sentences } from './downtimeAccount.ts';
import { type LossAccount, lossAccountOf } from './lossAccount.ts';
import type { Draft } from './step.ts';

/** Each is absent if the run has no such harm. */
export interface Accounts {
  readonly loss?: LossAccount;
  readonly downtime?: DowntimeAccount;
  /** Why a replica that is running is not in sync at the end. `cause` is `null` if that was not determined. */
  readonly redundancy?: { readonly cause: Statement | null };
}

/** The accounts, and the outcome with a line for each. `outage` is the step of the longest outage. */
export const accountsOf = (
  course: Course,
  outcome: RunOutcome,
  outage: Draft | undefined,
): { readonly accounts: Accounts; readonly outcome: RunOutcome } => {
  const { report } = course;
  const [loss, downtime] = [lossAccountOf(course), downtimeAccountOf(course, outage)];
  const isEndless = downtime?.account.phases.length === 0;
  // Without a primary, no replica can be in sync.
  const redundancy = isEndless ? undefined : unsyncedCause(course, outcome);
  const violations = ownViolations(report);
  const [violated] = [...anomaliesOf(violations), ...violations];
  const [crash] = course.all('crashed');
  const lines: readonly (Phrase | undefined)[] = [
    ...(isEndless ? [downtime?.line, loss?.line] : [loss?.line, downtime?.line]),
    crash && phrase('summary.crash', { node: crash.node, at: instant(crash.atMs), reason: crash.reason }),
    redundancy === null
      ? phrase('summary.noRedundancyCause')
      : redundancy && phrase('summary.redundancyCause', { cause: redundancy }),
    violated === undefined || loss !== null
      ? undefined
      : phrase('summary.violated', { check: violated.name, detail: violated.phrase ?? violated.detail }),
  ];
  const index = outcome.summary.findIndex(({ topic }) => topic === 'redundancy');
  const added = lines.flatMap((line) =>
    line === undefined ? [] : [{ topic: 'cause', tone: 'neutral', ...statement(line) } as const],
  );
  return {
    accounts: {
      ...(loss === null ? {} : { loss: loss.account }),
      ...(downtime === null ? {} : { downtime: downtime.account }),
      ...(redundancy === undefined
        ? {}
        : { redundancy: { cause: redundancy === null ? null : statement(redundancy) } }),
    },
    outcome: { ...outcome, summary: outcome.summary.toSpliced(index, 0, ...added) },
  };
};

/** Undefined: all missing replicas are down, which the outcome says already. */
const unsyncedCause = (course: Course, { redundancy }: RunOutcome): Phrase | null | undefined => {
  const { missing = [] } = redundancy.measured && redundancy.value.state === 'degraded' ? redundancy.value : {};
  const step = course.last(['loop', 'unsynced', 'newId', 'followsItself', 'orderRefused'], course.endMs, ({ about }) =>
    missing.includes(about[0] ?? ''),
  );
  const excuse = course.report.verdicts.find(
    ({ name, excusePhrase }) =>
      excusePhrase !== undefined && (name === 'convergence' || name === 'one-writable-primary'),
  )?.excusePhrase;
  const overflow = step?.causes.find(({ code }) => code === 'overflowed');
  if (step !== undefined && overflow !== undefined)
    return sentences([sentenceOf(overflow), sentenceOf(step)]) as Phrase;
  if (step !== undefined && (step.code !== 'unsynced' || excuse === undefined)) return sentenceOf(step);
  // A node that has left a cluster is a primary.
  const isMeant = (node: string): boolean =>
    course.isUp(node, course.endMs) && !(course.isCluster && course.roleAt(node, course.endMs)?.isPrimary === true);
  if (!missing.some(isMeant)) return undefined;
  return excuse === undefined ? null : phrase('why.blocked', { why: excuse });
};
