/** Formats the report of a search: failures by kind, distributions, notable runs, and what was never exercised. */
import { type BaseComparison, NOT_IN_BASE } from '../../../sim/search/explore/baseComparison.ts';
import { labelsOf, sameFailure } from '../../../sim/search/explore/failureClass.ts';
import { tallyFrom } from '../../../sim/search/explore/campaignState.ts';
import { histogram } from '../../../sim/search/explore/histogram.ts';
import { OBJECTIVES, type Objective } from '../../../sim/search/explore/objectives.ts';
import { reachText } from './reachText.ts';
import { consequenceLines } from './consequenceText.ts';
import { caveatLines } from '../output/caveatText.ts';
import { excuseText } from '../output/excuseText.ts';
import type { ExploreReport, FailedRow, NotExercised, WorstRow } from '../documents/exploreDocument.ts';
import type { SearchThroughput } from './exploreOutput.ts';
import type { FinishedCampaign } from './exploreRun.ts';
import { escapeControls, isEnglish, localize, markText, translate } from '../../node/io/language.ts';
import { HISTOGRAM_RUNS_MIN, fewRunsText } from '../output/fewRunsText.ts';
import { neverTrueText } from '../output/neverTrueText.ts';
import { shrinkLine } from '../../node/io/replayLine.ts';
import { appFlags } from '../../node/replay/savedModules.ts';
import { type Style, grouped, indent, plural, seconds, table, wrap } from '../../node/io/tables.ts';
import { groupBy } from '../../../sim/base/groupBy.ts';
import { duration } from '../../../sim/base/text/formatValues.ts';
import { unmodelledPhrases } from '../../../sim/model/results/outcomeText.ts';

const SEEDS_SHOWN_MAX = 8;
const MARKS_SHOWN_MAX = 20;

const TITLES: Readonly<Record<Objective, string>> = {
  loss: 'worst loss',
  outage: 'longest downtime',
  rare: 'rarest behaviour',
};

export const exploreText = (
  style: Style,
  report: ExploreReport,
  { state, input: { own } }: FinishedCampaign,
  pace: SearchThroughput | null,
  verbose: boolean,
): string => {
  const { colours } = style;
  const { lost, downtimeMs, failoverMs } = state.tallies;
  const timed = Object.values(downtimeMs).reduce((sum, runs) => sum + runs, 0);
  const charts: readonly (readonly [string, Readonly<Record<string, number>>])[] = [
    [translate`Lost writes per run`, lost],
    [
      timed === state.runs
        ? translate`Downtime per run (ms)`
        : translate`Downtime per run (ms), measured in ${plural(timed, 'run')}`,
      downtimeMs,
    ],
    [translate`Failover duration, from start to switch (ms)`, failoverMs],
  ];
  return [
    verdictText(style, report),
    ...report.failed.map((row) => failureText(style, report, row, appFlags(own?.apps ?? []), verbose)),
    listText(
      style,
      translate`Later in the same runs (other bugs, or consequences of those above)`,
      report.laterFailures,
    ),
    listText(style, translate`Already in the base (these do not fail the search)`, report.alreadyInBase),
    ...charts
      .filter(
        ([, counts]) => Object.keys(counts).length > Number(!verbose) && (verbose || report.runs >= HISTOGRAM_RUNS_MIN),
      )
      .map(([title, counts]) => `${colours.bold(title)}\n${indent(histogram(tallyFrom(counts)).join('\n'))}`),
    caveatLines(report.caveats).map(colours.yellow).join('\n'),
    excuseText(style, report.excuses, verbose),
    interestingText(style, report),
    sometimesText(style, report),
    reachText(style, report, verbose),
    notExercisedText(style, report.notExercised, verbose),
    ...unmodelledPhrases(report).map((message) => wrap(style, localize(message), 2)),
    pace === null
      ? translate`${seconds(report.virtualMs)} simulated, ${plural(report.events, 'event')}`
      : translate`${seconds(report.virtualMs)} simulated, ${plural(report.events, 'event')}; ${plural(pace.runs, 'run')} in ${seconds(pace.wallMs)} (${((pace.runs * 1000) / Math.max(1, pace.wallMs)).toFixed(1)}/s)`,
  ]
    .filter((section) => section !== '')
    .join('\n\n');
};

