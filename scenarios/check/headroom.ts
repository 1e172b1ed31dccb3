/**
 * Searches for the dataset size and write rate at which a deployment first breaks, meaning that a replica can no longer
 * complete a full sync without an interruption. If there are no replicas, a background save is tested instead.
 *
 * Invariant: each limit lies between a size that a run passed and one that failed, which are 5 % apart at most.
 */
import { BYTES_PER_MIB } from '../../engine/core/units.ts';
import { type Measurement, type SizeCause, measured, notMeasured } from '../../sim/model/results/outcome.ts';
import { type Phrase, phrase } from '../../sim/base/text/phrase.ts';
import { amountText, rateText } from '../../sim/base/text/formatValues.ts';
import { type DatasetSize, resized, shardsOf } from '../../sim/model/topology/size.ts';
import { replicasPerShard, sizeProblem } from '../../sim/model/topology/sizeProblem.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';
import type { Runs } from './runs.ts';
import { backgroundSave, fullSync } from './sizeScenarios.ts';

/** Why a size fails. `capacity` means that the data does not fit or the rate is unsustainable, even without a sync. */
export type BreakCause = SizeCause | 'capacity';

/** A limit on one quantity, in bytes or bytes a second. */
export interface Limit {
  /** The largest dataset size or write rate that worked. `null` if even the smallest one tried failed. */
  readonly worksUpTo: number | null;
  /** The smallest dataset size or write rate that failed, and why. `null` if none did. */
  readonly breaks: { readonly at: number; readonly cause: BreakCause } | null;
}

/** The sizes and write rates that a deployment can sustain. */
export interface Headroom {
  /** The operation that must succeed: a full sync of a replica, or a background save if there are no replicas. */
  readonly test: 'sync' | 'save';
  /** The declared size. `null` if there is none. */
  readonly position: { readonly data: number; readonly writeRate: number } | null;
  /** The limit on the dataset size at several write rates, the slowest first. */
  readonly boundary: readonly { readonly writeRate: number; readonly data: Limit }[];
  /** The limit on the write rate at the declared size. `null` if no size is declared. */
  readonly writeRate: Limit | null;
}

const MIB = BYTES_PER_MIB;
/** The smallest dataset size that the search tries, per shard. */
const DATA_MIN = 16 * MIB;
const DATA_MAX = 64 * 1024 * MIB;
const RATE_MIN = MIB / 64;
const RATE_MAX = 1024 * MIB;
const RATE_DEFAULT = 10 * MIB;
const RATE_FACTORS = [0.125, 0.25, 0.5, 1, 2, 4] as const;
const PRECISION = 1.05;

/** A bisection on a logarithmic scale. */
class Search {
  private readonly sizeAt: (value: number) => DatasetSize;
  private readonly min: number;
  private readonly max: number;
  private works: number | null = null;
  private breaks: Limit['breaks'] = null;

  constructor(min: number, max: number, sizeAt: (value: number) => DatasetSize) {
    this.min = min;
    this.max = max;
    this.sizeAt = sizeAt;
  }

  get limit(): Limit {
    return { worksUpTo: this.works, breaks: this.breaks };
  }

  /**
   * Returns the next value to try (a size or a write rate) and the `DatasetSize` for it, or null once the limit is
   * known. `min` and `max` themselves are tried last.
   */
  next(): readonly [number, DatasetSize] | null {
    const [low, high] = [this.works ?? this.min, this.breaks?.at ?? this.max];
    const end = this.works === null ? low : this.breaks === null ? high : null;
    const value = high / low > PRECISION ? Math.floor(Math.sqrt(low * high)) : low === high ? null : end;
    return value === null ? null : [value, this.sizeAt(value)];
  }

  record(value: number, cause: BreakCause | null): void {
    if (cause === null) this.works = value;
    else this.breaks = { at: value, cause };
  }
}

/**
 * Searches for the deployment's size and write rate limits. The result is unmeasured if time runs out or no test run
 * can be built.
 */
