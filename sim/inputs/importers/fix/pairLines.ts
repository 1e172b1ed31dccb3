/**
 * Finds the lines that two versions of a text have in common.
 *
 * Invariant: pairs are in the same order in both texts, and their lines are equal. If more than `EDITS_MAX` lines
 * differ, only the equal lines at the start and at the end are paired.
 */
import { diffArrays } from 'diff';

/** The maximum edit distance to search. The diff's running time grows with the square of the number of edits. */
const EDITS_MAX = 2000;

/** For each line of `after`, the index of its line in `before`; -1 if it is new. */
export const pairLines = (before: readonly string[], after: readonly string[]): readonly number[] => {
  const changes = diffArrays([...before], [...after], { maxEditLength: EDITS_MAX });
  if (changes === undefined) return pairEnds(before, after);
  let next = 0;
  return changes.flatMap(({ value, added, removed }) => {
    const pairs = value.map(() => (added ? -1 : next++));
    return removed ? [] : pairs;
  });
};

const pairEnds = (before: readonly string[], after: readonly string[]): readonly number[] => {
  const shift = before.length - after.length;
  const firstChange = after.findIndex((line, index) => line !== before[index]);
  const head = firstChange < 0 ? after.length : firstChange;
  const lastChange = after.findLastIndex((line, index) => index + shift < head || line !== before[index + shift]);
  return after.map((_, index) => (index < head ? index : index > lastChange ? index + shift : -1));
};