const verdictText = (style: Style, report: ExploreReport): string => {
  const { colours } = style;
  const [name, all] = [escapeControls(report.scenario), plural(report.runs, 'run')];
  const few = fewRunsText(report.runs, translate`--seeds or --budget`);
  const hasKnown = (report.alreadyInBase ?? []).length > 0;
  const verdict = !report.ok
    ? colours.red(translate`NOT OK: ${grouped(report.failedRuns)} of ${all} of ${name} failed.`)
    : few === null
      ? colours.green(
          hasKnown
            ? translate`OK: no new failure in ${all} of ${name}.`
            : translate`OK: no failure in ${all} of ${name}.`,
        )
      : `${colours.yellow(hasKnown ? translate`No new failure in ${all} of ${name}.` : translate`No failure in ${all} of ${name}.`)} ${few}`;
  const lost = report.ok && !hasKnown ? report.lost.max : 0;
  return [
    wrap(style, verdict),
    ...neverTrueText(report.runs, report.neverTrue).map(colours.red),
    ...(lost === 0
      ? []
      : [
          colours.yellow(
            wrap(style, translate`A run lost up to ${plural(lost, 'acknowledged write')}, which no check forbids.`),
          ),
        ]),
  ].join('\n');
};

export const comparisonText = ({ result, reason, reasonPhrase }: BaseComparison): string =>
  result === 'new'
    ? translate`new: ${localize(reasonPhrase, reason)}`
    : translate`not compared: ${localize(reasonPhrase, reason)}`;

const runsText = (runs: number, seeds: readonly number[]): string => {
  const first = seeds.slice(0, SEEDS_SHOWN_MAX);
  const list = [...first, ...(runs > first.length ? ['…'] : [])].join(', ');
  return first.length === 0
    ? plural(runs, 'run')
    : `${plural(runs, 'run')}, ${runs === 1 ? translate`seed ${list}` : translate`seeds ${list}`}`;
};

const listText = (style: Style, title: string, groups: ExploreReport['laterFailures'] = []): string =>
  groups.length === 0
    ? ''
    : [
        style.colours.bold(title),
        ...groups.flatMap(({ detail, detailPhrase, count, seeds }) => [
          indent(wrap(style, localize(detailPhrase, detail), 2)),
          indent(indent(runsText(count, seeds))),
        ]),
      ].join('\n');

const failureText = (
  style: Style,
  { alreadyInBase = [] }: ExploreReport,
  row: FailedRow,
  apps: readonly string[],
  verbose: boolean,
): string => {
  const { colours } = style;
  const { check, cause } = labelsOf(row);
  const { comparison } = row;
  const size = [
    plural(row.entries, 'plan step'),
    plural(row.processes, 'process', 'processes'),
    plural(row.clients, 'client'),
  ].join(', ');
  return [
    colours.red(wrap(style, localize(row.detailPhrase, row.detail))),
    ...(comparison === undefined ? [] : [indent(wrap(style, comparisonText(comparison), 2))]),
    ...(comparison?.reason === NOT_IN_BASE.reason && alreadyInBase.some((known) => sameFailure(known, row))
      ? [indent(wrap(style, translate`The base fails in this way in other runs, so this may be the same bug.`, 2))]
      : []),
    // Failure patterns are not translated, so omit them when the detail is shown in another language.
    ...(verbose && (isEnglish() || row.detailPhrase === undefined)
      ? [indent(wrap(style, translate`pattern: ${`${check}: ${cause}`}`))]
      : []),
    indent(runsText(row.runs, row.seeds)),
    indent(
      row.shrunk === null
        ? translate`not shrunk: ${size}`
        : translate`shrunk from ${grouped(row.entriesFound)} to ${size} in ${plural(row.shrinkRuns, 'run')}`,
    ),
    ...consequenceLines(row.consequences).map((line) => indent(wrap(style, line, 2))),
    indent(translate`test: ${row.test}`),
    indent(translate`reproduce: ${row.replay}`),
    // With `--against`, do not suggest `shrink`. It could reduce the run to a failure that the `--against` binary has
    // too.
    ...(row.shrunk === null && comparison === undefined
      ? [indent(translate`shrink: ${shrinkLine(row.replay, apps)}`)]
      : []),
  ].join('\n');
};

