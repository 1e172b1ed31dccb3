/** What `faultline check` prints: the summary, a row for each fault, the findings, and the rows that fixes changed. */
import type { DeploymentCheck } from '../../check/checkDeployment.ts';
import { gistOf } from '../../check/checkOutcome.ts';
import { NOTHING, SHOWN_VERDICTS, shownVerdict, verdictLabel, byHarm } from '../../check/rowLabels.ts';
import type { CheckReport, CheckRow } from '../../check/table.ts';
import { inTheirWords, say, worded } from '../../node/io/language.ts';
import { type Style, indent, plural, table, toned, wrap } from '../output/tables.ts';
import { downtimeText, faultsText, lossText, verdictText } from './faultsText.ts';
import { findingsText, fixText } from './findingsText.ts';
import { rolloutWords } from '../../check/findings/fixWords.ts';
import type { Written } from './fixedFiles.ts';
import type { CheckResults } from '../output/jsonDocuments.ts';

export interface Printed extends DeploymentCheck {
  /** The files that `--fix` wrote. */
  readonly written: Written;
  /** The command that shows one run of a fault, without its seed. */
  readonly show: (cell: string) => string;
}

/** `more`: further fields of the document. */
export const checkJson = (
  { report, findings, fixed, written, required, ok, show }: Printed,
  more: object = {},
): string => {
  const faults = report.faults.map((row) => ({ ...row, replay: `${show(row.cell)} --seed ${row.seed}` }));
  const gist = report.unserved === undefined ? gistOf(report.outcome) : [];
  return JSON.stringify(
    {
      ...report,
      gist,
      faults,
      findings,
      required,
      ...(fixed === null
        ? {}
        : {
            fixed: {
              report: fixed.report,
              written: written.copies,
              patch: written.patch?.file ?? null,
              included: fixed.included,
              rollout: fixed.rollout,
            },
          }),
      ok,
      ...more,
    } satisfies CheckResults & Pick<Printed, 'findings' | 'ok'>,
    null,
    2,
  );
};

/** `quiet`: only what qualifies the result, and the verdict lines. */
export const checkText = (style: Style, result: Printed, quiet: boolean): string => {
  const { report, findings, fixed, show } = result;
  const { faults } = report;
  const details = quiet
    ? []
    : [
        assumptions(style, report),
        ...faultsText(style, report),
        worst(style, faults, show),
        notRunText(style, report),
        findings.length === 0 ? '' : findingsText(style, findings),
        fixed === null ? '' : fixedText(style, result, fixed),
      ];
  return [head(style, report, quiet), ...details, lastLines(style, result)]
    .filter((part) => part !== '')
    .join(quiet ? '\n' : '\n\n');
};

const head = (style: Style, { topology, outcome: { summary }, unserved }: CheckReport, quiet: boolean): string =>
  [
    ...(quiet ? [] : [style.colours.bold(topology)]),
    ...summary
      .filter(({ topic }) => !quiet || unserved !== undefined || topic === 'coverage' || topic === 'omissions')
      .map(({ tone, phrase }) => toned(style, tone, wrap(style, worded(phrase), 2))),
  ].join('\n');

