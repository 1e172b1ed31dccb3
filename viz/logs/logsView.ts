/**
 * Renders a log report in the web UI. It starts with the same headline as on the terminal. Each statement expands to
 * its log lines, and the timeline has a column per server.
 */
import { said } from '../../engine/core/said.ts';
import type { Citation, LogIncident, LogStatement } from '../../sim/inputs/logs/incidents/finding.ts';
import {
  bySeverity,
  eventsOf,
  headlineOf,
  incidentLines,
  incidentTitle,
  limitPhrases,
  rowPhrase,
  timelineLines,
  unexplainedPhrase,
  unknownLines,
} from '../../sim/inputs/logs/incidentLines.ts';
import { eventPhrase } from '../../sim/inputs/logs/incidents/incidentSummary.ts';
import type { LoggedMessage } from '../../sim/inputs/logs/messages/loggedMessages.ts';
import { opensWithMessages, shownMessages } from '../../sim/inputs/logs/messages/shownMessages.ts';
import type { LogReport } from '../../sim/inputs/logs/logReport.ts';
import { clockText, dayText } from '../../sim/inputs/logs/logTime.ts';
import { logBars } from '../model/logBars.ts';
import type { Localize } from '../texts/localizer.ts';
import { text } from '../texts/text.ts';
import { element } from '../ui/dom.ts';
import { logLanes } from './logLanes.ts';

/** The maximum number of incidents shown. The most recent are kept. */
const INCIDENTS_MAX = 100;
const ROWS_MAX = 2000;
/** The number of events shown for an incident; the rest are collapsed. `MESSAGES_MAX` does the same for messages. */
const EVENTS_MAX = 5;
const MESSAGES_MAX = 3;

const quotation = ({ file, line, atMs, text: message }: Citation): string =>
  [`${file}:${line}`, ...(atMs === undefined ? [] : [clockText(atMs)]), message || '…'].join('  ');

/**
 * Renders a statement that expands to its log lines. An inferred statement is labelled, and also shows its assumption.
 */
const statementView = (statement: LogStatement, localize: Localize): HTMLElement => {
  const { basis, assumption, lines } = statement;
  const badge = assumption === undefined ? [] : [' ', element('small', {}, text('logs.inferred'))];
  return element(
    'details',
    { 'data-basis': basis },
    element('summary', {}, localize(eventPhrase(statement)), ...badge),
    ...(assumption === undefined
      ? []
      : [element('p', { class: 'quiet' }, localize(said`inferred if ${assumption.phrase}`))]),
    element('pre', {}, lines.map(quotation).join('\n')),
  );
};

const eventsView = (events: readonly LogStatement[], localize: Localize): HTMLElement =>
  element(
    'dl',
    {},
    ...events.flatMap((event) => [
      element('dt', {}, clockText(event.event?.atMs ?? 0)),
      element('dd', {}, statementView(event, localize)),
    ]),
  );

const incidentView = (incident: LogIncident, { nodes }: LogReport, localize: Localize): HTMLElement => {
  const [main, all] = [eventsOf(incident, EVENTS_MAX), eventsOf(incident)];
  const folded = element('summary', {}, text('logs.allEvents', { count: all.length }));
  return element(
    'article',
    { class: 'incident' },
    element('h3', {}, localize(incidentTitle(incident))),
    element(
      'dl',
      {},
      ...incidentLines(incident).flatMap(({ title, statements }) => [
        element('dt', {}, localize(title)),
        element('dd', {}, ...statements.map((statement) => statementView(statement, localize))),
      ]),
    ),
    ...logLanes(logBars(incident, nodes)),
    eventsView(main, localize),
    ...(main.length === all.length ? [] : [element('details', {}, folded, eventsView(all, localize))]),
  );
};

