/**
 * A run's report as text: its account, the experiments of `--why`, and its limits with the next commands. `verbose`
 * adds the summary and the tables of `runTables.ts`.
 *
 * Always holds: only events and the chart make room. A failure, an omission or an assumption is never dropped.
 */
import { untestedPhrases } from '../../../sim/run/judge.ts';
import type { RunTopic } from '../../../sim/outcome/outcome.ts';
import type { RunReport } from '../../../sim/report.ts';
import type { ResolvedScenario } from '../../../sim/scenario.ts';
import type { Wording } from '../../../sim/text/phrase.ts';
import { accountText, lineCount, paragraphs } from '../../node/io/accountText.ts';
import { say, shown, teachesText, worded } from '../../node/io/language.ts';
import { type Style, grouped, plural, seconds, styleFor, toned, wrap } from '../../node/io/tables.ts';
import { appsText } from './appText.ts';
import { causeDetails, causesTable } from './causesText.ts';
import { withNodeNames } from './nodeNames.ts';
import { operatorText } from './operatorText.ts';
import { limitsText, nextText } from './runEnding.ts';
import { runTables } from './runTables.ts';
import { timelineText } from './runTimeline.ts';
import { evidenceText } from '../../node/io/evidenceText.ts';

const LINES_MAX = { plain: 30, why: 40 } as const;
/** What the account leaves for the table of `--why`. */
const TABLE_LINES = 12;
const COLUMNS_MAX = 100;

export interface RunReportOptions {
  /** A report without an outcome, which real processes give, always is. */
  readonly verbose?: boolean;
  /** Those of `--change`. */
  readonly changes?: readonly Wording[];
  /** Experiments follow the account. */
  readonly why?: boolean;
}

export const reportStyle = (stream: Parameters<typeof styleFor>[0]): Style => {
  const style = styleFor(stream);
  return { ...style, width: Math.min(style.width, COLUMNS_MAX) };
};

export const runReportText = (
  style: Style,
  scenario: ResolvedScenario,
  report: RunReport,
  options: RunReportOptions = {},
): string => {
  const opening = openingText(style, scenario, report, options);
  return paragraphs([opening, closingText(style, scenario, report, options, lineCount(opening))]);
};

/** What is known before any experiment. */
export const openingText = (
  style: Style,
  scenario: ResolvedScenario,
  given: RunReport,
  options: RunReportOptions,
): string => {
  const { verbose = false, changes = [], why = false } = options;
  const report = withNodeNames(given);
  const { account } = report.explanation ?? {};
  const lead = [
    ...untestedPhrases(report)
      .slice(0, 1)
      .map((untested) => style.colours.red(wrap(style, worded(untested)))),
    ...changes.map((change) => wrap(style, say`Changed: ${worded(change)}`, 2)),
  ];
  if (account === undefined) return [...lead, titleText(style, report)].join('\n');
  const { causes: _causes, ...own } = report;
  const rest = verbose ? '' : closingText(style, scenario, own, { changes }, 0);
  // The evidence of a failure comes on top of the limit.
  const restLines = lineCount(rest) - lineCount(evidenceText(style, own, false));
  const layout = {
    ...(verbose
      ? {}
      : { linesMax: (why ? LINES_MAX.why - TABLE_LINES : LINES_MAX.plain) - lead.length - restLines - 1 }),
    ...(why && !verbose ? {} : { chart: timelineText(style, report, scenario.workload.clients, verbose) }),
  };
  return [...lead, accountText(style, account, layout)].join('\n');
};

/** `linesBefore`: those of the opening. */
export const closingText = (
  style: Style,
  scenario: ResolvedScenario,
  given: RunReport,
  options: RunReportOptions,
  linesBefore: number,
): string => {
  const report = withNodeNames(given);
  const { causes, outcome } = report;
  const verbose = options.verbose === true || outcome === undefined;
  const ending = [
    limitsText(style, scenario, report, verbose),
    ...(verbose ? [runText(scenario, report)] : []),
    nextText(style, scenario, report, { ...options, verbose }),
  ];
  const details = verbose
    ? [summaryText(style, scenario, report), operatorText(style, report), ...runTables(style, scenario, report)]
    : [appsText(style, report), evidenceText(style, report, false)];
  const rest = paragraphs([...details, ending.filter((part) => part !== '').join('\n')]);
  if (causes === undefined) return rest;
  const linesMax = verbose ? Infinity : LINES_MAX.why - linesBefore - lineCount(rest) - 2;
  return paragraphs([causesTable(style, report, causes, linesMax), verbose ? causeDetails(style, causes) : '', rest]);
};

const titleText = ({ colours }: Style, { scenario, seed }: RunReport): string =>
  `${colours.bold(shown(scenario))}  ${say`seed ${seed}`}`;

/** The causes are in the account. */
const TOPICS: readonly RunTopic[] = ['faults', 'data', 'downtime', 'redundancy', 'scope'];

/** Its lines are not wrapped, so that each can be searched for. */
const summaryText = (style: Style, scenario: ResolvedScenario, report: RunReport): string =>
  [
    ...(report.outcome === undefined ? [] : [titleText(style, report)]),
    ...TOPICS.flatMap((topic) => report.outcome?.summary.find((line) => line.topic === topic) ?? []).map(
      ({ tone, phrase }) => toned(style, tone, worded(phrase)),
    ),
    ...(report.explanation?.accounts?.downtime?.blockers ?? []).map(({ fromMs, toMs, phrase }) =>
      wrap(style, say`From ${seconds(fromMs)} to ${seconds(toMs)}: ${worded(phrase)}`, 2),
    ),
    ...(scenario.teaches === '' ? [] : [wrap(style, say`The scenario's author says: ${teachesText(scenario)}`, 2)]),
  ].join('\n');

const runText = ({ workload }: ResolvedScenario, { traceHash, events, virtualMs, wallMs }: RunReport): string => {
  if (wallMs === 0 && workload.outside !== undefined) return say`trace hash ${traceHash}, ${plural(events, 'event')}`;
  const run = say`trace hash ${traceHash}, ${plural(events, 'event')}, ${seconds(virtualMs)} simulated in ${seconds(wallMs)}`;
  return wallMs === 0 ? run : say`${run} (${grouped(Math.round(virtualMs / wallMs))} times real time)`;
};