const interestingText = (style: Style, { worst }: ExploreReport): string => {
  const titled = OBJECTIVES.flatMap((objective) => {
    const row = worst[objective];
    return row === null ? [] : [{ title: localize(undefined, TITLES[objective]), row }];
  });
  const found = groupBy(titled, ({ row }) => `${row.seed} ${row.signature}`).map((same) => ({
    title: same.map(({ title }) => title).join(', '),
    row: same[0].row,
  }));
  const hasCutOff = found.some(({ row }) => row.cutOffMs !== undefined);
  return found.length === 0
    ? ''
    : [
        style.colours.bold(translate`Notable runs`),
        table(
          style,
          ['', 'lost', 'downtime', ...(hasCutOff ? ['of partitioned clients'] : []), 'plan steps', 'similar runs'],
          found.map(({ title, row }) => [
            title,
            row.lost === 0 && row.caveats?.includes('lossUnmeasured') === true
              ? translate`not measured`
              : grouped(row.lost),
            downtimeText(row),
            ...(hasCutOff ? [row.cutOffMs === undefined ? '' : localize(duration(row.cutOffMs))] : []),
            String(row.entries),
            grouped(row.rarity),
          ]),
        ),
        // Print the commands below the table, where they are not wrapped and can be pasted.
        ...found.map(({ title, row }) => indent(translate`${title}, reproduce: ${row.replay}`)),
      ].join('\n');
};

const downtimeText = ({ downtimeMs, caveats = [] }: WorstRow): string => {
  if (typeof downtimeMs !== 'number') return translate`not measured`;
  const time = localize(duration(downtimeMs));
  return caveats.includes('neverRecovered') ? translate`${time}; some clients never recovered` : time;
};

const sometimesText = (style: Style, { sometimes = [] }: ExploreReport): string =>
  sometimes.length === 0
    ? ''
    : table(
        style,
        ['sometimes', 'runs where true'],
        sometimes.map(({ name, runs }) => [
          escapeControls(name),
          runs === 0 ? style.colours.red(translate`never`) : grouped(runs),
        ]),
      );

const notExercisedText = (style: Style, all: readonly NotExercised[], verbose: boolean): string => {
  const list = all.filter(({ kind }) => kind !== 'sometimes');
  if (list.length === 0) return '';
  if (!verbose) return translate`${list.length} {0|situation was|situations were} never reached; --verbose lists them.`;
  const names = (kind: NotExercised['kind']): readonly string[] =>
    list.flatMap((one) => (one.kind === kind ? [one.name] : []));
  const marks = list.flatMap((one) => (one.kind === 'mark' ? [[one.name, markText(one.name, one.means)]] : []));
  const line = (title: string, given: readonly string[]): readonly string[] =>
    given.length === 0 ? [] : [indent(wrap(style, `${title}: ${given.join(', ')}`, 2))];
  return [
    style.colours.bold(translate`Never exercised`),
    ...line(translate`faults and actions`, names('fault')),
    ...line(translate`invariants`, names('check')),
    ...(marks.length === 0
      ? []
      : [
          indent(translate`coverage points that this deployment could reach:`),
          table(style, ['coverage point', 'description'], marks.slice(0, MARKS_SHOWN_MAX)),
        ]),
    ...(marks.length > MARKS_SHOWN_MAX
      ? [indent(translate`and ${marks.length - MARKS_SHOWN_MAX} more (use --json for all)`)]
      : []),
  ].join('\n');
};
