/** Binary search in items that are sorted by time. */

interface Timed {
  readonly atMs: number;
}

/** Returns the number of items before `atMs`, including the items at `atMs` if `isInclusive` is set. */
const countUpTo = (items: readonly Timed[], atMs: number, isInclusive: boolean): number => {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    const { atMs: ms } = items[middle] as Timed;
    if (ms < atMs || (isInclusive && ms === atMs)) low = middle + 1;
    else high = middle;
  }
  return low;
};

/** Returns the items from `fromMs` to `toMs`, both inclusive. */
export const within = <Item extends Timed>(items: readonly Item[], fromMs: number, toMs: number): readonly Item[] =>
  items.slice(countUpTo(items, fromMs, false), countUpTo(items, toMs, true));

export const lastUpTo = <Item extends Timed>(items: readonly Item[], atMs: number): Item | undefined =>
  items[countUpTo(items, atMs, true) - 1];

export const firstFrom = <Item extends Timed>(items: readonly Item[], atMs: number): Item | undefined =>
  items[countUpTo(items, atMs, false)];

/** Returns the last `count` items at or before `atMs`. */
export const lastBefore = <Item extends Timed>(
  items: readonly Item[],
  atMs: number,
  count: number,
): readonly Item[] => {
  const end = countUpTo(items, atMs, true);
  return items.slice(Math.max(0, end - count), end);
};
