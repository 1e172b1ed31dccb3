/** Orders measurements by severity. An unmeasured value is worse than any bounded value, since it could be anything. */
import type {
  DataLoss,
  Downtime,
  LossExtent,
  Measurement,
  Redundancy,
  Statement,
} from '../../model/results/outcome.ts';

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

/** Returns why a downtime meets no bound although it has a length, or undefined. */
export const unresumedIn = (downtime: Measurement<Downtime>): Statement | undefined =>
  downtime.measured && 'totalMs' in downtime.value ? downtime.value.unresumed : undefined;

/** Adds `unresumed` to a downtime that could otherwise meet a bound. */
export const withUnresumed = (downtime: Measurement<Downtime>, unresumed?: Statement | null): Measurement<Downtime> =>
  unresumed && downtime.measured && 'totalMs' in downtime.value && downtime.value.unresumed === undefined
    ? { ...downtime, value: { ...downtime.value, unresumed } }
    : downtime;

/** Returns the worst of the downtimes. It meets a bound only if each of them does. */
export const worstDowntimeOf = (downtimes: readonly Measurement<Downtime>[]): Measurement<Downtime> | undefined => {
  const worst = worstOf(downtimes, downtimeSeverity);
  return worst && withUnresumed(worst, downtimes.map(unresumedIn).find(Boolean));
};
