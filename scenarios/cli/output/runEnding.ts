/**
 * Formats the end of a run's report: whether the run passed, the simulation's assumptions, and commands to try next.
 */
import stringWidth from 'string-width';
import { plainFailures } from '../../../sim/run/failures.ts';
import { LATE_MS, covers } from '../../../sim/analysis/outcome/spans.ts';
import type { RunOutcome } from '../../../sim/model/results/outcome.ts';
import type { RunReport } from '../../../sim/model/report.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import { FAULTLINE } from '../../../sim/base/text/command.ts';
import { joinMessages, phrase } from '../../../sim/base/text/phrase.ts';
import { amountText } from '../../../sim/base/text/formatValues.ts';
import { chartPhrases } from '../../../sim/model/results/outcomeText.ts';
import { type ProcessSpec, VERSION_DEFAULT } from '../../../sim/model/topology/topology.ts';
import { harmsIn, observe } from '../../../sim/search/why/observation.ts';
import { incidents } from '../../catalog/incidents/index.ts';
import { findScenario } from '../../catalog/builtIn.ts';
import { escapeControls, localize, localizeLine, translate } from '../../node/io/language.ts';
import { type Style, indent, plural, toned, wrap } from '../../node/io/tables.ts';
import type { RunReportOptions } from './runReport.ts';

/**
 * The maximum number of warnings about the deployment file in a non-verbose report. The list of unmodelled parts has no
 * such limit.
 */
const WARNINGS_MAX = 3;

/** Lists the bad outcomes that even a passing run can have: lost writes, unrecovered clients and unmeasured results. */
export const harmOf = ({ data, availability: { groups } }: RunOutcome): readonly string[] => {
  const stranded = groups
    .filter(({ downtime }) => downtime.measured && downtime.value.recovery === 'never')
    .map(({ kind, name }) => (kind === 'zone' ? translate`clients in ${name}` : escapeControls(name)));
  const unknown = groups.filter(({ downtime }) => !downtime.measured).map(({ name }) => escapeControls(name));
  return [
    ...(!data.measured
      ? [translate`data loss not measured`]
      : data.value.writes === 0
        ? []
        : [translate`${plural(data.value.writes, 'acknowledged write')} lost`]),
    ...(stranded.length === 0 ? [] : [translate`${stranded.join(', ')} never recovered`]),
    ...(groups.length === 0 ? [translate`downtime not measured`] : []),
    ...(unknown.length === 0 ? [] : [translate`downtime of ${unknown.join(', ')} not measured`]),
  ];
};

/**
 * Whether the scenario has an expectation that a run can fail. The verdict `any` and the bound `{ min: 0 }` do not
 * count, because every run meets them.
 */
const isExpecting = ({ verdicts, ...bounds }: ResolvedScenario['expects']): boolean =>
  Object.values(verdicts).some((verdict) => verdict !== 'any') ||
  Object.values(bounds).some((bound) => JSON.stringify(bound) !== '{"min":0}');

/**
 * Returns a notice if a built-in scenario runs on other server versions than it was written for. Scenarios named
 * `…/random` suit all versions, and get no notice.
 */
const otherVersionNote = ({ name, topology }: ResolvedScenario): readonly string[] => {
  const own = findScenario(name)?.topology;
  if (own === undefined || name.endsWith('/random')) return [];
  const versionsOf = (processes: readonly Pick<ProcessSpec, 'version'>[]): string =>
    [...new Set(processes.map(({ version }) => version ?? VERSION_DEFAULT))].join(', ');
  const written = 'processes' in own ? versionsOf(own.processes) : VERSION_DEFAULT;
  return versionsOf(topology.processes) === written
    ? []
    : [translate`This scenario's description and expectations were written for ${written}.`];
};

const verdictText = ({ expects, workload }: ResolvedScenario, report: RunReport): string => {
  const { ok, apps = [], verdicts, ledger } = report;
  // An interactive run, such as one of `faultline up`, has no expectations.
  if (!ok || workload.outside !== undefined) return '';
  const ofApps = apps.reduce((sum, { writes }) => sum + (writes?.lost ?? 0), 0);
  if (isExpecting(expects))
    return ofApps === 0
      ? translate`This is what the scenario expects.`
      : translate`The scenario's expectations are met, but do not cover the ${ofApps} {0|write|writes} that applications lost.`;
  return ledger.lost > 0 || verdicts.some(({ verdict }) => verdict === 'violated')
    ? translate`The run passes: it sets no expectations.`
    : translate`No invariant is violated.`;
};

/** Formats a version name for display: `redis-7.0` becomes `Redis 7.0`. */
const productOf = (version: string): string => version.charAt(0).toUpperCase() + version.slice(1).replace('-', ' ');

const simulatedText = ({ outcome, seed }: RunReport): string => {
  if (outcome === undefined) return '';
  const { versions, size, isOutsideOnly, omissions } = outcome.scope;
  const data =
    size !== undefined
      ? translate`${amountText(size.data)} of data`
      : isOutsideOnly === true
        ? translate`the clients' data`
        : translate`a tiny dataset`;
  const software = localize(joinMessages([...versions.map(productOf), ...chartPhrases(outcome.scope)], 'list'));
  const omitted = [...new Set(omissions.map(({ name }) => name))].join(', ');
  return `${translate`Simulated: ${software}, ${data}, seed ${seed}.`} ${omitted === '' ? '' : translate`Not modelled: ${omitted}.`}`;
};

