/** Writes the requested CI reports of `check`, and renders the JUnit XML and GitHub annotations. */
import { resolve } from 'node:path';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { phrase, renderMessage } from '../../../sim/base/text/phrase.ts';
import { describeMeasurement, downtimePhrase, extentPhrase } from '../../../sim/model/results/outcomeText.ts';
import { checkTitle } from '../../check/checkDocument.ts';
import { escapeControls } from '../../node/io/language.ts';
import { type Outputs, checkOutput } from '../../node/io/outputs.ts';
import type { PrintableCheck } from './printableCheck.ts';
import type { CheckOptions } from '../options/checkOptions.ts';
import { annotation, failWith, junitBuilder, withOutput } from '../output/ciReports.ts';
import { packageVersion } from '../output/packageVersion.ts';
import { type Diagnostic, type DiagnosticSources, diagnosticsOf } from './diagnostics.ts';
import type { GateDecision } from './gate.ts';
import { markdownText } from './markdownText.ts';
import { sarifText } from './sarifText.ts';
import { STDIN_NAME } from './standardInput.ts';

/** Throws `ConfigError` if an output cannot be written, or would replace one of `inputs` or another output. */
export const checkReportPaths = (options: CheckOptions, inputs: readonly string[]): void => {
  const taken = inputs.map((path) => resolve(path));
  for (const name of ['html', 'junit', 'sarif', 'markdown'] as const) {
    const path = options[name];
    checkOutput(`--${name}`, path);
    if (path === null || path.startsWith('/dev/')) continue;
    if (taken.includes(resolve(path)))
      throw new ConfigError(said`--${name}: ${path} is also an input or another output of this check`);
    taken.push(resolve(path));
  }
};

/** The check of one group of servers. */
export interface CheckedGroup {
  /** Its name, if the files have several groups and the user has chosen none. */
  readonly group?: string;
  readonly printed: PrintableCheck;
  readonly gate: GateDecision;
  readonly sources: DiagnosticSources;
}

/** Orders groups for a report that is read from the top. */
export const failedFirst = <Group extends CheckedGroup>(groups: readonly Group[]): readonly Group[] =>
  groups.toSorted((left, right) => Number(left.gate.ok) - Number(right.gate.ok));

/** Names the group in a problem. The first group's subjects stay as they are, since code scanning knows alerts by them. */
const inGroup = (diagnostic: Diagnostic, group: string, index: number): Diagnostic => ({
  ...diagnostic,
  message: `${group}: ${diagnostic.message}`,
  subject: index === 0 ? diagnostic.subject : `${group} ${diagnostic.subject}`,
});

/** Writes the files that `options` ask for, and returns the annotations to print. */
export const writeReports = (
  checked: readonly CheckedGroup[],
  { junit, sarif, markdown, github }: CheckOptions,
  outputs: Outputs,
): readonly string[] => {
  if (junit === null && sarif === null && markdown === null && !github) return [];
  const groups = checked.map((one) => ({ ...one, diagnostics: diagnosticsOf(one.printed, one.gate, one.sources) }));
  const all = groups
    .flatMap(({ group, diagnostics }, index) =>
      diagnostics.map((diagnostic) => (group === undefined ? diagnostic : inGroup(diagnostic, group, index))),
    )
    .sort((left, right) => Number(right.fails) - Number(left.fails));
  if (junit !== null) outputs.write(junit, () => checkJunitText(groups));
  if (sarif !== null) outputs.write(sarif, () => sarifText(all, packageVersion()));
  if (markdown !== null)
    outputs.write(markdown, () =>
      failedFirst(groups)
        .map(({ printed, gate, diagnostics, group }) => markdownText(printed, gate, diagnostics, group))
        .join('\n\n'),
    );
  return github ? annotationsOf(all) : [];
};

