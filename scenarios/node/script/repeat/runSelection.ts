/** Which runs a test makes: those of its option `seeds`, unless variables select others. */
import { checkArgument, integer } from '../../../authoring/checkOptions.ts';
import { type SweepShard, hasFault, selectedShard, shardSlug } from './shard.ts';
import type { RunName } from '../testRunner/runName.ts';

/** What a saved file is about: `json` is the recording of a run, and `txt` the report of a seed's sweep. */
export interface FileSubject extends RunName {
  readonly extension: 'json' | 'txt';
  /** The `shardSlug` of a report that covers only one shard. */
  readonly part?: string | undefined;
}

export interface RunSelection {
  /** It can be iterated again, as for a divided sweep that is repeated. */
  readonly seeds: Iterable<number>;
  readonly seedCount: number;
  /** Whether `seeds` has this one. */
  readonly hasSeed: (seed: number) => boolean;
  /** Whether a sweep ends at its first failure. */
  readonly bails: boolean;
  /** The number of the one fault of `sim.everyFault` to try. */
  readonly fault: number | undefined;
  /** The shard whose faults are tried. It does not apply if one fault is selected. */
  readonly shard: SweepShard | undefined;
  /** A single seed or fault need not satisfy every `sometimes` assertion. */
  readonly judgesSometimes: boolean;
  /** An entry of `accept` may match only in one of the test's own seeds, so all of them must be run. */
  readonly judgesAccept: boolean;
  /** Whether what the test has saved for an earlier run is out of date. */
  readonly replaces: (file: FileSubject) => boolean;
}

const integerVariable = (name: string, min: number): number | undefined => {
  const text = process.env[name]?.trim() ?? '';
  if (text === '') return undefined;
  checkArgument('simulate', name, /^\d+$/.test(text) ? Number(text) : text, integer(min));
  return Number(text);
};

const seedsFrom = (first: number, count: number): Iterable<number> => ({
  *[Symbol.iterator]() {
    for (let index = 0; index < count; index++) yield first + index;
  },
});

/** Every shard makes the run without a fault, so all replace its recording. */
const isOfShard = (shard: SweepShard, { seed, fault, extension, part }: FileSubject): boolean =>
  extension === 'txt' ? part === shardSlug(shard) : fault === undefined || hasFault(shard, seed, fault);

/** `FAULTLINE_SEED` alone selects one seed; with `FAULTLINE_SEEDS`, it sets the first seed. */
export const selectRuns = (option: number | readonly number[]): RunSelection => {
  const [seed, seeds] = [integerVariable('FAULTLINE_SEED', 0), integerVariable('FAULTLINE_SEEDS', 1)];
  const [fault, named] = [integerVariable('FAULTLINE_FAULT', 1), selectedShard()];
  const shard = fault === undefined ? named : undefined;
  const isOwn = seed === undefined && seeds === undefined;
  const [first, count] = [seed ?? 1, seeds ?? 1];
  const has = (one: number): boolean => isOwn || (one >= first && one < first + count);
  const own = typeof option === 'number' ? seedsFrom(1, option) : option;
  const isListed = (one: number): boolean =>
    typeof option === 'number' ? one >= 1 && one <= option : option.includes(one);
  return {
    seeds: isOwn ? own : seedsFrom(first, count),
    seedCount: isOwn ? (typeof option === 'number' ? option : option.length) : count,
    hasSeed: isOwn ? isListed : has,
    bails: (integerVariable('FAULTLINE_BAIL', 0) ?? 0) > 0,
    fault,
    shard,
    judgesSometimes: (seed === undefined || seeds !== undefined) && fault === undefined,
    judgesAccept:
      fault === undefined && (isOwn || (count > 1 && (typeof option === 'number' ? [1, option] : option).every(has))),
    replaces: (file) =>
      has(file.seed) &&
      (fault === undefined || file.fault === fault) &&
      (shard === undefined || isOfShard(shard, file)),
  };
};
