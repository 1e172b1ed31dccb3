/**
 * Formats the report of `explain`: the meanings of log messages, the most serious incident with its evidence, the other
 * incidents, and the unexplained lines.
 */
import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';
import { groupBy } from '../../../sim/base/groupBy.ts';
import type { CitedStatement, LogIncident } from '../../../sim/inputs/logs/incidents/finding.ts';
import {
  assumingPhrase,
  briefOf,
  bySeverity,
  citationsText,
  commonFolder,
  eventsOf,
  headlineOf,
  incidentLines,
  limitPhrases,
  unexplainedPhrase,
  unknownLines,
} from '../../../sim/inputs/logs/incidentLines.ts';
import { eventPhrase } from '../../../sim/inputs/logs/incidents/incidentSummary.ts';
import type { LoggedMessage } from '../../../sim/inputs/logs/messages/loggedMessages.ts';
import { opensWithMessages, shownMessages } from '../../../sim/inputs/logs/messages/shownMessages.ts';
import type { LogReport } from '../../../sim/inputs/logs/logReport.ts';
import { clockText, dayText } from '../../../sim/inputs/logs/logTime.ts';
import type { LogLocation } from '../../../sim/inputs/logs/read/givenSettings.ts';
import { escapeControls, localize, translate } from '../../node/io/language.ts';
import { type Style, wrap } from '../../node/io/tables.ts';
import { padded } from './timelineText.ts';

const WIDTH_MAX = 100;
const TIME_WIDTH = 10;
const GAP = '  ';
const EVIDENCE_WIDTH_MAX = 32;
/**
 * Limits on how many items the short report shows, the most generous first. The report uses the first set of limits
 * that keeps it within its maximum number of lines. `rows` limits the lists of other incidents and of unexplained
 * lines.
 */
const SIZES = [
  { events: 10, rows: 5, messages: 3 },
  { events: 7, rows: 3, messages: 3 },
  { events: 5, rows: 2, messages: 2 },
  { events: 4, rows: 1, messages: 1 },
] as const;
const SENTENCES_MAX = 3;
const LINES_MAX = 26;
/** The extra lines allowed for a report that includes explanations of log messages. */
const MESSAGE_LINES = 10;
const WHOLE = { events: Infinity, rows: Infinity, messages: Infinity };

interface Layout {
  readonly style: Style;
  readonly folder: string;
  readonly size: typeof WHOLE;
  readonly headline: readonly CitedStatement[];
  readonly messages: readonly LoggedMessage[];
}

type Row = readonly [first: string, text: string, evidence: readonly LogLocation[]];

const narrowed = (style: Style): Style => ({ ...style, width: Math.min(style.width, WIDTH_MAX) });

/** Wraps text to `width`, also breaking words that are longer than a line, such as addresses and paths. */
const linesOf = (style: Style, text: string, width: number): readonly string[] =>
  wrapAnsi(wrap({ ...style, width: width + GAP.length }, text), width, { hard: true }).split('\n');

/**
 * Formats rows with a last column that cites their evidence: the file and line number of log lines. The short report
 * cites one log line per row. A citation that is too wide for the column goes on its own line.
 */
const tableText = (
  { style, folder, size }: Layout,
  rows: readonly Row[],
  firstWidth: number,
  indentation: string,
): string => {
  const cited = rows.map(([, , places]) =>
    groupBy(size === WHOLE ? places : places.slice(0, 1), ({ file }) => file).map((same) =>
      escapeControls(citationsText(same, folder)),
    ),
  );
  const fitting = cited
    .flat()
    .map((text) => stringWidth(text))
    .filter((width) => width <= EVIDENCE_WIDTH_MAX);
  const start = indentation.length + firstWidth + GAP.length;
  const width = style.width - start - Math.max(-GAP.length, ...fitting) - GAP.length;
  return rows
    .flatMap(([first, text], row) => {
      const [lines, all] = [linesOf(style, text, width), cited[row] ?? []];
      const isBeside = (one: string): boolean => stringWidth(one) <= EVIDENCE_WIDTH_MAX;
      const [beside, below] = [all.filter(isBeside), all.filter((one) => !isBeside(one))];
      return [
        ...Array.from({ length: Math.max(lines.length, beside.length) }, (_, index) =>
          `${indentation}${padded(index === 0 ? first : '', firstWidth)}${GAP}${padded(lines[index] ?? '', width)}${GAP}${beside[index] === undefined ? '' : style.colours.dim(beside[index])}`.trimEnd(),
        ),
        ...below
          .flatMap((one) => linesOf(style, one, style.width - start))
          .map((one) => ' '.repeat(style.width - stringWidth(one)) + style.colours.dim(one)),
      ];
    })
    .join('\n');
};

