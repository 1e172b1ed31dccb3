/** What `faultline check` prints: the opening, a row for each fault, the findings, and the rows that fixes changed. */
import { binaryNote } from '../output/runTables.ts';
import type { DeploymentCheck } from '../../check/checkDeployment.ts';
import { type CheckTopic, summaryTexts } from '../../check/summary/checkOutcome.ts';
import type { OpeningLine } from '../../check/summary/opening.ts';
import { unmodelledPhrases } from '../../../sim/text/wording.ts';
import { byDowntime, shownVerdict, byHarm } from '../../check/rowLabels.ts';
import type { CheckReport, CheckRow } from '../../check/table.ts';
import { inTheirWords, say, worded } from '../../node/io/language.ts';
import { type Style, fitted, indent, plural, toned, wrap } from '../../node/io/tables.ts';
import { countsText, faultsText } from './faultsText.ts';
import { briefFindingsText, findingText, findingsText } from './findingsText.ts';
import type { Written } from './fixedFiles.ts';
import { fixedText } from './fixedText.ts';
import type { CheckResults } from '../output/jsonDocuments.ts';

export interface Printed extends DeploymentCheck {
  readonly opening: readonly OpeningLine[];
  /** The files that `--fix` wrote. */
  readonly written: Written;
  /** The command that shows one run of a fault, without its seed. */
  readonly show: (cell: string) => string;
}

/** How much is printed. `finding`: the ID of the only finding to show. */
export type Detail = 'quiet' | 'brief' | 'verbose' | { readonly finding: string };

/** `more`: further fields of the document. */
export const checkJson = (
  { report, opening, findings, fixed, written, required, requirementSearch, ok, show }: Printed,
  more: object = {},
): string => {
  const faults = report.faults.map((row) => ({ ...row, replay: `${show(row.cell)} --seed ${row.seed}` }));
  const gist = report.unserved === undefined ? summaryTexts(report.outcome) : [];
  return JSON.stringify(
    {
      ...report,
      opening,
      gist,
      faults,
      findings,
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
      ok,
      ...more,
    } satisfies CheckResults & Pick<Printed, 'findings' | 'ok'>,
    null,
    2,
  );
};

export const checkText = (style: Style, result: Printed, detail: Detail): string =>
  partsOf(style, result, detail)
    .filter((part) => part !== '')
    .join(detail === 'quiet' ? '\n' : '\n\n');

