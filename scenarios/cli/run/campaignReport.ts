/** The report of a campaign (`run --seeds`), as a JSON document and as text with distributions. */
import { addExcuse } from '../../../sim/search/explore/campaign.ts';
import { plainFailure } from '../../../sim/run/failures.ts';
import type { ExcuseGroup } from '../../../sim/search/explore/campaignState.ts';
import { distribution, histogram, tallyOf } from '../../../sim/search/explore/histogram.ts';
import { METRICS } from '../../../sim/analysis/outcome/metrics.ts';
import type { MetricName } from '../../../sim/model/results/metricName.ts';
import { excuseText } from '../output/excuseText.ts';
import { escapeControls, localize, translate } from '../../node/io/language.ts';
import { neverTrueText } from '../output/neverTrueText.ts';
import { type Style, grouped, indent, plural, seconds, table, wrap } from '../../node/io/tables.ts';
import type { Caveat } from '../../../sim/analysis/outcome/caveats.ts';
import type { CampaignRun } from '../../node/runner/campaignRun.ts';
import { caveatLines } from '../output/caveatText.ts';
import { HISTOGRAM_RUNS_MIN, fewRunsText } from '../output/fewRunsText.ts';
import { APP_METRICS, sum } from '../../../sim/analysis/outcome/appMetrics.ts';
import { metricText } from '../output/appMetrics.ts';
import { capitalised } from '../../../sim/search/why/describeCauses.ts';
import type { CampaignMetric, CampaignReport, SometimesRow, ViolatedCheck } from '../documents/campaignDocument.ts';

/** The maximum number of failed seeds in the text report. The JSON document lists them all. */
const FAILED_SHOWN_MAX = 10;

/**
 * Builds the report of a campaign. `isWhole` is false if `runs` are only one `--shard` of the seeds. A `sometimes`
 * assertion must be true in at least one run, but it does not fail a single shard, since it may be true in another.
 */
export const campaignReport = (
  scenario: string,
  runs: readonly CampaignRun[],
  wallMs: number,
  isWhole: boolean = true,
): CampaignReport => {
  const sometimes = sometimesRows(runs);
  const untested = isWhole ? sometimes.filter((row) => row.runs === 0).map(({ name }) => name) : [];
  const having = (caveat: Caveat): number => runs.filter(({ caveats = [] }) => caveats.includes(caveat)).length;
  return {
    scenario,
    runs: runs.length,
    ok: runs.every((run) => run.ok) && untested.length === 0,
    lost: distribution(tallyOf(runs.map((run) => run.figures.lost ?? 0))),
    unavailableMs: distribution(tallyOf(runs.map((run) => run.figures.unavailableMs ?? 0))),
    outcomes: {
      lostData: runs.filter(({ figures: { lost = 0 } }) => lost > 0).length,
      lossUnmeasured: having('lossUnmeasured'),
      downtimeUnmeasured: having('downtimeUnmeasured'),
      neverRecovered: having('neverRecovered'),
    },
    failed: runs.filter((run) => !run.ok).map((run) => run.seed),
    figures: Object.fromEntries(
      METRICS.flatMap(({ name }) => {
        const spread = spreadOf(runs, ({ figures }) => figures[name]);
        return spread === null ? [] : [[name, spread]];
      }),
    ),
    ...(runs.some(({ apps }) => apps !== undefined) ? { apps: appSpreads(runs) } : {}),
    violated: violatedChecks(runs),
    bugs: runs.reduce((sum, run) => sum + (run.figures.bugs ?? 0), 0),
    excuses: runs.reduce<readonly ExcuseGroup[]>(
      (groups, run) => run.excuses.reduce((all, excuse) => addExcuse(all, { seed: run.seed }, excuse), groups),
      [],
    ),
    virtualMs: runs.reduce((sum, run) => sum + run.virtualMs, 0),
    wallMs,
    ...(sometimes.length === 0 ? {} : { sometimes }),
    ...(untested.length === 0 ? {} : { neverTrue: untested }),
  };
};

