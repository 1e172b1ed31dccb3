/** Finds the quorum table cases in which one failure more or fewer changes the result. Only these get further seeds. */

/** Returns the cells whose result so far differs from that of a cell with one failure more or fewer. */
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
