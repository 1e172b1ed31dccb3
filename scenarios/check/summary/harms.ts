/**
 * The single ranking of data loss and downtime (harm). It orders the rows of a check, chooses its first sentence, and
 * gives findings their severity.
 */
import type { CheckReport, CheckRow } from '../table.ts';
import {
  compareSeverity,
  downtimeSeverity,
  lossSeverity,
  redundancySeverity,
} from '../../../sim/analysis/outcome/severity.ts';

/** The faults that are common in production, the most frequent first. */
const LIKELY: readonly string[] = ['kill', 'restart', 'replace', 'rolling update', 'drain', 'power'];

/**
 * The thresholds of the `HARM` levels. Losing more than a few seconds of writes is serious, and so is an outage that is
 * longer than a usual failover.
 */
const LOSS_MS_SMALL = 5000;
const DOWNTIME_MS_SMALL = 15_000;
const LOSS_MS_WIDE = 60_000;
const DOWNTIME_MS_LONG = 30_000;

/** The durations at which a loss or downtime moves to a higher `HARM` level. */
export const HARM_STEPS_MS: readonly number[] = [LOSS_MS_SMALL, DOWNTIME_MS_SMALL, DOWNTIME_MS_LONG, LOSS_MS_WIDE];

/**
 * The severity levels of data loss and downtime, from least to most severe.
 * - `small`: up to 5 s of lost writes, or up to 15 s of downtime.
 * - `slow`, `long`: downtime of more than 15 s or 30 s, which ends while the fault is still active.
 * - `outage`: downtime that ends only when the fault does.
 * - `loss`, `wide`: more than 5 s of lost writes, or a minute or more.
 * - `endless`: downtime that never ends.
 * - `emptied`: the loss of a whole shard or dataset.
 */
export const HARM = {
  none: 0,
  small: 1,
  slow: 2,
  long: 3,
  outage: 4,
  loss: 5,
  wide: 6,
  endless: 7,
  emptied: 8,
} as const;

/** The result of a table row, or of one of its runs. */
type Result = Pick<CheckRow, 'outcome' | 'availability'> & Partial<Pick<CheckRow, 'verdict'>>;

export const lossHarm = ({ outcome: { data }, verdict }: Result): number => {
  if (!data.measured || data.value.extent === 'none') return verdict === 'loses data' ? HARM.small : HARM.none;
  const { extent, rpoMs } = data.value;
  if (extent === 'dataset' || extent === 'shard') return HARM.emptied;
  return rpoMs === null || rpoMs >= LOSS_MS_WIDE ? HARM.wide : rpoMs > LOSS_MS_SMALL ? HARM.loss : HARM.small;
};

/** Returns the `HARM` level of a downtime. Time in which writes were acknowledged but lost counts as loss instead. */
export const downtimeHarm = ({ outcome: { downtime, discardedMs = 0 }, availability }: Result): number => {
  if (!downtime.measured) return availability === 'when repaired' ? HARM.outage : HARM.none;
  const { value } = downtime;
  if (!('totalMs' in value)) return value.recovery === 'never' ? HARM.endless : HARM.outage;
  const ms = value.totalMs - discardedMs;
  return ms > DOWNTIME_MS_LONG ? HARM.long : ms > DOWNTIME_MS_SMALL ? HARM.slow : ms > 0 ? HARM.small : HARM.none;
};

/** Returns the `HARM` level of a row. A cache can be rebuilt, so only its downtime counts. */
export const harmOf = (row: CheckRow, { isCache }: Pick<CheckReport, 'isCache'>): number =>
  Math.max(isCache === true ? HARM.none : lossHarm(row), downtimeHarm(row));

export const isLikely = ({ fault, kinds: [kind] }: CheckRow): boolean => LIKELY.includes(fault) && kind !== 'zone';

export const isUnmeasured = ({ outcome: { data, downtime } }: CheckRow): boolean =>
  !data.measured || !downtime.measured;

/** A comparator that sorts the row with the worse loss or downtime first. */
export const byHarm = (left: CheckRow, right: CheckRow, report: Pick<CheckReport, 'isCache'> = {}): number =>
  Math.max(HARM.small, harmOf(right, report)) - Math.max(HARM.small, harmOf(left, report)) ||
  (report.isCache === true ? 0 : compareSeverity(lossSeverity(right.outcome.data), lossSeverity(left.outcome.data))) ||
  compareSeverity(downtimeSeverity(right.outcome.downtime), downtimeSeverity(left.outcome.downtime)) ||
  compareSeverity(redundancySeverity(right.outcome.redundancy), redundancySeverity(left.outcome.redundancy));

/** Returns the rows with any loss or downtime, the most important first. Rows copied from another fault are omitted. */
export const rankedRows = (report: Pick<CheckReport, 'faults' | 'isCache'>): readonly CheckRow[] => {
  const harm = (row: CheckRow): number => harmOf(row, report);
  const group = (row: CheckRow): number => (harm(row) > HARM.small ? 0 : 2) + (isLikely(row) ? 0 : 1);
  const rarity = ({ fault }: CheckRow): number => (LIKELY.includes(fault) ? LIKELY.indexOf(fault) : LIKELY.length);
  return report.faults
    .filter((row) => row.sameAs === undefined && harm(row) > HARM.none)
    .sort(
      (left, right) =>
        group(left) - group(right) ||
        harm(right) - harm(left) ||
        (harm(left) > HARM.outage ? rarity(left) - rarity(right) : 0) ||
        byHarm(left, right, report) ||
        rarity(left) - rarity(right),
    );
};