const assumptions = (style: Style, { warnings, notes, phrases = {} }: CheckReport): string =>
  [
    ...warnings.map((warning) => indent(wrap(style, `! ${inTheirWords(warning, phrases)}`, 2))),
    ...notes.map((note) => indent(style.colours.dim(wrap(style, `- ${inTheirWords(note, phrases)}`, 2)))),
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

const lastLines = (style: Style, { report: { faults }, findings, required }: Printed): string =>
  [
    ...(faults.length === 0 ? [] : [counts(faults)]),
    ...(findings.length === 0
      ? []
      : [`${plural(findings.length, 'finding')}: ${findings.map(({ id }) => id).join(', ')}`]),
    ...(required === null
      ? []
      : [
          toned(style, required.ok ? 'good' : 'bad', worded(required.phrase)),
          ...required.reasons.map(({ phrase }) => indent(wrap(style, worded(phrase), 2))),
        ]),
    ...faults.flatMap((row) =>
      row.problems.map((problem, index) => say`PROBLEM  ${row.cell}: ${worded(row.problemPhrases?.[index], problem)}`),
    ),
  ].join('\n');

const counts = (rows: readonly CheckRow[]): string =>
  `${plural(rows.length, 'fault')}: ${SHOWN_VERDICTS.flatMap((verdict) => {
    const count = rows.filter((row) => shownVerdict(row) === verdict).length;
    return count === 0 && verdict === 'not measured' ? [] : [`${worded(verdictLabel(verdict))} ${count}`];
  }).join(', ')}`;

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

/**
 * Both tables side by side: only rows that changed, and those that are new; of pairs, which are many, only how many.
 */
const fixedText = (style: Style, result: Printed, fixed: NonNullable<Printed['fixed']>): string => {
  const { report: before, written } = result;
  const { report } = fixed;
  const { colours } = style;
  const words = (row: CheckRow | undefined): readonly string[] =>
    row === undefined ? [NOTHING, '', ''] : [verdictText(colours, row), lossText(row), downtimeText(row)];
  const oldOf = ({ cell }: CheckRow): CheckRow | undefined => before.faults.find((row) => row.cell === cell);
  const rows = report.faults.flatMap((after) =>
    after.kinds.length > 1 || words(oldOf(after)).join() === words(after).join()
      ? []
      : [[after.cell, ...words(oldOf(after)), '->', ...words(after)]],
  );
  const rank = (row: CheckRow): number => SHOWN_VERDICTS.indexOf(shownVerdict(row));
  const moved = (sign: number): readonly CheckRow[] =>
    report.faults.filter((after) => after.kinds.length > 1 && (rank(after) - rank(oldOf(after) ?? after)) * sign > 0);
  const isDegraded = (row: CheckRow | undefined): boolean =>
    row?.outcome.redundancy.measured === true && row.outcome.redundancy.value.state === 'degraded';
  const resynced = report.faults.filter(
    (after) =>
      after.kinds.length === 1 && isDegraded(oldOf(after)) && after.outcome.redundancy.measured && !isDegraded(after),
  );
  const [worse] = moved(1);
  const pairs = say`fault pairs: ${moved(-1).length} improved, ${moved(1).length} got worse`;
  return [
    colours.bold(say`Fixed: ${written.copies.join(', ')}`),
    ...appliedText(style, result, fixed),
    ...report.outcome.summary
      .filter(({ topic }) => topic === 'coverage')
      .map(({ phrase }) => indent(colours.yellow(wrap(style, worded(phrase))))),
    ...(rows.length + resynced.length === 0 ? [indent(say`no results changed`)] : []),
    ...(rows.length === 0
      ? []
      : [table(style, ['fault', 'before', 'data loss', 'downtime', '', 'after', 'data loss', 'downtime'], rows)]),
    ...(resynced.length === 0
      ? []
      : [indent(wrap(style, say`redundancy is now restored after ${resynced.map(({ cell }) => cell).join(', ')}`))]),
    ...(report.seeds.pairs === 0
      ? []
      : [
          indent(
            worse === undefined
              ? pairs
              : say`${pairs}, for example ${worse.cell}: ${worded(verdictLabel(shownVerdict(worse)))}`,
          ),
        ]),
    indent(say`before  ${counts(before.faults)}`),
    indent(say`after   ${counts(report.faults)}`),
  ].join('\n');
};

/** Which fixes were written, and how to apply them. */
const appliedText = (
  style: Style,
  { findings, written: { patch } }: Printed,
  { included, rollout }: NonNullable<Printed['fixed']>,
): readonly string[] => {
  const others = findings.filter(({ id, mend }) => mend?.verified === true && !included.includes(id));
  const lines = [
    say`Included: ${included.join(', ')}`,
    ...(others.length === 0
      ? []
      : [
          say`Not included, because no safe rollout was found (--migrate includes them): ${others.map(({ id }) => id).join(', ')}`,
        ]),
  ];
  return [
    ...lines.map((line) => indent(wrap(style, line, 2))),
    ...(patch === null ? [] : [indent(say`Apply to your files: ${patch.command}`)]),
    fixText(style, rolloutWords(rollout), 2),
  ];
};