export const findHeadroom = async (topology: Topology, runs: Runs): Promise<Measurement<Headroom>> => {
  const { size } = topology;
  const shards = shardsOf(topology);
  const test = replicasPerShard(topology) > 0 ? 'sync' : 'save';
  const base = size ?? { data: DATA_MIN, writeRate: 0 };
  const lines = RATE_FACTORS.map((factor) => {
    const writeRate = Math.ceil((base.writeRate || RATE_DEFAULT * shards) * factor);
    const dataMax = Math.max(DATA_MAX * shards, 2 * base.data);
    return { writeRate, search: new Search(DATA_MIN * shards, dataMax, (data) => resized(base, data, writeRate)) };
  });
  const atSize = size && new Search(RATE_MIN * shards, RATE_MAX * shards, (rate) => resized(size, size.data, rate));
  const searches = [...lines.map(({ search }) => search), ...(atSize === undefined ? [] : [atSize])];
  while (searches.some((search) => search.next() !== null)) {
    const unknown = await step(topology, test, searches, runs);
    if (unknown !== null) return notMeasured(unknown);
  }
  return measured({
    test,
    position: size === undefined ? null : { data: size.data, writeRate: size.writeRate },
    boundary: lines.map(({ writeRate, search }) => ({ writeRate, data: search.limit })),
    writeRate: atSize?.limit ?? null,
  });
};

/** Tries the next value of every search. Returns the reason if the search cannot continue, or else null. */
const step = async (
  topology: Topology,
  test: Headroom['test'],
  searches: readonly Search[],
  runs: Runs,
): Promise<Phrase | null> => {
  const tries = [];
  for (const search of searches) {
    const [value, size] = search.next() ?? [];
    if (value === undefined || size === undefined) continue;
    const sized = { ...topology, size };
    if (sizeProblem(sized) !== null) search.record(value, 'capacity');
    else tries.push({ search, value, proof: (test === 'sync' ? fullSync(sized) : null) ?? backgroundSave(sized) });
  }
  const wanted = tries.flatMap(({ proof }) => (proof === null ? [] : [{ scenario: proof.scenario, seeds: () => 1 }]));
  if (wanted.length < tries.length) return phrase('headroom.noPrimary');
  const samples = await runs.sample(wanted, 'findings');
  for (const [index, { search, value }] of tries.entries()) {
    const size = samples[index]?.outcomes[0]?.outcome.size;
    if (size === undefined) return phrase('headroom.outOfTime');
    const cause = size.unfilled === undefined ? size.interruptions[0]?.cause : 'capacity';
    search.record(value, cause ?? (size.unfinished.length > 0 ? 'capacity' : null));
  }
  return null;
};

/** Returns the summary lines that describe the headroom. */
export const headroomPhrases = (headroom: Measurement<Headroom>): readonly Phrase[] => {
  if (!headroom.measured) return [phrase('headroom.unknown', { why: headroom.reason.phrase })];
  const { test, position, boundary, writeRate } = headroom.value;
  const what = phrase(`headroom.${test}`);
  const describeLimit = (limit: Limit, unit: (value: number) => string, at: string): Phrase => {
    const { worksUpTo, breaks } = limit;
    if (breaks === null) return phrase('headroom.none', { at, limit: unit(worksUpTo ?? 0) });
    const cause = phrase(`size.${breaks.cause}`);
    return worksUpTo === null
      ? phrase('headroom.always', { what, at, limit: unit(breaks.at), cause })
      : phrase('headroom.above', { what, at, limit: unit(worksUpTo), cause });
  };
  const own = boundary[RATE_FACTORS.indexOf(1)];
  return [
    ...(own === undefined ? [] : [describeLimit(own.data, amountText, rateText(own.writeRate))]),
    ...(position === null || writeRate === null ? [] : [describeLimit(writeRate, rateText, amountText(position.data))]),
  ];
};
