/**
 * Shortens names for tight spaces by removing their common prefix and suffix: `redis-main` and `redis-replica-1` become
 * `main` and `replica-1`, and `n1-sentinel` and `n2-sentinel` become `n1` and `n2`.
 */

const LENGTH_MAX = 6;
const SLOT = / \(slot \d+\)$/;

export const shortNames = (names: readonly string[]): ReadonlyMap<string, string> => {
  const plain = names.map((name) => name.replace(SLOT, ''));
  if (plain.length < 2 || plain.every(({ length }) => length <= LENGTH_MAX))
    return new Map(names.map((name, offset) => [name, plain[offset] as string]));
  const [first = ''] = plain;
  /**
   * Returns whether all names share a prefix and suffix of these lengths, and the rest of each starts with a letter.
   */
  const isShared = (from: number, to: number): boolean =>
    plain.every((name) => {
      const rest = name.slice(from, name.length - to);
      return (
        name.startsWith(first.slice(0, from)) && name.endsWith(first.slice(first.length - to)) && /^[A-Za-z]/.test(rest)
      );
    });
  const hyphens = [...first.matchAll(/-/g)].map(({ index }) => index);
  const from = hyphens.map((offset) => offset + 1).findLast((offset) => isShared(offset, 0)) ?? 0;
  const to = hyphens.map((offset) => first.length - offset).find((offset) => isShared(from, offset)) ?? 0;
  return new Map(
    names.map((name, offset) => [name, (plain[offset] as string).slice(from, (plain[offset] as string).length - to)]),
  );
};
