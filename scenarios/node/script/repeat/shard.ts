/**
 * Divides the faults of a sweep among the shards of `FAULTLINE_SHARD`.
 *
 * Invariant: a fault's shard depends only on its seed and number. Shards therefore agree without communicating, and
 * each recognises its recordings by their names.
 */
import { checkArgument, predicateField } from '../../../authoring/checkOptions.ts';

/** The shard `index`, from 1, of `count`. */
export interface SweepShard {
  readonly index: number;
  readonly count: number;
}

/** The fractional parts of its multiples are spread evenly, and have no period. */
const ROTATION_STEP = Math.SQRT2;

const parse = (text: string): SweepShard | undefined => {
  const [index = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(text)?.slice(1).map(Number) ?? [];
  return index >= 1 && index <= count && Number.isSafeInteger(count) ? { index, count } : undefined;
};

/** Returns the shard that the variable selects, if it is set. Throws `ScenarioError` for a malformed value. */
export const selectedShard = (): SweepShard | undefined => {
  const text = process.env['FAULTLINE_SHARD']?.trim() ?? '';
  if (text === '') return undefined;
  const shard = parse(text);
  const field = predicateField('INDEX/COUNT with an index from 1 to the count, such as 2/4', () => shard !== undefined);
  checkArgument('simulate', 'FAULTLINE_SHARD', text, field);
  return shard;
};

/**
 * Whether the shard tries the fault with this number. Of each block of `count` faults, every shard gets one. The blocks
 * are rotated by different amounts: the kinds of fault repeat with each command, so a fixed order could give one shard
 * all of an expensive kind.
 */
export const hasFault = ({ index, count }: SweepShard, seed: number, fault: number): boolean => {
  const rotation = Math.floor(((Math.floor((fault - 1) / count) * ROTATION_STEP) % 1) * count);
  return (fault - 1 + rotation + (seed % count)) % count === index % count;
};

/** Names the shard in the name of a file. */
export const shardSlug = ({ index, count }: SweepShard): string => `shard-${index}-of-${count}`;
