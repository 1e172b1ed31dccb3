/**
 * Collects the problems of a check in one list, each with its location in the repository. SARIF, GitHub annotations and
 * the Markdown summary render this list. Messages are in English, as in all files that the command writes.
 */
import { renderMessage } from '../../../sim/base/text/phrase.ts';
import type { Finding, FindingSeverity } from '../../check/findings/finding.ts';
import { pathFrom } from '../../node/io/files.ts';
import type { PrintableCheck } from './printableCheck.ts';
import type { ConfigFile } from './configFile.ts';
import type { GateDecision, JudgedFinding } from './gate.ts';
import type { Location, Locator } from './locations.ts';
import { STDIN_NAME } from './standardInput.ts';
import { fixWords } from '../../check/findings/fixText.ts';

/** A problem of a check. */
export interface Diagnostic {
  /** The kind of problem: the ID of a finding, or a key of `OTHER_RULES`. */
  readonly rule: string;
  /** Distinguishes this problem from others of the same rule. Does not depend on line numbers or measurements. */
  readonly subject: string;
  readonly severity: FindingSeverity;
  readonly message: string;
  /** The problem's locations, relative to the repository root. Standard input appears as `STDIN_NAME`. */
  readonly locations: readonly [Location, ...Location[]];
  /** Whether this problem fails the check. */
  readonly fails: boolean;
  /** If this problem is a finding: the finding, its severity, and whether the user has accepted it. */
  readonly judged?: JudgedFinding;
}

/** The kinds of problem other than findings, each with its description. SARIF calls a kind of problem a rule. */
export const OTHER_RULES = {
  unserved: 'The deployment serves no clients, even without a fault',
  requirement: 'The deployment does not meet its requirements',
  regression: 'A fault does more harm than in the baseline',
  invariant: 'A run violated an invariant',
  incomplete: 'The check lacks the evidence to pass',
  'unused-acceptance': 'An accepted finding was not found',
} as const;

/** The context needed to map the problems of a check to files and lines. */
export interface DiagnosticSources {
  readonly locator: Locator;
  readonly config: ConfigFile | null;
  /** The root of the repository. */
  readonly root: string;
}

/** Returns the English text of `line`, which is one of the finding's messages. */
export const findingTextInEnglish = ({ phrases = {} }: Finding, line: string): string =>
  renderMessage((Object.hasOwn(phrases, line) ? phrases[line] : undefined) ?? line);

/** Returns the lines that describe a finding's evidence, its fix and the steps to apply the fix. */
export const findingDetails = (finding: Finding): readonly string[] => {
  const { proof } = finding;
  const words = (line: string): string => findingTextInEnglish(finding, line);
  const { paragraphs, steps } = fixWords(finding);
  return [
    `Evidence: ${words(proof.failure)}, seed ${proof.seed}: ${words(proof.evidence)}`,
    ...paragraphs.map((paragraph) => renderMessage(paragraph)),
    ...steps.map((step, index) => `Step ${index + 1}: ${renderMessage(step)}`),
  ];
};

/** Returns all problems of a check, starting with those that make it fail. */
export const diagnosticsOf = (
  printed: PrintableCheck,
  gate: GateDecision,
  { locator, config, root }: DiagnosticSources,
): readonly Diagnostic[] => {
  const { report, required, topology, show } = printed;
  const inRepository = ({ file, line }: Location): Location => ({
    file: file === STDIN_NAME ? file : pathFrom(root, file),
    line,
  });
  const start = inRepository(report.cannotStart ?? locator.locate(topology.processes[0]?.origin ?? ''));
  const atKey = (key: string): Location =>
    config === null ? start : inRepository({ file: config.file, line: config.lineOf(key) });
  const rowNamed = (cell: string) => report.faults.find((row) => row.cell === cell);
  const atFault = (cell: string): Location => {
    const names = rowNamed(cell)?.failures.flatMap(({ component, ends }) => ends ?? component) ?? [];
    const process = topology.processes.find(({ name, machine }) => names.includes(name) || names.includes(machine));
    return process === undefined ? start : inRepository(locator.locate(process.origin));
  };
  const reproduce = (cell: string): string => `reproduce: ${show(cell)} --seed ${rowNamed(cell)?.seed}`;
  const other = (
    rule: keyof typeof OTHER_RULES,
    subject: string,
    at: Location,
    lines: readonly string[],
  ): Diagnostic => ({ rule, subject, severity: 'high', message: lines.join('\n'), locations: [at], fails: true });
  const ofFinding = (judged: JudgedFinding): Diagnostic => {
    const { finding, severity, fails } = judged;
    const places = finding.where.map((origin) => inRepository(locator.locate(origin, finding.id)));
    const [first = start, ...others] = new Map(places.map((place) => [`${place.line} ${place.file}`, place])).values();
    const message = [findingTextInEnglish(finding, finding.says), ...findingDetails(finding)].join('\n');
    return { rule: finding.id, subject: '', severity, message, locations: [first, ...others], fails, judged };
  };
  const ofRequirements = (): readonly Diagnostic[] => {
    if (required?.ok !== false) return [];
    const at = config?.values.require === undefined ? start : atKey('require');
    const lines = [
      required.line,
      ...required.reasons.map(({ text }) => text),
      ...required.broken.slice(0, 1).map(reproduce),
    ];
    const fails = gate.failsRequirements;
    return [{ ...other('requirement', '', at, lines), fails, severity: fails ? 'high' : 'medium' }];
  };
  const all = [
    ...(report.unserved === undefined ? [] : [other('unserved', '', start, [report.unserved])]),
    ...gate.findings.map(ofFinding),
    ...ofRequirements(),
    ...(gate.comparison?.regressions ?? [])
      .filter(({ kind }) => kind === 'loss' || kind === 'downtime')
      .map(({ kind, subject, text }) =>
        other('regression', `${subject} ${kind}`, atFault(subject), [`This change ${text}`, reproduce(subject)]),
      ),
    ...report.faults
      .filter(({ problems }) => problems.length > 0)
      .map(({ cell, problems }) => ({
        ...other('invariant', cell, atFault(cell), [`${cell}: ${problems.join('; ')}`, reproduce(cell)]),
        fails: gate.failingFaults.includes(cell),
      })),
    ...gate.missing.map(({ text, phrase }) => other('incomplete', phrase.code, start, [text])),
    ...gate.unused.map(({ id, index, text }) => ({
      ...other('unused-acceptance', id, atKey(`accept.findings[${index}]`), [text]),
      severity: 'low' as const,
      fails: false,
    })),
  ];
  return all.sort((left, right) => Number(right.fails) - Number(left.fails));
};
