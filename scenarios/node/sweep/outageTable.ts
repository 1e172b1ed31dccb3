/** The table with which a sweep ends: what a caller got in each outage, and how soon the calls worked again. */
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import type { OutageRow } from '../../../sim/model/results/testActions.ts';

const HEADINGS = ['Outage', 'The caller got', 'After', 'Worked again'];
const GOT = { result: 'a result', error: 'an error', nothing: 'no answer', crash: 'a crash' } as const;

const timeText = (ms: number): string => (ms < MS_PER_SECOND ? `${ms} ms` : `${(ms / MS_PER_SECOND).toFixed(1)} s`);

const againText = (ms: number): string => (ms === 0 ? 'at once' : `within ${timeText(ms)}`);

const cellsOf = ({ name, got, error, waitedMs, hasRecovered, workedAgainMs = 0 }: OutageRow): readonly string[] => [
  name,
  error === undefined ? GOT[got] : `${GOT[got]}: ${error}`,
  waitedMs === undefined ? '' : timeText(waitedMs),
  hasRecovered === undefined ? 'not judged' : hasRecovered ? againText(workedAgainMs) : 'no',
];

export const outageLines = (rows: readonly OutageRow[]): readonly string[] => {
  const lines = rows.length === 0 ? [] : [HEADINGS, ...rows.map(cellsOf)];
  const widths = HEADINGS.map((_, column) => Math.max(...lines.map((cells) => cells[column]?.length ?? 0)));
  return lines.map((cells) =>
    cells
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  );
};
