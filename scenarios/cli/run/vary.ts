/**
 * `--vary`: repeats a run for each value of a setting, and shows the results side by side. The setting is an
 * application's environment variable (`env.NAME=a,b,c`), the server version (`as=redis-7.0,valkey-9`), or a managed
 * service's failover delay (`failover-delay=1s,30s`).
 */
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { METRICS } from '../../../sim/analysis/outcome/metrics.ts';
import { worstDowntime } from '../../../sim/analysis/outcome/availability.ts';
import type { Downtime, Measurement, RunOutcome } from '../../../sim/model/results/outcome.ts';
import { compareSeverity, downtimeSeverity } from '../../../sim/analysis/outcome/severity.ts';
import { type RunGate, applyGate } from '../../check/runRequirements.ts';
import type { RunReport } from '../../../sim/model/report.ts';
import { REDACTED } from '../../../sim/model/secrets/secretNames.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import { withDelay } from '../options/delayFlag.ts';
import { parseDnsTime } from '../options/dnsFlags.ts';
import type { Input } from '../options/inputs.ts';
import { phrase } from '../../../sim/base/text/phrase.ts';
import { localize, localizeLine, translate } from '../../node/io/language.ts';
import { loadCustomModules } from '../../node/runner/loadCustomModules.ts';
import { NO_CUSTOM_MODULES } from '../../node/replay/customModules.ts';
import type { RunOptions } from '../options/options.ts';
import { type Progress, progressBar } from '../output/progress.ts';
import { type Style, grouped, indent, plural, seconds, styleFor, table, wrap } from '../../node/io/tables.ts';
import { findScenario } from '../../index.ts';
import { allowingLessHarm, runAs, versionNamed } from '../options/versionFlag.ts';
import { CompiledModules } from '../../node/runtime/modules/compiledModules.ts';
import { holdsSecret } from '../../node/runtime/secrets.ts';
import { appWorkloads } from '../../node/app/appWorkload.ts';
import { columnRanges, metricRows } from '../output/appMetrics.ts';
import {
  APP_METRICS,
  type AppMetric,
  type Column,
  UNKNOWN,
  combineValues,
  sum,
} from '../../../sim/analysis/outcome/appMetrics.ts';
import type { JsonDocuments } from '../documents/jsonDocuments.ts';
import type { VariedRow } from '../documents/campaignDocument.ts';
import { runAsync } from '../../node/runner/runAsync.ts';

export interface Variation {
  readonly name: string;
  /** Returns the input's scenario with the setting changed to `value`. Absent if `name` is an environment variable. */
  readonly apply?: (input: Input, value: string) => ResolvedScenario;
  readonly values: readonly string[];
}

const VALUES_MAX = 50;

export const parseVariation = (text: string): Variation => {
  const [, variable, flag, list = ''] = /^(?:env\.([^=]+)|(as|failover-delay))=(.*)$/s.exec(text) ?? [];
  const values = [...new Set(list.split(','))];
  if (values.length < 2)
    throw new ConfigError(
      said`--vary: expected env.NAME=value,value,…, as=VERSION,VERSION,… or failover-delay=TIME,TIME,…, got '${variable !== undefined && holdsSecret(variable, list, []) ? `env.${variable}=${REDACTED}` : text}'`,
    );
  if (values.length > VALUES_MAX)
    throw new ConfigError(said`--vary: at most ${VALUES_MAX} values are allowed, got ${values.length}`);
  if (variable !== undefined) return { name: variable, values };
  for (const value of values) {
    if (flag === 'as') versionNamed('--vary', value);
    else parseDnsTime(value, '--vary');
  }
  return flag === 'as'
    ? { name: flag, values, apply: asVersion }
    : { name: 'failover-delay', values, apply: ({ scenario }, value) => withDelay(scenario, value) };
};

const asVersion = ({ argument, scenario }: Input, value: string): ResolvedScenario =>
  runAs(findScenario(argument) === null ? scenario : allowingLessHarm(scenario), versionNamed('--vary', value));

/** Parses `--vary`. Throws `ConfigError` if it is combined with a flag that would have no effect. */
export const variationFor = (text: string, options: RunOptions): Variation => {
  const { verify, trace, shard, appLog } = options;
  if (appLog !== null) throw new ConfigError(said`--app-log: cannot be used with --vary`);
  for (const name of ['csv', 'html', 'save'] as const)
    if (options[name] !== null) throw new ConfigError(said`--${name}: cannot be used with --vary`);
  if (verify || trace !== null || shard.count > 1)
    throw new ConfigError(said`--vary: cannot be used with --verify, --trace or --shard`);
  return parseVariation(text);
};

