/** The words of a sweep's table of outages, for the terminal and the web UI. */
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import { type Phrase, type Wording, phrase } from '../../base/text/phrase.ts';
import type { OutageRow } from '../../model/results/testActions.ts';

export const OUTAGE_HEADINGS: readonly Wording[] = [
  phrase('sweep.outage'),
  phrase('sweep.got'),
  phrase('sweep.after'),
  phrase('sweep.again'),
];

const timeOf = (ms: number): Phrase =>
  ms < MS_PER_SECOND
    ? phrase('unit.ms', { value: ms })
    : phrase('unit.seconds', { value: (ms / MS_PER_SECOND).toFixed(1) });

const recoveryOf = ({ hasRecovered, workedAgainMs }: OutageRow): Phrase => {
  if (hasRecovered === undefined) return phrase('sweep.again.unjudged');
  if (!hasRecovered) return phrase('sweep.again.never');
  if (workedAgainMs === undefined) return phrase('sweep.again.first');
  return workedAgainMs === 0
    ? phrase('sweep.again.now')
    : phrase('sweep.again.within', { time: timeOf(workedAgainMs) });
};

/** Returns the cells of a row, in the order of `OUTAGE_HEADINGS`. */
export const outageCells = (row: OutageRow): readonly Wording[] => {
  const { name, error, waitedMs } = row;
  const got = phrase(`sweep.got.${row.got}`);
  return [
    name,
    error === undefined ? got : phrase('sweep.got.message', { got, error }),
    waitedMs === undefined ? '' : timeOf(waitedMs),
    recoveryOf(row),
  ];
};
