/**
 * Selects the share of every sweep, the long cases and the random inputs that run outside the nightly run. Raise it by
 * one with each larger change, so that CI gets to all of them.
 */
export const ROTATION: number = 0;

/** `count` items from a place that moves on by `count` with each rotation. They keep their order. */
export const windowOf = <Item>(items: readonly Item[], count: number, rotation: number): readonly Item[] =>
  items.filter((_, index) => (index + items.length - ((rotation * count) % items.length)) % items.length < count);

/** Whether the case with this number has its turn, which comes once in `every` rotations. */
export const hasTurn = (number: number, every: number, rotation: number): boolean =>
  number % every === rotation % every;
