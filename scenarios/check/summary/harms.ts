/** Which rows of a check matter most: serious harm from a likely fault first, then from a rare one. */
import { byHarm } from '../rowLabels.ts';
import type { CheckReport, CheckRow } from '../table.ts';

/** A crash, a restart, an update and a reboot, the most frequent first. */
const LIKELY: readonly string[] = ['kill', 'restart', 'replace', 'rolling update', 'drain', 'power'];

/** A loss of more than the last few seconds is serious, and so is a longer outage than a usual failover. */
const LOSS_MS_SMALL = 5000;
const DOWNTIME_MS_SMALL = 15_000;

/** From 0, for none. */
export const HARM = { none: 0, small: 1, outage: 2, loss: 3, endless: 4, emptied: 5 } as const;

export const lossHarm = ({ outcome: { data }, verdict }: CheckRow): number => {
  if (!data.measured || data.value.extent === 'none') return verdict === 'loses data' ? HARM.small : HARM.none;
  const { extent, rpoMs } = data.value;
  if (extent === 'dataset' || extent === 'shard') return HARM.emptied;
  return rpoMs === null || rpoMs > LOSS_MS_SMALL ? HARM.loss : HARM.small;
};

export const downtimeHarm = ({ outcome: { downtime }, availability }: CheckRow): number => {
  if (!downtime.measured) return availability === 'when repaired' ? HARM.outage : HARM.none;
  const { value } = downtime;
  if (!('totalMs' in value)) return value.recovery === 'never' ? HARM.endless : HARM.outage;
  return value.totalMs > DOWNTIME_MS_SMALL ? HARM.outage : value.totalMs > 0 ? HARM.small : HARM.none;
};

/** A cache can be rebuilt, so only its downtime counts. */
export const harmOf = (row: CheckRow, { isCache }: Pick<CheckReport, 'isCache'>): number =>
  Math.max(isCache === true ? HARM.none : lossHarm(row), downtimeHarm(row));

export const isLikely = ({ fault, kinds: [kind] }: CheckRow): boolean => LIKELY.includes(fault) && kind !== 'zone';

export const isUnmeasured = ({ outcome: { data, downtime } }: CheckRow): boolean =>
  !data.measured || !downtime.measured;

/** The rows with any harm, without those of twins. */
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
        byHarm(left, right) ||
        rarity(left) - rarity(right),
    );
};
