/**
 * Delta debugging: reduces a list that fails to one that still fails, and from which no single item can be removed.
 *
 * Invariant: the result is a subsequence of the list, and `fails` was true for it unless it is the whole list. The
 * number of calls is at most quadratic, and usually near the result's length times the logarithm of the list's length.
 *
 * Source: Zeller and Hildebrandt, Simplifying and Isolating Failure-Inducing Input, 2002: ddmin by complements.
 */

/** Tests whether a list still fails. It is a generator, so that it can yield the runs that it needs. */
type Fails<Item, Asked, Answer> = (items: readonly Item[]) => Generator<Asked, boolean, Answer>;

export function* minimise<Item, Asked, Answer>(
  given: readonly Item[],
  fails: Fails<Item, Asked, Answer>,
): Generator<Asked, readonly Item[], Answer> {
  let items = given;
  if (items.length > 0 && (yield* fails([]))) return [];
  let parts = 2;
  while (items.length >= 2) {
    const smaller = yield* withoutOnePart(items, parts, fails);
    if (smaller !== null) {
      items = smaller;
      parts = Math.max(2, parts - 1);
    } else if (parts >= items.length) break;
    else parts = Math.min(items.length, parts * 2);
  }
  return items;
}

/**
 * Splits the list into `parts` chunks of about equal size, and tries removing each chunk in turn. Returns the first
 * shortened list that still fails, or null if every chunk is needed.
 */
function* withoutOnePart<Item, Asked, Answer>(
  items: readonly Item[],
  parts: number,
  fails: Fails<Item, Asked, Answer>,
): Generator<Asked, readonly Item[] | null, Answer> {
  for (let part = 0; part < parts; part++) {
    const from = Math.floor((items.length * part) / parts);
    const to = Math.floor((items.length * (part + 1)) / parts);
    const rest = [...items.slice(0, from), ...items.slice(to)];
    if (rest.length > 0 && (yield* fails(rest))) return rest;
  }
  return null;
}
