/** Short labels for a row's verdict, data loss, downtime and redundancy, for tables in the terminal and the web UI. */
import type { DataLoss, Downtime, Measurement, Redundancy } from '../../sim/model/results/outcome.ts';
import { duration } from '../../sim/base/text/formatValues.ts';
import { type Phrase, type Wording, phrase } from '../../sim/base/text/phrase.ts';
import type { CheckRow, CheckVerdict } from './table.ts';

/** The label that a table shows for zero. */
export const NOTHING = '-';

/**
 * A verdict as displayed. `not measured` replaces a good verdict if the data loss or the downtime is unknown.
 * `down meanwhile` means that writes fail while the fault lasts, and recover automatically when it ends.
 */
export type ShownVerdict = CheckVerdict | 'not measured' | 'down meanwhile';

export const SHOWN_VERDICTS: readonly ShownVerdict[] = [
  'serves on',
  'recovers',
  'not measured',
  'down meanwhile',
  'needs a hand',
  'loses data',
];

export const shownVerdict = ({
  verdict,
  outcome: { data, downtime },
}: Pick<CheckRow, 'verdict' | 'outcome'>): ShownVerdict =>
  (verdict === 'serves on' || verdict === 'recovers') && !(data.measured && downtime.measured)
    ? 'not measured'
    : verdict === 'needs a hand' && !(downtime.measured && downtime.value.recovery === 'never')
      ? 'down meanwhile'
      : verdict;

const VERDICT_CODES = {
  'serves on': 'label.available',
  recovers: 'label.recovers',
  'not measured': 'label.unmeasured',
  'down meanwhile': 'label.meanwhile',
  'needs a hand': 'label.manual',
  'loses data': 'label.loses',
} as const;

export const verdictLabel = (verdict: ShownVerdict): Phrase => phrase(VERDICT_CODES[verdict]);

const labelOf =
  <Value>(label: (value: Value) => Wording) =>
  (measurement: Measurement<Value>): Wording =>
    measurement.measured ? label(measurement.value) : phrase('label.unmeasured');

export const lossLabel: (data: Measurement<DataLoss>) => Wording = labelOf(({ extent, spanMs, rpoMs }: DataLoss) =>
  extent === 'none'
    ? NOTHING
    : phrase(extent === 'isolated' && rpoMs === null ? 'label.isolatedThroughout' : `label.${extent}`, {
        time: duration(rpoMs ?? spanMs),
      }),
);

export const downtimeLabel: (downtime: Measurement<Downtime>) => Wording = labelOf((downtime: Downtime) =>
  'totalMs' in downtime
    ? downtime.totalMs === 0
      ? NOTHING
      : duration(downtime.totalMs)
    : phrase(`label.${downtime.recovery}`),
);

export const redundancyLabel: (redundancy: Measurement<Redundancy>) => Wording = labelOf((redundancy: Redundancy) => {
  if (redundancy.state === 'restored')
    return redundancy.isAfterRepair ? phrase('label.resyncedAfterRepair') : duration(redundancy.afterMs);
  return redundancy.state === 'degraded' ? phrase('label.degraded') : NOTHING;
});