/** Returns a note for each client that already had an outage when the first plan step began. */
const unservedNotes = ({ outcome, strikes }: RunReport): readonly string[] => {
  const firstMs = Math.min(...strikes.flatMap(({ atMs }) => atMs ?? []));
  return (outcome?.availability.groups ?? [])
    .filter(
      ({ kind, outages }) =>
        kind === 'client' && outages.some((span) => covers(span, firstMs - LATE_MS) && span.toMs !== null),
    )
    .map(({ name }) => translate`${escapeControls(name)} already had an outage when the first step began`);
};

/**
 * Returns extra summary lines for the end of the report, such as those on applications and dataset size. Advice on
 * redundancy is omitted for built-in scenarios, which users do not edit.
 */
const summaryNotes = (style: Style, { outcome, actions }: RunReport, isBuiltIn: boolean): readonly string[] =>
  (outcome?.summary ?? [])
    .filter(({ topic }, index, all) => {
      const isFurther = all[index - 1]?.topic === topic;
      return (
        (topic === 'applications' && actions === undefined) ||
        topic === 'size' ||
        (isFurther && (topic === 'scope' || (topic === 'redundancy' && !isBuiltIn && actions === undefined)))
      );
    })
    .map(({ tone, phrase }) => toned(style, tone, localize(phrase)));

export const limitsText = (style: Style, scenario: ResolvedScenario, report: RunReport, verbose: boolean): string => {
  const { colours } = style;
  const { warnings: all, phrases = {} } = scenario.topology;
  const isBuiltIn = !verbose && findScenario(scenario.name) !== null;
  // Skip importer warnings if the verbose tables already show them, or if they concern a built-in file.
  const imported = verbose || isBuiltIn ? [] : all;
  const warnings = [...report.warnings.filter((warning) => !all.includes(warning)), ...imported.slice(0, WARNINGS_MAX)];
  const item = (text: string): string => indent(wrap(style, text, 2));
  return [
    ...(report.ok ? [] : [colours.red(translate`NOT OK`)]),
    ...plainFailures(report).map((failure) => colours.red(item(localize(failure)))),
    ...[
      ...summaryNotes(style, report, isBuiltIn),
      ...unservedNotes(report),
      ...(report.defects ?? []).map(
        ({ issue, phrase: what }) =>
          translate`Excused as a known defect (${issue ?? localize(phrase('defectUnreported'))}): ${localize(what)}. With --no-excuses, the run fails.`,
      ),
      ...otherVersionNote(scenario),
      ...(report.requirement?.ok === true ? [colours.green(localize(report.requirement.phrase))] : []),
      `${verdictText(scenario, report)} ${simulatedText(report)}`.trim(),
    ].flatMap((line) => (line === '' ? [] : [wrap(style, line, 2)])),
    ...warnings.map((warning) => colours.yellow(item(`! ${localizeLine(warning, phrases)}`))),
    ...(imported.length > WARNINGS_MAX
      ? [colours.dim(item(translate`and ${plural(imported.length - WARNINGS_MAX, 'warning')} more`))]
      : []),
    ...incidents
      .filter((incident) => incident.scenario.name === report.scenario)
      .map(({ reports }) => wrap(style, translate`Reported: ${reports.join(' ')}`, 2)),
  ].join('\n');
};

/** Suggests at most two commands to run next, each with its purpose. */
export const nextText = (
  style: Style,
  scenario: ResolvedScenario,
  report: RunReport,
  { verbose, changes = [] }: RunReportOptions,
): string => {
  const { replay, ok, causes, outcome, explanation } = report;
  if (replay === '') return '';
  const isOpen = Object.values(explanation?.account?.faults ?? {}).some(({ length }) => length > 1);
  const experiments = isOpen ? translate`Test which of the faults matter:` : translate`Test what would change this:`;
  // The experiments of `--why` cannot tell whether a test would pass.
  const isTest = report.actions !== undefined;
  const mayAsk =
    !isTest &&
    outcome !== undefined &&
    causes === undefined &&
    changes.length === 0 &&
    harmsIn(observe(report)).length > 0;
  const commands = [
    ...(mayAsk ? [[experiments, `${replay} --why`]] : []),
    ...(outcome === undefined
      ? []
      : [
          verbose === true || causes !== undefined || isTest
            ? [translate`Watch it in a browser:`, `${replay} --html run.html`]
            : [translate`See all details:`, `${replay} --verbose`],
        ]),
    ...(findScenario(scenario.name) === null
      ? []
      : [[translate`Test your own deployment:`, `${FAULTLINE} check compose.yaml`]]),
  ].slice(0, ok && verbose !== true ? 2 : 1);
  const width = Math.max(...commands.map(([purpose = '']) => stringWidth(purpose)));
  return [
    ...commands.map(
      ([purpose = '', command]) =>
        `${style.colours.dim(purpose)}${' '.repeat(width - stringWidth(purpose))}  ${command}`,
    ),
    ...(ok && verbose !== true ? [] : [translate`reproduce: ${replay}`]),
  ].join('\n');
};
