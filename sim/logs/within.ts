/** Binary search in items that are sorted by time. */

interface Timed {
  readonly atMs: number;
}

/** The number of items up to a time. */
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

/** Both limits are included. */
export const within = <Item extends Timed>(items: readonly Item[], fromMs: number, toMs: number): readonly Item[] =>
  items.slice(countUpTo(items, fromMs, false), countUpTo(items, toMs, true));

export const lastUpTo = <Item extends Timed>(items: readonly Item[], atMs: number): Item | undefined =>
  items[countUpTo(items, atMs, true) - 1];

export const firstFrom = <Item extends Timed>(items: readonly Item[], atMs: number): Item | undefined =>
  items[countUpTo(items, atMs, false)];

/** At most `count`, up to a time. */
export const lastBefore = <Item extends Timed>(
  items: readonly Item[],
  atMs: number,
  count: number,
): readonly Item[] => {
  const end = countUpTo(items, atMs, true);
  return items.slice(Math.max(0, end - count), end);
};
