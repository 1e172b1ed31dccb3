/** Orders measurements by severity. An unmeasured value is worse than any bounded value, since it could be anything. */
import type { DataLoss, Downtime, LossExtent, Measurement, Redundancy } from '../../model/results/outcome.ts';

/** A sort key for how bad a measurement is. Keys are compared element by element. */
export type Severity = readonly [kind: number, amount: number];

const UNBOUNDED: readonly LossExtent[] = ['evicted', 'scattered', 'isolated', 'shard', 'dataset'];

export const lossSeverity = (data: Measurement<DataLoss>): Severity => {
  if (!data.measured) return [1, 0];
  const { rpoMs, extent, spanMs } = data.value;
  return rpoMs === null ? [2 + UNBOUNDED.indexOf(extent), spanMs] : [0, rpoMs];
};

export const downtimeSeverity = (downtime: Measurement<Downtime>): Severity => {
  if (!downtime.measured) return [1, 0];
  const { value } = downtime;
  return 'totalMs' in value ? [0, value.totalMs] : [value.recovery === 'never' ? 3 : 2, -value.sinceMs];
};

export const redundancySeverity = (redundancy: Measurement<Redundancy>): Severity => {
  if (!redundancy.measured) return [2, 0];
  const { value } = redundancy;
  if (value.state === 'degraded') return [3, value.replicas - value.inSync];
  return value.state === 'restored' ? [value.isAfterRepair ? 1 : 0, value.afterMs] : [0, 0];
};

export const compareSeverity = (left: Severity, right: Severity): number => left[0] - right[0] || left[1] - right[1];

/** Returns the most severe item, or the first of them in a tie. Returns undefined if there are no items. */
export const worstOf = <Item>(items: readonly Item[], severityOf: (item: Item) => Severity): Item | undefined =>
  items.reduce<Item | undefined>(
    (worst, item) => (worst === undefined || compareSeverity(severityOf(item), severityOf(worst)) > 0 ? item : worst),
    undefined,
  );