/** Runs all seeds for each value, and returns one row per value. Rejects if a run ends in an error. */
const vary = async (
  input: Input,
  { name, values, apply }: Variation,
  seeds: readonly number[],
  gate: RunGate | null,
  progress: Progress,
): Promise<readonly VariedRow[]> => {
  const { apps = [], ...modules } = input.own ?? NO_CUSTOM_MODULES;
  const { parts } = await loadCustomModules(modules);
  const compiled = apps.map(() => new CompiledModules());
  const rows: VariedRow[] = [];
  const isSecret = apply === undefined && values.some((value) => holdsSecret(name, value, [input.scenario.topology]));
  for (const value of values) {
    const workloads = [
      ...parts.workloads,
      ...apps.flatMap((app, index) =>
        appWorkloads(apply !== undefined ? app : { ...app, env: { ...app.env, [name]: value } }, compiled[index]),
      ),
    ];
    const scenario = apply?.(input, value) ?? input.scenario;
    const reports: RunReport[] = [];
    for (const seed of seeds) {
      reports.push(applyGate(await runAsync(scenario, seed, { ...parts, workloads, bugs: input.planted }), gate));
      progress.update(rows.length * seeds.length + reports.length);
    }
    rows.push({
      ...rowOf(isSecret && value !== '' ? `[value ${rows.length + 1}]` : value, reports),
      ...(apply !== undefined ? { run: aggregateRunMetrics(reports), ...caveatsOf(scenario, reports) } : {}),
    });
  }
  return rows;
};

const typicalOf = (downtimes: readonly Measurement<Downtime>[]): Measurement<Downtime> => {
  const sorted = downtimes.toSorted((left, right) => compareSeverity(downtimeSeverity(left), downtimeSeverity(right)));
  const worst = sorted.at(-1) as Measurement<Downtime>;
  return worst.measured && 'totalMs' in worst.value ? (sorted[sorted.length >> 1] ?? worst) : worst;
};

const downtimesOf = (reports: readonly RunReport[]): Pick<VariedRow, 'downtime' | 'appDowntime'> => {
  const all = reports.map(({ outcome }) => (outcome as RunOutcome).availability);
  const ofApps = all.map(({ groups }) => groups.filter(({ kind }) => kind === 'application'));
  return {
    downtime: typicalOf(all.map(({ downtime }) => downtime)),
    ...(ofApps.every(({ length }) => length > 0) && { appDowntime: typicalOf(ofApps.map(worstDowntime)) }),
  };
};

const downtimeText = (downtime: Measurement<Downtime>): string => {
  if (!downtime.measured) return translate`not measured`;
  const { value } = downtime;
  if ('totalMs' in value) return seconds(value.totalMs);
  return value.recovery === 'never' ? translate`never recovered` : translate`until repaired`;
};

const rowOf = (value: string, reports: readonly RunReport[]): VariedRow => {
  const apps = reports.flatMap((report) => report.apps ?? []);
  const figures = Object.fromEntries(
    APP_METRICS.flatMap((figure) => {
      const value = aggregateAppMetric(reports, figure);
      return value === null ? [] : [[figure.key, value]];
    }),
  );
  const { commands = 0, unanswered = 0, sentAgain = 0, outageMs = 0 } = figures;
  return {
    value,
    figures,
    commands,
    answered: sum(apps.map(({ answered }) => answered)),
    unanswered,
    sentAgain,
    outageMs,
    ...downtimesOf(reports),
    ...(reports[0]?.requirement && {
      unmetRuns: reports.filter(({ requirement }) => requirement?.ok === false).length,
    }),
    errors: sum(apps.flatMap(({ errors }) => Object.values(errors))),
    failedRuns: reports.filter(({ ok }) => !ok).length,
    said: (reports[0]?.apps ?? []).flatMap(({ output }) => output.at(-1)?.text ?? []),
  };
};

const caveatsOf = (
  { topology: { warnings, phrases = {} } }: Input['scenario'],
  reports: readonly RunReport[],
): Pick<VariedRow, 'warnings' | 'unmodelled'> => ({
  warnings: warnings.map((warning) => localizeLine(warning, phrases)),
  unmodelled: [...new Set(reports.flatMap(({ outcome }) => outcome?.scope.unmodelled ?? []))],
});

/**
 * Returns one line for each distinct warning. If a warning applies to only some of the `--vary` values, its line starts
 * with those values.
 */
const caveatLines = (rows: readonly VariedRow[]): readonly string[] => {
  const values = new Map<string, string[]>();
  for (const { value, warnings = [], unmodelled = [], appDowntime } of rows) {
    const unknown =
      appDowntime?.measured === false
        ? [localize(phrase('account.downtimeUnknown', { reason: appDowntime.reason.phrase }))]
        : [];
    const scope =
      unmodelled.length === 0 ? [] : [localize(phrase('summary.unmodelled', { names: unmodelled.join(', ') }))];
    for (const line of [...warnings, ...scope, ...unknown]) values.getOrInsert(line, []).push(value);
  }
  return [...values].map(([line, some]) => `! ${some.length === rows.length ? '' : `${some.join(', ')}: `}${line}`);
};

