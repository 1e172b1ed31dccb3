/** The table of faults in the default report of a check. */
import stringWidth from 'string-width';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { type HarmCell, bySubject, closingSentences, faultLines, withoutLine } from '../../check/summary/faultLines.ts';
import { type CheckReport, runsIn } from '../../check/table.ts';
import { localize, translate } from '../../node/io/language.ts';
import { type Style, indent, table, wrap } from '../../node/io/tables.ts';

/** The maximum number of rows in the table. Further faults are only counted. */
const ROWS_MAX = 9;
const EVENTS_WIDTH = 54;
/** The width reserved for the indentation, the gaps between columns and the last column at its narrowest. */
const REST_WIDTH = 22;

export const shortTable = (style: Style, report: CheckReport, topology: Topology): string => {
  const { faults } = report;
  if (faults.length === 0) return '';
  const lines = faultLines(report, topology);
  const unshown = faults.length - withoutLine(faults, lines.slice(ROWS_MAX)).length;
  const closing = closingSentences(withoutLine(faults, lines), report, topology);
  const rest = [
    translate`${faults.length} {0|fault|faults} in ${runsIn(faults)} {1|run|runs}.`,
    ...(unshown === 0 ? [] : [translate`--verbose shows ${unshown} more that do harm.`]),
    ...closing.map((sentence) => localize(sentence)),
  ].join(' ');
  return [harmTable(style, report, topology), indent(wrap(style, rest, 0))].filter((part) => part !== '').join('\n');
};

/** Formats the table of harmful faults, the likely ones first. Returns '' if no fault is harmful. */
export const harmTable = (style: Style, report: CheckReport, topology: Topology): string => {
  const [head, ...body] = bySubject(faultLines(report, topology).slice(0, ROWS_MAX)).flatMap((own) => [
    [localize(own[0].subject), '', ''],
    ...own.map(({ events, marks, lost, fail }) => [
      [`- ${localize(events)}`, ...marks.map((mark) => `(${localize(mark)})`)].join(' '),
      harmText(style, lost),
      harmText(style, fail),
    ]),
  ]);
  const lostWidth = Math.max(0, ...body.map(([, lost = '']) => stringWidth(lost)));
  const eventsWidth = Math.min(EVENTS_WIDTH, style.width - lostWidth - REST_WIDTH);
  return head === undefined ? '' : table(style, [head[0] ?? '', 'data lost', 'writes fail'], body, eventsWidth);
};

const harmText = ({ colours }: Style, { words, tone }: HarmCell): string =>
  tone === 'neutral' ? localize(words) : colours[tone === 'bad' ? 'red' : 'yellow'](localize(words));