/** Formats timestamped rows under a heading for each day. The first heading is omitted if it is `knownDay`. */
const byDay = (
  layout: Layout,
  rows: readonly (readonly [atMs: number, text: string, evidence: readonly LogLocation[]])[],
  knownDay: string = '',
): string =>
  tableText(
    layout,
    groupBy(rows, ([atMs]) => dayText(atMs)).flatMap((ofDay, index): readonly Row[] => {
      const day = dayText(ofDay[0][0]);
      const heading: Row = [layout.style.colours.dim(day), '', []];
      return [
        ...(index === 0 && day === knownDay ? [] : [heading]),
        ...ofDay.map(([atMs, text, evidence]): Row => [clockText(atMs), text, evidence]),
      ];
    }),
    TIME_WIDTH,
    GAP,
  );

/** Formats an incident's events and conclusions. The short report has one paragraph per topic, without citations. */
const incidentText = (layout: Layout, incident: LogIncident): readonly string[] => {
  const { style, size, headline, messages } = layout;
  const elsewhere = [...headline, ...messages.slice(0, size.messages).map(({ next }) => next)];
  const rows = incidentLines(incident).flatMap(({ title, statements }): readonly Row[] => {
    const label = style.colours.bold(localize(title));
    if (size === WHOLE)
      return statements.map((statement, index) => [
        index === 0 ? label : '',
        localize(assumingPhrase(statement, false)),
        statement.basis === 'advice' ? [] : statement.lines,
      ]);
    const texts = statements
      .filter((statement) => !elsewhere.some(({ text }) => text.includes(statement.text)))
      .map((statement) => localize(assumingPhrase(statement, true)));
    return texts.length === 0 ? [] : [[label, [...new Set(texts)].slice(0, SENTENCES_MAX).join(' '), []]];
  });
  const events = eventsOf(incident, size.events).map(
    (statement) => [statement.event?.atMs ?? 0, localize(eventPhrase(statement)), statement.lines] as const,
  );
  return [
    byDay(layout, events),
    tableText(layout, rows, Math.max(0, ...rows.map(([label]) => stringWidth(label))), ''),
  ];
};

/** Formats a titled section and notes how many items are hidden. `count` is the total; `text` may show fewer. */
const section = ({ style, size }: Layout, title: string, text: string, count: number): string => {
  const rest =
    count > size.rows
      ? `\n${GAP}${translate`${count - size.rows} more: use --since and --until, or --verbose for all.`}`
      : '';
  return count === 0 ? '' : `${style.colours.bold(title)}\n${text}${rest}`;
};

const messageText = (layout: Layout, message: LoggedMessage, previous: LoggedMessage | undefined): string => {
  const { style, folder } = layout;
  const place = `${escapeControls(citationsText([message], folder))}${message.count === 1 ? '' : ` ${translate`(${message.count} times)`}`}`;
  const room = Math.max(style.width / 2, style.width - stringWidth(place) - GAP.length);
  const whole = escapeControls(message.text).replaceAll(/\b([\da-f]{8})[\da-f]{32}\b/g, '$1');
  // Shorten a long message in the middle, since its start and end identify it.
  const words = whole.length <= room ? whole : `${whole.slice(0, room / 2 - 1)}…${whole.slice(-room / 2)}`;
  const labels = { meaning: translate`Meaning`, causes: translate`Usual causes`, next: translate`Next step` };
  const rows = (['meaning', 'causes', 'next'] as const).map((part): Row => {
    const isRepeated = previous?.[part].text === message[part].text;
    return [labels[part], isRepeated ? translate`As above.` : localize(message[part].phrase), []];
  });
  const title = wrapAnsi(`${style.colours.dim(place)}${GAP}${style.colours.bold(words)}`, style.width, { hard: true });
  return `${title}\n${tableText(layout, rows, Math.max(...rows.map(([label]) => stringWidth(label))), GAP)}`;
};

