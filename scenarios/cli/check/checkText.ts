/**
 * Formats the output of `faultline check`: the opening summary, a row for each fault, the findings, and the rows that
 * fixes changed.
 */
import { binaryNote } from '../output/runTables.ts';
import { type CheckTopic, summaryTexts } from '../../check/summary/checkOutcome.ts';
import { shownVerdict } from '../../check/rowLabels.ts';
import type { CheckReport, CheckRow } from '../../check/table.ts';
import { localize, localizeLine, translate } from '../../node/io/language.ts';
import { type Style, fitted, indent, plural, toned, wrap } from '../../node/io/tables.ts';
import { countsText, faultsText } from './faultsText.ts';
import { findingText, findingsText } from './findingsText.ts';
import { fixedText } from './fixedText.ts';
import type { CheckResults } from '../documents/jsonDocuments.ts';
import { shortReport } from './shortReport.ts';
import { listPhrase } from '../../../sim/base/text/formatValues.ts';
import { byHarm } from '../../check/summary/harms.ts';
import type { PrintableCheck } from '../ci/printableCheck.ts';

/** The level of detail of the output. `{ finding }` prints only the finding with that ID. */
export type Detail = 'quiet' | 'brief' | 'verbose' | { readonly finding: string };

/** Returns the fields of `check --json` that do not depend on the pass or fail decision. */
export const checkJson = ({
  report,
  opening,
  fixed,
  written,
  required,
  requirementSearch,
  show,
}: PrintableCheck): CheckResults => {
  const faults = report.faults.map((row) => ({ ...row, replay: `${show(row.cell)} --seed ${row.seed}` }));
  const gist = report.unserved === undefined ? summaryTexts(report.outcome) : [];
  return {
    ...report,
    opening,
    gist,
    faults,
    required,
    ...(requirementSearch === undefined ? {} : { requirementSearch }),
    ...(fixed === null
      ? {}
      : {
          fixed: {
            report: fixed.report,
            written: written.copies,
            patch: written.patch?.file ?? null,
            included: fixed.included,
            rollout: fixed.rollout,
            worse: fixed.worse,
            required: fixed.required,
          },
        }),
  };
};

export const checkText = (style: Style, result: PrintableCheck, detail: Detail): string =>
  sectionsOf(style, result, detail)
    .filter((part) => part !== '')
    .join(detail === 'quiet' ? '\n' : '\n\n');

const sectionsOf = (style: Style, result: PrintableCheck, detail: Detail): readonly string[] => {
  const { report, findings, show } = result;
  const { faults, unserved } = report;
  const opening = result.opening
    .map(({ tone, phrase }) => toned(style, tone, fitted(style, localize(phrase), 2)))
    .join('\n');
  const reasons = reasonLines(style, result);
  const lastLines = [...totalLines(result), ...reasons].join('\n');
  switch (detail) {
    case 'quiet':
      return [summaryText(style, report, (topic) => unserved !== undefined || QUALIFYING.includes(topic)), lastLines];
    case 'brief':
      return shortReport(style, result, [
        summaryText(style, report, (topic) => BEYOND_TABLE.includes(topic)),
        notRunText(style, report),
        reasons.join('\n'),
        fixedText(style, result),
      ]);
    case 'verbose':
      return [
        opening,
        unserved === undefined ? summaryText(style, report, () => true) : '',
        assumptions(style, report),
        ...faultsText(style, report, true),
        worstRunsText(style, faults, show),
        notRunText(style, report),
        inherentText(style, report),
        findings.length === 0 ? '' : findingsText(style, findings, result.locate),
        fixedText(style, result),
        lastLines,
      ];
    default:
      return [
        oneFinding(style, result, detail.finding),
        summaryText(style, report, (topic) => unserved !== undefined || QUALIFYING.includes(topic)),
        fixedText(style, result),
        reasons.join('\n'),
      ];
  }
};

