/** Binary searches in sorted columns, used to find a time range without scanning from the start. */

type Sorted = ArrayLike<number>;

/** Returns the first index in `[from, to)` whose value is at least `value`, or `to` if there is none. */
export const firstAtLeast = (values: Sorted, value: number, from: number, to: number): number => {
  let low = from;
  let high = to;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((values[middle] as number) < value) low = middle + 1;
    else high = middle;
  }
  return low;
};

/** Like `firstAtLeast`, but faster when the result is near `from`, as when stepping through a column. */
export const nextAtLeast = (values: Sorted, value: number, from: number, to: number): number => {
  let step = 1;
  let low = from;
  while (low + step <= to && (values[low + step - 1] as number) < value) {
    low += step;
    step *= 2;
  }
  return firstAtLeast(values, value, low, Math.min(to, low + step));
};

/** Returns the index of the first item for which `before` is false. All items for which it is true must come first. */
export const firstNot = <Item>(items: readonly Item[], before: (item: Item) => boolean): number => {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (before(items[middle] as Item)) low = middle + 1;
    else high = middle;
  }
  return low;
};
