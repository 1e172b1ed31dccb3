/**
 * Formats a run report: a short explanation of what happened, the results of `--why`, the simulation's limits, and the
 * commands to run next. `verbose` adds the summary and the tables of `runTables.ts`.
 *
 * Invariant: to keep the report within `LINES_MAX`, only the event list and the timeline chart are shortened. Failures,
 * unmodelled parts and the simulation's assumptions are always printed.
 */
import { untestedPhrases } from '../../../sim/run/judge.ts';
import type { RunTopic } from '../../../sim/model/results/outcome.ts';
import type { RunReport } from '../../../sim/model/report.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import type { Wording } from '../../../sim/base/text/phrase.ts';
import { accountText, lineCount, paragraphs } from '../../node/io/accountText.ts';
import { escapeControls, localize, teachesText, translate } from '../../node/io/language.ts';
import { type Style, grouped, plural, seconds, styleFor, toned, wrap } from '../../node/io/tables.ts';
import type { TestAction } from '../../../sim/model/results/testActions.ts';
import { actionLines, deploymentLines } from '../../node/io/actionText.ts';
import { appsText } from './appText.ts';
import { causeDetails, causesTable } from './causesText.ts';
import { withNodeNames } from './nodeNames.ts';
import { operatorText } from './operatorText.ts';
import { limitsText, nextText } from './runEnding.ts';
import { runTables } from './runTables.ts';
import { timelineText } from './runTimeline.ts';
import { evidenceText } from '../../node/io/evidenceText.ts';

const LINES_MAX = { plain: 30, why: 40 } as const;
/** The number of report lines reserved for the table of `--why`. */
const TABLE_LINES = 12;
const COLUMNS_MAX = 100;

export interface RunReportOptions {
  /** Whether to print all details. Reports of real processes, which have no `outcome`, are always verbose. */
  readonly verbose?: boolean;
  /** Descriptions of the changes applied with `--change`. */
  readonly changes?: readonly Wording[];
  /** Whether the report will include the experiments of `--why`. */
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

/** Formats the first part of the report, which can be printed before the `--why` experiments run. */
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
      .map((untested) => style.colours.red(wrap(style, localize(untested)))),
    ...changes.map((change) => wrap(style, translate`Changed: ${localize(change)}`, 2)),
  ];
  const failure = verbose ? undefined : testFailureOf(report);
  if (failure !== undefined) {
    const lines = [actionLines(report.actions ?? []), deploymentLines(report, failure.at)];
    return paragraphs([[...lead, titleText(style, report)], ...lines].map((part) => part.join('\n')));
  }
  if (account === undefined) return [...lead, titleText(style, report)].join('\n');
  const { causes: _causes, ...own } = report;
  const rest = verbose ? '' : closingText(style, scenario, own, { changes }, 0);
  // The lines that show the evidence of a failure do not count towards the report's maximum length.
  const restLines = lineCount(rest) - lineCount(evidenceText(style, own, false));
  const layout = {
    ...(verbose
      ? {}
      : { linesMax: (why ? LINES_MAX.why - TABLE_LINES : LINES_MAX.plain) - lead.length - restLines - 1 }),
    ...(why && !verbose ? {} : { chart: timelineText(style, report, scenario.workload.clients, verbose) }),
  };
  return [...lead, accountText(style, account, layout)].join('\n');
};

/**
 * Formats the rest of the report: experiments, details and next commands. `linesBefore` is the opening's line count.
 */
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
    : [testFailureOf(report) === undefined ? appsText(style, report) : '', evidenceText(style, report, false)];
  const rest = paragraphs([...details, ending.filter((part) => part !== '').join('\n')]);
  if (causes === undefined) return rest;
  const linesMax = verbose ? Infinity : LINES_MAX.why - linesBefore - lineCount(rest) - 2;
  return paragraphs([causesTable(style, report, causes, linesMax), verbose ? causeDetails(style, causes) : '', rest]);
};

/** Returns the failure of the test that the run replays. The account of such a run would include the cleanup. */
const testFailureOf = ({ actions }: RunReport): TestAction | undefined =>
  actions?.find(({ kind }) => kind === 'failure');

const titleText = ({ colours }: Style, { scenario, seed }: RunReport): string =>
  `${colours.bold(escapeControls(scenario))}  ${translate`seed ${seed}`}`;

/** The summary topics of the verbose report. Causes are omitted, because the report's opening covers them. */
const TOPICS: readonly RunTopic[] = ['faults', 'data', 'downtime', 'redundancy', 'scope'];

/** Formats the summary of a verbose report. Its topic lines are not wrapped, so that they can be found with grep. */
const summaryText = (style: Style, scenario: ResolvedScenario, report: RunReport): string =>
  [
    ...(report.outcome === undefined ? [] : [titleText(style, report)]),
    ...TOPICS.flatMap((topic) => report.outcome?.summary.find((line) => line.topic === topic) ?? []).map(
      ({ tone, phrase }) => toned(style, tone, localize(phrase)),
    ),
    ...(report.explanation?.accounts?.downtime?.blockers ?? []).map(({ fromMs, toMs, phrase }) =>
      wrap(style, translate`From ${seconds(fromMs)} to ${seconds(toMs)}: ${localize(phrase)}`, 2),
    ),
    ...(scenario.teaches === ''
      ? []
      : [wrap(style, translate`The scenario's author says: ${teachesText(scenario)}`, 2)]),
  ].join('\n');

const runText = ({ workload }: ResolvedScenario, { traceHash, events, virtualMs, wallMs }: RunReport): string => {
  if (wallMs === 0 && workload.outside !== undefined)
    return translate`trace hash ${traceHash}, ${plural(events, 'event')}`;
  const run = translate`trace hash ${traceHash}, ${plural(events, 'event')}, ${seconds(virtualMs)} simulated in ${seconds(wallMs)}`;
  return wallMs === 0 ? run : translate`${run} (${grouped(Math.round(virtualMs / wallMs))} times real time)`;
};
