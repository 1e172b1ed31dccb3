/** An application's output in a report: its first lines, those around each step of the plan, and its last lines. */
import type { AppLine, AppReport, StrikeReport } from '../../../sim/model/report.ts';
import { escapeControls, translate } from '../../node/io/language.ts';
import { type Style, indent, plural, seconds, wrap } from '../../node/io/tables.ts';

/** Output of up to this many lines is shown in full. */
const WHOLE_LINES_MAX = 20;
const FIRST_LINES = 3;
const LINES_BEFORE_STEP = 3;
const LINES_AFTER_STEP = 5;
const LAST_LINES = 10;
/** The maximum number of plan step starts and ends marked in the output. The earliest are kept. */
const MOMENTS_MAX = 12;

/** The start or end of a plan step. */
interface StepBoundary {
  readonly atMs: number;
  readonly label: string;
}

export const appOutputText = (
  style: Style,
  { name, output }: AppReport,
  strikes: readonly StrikeReport[],
): readonly string[] => {
  if (output.length <= WHOLE_LINES_MAX) return output.flatMap((line) => appLineText(style, name, line));
  const moments = momentsOf(strikes).map((moment) => {
    const next = output.findIndex(({ atMs }) => atMs >= moment.atMs);
    return { ...moment, place: next < 0 ? output.length : next };
  });
  const isWanted = (index: number): boolean =>
    index < FIRST_LINES ||
    index >= output.length - LAST_LINES ||
    moments.some(({ place }) => index >= place - LINES_BEFORE_STEP && index < place + LINES_AFTER_STEP);
  const markers = (index: number): readonly string[] =>
    moments
      .filter(({ place }) => place === index)
      .map(({ atMs, label }) => note(style, `${seconds(atMs)}  [${label}]`));
  const lines: string[] = [];
  let skipped = 0;
  let isWhole = true;
  for (const [index, line] of output.entries()) {
    skipped += line.skipped ?? 0;
    // Never skip just one line, because the notice about it would take as much space.
    if (!isWanted(index) && (skipped > 0 || !isWanted(index + 1))) {
      skipped++;
      continue;
    }
    lines.push(...markers(index), ...appLineText(style, name, { ...line, skipped }));
    isWhole &&= skipped === 0;
    skipped = 0;
  }
  return [
    ...lines,
    ...markers(output.length),
    ...(isWhole ? [] : [note(style, translate`--app-log FILE writes all lines`)]),
  ];
};

/** Formats a line of application output, preceded by a notice if lines before it were skipped. */
export const appLineText = (style: Style, name: string, { atMs, text, skipped = 0 }: AppLine): readonly string[] => [
  ...(skipped === 0 ? [] : [note(style, translate`… ${plural(skipped, 'line')} from ${name} skipped`)]),
  indent(wrap(style, `${seconds(atMs)}  ${name}: ${escapeControls(text)}`, 4)),
];

const note = (style: Style, text: string): string => indent(style.colours.dim(wrap(style, text, 4)));

const momentsOf = (strikes: readonly StrikeReport[]): readonly StepBoundary[] =>
  strikes
    .flatMap(({ entry, atMs, resolved }) => {
      if (atMs === null || resolved === null) return [];
      const label = escapeControls(`${entry.do} ${resolved}`.trim());
      return [
        { atMs, label },
        ...(entry.forMs === undefined ? [] : [{ atMs: atMs + entry.forMs, label: translate`end of ${label}` }]),
      ];
    })
    .sort((left, right) => left.atMs - right.atMs)
    .slice(0, MOMENTS_MAX);
