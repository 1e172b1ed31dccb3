/** Finds where two related runs diverge, such as a run and its rerun with one fault added or one setting changed. */
import type { Recording } from './recording.ts';

export interface Difference {
  /** The first differing row of both traces. It may be just past the end of the shorter trace. */
  readonly row: number;
  /** The time at which the runs diverge, in virtual microseconds. */
  readonly at: number;
}

/** Returns the first difference between two traces, or null if all their records are equal. */
export const firstDifference = (left: Recording, right: Recording): Difference | null => {
  const shared = Math.min(left.count, right.count);
  const [a, b] = [left.rows, right.rows];
  for (let row = 0; row < shared; row++) {
    if (
      a.at[row] === b.at[row] &&
      a.kind[row] === b.kind[row] &&
      a.a[row] === b.a[row] &&
      a.b[row] === b.b[row] &&
      left.nodeName(row) === right.nodeName(row)
    )
      continue;
    return { row, at: Math.min(a.at[row] as number, b.at[row] as number) };
  }
  if (left.count === right.count) return null;
  const longer = left.count > right.count ? left : right;
  return { row: shared, at: longer.rows.at[shared] as number };
};
