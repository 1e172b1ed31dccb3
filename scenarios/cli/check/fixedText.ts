/** Formats the output of `check --fix`: the changes written, how to apply them, and which results they change. */
import { isUsable, rolloutText, sideEffectsText } from '../../check/findings/fixText.ts';
import { NOTHING, SHOWN_VERDICTS, shownVerdict } from '../../check/rowLabels.ts';
import type { CheckRow } from '../../check/table.ts';
import { localize, translate } from '../../node/io/language.ts';
import { type Style, indent, table, toned, wrap } from '../../node/io/tables.ts';
import type { PrintableCheck } from '../ci/printableCheck.ts';
import { countsText, downtimeText, lossText, verdictText } from './faultsText.ts';
import { fixText, unwrittenLines } from './findingsText.ts';

type Fixed = NonNullable<PrintableCheck['fixed']>;

/** Returns the `--fix` section of the report. It is empty if there is nothing to report, as without `--fix`. */
export const fixedText = (style: Style, result: PrintableCheck): string => {
  const { fixed, written, requirementSearch } = result;
  const line = (text: string): string => indent(wrap(style, text, 2));
  const remaining = (requirementSearch?.remaining ?? []).map(({ phrase }) => line(localize(phrase)));
  if (fixed === null)
    return remaining.length === 0
      ? ''
      : [style.colours.bold(translate`The requirements stay unmet`), ...remaining].join('\n');
  const { required, report, worse } = fixed;
  return [
    style.colours.bold(translate`Fixed: ${written.copies.join(', ')}`),
    ...appliedText(style, result, fixed),
    ...report.outcome.summary
      .filter(({ topic }) => topic === 'coverage')
      .map(({ phrase }) => toned(style, 'warning', line(localize(phrase)))),
    ...changesText(style, result, fixed),
    ...sideEffectsText(worse, report.faults.length).map((words) =>
      toned(style, worse.length === 0 ? 'neutral' : 'warning', line(localize(words))),
    ),
    ...(required === null
      ? []
      : [
          toned(style, required.ok ? 'good' : 'bad', line(translate`With the fixes: ${localize(required.phrase)}`)),
          ...required.reasons.map(({ phrase }) => indent(line(localize(phrase)))),
          ...remaining.map((text) => indent(text)),
        ]),
  ].join('\n');
};

/**
 * Shows the results before and after the fixes side by side, for changed and new rows only. Fault pairs are only
 * counted, because there are many.
 */
const changesText = (style: Style, { report: before }: PrintableCheck, { report }: Fixed): readonly string[] => {
  const words = (row: CheckRow | undefined): readonly string[] =>
    row === undefined ? [NOTHING, '', ''] : [verdictText(style.colours, row), lossText(row), downtimeText(row)];
  const oldOf = ({ cell }: CheckRow): CheckRow | undefined => before.faults.find((row) => row.cell === cell);
  const rows = report.faults.flatMap((after) =>
    after.kinds.length > 1 || words(oldOf(after)).join() === words(after).join()
      ? []
      : [[after.cell, ...words(oldOf(after)), '->', ...words(after)]],
  );
  const rank = (row: CheckRow): number => SHOWN_VERDICTS.indexOf(shownVerdict(row));
  const moved = (sign: number): number =>
    report.faults.filter((after) => after.kinds.length > 1 && (rank(after) - rank(oldOf(after) ?? after)) * sign > 0)
      .length;
  const isDegraded = (row: CheckRow | undefined): boolean =>
    row?.outcome.redundancy.measured === true && row.outcome.redundancy.value.state === 'degraded';
  const resynced = report.faults.filter(
    (after) =>
      after.kinds.length === 1 && isDegraded(oldOf(after)) && after.outcome.redundancy.measured && !isDegraded(after),
  );
  return [
    ...(rows.length + resynced.length === 0 ? [indent(translate`no results changed`)] : []),
    ...(rows.length === 0
      ? []
      : [table(style, ['fault', 'before', 'data loss', 'downtime', '', 'after', 'data loss', 'downtime'], rows)]),
    ...(resynced.length === 0
      ? []
      : [
          indent(
            wrap(style, translate`redundancy is now restored after ${resynced.map(({ cell }) => cell).join(', ')}`),
          ),
        ]),
    ...(report.seeds.pairs === 0 ? [] : [indent(translate`fault pairs: ${moved(-1)} improved, ${moved(1)} got worse`)]),
    indent(translate`before  ${countsText(before.faults)}`),
    indent(translate`after   ${countsText(report.faults)}`),
  ];
};

/** Returns the lines that list which fixes were written and how to apply them. */
const appliedText = (
  style: Style,
  { findings, written: { patch }, requirementSearch }: PrintableCheck,
  { included, rollout }: Fixed,
): readonly string[] => {
  const others = findings.filter(({ id, mend }) => isUsable(mend) && !mend.isManual && !included.includes(id));
  const lines = [
    ...(included.length === 0 ? [] : [translate`Included: ${included.join(', ')}`]),
    ...(requirementSearch?.added ?? []).map(({ phrase }) => translate`Added for the requirements: ${localize(phrase)}`),
    ...(others.length === 0
      ? []
      : [
          translate`Not included, because no safe rollout was found (--migrate includes them): ${others.map(({ id }) => id).join(', ')}`,
        ]),
    ...unwrittenLines(findings),
  ];
  return [
    ...lines.map((line) => indent(wrap(style, line, 2))),
    ...(patch === null ? [] : [indent(translate`Apply to your files: ${patch.command}`)]),
    fixText(style, rolloutText(rollout), 2),
  ];
};
