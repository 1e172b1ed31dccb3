/** The report of logs as text: the answers first, then the timeline with a column for each server. */
import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';
import { groupBy } from '../../../sim/groupBy.ts';
import type { Incident, LogStatement } from '../../../sim/logs/incidents/finding.ts';
import {
  basisPhrase,
  citationsText,
  commonFolder,
  countsPhrase,
  incidentLines,
  incidentTitle,
  noIncident,
  rowPhrase,
  timelineLines,
} from '../../../sim/logs/incidentLines.ts';
import type { LogReport } from '../../../sim/logs/logReport.ts';
import { clockText, dayText } from '../../../sim/logs/logTime.ts';
import type { TimelineRow } from '../../../sim/logs/logTimeline.ts';
import { say, shown, worded } from '../../node/io/language.ts';
import { type Style, indent, toned } from '../../node/io/tables.ts';

const INCIDENTS_MAX = 10;
const ROWS_MAX = 120;
const TIME_WIDTH = 10;
const GAP = '  ';
const COLUMN_WIDTH = { min: 14, max: 34 } as const;
/** Of a file or a pipe, which has no width of its own. */
const UNBOUNDED_WIDTH = 220;

const statementText = ({ colours }: Style, statement: LogStatement, folder: string): string => {
  const basis = worded(basisPhrase(statement));
  const note = statement.basis === 'advice' ? basis : `${basis}; ${shown(citationsText(statement.lines, folder))}`;
  return `${worded(statement.phrase)} ${colours.dim(`[${note}]`)}`;
};

/** Its lines are not wrapped, so that there are few. */
const incidentText = (style: Style, incident: Incident, folder: string): string =>
  [
    style.colours.bold(worded(incidentTitle(incident))),
    ...incidentLines(incident).map(({ title, statements }) =>
      indent(
        `${style.colours.bold(worded(title))}: ${statements.map((one) => statementText(style, one, folder)).join(' ')}`,
      ),
    ),
  ].join('\n');

/** Those about primaries first, and of these the latest. */
const chosen = (incidents: readonly Incident[], max: number): readonly Incident[] => {
  const kept = new Set(
    incidents.toSorted((a, b) => Number(a.kind === 'primary') - Number(b.kind === 'primary')).slice(-max),
  );
  return incidents.filter((one) => kept.has(one));
};

export const answersText = (style: Style, report: LogReport, isVerbose: boolean): string => {
  const { incidents } = report;
  if (incidents.length === 0) return toned(style, 'good', worded(noIncident()));
  const [some, folder] = [isVerbose ? incidents : chosen(incidents, INCIDENTS_MAX), commonFolder(report)];
  const rest = incidents.length - some.length;
  return [
    ...some.map((incident) => incidentText(style, incident, folder)),
    ...(rest === 0 ? [] : [say`${rest} more {0|incident|incidents}: use --since and --until, or --verbose for all.`]),
  ].join('\n\n');
};

const padded = (text: string, width: number): string => text + ' '.repeat(Math.max(0, width - stringWidth(text)));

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
      names.map((name) => style.colours.bold(shown(name))),
    ),
    ...ofDay.flatMap((line) =>
      draw(
        clockText(line[0].atMs),
        names.map((name) =>
          line.flatMap((row) => (row.node === name ? [toned(style, row.tone, worded(rowPhrase(row)))] : [])).join(),
        ),
      ),
    ),
  ]);
};

/** For more servers than there is room for. */
const listText = (style: Style, rows: readonly TimelineRow[]): readonly string[] => {
  const width = Math.max(...rows.map(({ node }) => stringWidth(shown(node))));
  return groupBy(rows, ({ atMs }) => dayText(atMs)).flatMap((ofDay) => [
    dayText(ofDay[0].atMs),
    ...ofDay.map((row) =>
      [clockText(row.atMs), padded(shown(row.node), width), toned(style, row.tone, worded(rowPhrase(row)))].join(GAP),
    ),
  ]);
};

export const timelineText = (style: Style, { timeline, nodes, incidents }: LogReport, isVerbose: boolean): string => {
  const fromMs = (chosen(incidents, INCIDENTS_MAX)[0]?.fromMs ?? Infinity) - 60_000;
  const start = Math.min(Math.max(0, timeline.length - ROWS_MAX), timeline.filter(({ atMs }) => atMs < fromMs).length);
  const rows = isVerbose ? timeline : timeline.slice(start, start + ROWS_MAX);
  if (rows.length === 0) return '';
  const active = new Set(rows.map(({ node }) => node));
  const names = nodes.map(({ name }) => name).filter((name) => active.has(name));
  const room = (style.isUnbounded === true ? UNBOUNDED_WIDTH : style.width) - TIME_WIDTH;
  const width = Math.min(COLUMN_WIDTH.max, Math.floor(room / names.length) - GAP.length);
  const rest = timeline.length - rows.length;
  return [
    ...(width < COLUMN_WIDTH.min ? listText(style, rows) : columnsText(style, rows, names, width)),
    ...(rest === 0 ? [] : [say`${rest} more {0|event|events}: use --since and --until, or --verbose for all.`]),
  ].join('\n');
};

export const notesText = (report: LogReport): string =>
  [...report.notes.map(({ phrase }) => worded(phrase)), worded(countsPhrase(report))].join('\n');
