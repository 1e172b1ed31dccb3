/**
 * Finds the cases of the quorum table in which one failed node more or fewer changes the result. Only these borderline
 * cases are rerun with more seeds.
 */

/** Returns the table cases whose result differs from the same case with one failed node more or fewer. */
export const onBorder = <Cell extends { readonly failed: number }>(
  cells: readonly Cell[],
  resultOf: (cell: Cell) => string,
): readonly Cell[] => {
  const keyOf = (cell: Cell, failed: number): string => JSON.stringify({ ...cell, failed });
  const results = new Map(cells.map((cell) => [keyOf(cell, cell.failed), resultOf(cell)]));
  return cells.filter((cell) =>
    [cell.failed - 1, cell.failed + 1].some(
      (failed) => (results.get(keyOf(cell, failed)) ?? resultOf(cell)) !== resultOf(cell),
    ),
  );
};
