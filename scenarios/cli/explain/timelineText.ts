/** The timeline of logs as text, with a column for each server. */
import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';
import { groupBy } from '../../../sim/base/groupBy.ts';
import { rowPhrase, timelineLines } from '../../../sim/inputs/logs/incidentLines.ts';
import type { LogReport } from '../../../sim/inputs/logs/logReport.ts';
import { clockText, dayText } from '../../../sim/inputs/logs/logTime.ts';
import type { TimelineRow } from '../../../sim/inputs/logs/logTimeline.ts';
import { escapeControls, localize } from '../../node/io/language.ts';
import { type Style, toned } from '../../node/io/tables.ts';

const TIME_WIDTH = 10;
const GAP = '  ';
const COLUMN_WIDTH = { min: 14, max: 34 } as const;
/** The line width used when the output is a file or a pipe rather than a terminal. */
const UNBOUNDED_WIDTH = 220;

export const padded = (text: string, width: number): string =>
  text + ' '.repeat(Math.max(0, width - stringWidth(text)));

const columnsText = (
  style: Style,
  rows: readonly TimelineRow[],
  names: readonly string[],
  width: number,
): readonly string[] => {
  const draw = (time: string, cells: readonly string[]): readonly string[] => {
    const parts = cells.map((cell) => wrapAnsi(cell, width, { hard: true }).split('\n'));
    return Array.from({ length: Math.max(...parts.map(({ length }) => length)) }, (_, index) =>
      [padded(index === 0 ? time : '', TIME_WIDTH), ...parts.map((part) => padded(part[index] ?? '', width))]
        .join(GAP)
        .trimEnd(),
    );
  };
  return groupBy(timelineLines(rows), ([{ atMs }]) => dayText(atMs)).flatMap((ofDay) => [
    ...draw(
      dayText(ofDay[0][0].atMs),
      names.map((name) => style.colours.bold(escapeControls(name))),
    ),
    ...ofDay.flatMap((line) =>
      draw(
        clockText(line[0].atMs),
        names.map((name) =>
          line.flatMap((row) => (row.node === name ? [toned(style, row.tone, localize(rowPhrase(row)))] : [])).join(),
        ),
      ),
    ),
  ]);
};

/** Formats the timeline as a plain list, for when there are too many servers to give each a column. */
const listText = (style: Style, rows: readonly TimelineRow[]): readonly string[] => {
  const width = Math.max(...rows.map(({ node }) => stringWidth(escapeControls(node))));
  return groupBy(rows, ({ atMs }) => dayText(atMs)).flatMap((ofDay) => [
    dayText(ofDay[0].atMs),
    ...ofDay.map((row) =>
      [
        clockText(row.atMs),
        padded(escapeControls(row.node), width),
        toned(style, row.tone, localize(rowPhrase(row))),
      ].join(GAP),
    ),
  ]);
};

export const timelineText = (style: Style, { timeline: rows, nodes }: LogReport): string => {
  if (rows.length === 0) return '';
  const active = new Set(rows.map(({ node }) => node));
  const names = nodes.map(({ name }) => name).filter((name) => active.has(name));
  const room = (style.isUnbounded === true ? UNBOUNDED_WIDTH : style.width) - TIME_WIDTH;
  const width = Math.min(COLUMN_WIDTH.max, Math.floor(room / names.length) - GAP.length);
  return (width < COLUMN_WIDTH.min ? listText(style, rows) : columnsText(style, rows, names, width)).join('\n');
};
