/** Helpers for the tables of the `random` generator: version-specific rows and random subsets. */
import { VERSION_NAMES, type VersionName } from '../../../engine/index.ts';
import type { RandomStream } from '../../base/random/streams.ts';

export interface Versioned {
  /** The server versions that support this row. Default: all. */
  readonly versions?: readonly VersionName[];
}

/**
 * Restricts a generated setting or command to server version `first` and those after it in `VERSION_NAMES`, including
 * Valkey.
 */
export const since = (first: VersionName): Versioned => ({
  versions: VERSION_NAMES.slice(VERSION_NAMES.indexOf(first)),
});

/** Whether every server version in `used` supports this generated setting or command. */
export const isAvailable = ({ versions }: Versioned, used: readonly VersionName[]): boolean =>
  versions === undefined || used.every((version) => versions.includes(version));

export const oneIn = (random: RandomStream, count: number): boolean => random.below(count) === 0;

/** Returns a random subset. All items have the same probability, chosen at random from 1/2, 1/4 and 1/8. */
export const subsetOf = <Item>(random: RandomStream, items: readonly Item[]): readonly Item[] => {
  const count = random.pick([2, 4, 8]);
  return items.filter(() => oneIn(random, count));
};

/** Returns a shuffled sample of `items`, whose size is picked at random from `counts`. */
export const someOf = <Item>(
  random: RandomStream,
  items: readonly Item[],
  counts: readonly number[],
): readonly Item[] => random.shuffle(items).slice(0, random.pick(counts));
