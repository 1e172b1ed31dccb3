/** What a change makes worse: the table of the changed files, compared with the table of the given ones. */
import { type Statement, statement } from '../../../sim/outcome/outcome.ts';
import type { FaultTable } from '../faultTable.ts';
import { faultKindOf, rowChanges, worstRows } from '../rowChanges.ts';
import { byHarm } from '../rowLabels.ts';
import type { CheckReport, CheckRow } from '../table.ts';

/** A fault that a change makes worse. Its text continues "This change …". */
export interface SideEffect extends Statement {
  /** The name of the fault. */
  readonly cell: string;
}

/** A row that seems worse may only have had more seeds, so the earlier one gets as many. */
export const sideEffectsOf = async (before: FaultTable, after: CheckReport): Promise<readonly SideEffect[]> => {
  const suspected = worsened(before.report().faults, after.faults);
  await before.match(after.faults.filter((row) => suspected.some(({ cell }) => cell === row.cell)));
  return worsened(before.report().faults, after.faults);
};

/** A new or renamed fault is compared with the worst earlier fault of its kind. */
const worsened = (before: readonly CheckRow[], after: readonly CheckRow[]): readonly SideEffect[] =>
  after.toSorted(byHarm).flatMap((row) => {
    const same = before.filter(({ cell }) => cell === row.cell);
    const earlier = worstRows(same.length > 0 ? same : before.filter((one) => faultKindOf(one) === faultKindOf(row)));
    return (earlier === null ? [] : rowChanges(earlier, row, row.cell)).flatMap((change) =>
      change.direction === 'worse' ? [{ cell: row.cell, ...statement(change.says) }] : [],
    );
  });