const sometimesRows = (runs: readonly CampaignRun[]): readonly SometimesRow[] =>
  [...new Set(runs.flatMap(({ sometimes = {} }) => Object.keys(sometimes)))].sort().map((name) => {
    const held = runs.filter(({ sometimes = {} }) => (sometimes[name] ?? 0) > 0);
    return { name, runs: held.length, seed: held[0]?.seed ?? null };
  });

const appSpreads = (runs: readonly CampaignRun[]): NonNullable<CampaignReport['apps']> =>
  Object.fromEntries(
    APP_METRICS.flatMap(({ key }): readonly (readonly [string, CampaignMetric | null])[] => {
      if (runs.some(({ apps }) => apps?.[key] === null)) return [[key, null]];
      const spread = spreadOf(runs, ({ apps }) => apps?.[key] ?? undefined);
      return spread === null ? [] : [[key, spread]];
    }),
  );

const spreadOf = (
  runs: readonly CampaignRun[],
  of: (run: CampaignRun) => number | undefined,
): CampaignMetric | null => {
  const values: number[] = [];
  let worst: { readonly seed: number; readonly value: number } | null = null;
  for (const run of runs) {
    const { seed } = run;
    const value = of(run);
    if (value === undefined) continue;
    values.push(value);
    if (worst === null || value > worst.value) worst = { seed, value };
  }
  return worst === null ? null : { ...distribution(tallyOf(values)), runs: values.length, seed: worst.seed };
};

const violatedChecks = (runs: readonly CampaignRun[]): readonly ViolatedCheck[] => {
  const checks = new Map<string, ViolatedCheck>();
  for (const { seed, violated } of runs) {
    for (const check of violated)
      checks.set(check, { check, seed: checks.get(check)?.seed ?? seed, runs: (checks.get(check)?.runs ?? 0) + 1 });
  }
  return [...checks.values()].sort((left, right) => right.runs - left.runs);
};

/** The metrics in the campaign's summary table, each with its title and formatter. */
const ROWS: readonly (readonly [name: MetricName, title: () => string, format: (value: number) => string])[] = [
  ['lost', () => translate`lost writes`, grouped],
  ['downtimeMs', () => translate`downtime`, seconds],
  ['failovers', () => translate`failovers`, grouped],
  ['failoverMs', () => translate`longest failover`, seconds],
  ['fullSyncs', () => translate`full syncs`, grouped],
  ['staleMs', () => translate`stalest read`, seconds],
];

/** The metrics that are shown even if they are 0 in all runs. */
const SHOWN_ALWAYS: readonly MetricName[] = ['lost', 'downtimeMs'];

const metricRows = ({ figures }: CampaignReport): readonly (readonly string[])[] =>
  ROWS.flatMap(([name, title, format]) => {
    const spread = figures[name];
    if (spread === undefined || (spread.max === 0 && !SHOWN_ALWAYS.includes(name))) return [];
    const { median, p90, max, seed } = spread;
    // Omit the worst seed if the maximum equals the median, since that run is then no outlier.
    return [[title(), format(median), format(p90), format(max), max === median ? '' : String(seed)]];
  });

const appRows = ({ apps = {} }: CampaignReport): readonly (readonly string[])[] =>
  APP_METRICS.flatMap((figure) => {
    const spread = apps[figure.key];
    const title = localize(figure.title);
    if (spread === null) return [[title, translate`not measured`, '', '', '']];
    if (spread === undefined || spread.max <= figure.usual) return [];
    const { median, p90, max, seed } = spread;
    return [
      [title, ...[median, p90, max].map((value) => metricText(figure, value)), max === median ? '' : String(seed)],
    ];
  });

/** Summarises data loss, failed recovery and missing measurements across the runs, whether expected or not. */
export const campaignHarm = ({ runs, outcomes: { lostData, ...caveats } }: CampaignReport): readonly string[] => [
  ...(lostData === 0
    ? []
    : [translate`acknowledged writes were lost in ${grouped(lostData)} of ${plural(runs, 'run')}`]),
  ...caveatLines(caveats),
];

