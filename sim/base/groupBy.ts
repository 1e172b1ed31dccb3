/** Groups items by key, and returns the groups in the order of their first items. */
export const groupBy = <Item>(
  items: readonly Item[],
  keyOf: (item: Item) => unknown,
): readonly (readonly [Item, ...Item[]])[] =>
  [...Map.groupBy(items, (item) => keyOf(item)).values()] as [Item, ...Item[]][];