const partsOf = (style: Style, result: Printed, detail: Detail): readonly string[] => {
  const { report, findings, show } = result;
  const { faults, unserved } = report;
  const opening = result.opening
    .map(({ tone, phrase }) => toned(style, tone, fitted(style, worded(phrase), 2)))
    .join('\n');
  const reasons = reasonLines(style, result);
  const lastLines = [...totalLines(result), ...reasons].join('\n');
  switch (detail) {
    case 'quiet':
      return [summaryText(style, report, (topic) => unserved !== undefined || QUALIFYING.includes(topic)), lastLines];
    case 'brief':
      return [
        opening,
        ...faultsText(style, report, false),
        [
          summaryText(style, report, (topic) => BEYOND_TABLE.includes(topic)),
          briefWarnings(style, report),
          notRunText(style, report),
        ]
          .filter((part) => part !== '')
          .join('\n'),
        findings.length === 0 ? '' : briefFindingsText(style, findings),
        reasons.join('\n'),
        fixedText(style, result),
        moreText(style, result),
      ];
    case 'verbose':
      return [
        opening,
        unserved === undefined ? summaryText(style, report, () => true) : '',
        assumptions(style, report),
        ...faultsText(style, report, true),
        worst(style, faults, show),
        notRunText(style, report),
        findings.length === 0 ? '' : findingsText(style, findings),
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

const QUALIFYING: readonly CheckTopic[] = ['coverage', 'omissions'];
/** What the table has no column for, and only those who asked for it get. */
const BEYOND_TABLE: readonly CheckTopic[] = ['applications', 'size'];

const summaryText = (style: Style, { outcome }: CheckReport, isWanted: (topic: CheckTopic) => boolean): string =>
  outcome.summary
    .filter(({ topic }) => isWanted(topic))
    .map(({ tone, phrase }) => toned(style, tone, wrap(style, worded(phrase), 2)))
    .join('\n');

const oneFinding = (style: Style, { findings, report }: Printed, id: string): string => {
  const finding = findings.find((one) => one.id === id);
  if (finding !== undefined) return findingText(style, finding);
  const others = findings.map((one) => one.id).join(', ');
  const none = say`The check of ${report.topology} has no finding ${id}.`;
  return others === '' ? none : `${none} ${say`Its findings: ${others}`}`;
};

/** Warnings beyond this number are only counted, unless they are omissions. */
const WARNINGS_MAX = 3;

const briefWarnings = (style: Style, { warnings, outcome: { scope }, phrases = {} }: CheckReport): string => {
  const omissions = scope.omissions.map(({ text }) => text);
  const others = warnings.filter((warning) => !omissions.includes(warning));
  const lines = [
    ...[...new Set([...omissions, ...others.slice(0, WARNINGS_MAX)])].map((text) => inTheirWords(text, phrases)),
    ...unmodelledPhrases(scope).map((phrase) => worded(phrase)),
    ...(others.length > WARNINGS_MAX ? [say`and ${others.length - WARNINGS_MAX} more, which --verbose lists`] : []),
  ];
  return lines.map((line) => fitted(style, `! ${line}`, 2)).join('\n');
};

const moreText = (style: Style, { report: { faults, isCache }, findings, show }: Printed): string => {
  const [row] = faults.filter(({ sameAs }) => sameAs === undefined).sort(isCache === true ? byDowntime : byHarm);
  if (row === undefined) return '';
  return [
    ...(shownVerdict(row) === 'serves on' ? [] : [say`Worst run: ${`${show(row.cell)} --seed ${row.seed}`}`]),
    style.colours.dim(
      findings.length === 0
        ? say`Add --verbose for the assumptions and all details.`
        : say`Add --finding ID for a fix's diff and rollout, or --verbose for all details.`,
    ),
  ].join('\n');
};

const assumptions = (style: Style, { warnings, notes, phrases = {}, outcome }: CheckReport): string =>
  [
    ...warnings.map((warning) => indent(wrap(style, `! ${inTheirWords(warning, phrases)}`, 2))),
    ...notes.map((note) => indent(style.colours.dim(wrap(style, `- ${inTheirWords(note, phrases)}`, 2)))),
    ...(notes.length > 0 && outcome.scope.hasBinaries === true ? [binaryNote(style)] : []),
  ].join('\n');

const NAMED_MAX = 5;

const notRunText = (style: Style, { leftOut = [] }: CheckReport): string =>
  leftOut.length === 0
    ? ''
    : style.colours.yellow(
        wrap(
          style,
          say`NOT RUN (out of time): ${plural(leftOut.length, 'fault')}, starting with ${leftOut.slice(0, NAMED_MAX).join(', ')}; increase --budget, or select faults with --only`,
        ),
      );

const totalLines = ({ report: { faults }, findings }: Printed): readonly string[] => [
  ...(faults.length === 0 ? [] : [countsText(faults)]),
  ...(findings.length === 0
    ? []
    : [`${plural(findings.length, 'finding')}: ${findings.map(({ id }) => id).join(', ')}`]),
];

/** The requirements and the violated invariants. */
const reasonLines = (style: Style, { report: { faults }, required }: Printed): readonly string[] => [
  ...(required === null
    ? []
    : [
        toned(style, required.ok ? 'good' : 'bad', worded(required.phrase)),
        ...required.reasons.map(({ phrase }) => indent(wrap(style, worded(phrase), 2))),
      ]),
  ...faults.flatMap((row) =>
    row.problems.map((problem, index) => say`PROBLEM  ${row.cell}: ${worded(row.problemPhrases?.[index], problem)}`),
  ),
];

/** The commands that show the worst of each verdict. */
const worst = (style: Style, rows: readonly CheckRow[], show: (cell: string) => string): string => {
  const shown = (['loses data', 'needs a hand', 'not measured'] as const).flatMap((verdict) =>
    rows
      .filter((row) => shownVerdict(row) === verdict && row.sameAs === undefined)
      .sort(byHarm)
      .slice(0, 1),
  );
  if (shown.length === 0) return '';
  return [
    style.colours.bold(say`Details of the worst run`),
    ...shown.map(({ cell, seed }) => `  ${show(cell)} --seed ${seed}`),
  ].join('\n');
};
