/** Finds the faults that a change makes worse, by comparing the fault tables of the changed and the original files. */
import { type Statement, statement } from '../../../sim/model/results/outcome.ts';
import type { FaultTable } from '../faultTable.ts';
import { faultKindOf, rowChanges, worstRows, type RowChange } from '../rowChanges.ts';
import { HARM, byHarm, downtimeHarm, lossHarm } from '../summary/harms.ts';
import type { CheckReport, CheckRow } from '../table.ts';

/** A fault that a change makes worse. Its text completes the sentence "This change …". */
export interface SideEffect extends Statement {
  /** The name of the fault. */
  readonly cell: string;
  /** Set if the fault now loses a dataset, stops the service permanently, or violates an invariant. */
  readonly isGrave?: true;
}

/**
 * Returns the faults whose results are worse in `after` than in `before`. A row shows its worst seed, so more seeds
 * alone can make it look worse. A fault that seems worse is therefore first run in `before` with as many seeds.
 */
export const sideEffectsOf = async (before: FaultTable, after: CheckReport): Promise<readonly SideEffect[]> => {
  const suspected = worsened(before.report().faults, after);
  await before.matchSeedCounts(after.faults.filter((row) => suspected.some(({ cell }) => cell === row.cell)));
  return worsened(before.report().faults, after);
};

/**
 * Lists the faults whose results got worse. A fault whose name is not in `before`, such as one of an added replica, is
 * compared with the worst fault of the same kind in `before`.
 */
export const worsened = (before: readonly CheckRow[], { faults, isCache }: CheckReport): readonly SideEffect[] =>
  faults.toSorted(byHarm).flatMap((row) => {
    const same = before.filter(({ cell }) => cell === row.cell);
    const earlier = worstRows(
      same.length > 0 ? same : before.filter((check) => faultKindOf(check) === faultKindOf(row)),
    );
    return (earlier === null ? [] : rowChanges(earlier, row, row.cell)).flatMap((change) =>
      change.direction === 'worse'
        ? [
            {
              cell: row.cell,
              ...statement(change.says),
              ...(isGrave(change, row, isCache) ? { isGrave: true as const } : {}),
            },
          ]
        : [],
    );
  });

const isGrave = ({ kind }: RowChange, row: CheckRow, isCache: boolean = false): boolean =>
  kind === 'loss'
    ? !isCache && lossHarm(row) === HARM.emptied
    : kind === 'invariant' || downtimeHarm(row) === HARM.endless;
