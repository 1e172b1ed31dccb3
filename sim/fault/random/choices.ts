/** What the tables of `random` share: rows that only some versions have, and the choice of a subset. */
import { VERSION_NAMES, type VersionName } from '../../../engine/index.ts';
import type { RandomStream } from '../../random/streams.ts';

export interface Versioned {
  /** The versions that have it. Default: all. */
  readonly versions?: readonly VersionName[];
}

/** This version and those listed after it, which include Valkey. */
export const since = (first: VersionName): Versioned => ({
  versions: VERSION_NAMES.slice(VERSION_NAMES.indexOf(first)),
});

/** Whether every version of the run has it. */
export const isAvailable = ({ versions }: Versioned, used: readonly VersionName[]): boolean =>
  versions === undefined || used.every((version) => versions.includes(version));

export const oneIn = (draws: RandomStream, count: number): boolean => draws.below(count) === 0;

/** Each item with the same probability, which is itself drawn: one in 2, in 4 or in 8. */
export const subsetOf = <Item>(draws: RandomStream, items: readonly Item[]): readonly Item[] => {
  const count = draws.pick([2, 4, 8]);
  return items.filter(() => oneIn(draws, count));
};

/** As many items as one of `counts` says, in random order. */
export const someOf = <Item>(draws: RandomStream, items: readonly Item[], counts: readonly number[]): readonly Item[] =>
  draws.shuffle(items).slice(0, draws.pick(counts));