const inherentText = (style: Style, { inherent = [] }: CheckReport): string =>
  inherent
    .map(({ phrase, faults }) => `${localize(phrase)} (${localize(listPhrase(faults))})`)
    .map((harm) => wrap(style, translate`Not counted as findings: ${harm}.`, 2))
    .join('\n');

const QUALIFYING: readonly CheckTopic[] = ['coverage', 'omissions'];
/**
 * Summary topics that the fault table has no column for. They appear only with `--app` or a size flag like `--data`.
 */
const BEYOND_TABLE: readonly CheckTopic[] = ['applications', 'size'];

const summaryText = (style: Style, { outcome }: CheckReport, isWanted: (topic: CheckTopic) => boolean): string =>
  outcome.summary
    .filter(({ topic }) => isWanted(topic))
    .map(({ tone, phrase }) => toned(style, tone, wrap(style, localize(phrase), 2)))
    .join('\n');

const oneFinding = (style: Style, { findings, report, locate }: PrintableCheck, id: string): string => {
  const finding = findings.find((candidate) => candidate.id === id);
  if (finding !== undefined) return findingText(style, finding, locate);
  const others = findings.map((one) => one.id).join(', ');
  const none = translate`The check of ${report.topology} has no finding ${id}.`;
  return others === '' ? none : `${none} ${translate`Its findings: ${others}`}`;
};

const assumptions = (style: Style, { warnings, notes, phrases = {}, outcome }: CheckReport): string =>
  [
    ...warnings.map((warning) => indent(wrap(style, `! ${localizeLine(warning, phrases)}`, 2))),
    ...notes.map((note) => indent(style.colours.dim(wrap(style, `- ${localizeLine(note, phrases)}`, 2)))),
    ...(notes.length > 0 && outcome.scope.hasBinaries === true ? [binaryNote(style)] : []),
  ].join('\n');

const NAMED_MAX = 5;

const notRunText = (style: Style, { leftOut = [] }: CheckReport): string =>
  leftOut.length === 0
    ? ''
    : style.colours.yellow(
        wrap(
          style,
          translate`NOT RUN (out of time): ${plural(leftOut.length, 'fault')}, starting with ${leftOut.slice(0, NAMED_MAX).join(', ')}; increase --budget, or select faults with --only`,
        ),
      );

const totalLines = ({ report: { faults }, findings }: PrintableCheck): readonly string[] => [
  ...(faults.length === 0 ? [] : [countsText(faults)]),
  ...(findings.length === 0
    ? []
    : [`${plural(findings.length, 'finding')}: ${findings.map(({ id }) => id).join(', ')}`]),
];

/**
 * Returns the lines that report whether the requirements of `--require` are met, and which invariants were violated.
 */
const reasonLines = (style: Style, { report: { faults }, required }: PrintableCheck): readonly string[] => [
  ...(required === null
    ? []
    : [
        toned(style, required.ok ? 'good' : 'bad', localize(required.phrase)),
        ...required.reasons.map(({ phrase }) => indent(wrap(style, localize(phrase), 2))),
      ]),
  ...faults.flatMap((row) =>
    row.problems.map(
      (problem, index) => translate`PROBLEM  ${row.cell}: ${localize(row.problemPhrases?.[index], problem)}`,
    ),
  ),
];

/**
 * Returns the commands that replay the worst runs: one for each verdict that means data loss, manual recovery, downtime
 * for as long as the fault lasts, or a result that was not measured.
 */
const worstRunsText = (style: Style, rows: readonly CheckRow[], show: (cell: string) => string): string => {
  const shown = (['loses data', 'needs a hand', 'down meanwhile', 'not measured'] as const).flatMap((verdict) =>
    rows
      .filter((row) => shownVerdict(row) === verdict && row.sameAs === undefined)
      .sort(byHarm)
      .slice(0, 1),
  );
  if (shown.length === 0) return '';
  return [
    style.colours.bold(translate`Details of the worst run`),
    ...shown.map(({ cell, seed }) => `  ${show(cell)} --seed ${seed}`),
  ].join('\n');
};
