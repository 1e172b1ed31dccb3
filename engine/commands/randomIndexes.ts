/** Random choice of members by index. */
import type { Random } from '../core/random.ts';

/** Largest number of members in a reply that may repeat them. Redis has no limit and runs out of memory. */
export const REPEATED_MEMBERS_MAX: number = 1 << 24;
/** The exclusive limit (2^62) on the count when random members are returned with their values or scores. */
export const PAIRS_COUNT_END = 4611686018427387904;
/** If more than 1 in this many members is requested, indexes are shuffled instead of picked until all differ. */
const SHUFFLE_RATIO = 3;

/** Returns `count` distinct random indexes below `size`, or all indexes in order if `count` is at least `size`. */
export const distinctIndexes = (size: number, count: number, random: Random): number[] => {
  if (count >= size) return Array.from({ length: size }, (_, place) => place);
  if (count * SHUFFLE_RATIO <= size) {
    const picked = new Set<number>();
    while (picked.size < count) picked.add(random.below(size));
    return [...picked];
  }
  const indexes = Array.from({ length: size }, (_, place) => place);
  for (let index = 0; index < count; index++) {
    const other = index + random.below(size - index);
    const place = indexes[other] as number;
    indexes[other] = indexes[index] as number;
    indexes[index] = place;
  }
  indexes.length = count;
  return indexes;
};

/** `count` random indexes from 0 to `size` - 1, possibly with repetitions. */
export const repeatedIndexes = (size: number, count: number, random: Random): number[] =>
  Array.from({ length: Math.min(count, REPEATED_MEMBERS_MAX) }, () => random.below(size));

/** Picks random indexes for HRANDFIELD and similar commands. A negative count allows repetitions. */
export const randomIndexes = (size: number, count: number, random: Random): number[] =>
  count < 0 ? repeatedIndexes(size, -count, random) : distinctIndexes(size, count, random);