const verdictText = (style: Style, report: CampaignReport, runs: readonly CampaignRun[]): string => {
  const { colours } = style;
  const [name, all, harm] = [escapeControls(report.scenario), plural(report.runs, 'run'), campaignHarm(report)];
  const few = report.ok ? fewRunsText(report.runs, '--seeds') : null;
  const ofApps = sum(runs.map(({ apps }) => apps?.['writesLost'] ?? 0));
  const verdict = !report.ok
    ? colours.red(translate`NOT OK: ${report.failed.length} of ${all} of ${name} failed.`)
    : few === null && harm.length === 0
      ? colours.green(translate`OK: no failure in ${all} of ${name}.`)
      : colours.yellow(translate`No failure in ${all} of ${name}.`);
  return [
    few === null ? verdict : `${verdict} ${few}`,
    ...neverTrueText(report.runs, report.neverTrue).map(colours.red),
    ...(harm.length === 0
      ? []
      : [
          colours.yellow(
            report.ok ? translate`The scenario allows that ${harm.join('; ')}.` : `${capitalised(harm.join('; '))}.`,
          ),
        ]),
    ...(report.ok && ofApps > 0
      ? [
          translate`The scenario's expectations are met, but do not cover the ${ofApps} {0|write|writes} that applications lost.`,
        ]
      : []),
    ...(report.bugs === 0
      ? []
      : [colours.red(translate`${grouped(report.bugs)} lost {0|write has|writes have} no explanation.`)]),
  ]
    .map((line) => wrap(style, line))
    .join('\n');
};

const histogramText = (style: Style, title: string, values: readonly number[]): string =>
  values.length < HISTOGRAM_RUNS_MIN || new Set(values).size < 2
    ? ''
    : `${style.colours.bold(title)}\n${indent(histogram(tallyOf(values)).join('\n'))}`;

export const campaignText = (
  style: Style,
  report: CampaignReport,
  runs: readonly CampaignRun[],
  replay: (seed: number) => string,
  verbose: boolean = false,
): string => {
  const { colours } = style;
  const failed = runs.filter((run) => !run.ok);
  return [
    verdictText(style, report, runs),
    table(style, ['', 'median', 'p90', 'max', 'seed of max'], metricRows(report)),
    ...(report.apps === undefined
      ? []
      : [
          colours.bold(translate`Application`),
          table(style, ['', 'median', 'p90', 'max', 'seed of max'], appRows(report)),
        ]),
    ...(report.violated.length === 0
      ? []
      : report.ok && !verbose
        ? [
            translate`The scenario allows the violation of ${plural(report.violated.length, 'invariant')}; --verbose lists them.`,
          ]
        : [
            table(
              style,
              ['violated invariant', 'runs', 'first seed'],
              report.violated.map(({ check, runs: times, seed }) => [
                escapeControls(check),
                grouped(times),
                String(seed),
              ]),
            ),
          ]),
    ...(report.sometimes === undefined
      ? []
      : [
          table(
            style,
            ['sometimes', 'runs where true', 'first seed'],
            report.sometimes.map(({ name, runs: times, seed }) => [
              escapeControls(name),
              grouped(times),
              seed === null ? colours.red(translate`never`) : String(seed),
            ]),
          ),
        ]),
    histogramText(
      style,
      translate`Lost writes per run`,
      runs.map((run) => run.figures.lost ?? 0),
    ),
    histogramText(
      style,
      translate`Downtime (ms)`,
      runs.flatMap((run) => run.figures.downtimeMs ?? []),
    ),
    ...failed
      .slice(0, FAILED_SHOWN_MAX)
      .map((run) =>
        [
          colours.red(translate`seed ${run.seed} failed`),
          ...(run.failurePhrases ?? run.failures).flatMap(plainFailure).map((failure) => indent(localize(failure))),
          indent(translate`reproduce: ${replay(run.seed)}`),
        ].join('\n'),
      ),
    ...(failed.length > FAILED_SHOWN_MAX
      ? [translate`and ${failed.length - FAILED_SHOWN_MAX} more failed {0|seed|seeds}`]
      : []),
    excuseText(style, report.excuses, verbose),
    translate`${seconds(report.virtualMs)} simulated in ${seconds(report.wallMs)}`,
  ]
    .filter((line) => line !== '')
    .join('\n');
};
