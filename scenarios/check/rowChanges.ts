/**
 * How the result of one fault differs from an earlier one. Data loss and downtime are compared separately, so that a
 * gain in one does not hide a loss in the other.
 *
 * Invariant: an unknown quantity is never read as zero, and becoming unknown is never an improvement.
 */
import { type Said, said } from '../../engine/core/said.ts';
import { type Severity, downtimeSeverity, lossSeverity, worstOf } from '../../sim/analysis/outcome/severity.ts';
import type { Wording } from '../../sim/base/text/phrase.ts';
import { duration } from '../../sim/base/text/formatValues.ts';
import { extentPhrase } from '../../sim/model/results/outcomeText.ts';
import { PER_CENT } from '../../engine/core/units.ts';
import { type CheckRow, lostOf } from './table.ts';
import { MINUTES_FROM_SECONDS, roughDuration } from './summary/rowText.ts';
import { MS_PER_SECOND } from '../../engine/core/units.ts';

/**
 * How much two durations must differ to count as a change. The margin is `downtimeMs` for downtime or `lossMs` for a
 * period of lost writes, plus the fraction `share` of the shorter duration. If the fault's availability changed, as
 * from "available" to "recovers", `verdictMs` is used instead of `downtimeMs`.
 */
export const TOLERANCE = { downtimeMs: 2000, verdictMs: 500, lossMs: 1000, share: 0.1 } as const;

/**
 * Without a measured loss, only the fraction of writes lost is known, which varies with timing. A loss counts as worse only if it
 * exceeds twice that fraction plus one percentage point.
 */
const LOST_SHARE = { factor: 2, more: 0.01 } as const;

/**
 * A change in one quantity, such as downtime. Its direction is `unknown` if the earlier result did not measure that
 * quantity, since the problem may then not be new.
 */
type Change = { readonly direction: 'worse' | 'better'; readonly says: Said } | { readonly direction: 'unknown' };

/** A difference between two results of a fault, in data loss, downtime or invariant violations. */
export type RowChange = Change & { readonly kind: 'loss' | 'downtime' | 'invariant' };

/** The first element of `downtimeSeverity` for a downtime that lasts as long as the fault. */
const OUTLASTS = 2;

/**
 * Returns the severity of a row's downtime, like `downtimeSeverity`. Writes that failed for the whole fault count
 * also without a measured downtime.
 */
const downtimeRank = ({ outcome: { downtime }, availability }: CheckRow): Severity =>
  !downtime.measured && availability === 'when repaired' ? [OUTLASTS, 0] : downtimeSeverity(downtime);

/**
 * Compares two severities: 1 if the second is clearly worse, -1 if clearly better, or else 0. Their durations are
 * compared only if both are finite (category 0); otherwise the categories decide.
 */
const signOf = ([kindThen, then]: Severity, [kindNow, now]: Severity, toleranceMs: number): number => {
  if (kindThen !== 0 || kindNow !== 0) return Math.sign(kindNow - kindThen);
  return Math.abs(now - then) > toleranceMs + TOLERANCE.share * Math.min(then, now) ? Math.sign(now - then) : 0;
};

const downtimeText = (row: CheckRow): Wording => {
  const [kind, ms] = downtimeRank(row);
  if (kind === 0)
    return ms === 0 ? said`none` : ms < MINUTES_FROM_SECONDS * MS_PER_SECOND ? duration(ms) : roughDuration(ms);
  return kind === OUTLASTS ? said`the whole length of the fault` : said`an outage that does not end`;
};

const lossText = ({ outcome: { data }, verdict }: CheckRow): Wording => {
  if (data.measured && data.value.extent !== 'none') return extentPhrase(data.value);
  return verdict === 'loses data' ? said`some acknowledged writes` : said`none`;
};

