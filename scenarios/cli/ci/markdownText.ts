/**
 * A check as Markdown, for a job summary or a comment on a pull request.
 *
 * Invariant: all text that may come from the user's files is escaped or fenced, so none of it becomes markup.
 * Source: "GitHub Flavored Markdown Spec".
 */
import { renderMessage } from '../../../sim/base/text/phrase.ts';
import { checkTitle } from '../../check/checkDocument.ts';
import { briefFixText } from '../../check/findings/fixText.ts';
import { downtimeLabel, lossLabel, shownVerdict, verdictLabel } from '../../check/rowLabels.ts';
import { escapeControls } from '../../node/io/language.ts';
import type { PrintableCheck } from './printableCheck.ts';
import type { BaselineComparison } from '../documents/baselineDocument.ts';
import { type Diagnostic, findingDetails, findingTextInEnglish } from './diagnostics.ts';
import type { GateDecision } from './gate.ts';
import { UNMET_AS_BEFORE, comparedSentence } from './gateText.ts';
import { byHarm } from '../../check/summary/harms.ts';

/** The maximum number of rows in a table or list. GitHub drops a job summary above 1 MiB. */
const ROWS_MAX = 200;

/** Puts text on one line, and escapes every character that would start markup, a link, a mention or an emoji. */
const escaped = (text: string): string =>
  escapeControls(text.replace(/\s+/g, ' ').trim())
    .replace(/[\\`*_[\]<>|~&$#@]|:(?=\/\/|[\w+-]+:)|(?<=www)\./gi, '\\$&')
    .replace(/(?<=^\d+)[.)](?= |$)|^[-+=](?=.)/, '\\$&');

/** Wraps text in a code block. The fence is longer than any run of backticks in the text, so the text cannot end it. */
const fenced = (text: string, language: string): string => {
  const fence = '`'.repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
  return `${fence}${language}\n${escapeControls(text)}\n${fence}`;
};

const more = ({ length }: readonly unknown[]): string =>
  length > ROWS_MAX ? `\n\nThe JSON report has ${length - ROWS_MAX} more.` : '';

const bullets = (lines: readonly string[]): string =>
  lines
    .slice(0, ROWS_MAX)
    .map((line) => `- ${escaped(line)}`)
    .join('\n') + more(lines);

const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [head, head.map(() => '---'), ...rows.slice(0, ROWS_MAX).map((row) => row.map(escaped))]
    .map((cells) => `| ${cells.join(' | ')} |`)
    .join('\n') + more(rows);

const folded = (title: string, blocks: readonly string[]): readonly string[] => [
  `<details><summary>${title}</summary>`,
  ...blocks,
  '</details>',
];

/** Renders the full Markdown summary of a check. */
export const markdownText = (
  printed: PrintableCheck,
  gate: GateDecision,
  diagnostics: readonly Diagnostic[],
  group?: string,
): string => {
  const { report, required } = printed;
  const [verdict, ...opening] = printed.opening;
  const assumptions = [...report.warnings, ...report.notes, ...gate.unused.map(({ text }) => text)];
  const findings = diagnostics.flatMap(findingBlocks);
  return [
    `## Faultline: ${escaped(checkTitle(report, group))}`,
    `**${escaped(verdict?.text ?? '')}**`,
    bullets(opening.map(({ text }) => text)),
    ...(gate.comparison === null ? [] : comparisonBlocks(gate.comparison)),
    ...(required === null
      ? []
      : [
          '### Requirements',
          escaped(required.line),
          gate.isUnmetAsBefore ? escaped(renderMessage(UNMET_AS_BEFORE)) : '',
          bullets(required.reasons.map(({ text }) => text)),
        ]),
    ...(findings.length === 0 ? [] : ['### Findings', ...findings]),
    ...faultBlocks(printed),
    ...folded('Full summary', [bullets(report.outcome.summary.map(({ text }) => text))]),
    ...(assumptions.length === 0 ? [] : folded('Warnings and assumptions', [bullets(assumptions)])),
  ]
    .filter((block) => block !== '')
    .join('\n\n');
};

const comparisonBlocks = (comparison: BaselineComparison): readonly string[] => {
  const changes = (title: string, all: BaselineComparison['regressions']): readonly string[] =>
    all.length === 0 ? [] : [`**${title}.** This change:`, bullets(all.map(({ text }) => text))];
  return [
    '### Baseline',
    ...changes('Regressions', comparison.regressions),
    ...changes('Improvements', comparison.improvements),
    `${escaped(renderMessage(comparedSentence(comparison)))}.`,
    bullets(comparison.gaps.map(({ text }) => text)),
  ];
};

const findingBlocks = ({ judged, locations }: Diagnostic): readonly string[] => {
  if (judged === undefined) return [];
  const { finding, severity, accepted, fails } = judged;
  const state = accepted === null ? (fails ? ', fails the check' : '') : ', accepted';
  return [
    `#### ${escaped(finding.id)} (${severity}${state})`,
    escaped(findingTextInEnglish(finding, finding.says)),
    bullets([
      ...(accepted === null ? [] : [`Accepted: ${accepted}`]),
      `Location: ${locations.map(({ file, line }) => `${file}:${line}`).join(', ')}`,
      renderMessage(briefFixText(finding)),
    ]),
    ...folded('Evidence, fix and rollout', [
      bullets(findingDetails(finding)),
      finding.mend?.verified === true && !finding.mend.isManual
        ? fenced((finding.mend.diff ?? '').trimEnd(), 'diff')
        : '',
    ]),
  ];
};

const faultBlocks = ({ report: { faults }, show }: PrintableCheck): readonly string[] => {
  const rows = faults.toSorted(byHarm);
  const [worst] = rows;
  if (worst === undefined) return [];
  const cells = rows.map((row) => [
    row.cell,
    renderMessage(verdictLabel(shownVerdict(row))),
    renderMessage(lossLabel(row.outcome.data)),
    renderMessage(downtimeLabel(row.outcome.downtime)),
    row.sameAs === undefined ? String(row.runs) : `as ${row.sameAs}`,
    String(row.seed),
  ]);
  return folded(rows.length === 1 ? '1 fault' : `${rows.length} faults, the worst first`, [
    table(['fault', 'verdict', 'data loss', 'downtime', 'runs', 'seed'], cells),
    'To see the worst run:',
    fenced(`${show(worst.cell)} --seed ${worst.seed}`, 'sh'),
  ]);
};