const messagesText = (layout: Layout): string => {
  const { messages, size } = layout;
  const rest = messages.length - size.messages;
  const more = rest > 0 ? [translate`${rest} more {0|message is|messages are} explained by --verbose.`] : [];
  return [
    ...messages.slice(0, size.messages).map((message, index) => messageText(layout, message, messages[index - 1])),
    ...more,
  ].join('\n\n');
};

/** Formats a statement as a bold heading, followed by a citation of its first supporting log line. */
const headingText = ({ style, folder }: Layout, { phrase, lines }: CitedStatement): string => {
  const evidence =
    lines.length === 0 ? '' : ` ${style.colours.dim(`[${escapeControls(citationsText(lines.slice(0, 1), folder))}]`)}`;
  return linesOf(style, style.colours.bold(localize(phrase)) + evidence, style.width).join('\n');
};

const textIn = (layout: Layout, report: LogReport, [gravest, ...others]: readonly LogIncident[]): string => {
  const { size } = layout;
  const [{ incidents }, unexplained] = [report, unknownLines(report)];
  const [messages, isFirst] = [messagesText(layout), opensWithMessages(report, layout.messages)];
  const briefs = others
    .slice(0, size.rows)
    .sort((left, right) => left.fromMs - right.fromMs)
    .map((incident) => {
      const sentences = briefOf(incident).map(({ phrase }) => localize(phrase));
      return [incident.fromMs, sentences.join(' '), incident.summary.lines] as const;
    });
  const lines = unexplained.slice(0, size.rows).map((one): Row => ['', localize(unexplainedPhrase(one)), [one]]);
  return [
    isFirst ? messages : '',
    layout.headline.map((statement) => headingText(layout, statement)).join('\n'),
    ...(size === WHOLE
      ? incidents.flatMap((incident) => [
          incidents.length > 1 ? headingText(layout, incident.summary) : '',
          ...incidentText(layout, incident),
        ])
      : [
          ...(gravest === undefined ? [] : incidentText(layout, gravest)),
          section(
            layout,
            translate`Other incidents`,
            byDay(layout, briefs, dayText(gravest?.toMs ?? 0)),
            others.length,
          ),
        ]),
    section(layout, translate`Not explained`, tableText(layout, lines, 0, ''), unexplained.length),
    isFirst ? '' : messages,
  ]
    .filter((text) => text !== '')
    .join('\n\n');
};

export const reportText = (given: Style, report: LogReport, isVerbose: boolean): string => {
  const [style, folder] = [narrowed(given), commonFolder(report)];
  const ranked = bySeverity(report.incidents);
  const parts = { style, folder, headline: headlineOf(report), messages: shownMessages(report, isVerbose) };
  const linesMax = LINES_MAX + (parts.messages.length === 0 ? 0 : MESSAGE_LINES);
  const texts = (isVerbose ? [WHOLE] : SIZES).map((size) => textIn({ ...parts, size }, report, ranked));
  return texts.find((text) => text.split('\n').length <= linesMax) ?? texts.at(-1) ?? '';
};

/** Formats the paragraph on the limits of the analysis, with the sentences in `more` appended. */
export const limitsText = (style: Style, report: LogReport, more: readonly string[]): string =>
  linesOf(
    style,
    [...limitPhrases(report).map((phrase) => localize(phrase)), ...more].join(' '),
    narrowed(style).width,
  ).join('\n');