const downtimeChange = (then: CheckRow, now: CheckRow, name: Wording): Change | null => {
  const [before, after] = [downtimeRank(then), downtimeRank(now)];
  const [wasUnknown, isUnknown] = [before[0] === 1, after[0] === 1];
  const [from, to] = [downtimeText(then), downtimeText(now)];
  if (isUnknown)
    return wasUnknown
      ? null
      : { direction: 'worse', says: said`makes the downtime of ${name} unknown (before: ${from})` };
  if (wasUnknown) return { direction: 'unknown' };
  const sign = signOf(
    before,
    after,
    then.availability === now.availability ? TOLERANCE.downtimeMs : TOLERANCE.verdictMs,
  );
  if (sign === 0) return null;
  return sign > 0
    ? { direction: 'worse', says: said`raises the downtime of ${name} from ${from} to ${to}` }
    : { direction: 'better', says: said`lowers the downtime of ${name} from ${from} to ${to}` };
};

const percentOf = (row: CheckRow): string => (lostOf(row) * PER_CENT).toFixed(2);

const lossChange = (then: CheckRow, now: CheckRow, name: Wording): Change | null => {
  const [before, after] = [then.outcome.data, now.outcome.data];
  const [lost, loses] = [then.verdict === 'loses data', now.verdict === 'loses data'];
  const [from, to] = [lossText(then), lossText(now)];
  if (before.measured && !after.measured)
    return { direction: 'worse', says: said`makes the data loss of ${name} unknown (before: ${from})` };
  if (!before.measured && loses) {
    // Compare the measured fractions. Counting a lost dataset as 100% would not match the earlier fraction.
    const isWider = lost && now.lostShare.max > then.lostShare.max * LOST_SHARE.factor + LOST_SHARE.more;
    return isWider
      ? {
          direction: 'worse',
          says: said`raises the data loss of ${name} from ${percentOf(then)} % to ${percentOf(now)} % of the writes`,
        }
      : { direction: 'unknown' };
  }
  if (!after.measured || (!before.measured && !lost)) return null;
  const sign =
    lost === loses ? signOf(lossSeverity(before), lossSeverity(after), TOLERANCE.lossMs) : Number(loses) - Number(lost);
  if (sign === 0) return null;
  return sign > 0
    ? { direction: 'worse', says: said`raises the data loss of ${name} from ${from} to ${to}` }
    : { direction: 'better', says: said`lowers the data loss of ${name} from ${from} to ${to}` };
};

const invariantChange = (
  then: CheckRow,
  { problems: [problem], problemPhrases }: CheckRow,
  name: Wording,
): Change | null =>
  problem === undefined || then.problems.length > 0
    ? null
    : { direction: 'worse', says: said`violates an invariant in ${name}: ${problemPhrases?.[0] ?? problem}` };

/** The earlier results with which a fault's loss, downtime and invariant violations are each compared. */
export type EarlierRows = Readonly<Record<RowChange['kind'], CheckRow>>;

/**
 * Returns a key shared by faults that differ only in component names, such as `process/kill`. The two faults of a pair
 * are sorted, because their original order depends on the names.
 */
export const faultKindOf = ({ failures }: CheckRow): string =>
  failures
    .map(({ kind, fault }) => `${kind}/${fault}`)
    .sort()
    .join();

/** Returns the worst row for each quantity, or null if there are no rows. */
export const worstRows = (rows: readonly CheckRow[]): EarlierRows | null => {
  const loss = worstOf(rows, ({ outcome, verdict }) => {
    const [kind, amount] = lossSeverity(outcome.data);
    return [kind, amount + Number(verdict === 'loses data')];
  });
  const downtime = worstOf(rows, downtimeRank);
  const invariant = worstOf(rows, ({ problems }) => [0, problems.length]);
  return loss === undefined || downtime === undefined || invariant === undefined ? null : { loss, downtime, invariant };
};

/** Returns how the row `now` differs from earlier results. Messages refer to its fault as `name`. */
export const rowChanges = (then: EarlierRows | CheckRow, now: CheckRow, name: Wording): readonly RowChange[] =>
  (
    [
      ['loss', lossChange],
      ['downtime', downtimeChange],
      ['invariant', invariantChange],
    ] as const
  ).flatMap(([kind, changeOf]) => {
    const change = changeOf('cell' in then ? then : then[kind], now, name);
    return change === null ? [] : [{ kind, ...change }];
  });
