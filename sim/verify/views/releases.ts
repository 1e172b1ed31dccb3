/** Compares the version numbers of server releases. */
import type { Software } from '../../world/machine/simProcess.ts';

const partsOf = (number: string): readonly number[] => number.split('.').map(Number);

/** Compares the first `count` parts of two version numbers. */
export const compareReleases = (left: string, right: string, count: number): number =>
  partsOf(left)
    .slice(0, count)
    .map((part, index) => part - (partsOf(right)[index] ?? 0))
    .find((difference) => difference !== 0) ?? 0;

/** Whether `later` is the same release as `earlier`, or a newer one of the same product. */
export const isSameOrNewer = (later: Software, earlier: Software): boolean =>
  later.product === earlier.product && compareReleases(later.number, earlier.number, 3) >= 0;