/** Aggregates each run metric over the seeds: the sum for counts, and the median for durations. */
const aggregateRunMetrics = (reports: readonly RunReport[]): Readonly<Record<string, number>> =>
  Object.fromEntries(
    METRICS.flatMap((figure) => {
      const values = reports.flatMap((report) => figure.of(report) ?? []).sort((left, right) => left - right);
      return values.length === 0 ? [] : [[figure.name, figure.isMs ? (values[values.length >> 1] ?? 0) : sum(values)]];
    }),
  );

const runRows = (rows: readonly VariedRow[]): readonly (readonly string[])[] =>
  METRICS.flatMap(({ name, what, isMs }) => {
    const values = rows.map(({ run }) => run?.[name] ?? null);
    const title = localize(undefined, what).replace(/ ms$/, '');
    const hasDowntime = rows.some(({ run, downtime }) => run !== undefined && downtimeText(downtime) !== seconds(0));
    if (name === 'downtimeMs')
      return hasDowntime ? [[title, ...rows.map(({ downtime }) => downtimeText(downtime))]] : [];
    return values.every((value) => value === null || value === 0)
      ? []
      : [[title, ...values.map((value) => (value === null ? '-' : isMs ? seconds(value) : grouped(value)))]];
  });

/**
 * Aggregates an application metric over the seeds: the sum of counts or the median of durations. Returns null if no
 * instance has the metric, or a run did not measure it.
 */
const aggregateAppMetric = (reports: readonly RunReport[], { of, isMs }: AppMetric): number | null => {
  const byRun = reports.map(({ apps = [] }) => combineValues(apps.map(of), isMs));
  const known = byRun.filter((value) => typeof value === 'number').sort((left, right) => left - right);
  if (known.length === 0 || byRun.includes(UNKNOWN)) return null;
  return isMs ? (known[known.length >> 1] ?? null) : sum(known);
};

const variedText = (
  style: Style,
  scenario: string,
  { name }: Variation,
  rows: readonly VariedRow[],
  runs: number,
): string =>
  [
    `${style.colours.bold(scenario)}  ${translate`${plural(runs, 'run')} per value`}`,
    ...columnRanges(rows.length).map(([from, to]) => {
      const some = rows.slice(from, to);
      return table(
        style,
        [name, ...some.map(({ value }) => (value === '' ? translate`(empty)` : value))],
        [
          ...runRows(some),
          ...(some[0]?.appDowntime === undefined
            ? []
            : [
                [
                  localize(phrase('app.outageMs')),
                  ...some.map(({ appDowntime }) => (appDowntime === undefined ? '-' : downtimeText(appDowntime))),
                ],
              ]),
          ...metricRows(
            some.map(
              ({ figures, appDowntime }): Column =>
                ({ key }) =>
                  key === 'outageMs' && appDowntime !== undefined ? null : (figures[key] ?? null),
            ),
          ),
          [translate`failed runs`, ...some.map(({ failedRuns }) => String(failedRuns))],
          ...(some[0]?.unmetRuns === undefined
            ? []
            : [[translate`  requirement not met`, ...some.map(({ unmetRuns }) => String(unmetRuns))]]),
        ],
      );
    }),
    ...caveatLines(rows).map((line) => indent(style.colours.yellow(wrap(style, line, 2)))),
    ...rows.flatMap(({ value, said }) => said.map((line) => indent(wrap(style, `${name}=${value}: ${line}`, 4)))),
  ].join('\n');

/** Runs `--vary` for each target. Returns exit status 1 only if a requirement is unmet, not if the results differ. */
export const varyInputs = async (
  inputs: readonly Input[],
  { seed: first, seeds, json, quiet, gate }: RunOptions,
  variation: Variation,
): Promise<number> => {
  const list = Array.from({ length: seeds ?? 1 }, (_, index) => first + index);
  const documents: {
    readonly scenario: string;
    readonly varied: string;
    readonly seeds: readonly number[];
    readonly rows: readonly VariedRow[];
  }[] = [];
  for (const input of inputs) {
    if (variation.apply === undefined && (input.own?.apps ?? []).length === 0)
      throw new ConfigError(
        said`--vary: varying an environment variable requires an application; specify one with --app`,
      );
    const bar = progressBar(variation.values.length * list.length, quiet, 'runs');
    const rows = await vary(input, variation, list, gate, bar).finally(() => bar.stop());
    documents.push({
      scenario: input.scenario.name,
      varied: variation.name,
      seeds: list,
      rows,
    } satisfies JsonDocuments['run --vary']);
    if (!json)
      process.stdout.write(
        `${variedText(styleFor(process.stdout), input.scenario.name, variation, rows, list.length)}\n`,
      );
  }
  if (json) process.stdout.write(`${JSON.stringify(documents.length === 1 ? documents[0] : documents, null, 2)}\n`);
  return Number(documents.some(({ rows }) => rows.some(({ unmetRuns = 0 }) => unmetRuns > 0)));
};
