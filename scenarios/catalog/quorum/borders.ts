/** The cases in which one failure more or less changes the result. Only they are worth further seeds. */

/** `resultOf` is what the runs so far have shown. Two cells are neighbours if they differ only in `failed`, by one. */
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