const messagesView = (messages: readonly LoggedMessage[], localize: Localize): readonly HTMLElement[] =>
  messages.map(({ file, line, text: words, meaning, causes, next }, index) => {
    const rows = [
      [said`Meaning`, meaning],
      [said`Usual causes`, causes],
      [said`Next step`, next],
    ] as const;
    return element(
      'details',
      { class: 'log-message', ...(index < MESSAGES_MAX && { open: '' }) },
      element('summary', {}, element('code', {}, words), ' ', element('small', {}, `${file}:${line}`)),
      element(
        'dl',
        {},
        ...rows.flatMap(([title, { phrase }]) => [
          element('dt', {}, localize(title)),
          element('dd', {}, localize(phrase)),
        ]),
      ),
    );
  });

const timelineView = (rows: LogReport['timeline'], { nodes }: LogReport, localize: Localize): HTMLElement => {
  const names = nodes.map(({ name }) => name).filter((name) => rows.some(({ node }) => node === name));
  const lines = timelineLines(rows);
  const body = lines.map((line, index) => {
    const [{ atMs }] = line;
    const day = dayText(atMs) === dayText(lines[index - 1]?.[0].atMs ?? 0) ? '' : `${dayText(atMs)} `;
    const cells = names.map((name) => {
      const row = line.find(({ node }) => node === name);
      return row === undefined
        ? element('td')
        : element('td', { 'data-tone': row.tone, title: `${row.file}:${row.line}` }, localize(rowPhrase(row)));
    });
    return element('tr', {}, element('th', { scope: 'row' }, `${day}${clockText(atMs)}`), ...cells);
  });
  const head = element('tr', {}, ...[text('logs.time'), ...names].map((name) => element('th', { scope: 'col' }, name)));
  return element(
    'div',
    { class: 'log-timeline', tabindex: '0', role: 'group', 'aria-label': text('logs.timeline') },
    element('table', {}, element('thead', {}, head), element('tbody', {}, ...body)),
  );
};

export const logsView = (report: LogReport, localize: Localize): readonly HTMLElement[] => {
  const [{ incidents, timeline }, unexplained] = [report, unknownLines(report)];
  const explained = shownMessages(report, false);
  const [messages, isFirst] = [messagesView(explained, localize), opensWithMessages(report, explained)];
  const headline = headlineOf(report).map(({ phrase }) => localize(phrase));
  const isCut = incidents.length > INCIDENTS_MAX || timeline.length > ROWS_MAX;
  const remarks = [
    ...(isCut ? [said`Only the last ${INCIDENTS_MAX} incidents and ${ROWS_MAX} events are shown.`] : []),
    ...limitPhrases(report),
  ];
  // Collapse the events before the first symptom, such as server start-up.
  const fromMs = incidents.at(-Math.min(incidents.length, INCIDENTS_MAX))?.fromMs ?? -Infinity;
  const rows = timeline.slice(-ROWS_MAX);
  const [earlier, later] = [rows.filter(({ atMs }) => atMs < fromMs), rows.filter(({ atMs }) => atMs >= fromMs)];
  const folded = element('summary', {}, text('logs.earlier', { count: earlier.length }));
  return [
    element(
      'h3',
      { class: 'log-answer', tabindex: '-1' },
      headline.join(' ') || localize(said`What these messages mean`),
    ),
    ...(isFirst ? messages : []),
    // The headline is about the most severe incident, so list that incident first.
    ...[...new Set([...bySeverity(incidents).slice(0, 1), ...incidents.slice(-INCIDENTS_MAX)])].map((incident) =>
      incidentView(incident, report, localize),
    ),
    ...(isFirst ? [] : messages),
    ...(unexplained.length === 0 ? [] : [element('h3', {}, localize(said`Not explained`))]),
    ...unexplained
      .slice(0, ROWS_MAX)
      .map((one) =>
        element('p', { class: 'unexplained' }, `${one.file}:${one.line}  ${localize(unexplainedPhrase(one))}`),
      ),
    ...remarks.map((remark) => element('p', { class: 'quiet' }, localize(remark))),
    ...(timeline.length === 0 ? [] : [element('h3', {}, text('logs.timeline'))]),
    ...(earlier.length === 0 ? [] : [element('details', {}, folded, timelineView(earlier, report, localize))]),
    ...(later.length === 0 ? [] : [timelineView(later, report, localize)]),
  ];
};