/** A GitHub annotation for each problem: an error if it fails the check, a notice if it is accepted. */
export const annotationsOf = (diagnostics: readonly Diagnostic[]): readonly string[] =>
  diagnostics.map(({ rule, severity, message, locations: [{ file, line }], fails, judged }) => {
    const accepted = judged?.accepted ?? null;
    return annotation(
      fails ? 'error' : accepted === null ? 'warning' : 'notice',
      {
        ...(file === STDIN_NAME ? {} : { file, line: String(line) }),
        title: judged === undefined ? `Faultline: ${rule}` : `Faultline: ${rule} (${severity})`,
      },
      escapeControls(accepted === null ? message : `${message}\nAccepted: ${accepted}`),
    );
  });

type DiagnosedGroup = Omit<CheckedGroup, 'sources'> & { readonly diagnostics: readonly Diagnostic[] };

/** Renders a check as JUnit XML, with a test suite for each group of servers. */
export const checkJunitText = (groups: readonly DiagnosedGroup[]): string => {
  const builder = junitBuilder();
  for (const group of groups) addSuite(builder, group);
  return builder.build();
};

/**
 * Adds a group's test suite, with one test case for the requirements, one for each fault and one for each finding.
 * Findings that the user accepted, and faults that were not run, are marked as skipped. A test case fails only if its
 * problem makes the whole check fail.
 */
const addSuite = (
  builder: ReturnType<typeof junitBuilder>,
  { printed, gate, diagnostics, group }: DiagnosedGroup,
): void => {
  const { report, required, show } = printed;
  const { outcome, faults, leftOut = [], unserved } = report;
  const { comparison, failsRequirements, failingFaults, missing } = gate;
  const title = checkTitle(report, group);
  const suite = builder.testSuite().name(title);
  const add = (name: string): ReturnType<typeof suite.testCase> => suite.testCase().className(title).name(name);
  const textsOf = (all: readonly { readonly text: string }[]): readonly string[] => all.map(({ text }) => text);
  const whole = withOutput(add(required === null ? 'summary' : 'requirements'), textsOf(outcome.summary));
  if (required !== null && failsRequirements)
    failWith(whole, 'requirement', [required.line, ...textsOf(required.reasons)]);
  else if (unserved !== undefined) failWith(whole, 'unserved', [unserved]);
  if (missing.length > 0) failWith(add('evidence'), 'incomplete', textsOf(missing));
  if (comparison !== null) {
    const { regressions, improvements, gaps } = comparison;
    const compared = withOutput(add('baseline'), textsOf([...improvements, ...gaps]));
    if (regressions.length > 0) failWith(compared, 'regression', textsOf(regressions));
  }
  for (const {
    cell,
    seed,
    problems,
    outcome: { data, downtime },
  } of faults) {
    const regressions = comparison?.regressions.filter(({ subject }) => subject === cell) ?? [];
    const lines = [
      ...problems,
      ...textsOf(regressions).map((text) => `This change ${text}`),
      renderMessage(phrase('summary.data', { loss: describeMeasurement(data, extentPhrase) })),
      renderMessage(phrase('summary.downtime', { downtime: describeMeasurement(downtime, downtimePhrase) })),
      `reproduce: ${show(cell)} --seed ${seed}`,
    ];
    const type = problems.length > 0 ? 'invariant' : regressions.length > 0 ? 'regression' : 'requirement';
    if (failingFaults.includes(cell)) failWith(add(cell), type, lines);
    else withOutput(add(cell), lines);
  }
  for (const cell of leftOut) add(cell).skipped();
  for (const { rule, severity, message, locations, fails, judged } of diagnostics) {
    if (judged === undefined) continue;
    const lines = [message, `Severity: ${severity}`, `Location: ${locations[0].file}:${locations[0].line}`];
    const one = add(`finding: ${rule}`);
    if (fails) failWith(one, 'finding', lines);
    else if (judged.accepted === null) withOutput(one, lines);
    else withOutput(one, [...lines, `Accepted: ${escapeControls(judged.accepted)}`]).skipped();
  }
};
