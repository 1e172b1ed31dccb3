/** The table with which a sweep ends: what a caller got in each outage, and how soon the calls worked again. */
import { OUTAGE_HEADINGS, outageCells } from '../../../sim/analysis/actions/outageWords.ts';
import { renderMessage } from '../../../sim/base/text/phrase.ts';
import type { OutageRow } from '../../../sim/model/results/testActions.ts';

export const outageLines = (rows: readonly OutageRow[]): readonly string[] => {
  if (rows.length === 0) return [];
  const lines = [OUTAGE_HEADINGS, ...rows.map(outageCells)].map((cells) => cells.map((cell) => renderMessage(cell)));
  const widths = OUTAGE_HEADINGS.map((_, column) => Math.max(...lines.map((cells) => cells[column]?.length ?? 0)));
  return lines.map((cells) =>
    cells
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  );
};
