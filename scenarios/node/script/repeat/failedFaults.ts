/**
 * Remembers the faults with which a test has failed, so that its next sweep can begin with them. They are known by what
 * they hit, since an edit of the code shifts their numbers.
 *
 * Invariant: the file has only digests and numbers. A missing or damaged one costs time, and changes no result.
 */
import { readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { attempt, cacheFolder, claimFolder } from '../../io/cacheFolder.ts';
import { writeTextFile } from '../../io/outputs.ts';
import { faultDigest, shortDigestOf } from '../../sweep/faultDigest.ts';
import { isOutage } from '../../sweep/round.ts';
import type { Trial } from '../../sweep/sweepPlan.ts';
import type { TestName } from '../testRunner/testName.ts';
import { type SweepShard, shardSlug } from './shard.ts';

type Entry = readonly [seed: number, digest: string, nth: number];

/** The result of each is kept until its turn, which takes memory. */
const EARLY_MAX = 6;
/** An edit may add or remove a command like the one that was hit. */
const NEIGHBOURS_MAX = 3;

const entryOf = (seed: number, trial: Trial): Entry => [seed, faultDigest(trial), isOutage(trial) ? 0 : trial.nth];

const isEntry = (value: unknown): value is Entry =>
  Array.isArray(value) && value.map((part) => typeof part).join() === 'number,string,number';

export class FailedFaults {
  readonly #name: string;
  readonly #entries: readonly Entry[];

  constructor({ file, titles, variant }: TestName, shard: SweepShard | undefined) {
    this.#name = `${shortDigestOf([resolve(file), titles, variant, shard && shardSlug(shard)])}.json`;
    const read = attempt((): unknown => JSON.parse(readFileSync(join(this.#folder, this.#name), 'utf8')));
    this.#entries = Array.isArray(read) ? read.slice(0, EARLY_MAX).filter(isEntry) : [];
  }

  /** The seed with which the test has failed last time, if it has. */
  get seed(): number | undefined {
    return this.#entries[0]?.[0];
  }

  /** Returns those of the items whose faults are to come first: the best match for each failure, and then its neighbours. */
  among<Item>(items: readonly Item[], trialOf: (item: Item) => Trial): readonly Item[] {
    const known = this.#entries.length === 0 ? [] : items.map((item) => ({ item, entry: entryOf(0, trialOf(item)) }));
    const matches = this.#entries.map(([, digest, nth]) =>
      known
        .filter(({ entry }) => entry[1] === digest)
        .sort((left, right) => Math.abs(left.entry[2] - nth) - Math.abs(right.entry[2] - nth)),
    );
    const ranked = Array.from({ length: NEIGHBOURS_MAX }, (_, rank) => matches.flatMap((some) => some[rank] ?? []));
    return [...new Set(ranked.flat().map(({ item }) => item))].slice(0, EARLY_MAX);
  }

  /** Replaces the failures with those of a seed. `untried` has its faults that may still fail. */
  save(seed: number, failed: readonly Trial[], untried: readonly Trial[]): void {
    const entries = [...failed, ...this.among(untried, (trial) => trial)].map((trial) => entryOf(seed, trial));
    attempt(() => {
      if (claimFolder(this.#folder))
        writeTextFile(join(this.#folder, this.#name), JSON.stringify(entries.slice(0, EARLY_MAX)));
    });
  }

  /** Call it when the test has passed. */
  forget(): void {
    if (this.#entries.length > 0) attempt(() => rmSync(join(this.#folder, this.#name)));
  }

  get #folder(): string {
    return join(cacheFolder(), 'failed-faults');
  }
}
