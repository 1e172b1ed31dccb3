/**
 * Named streams of random numbers, derived from the seed on first use, so that one consumer does not affect the values
 * of another. The generator is Johannes Baagøe's Alea from `seedrandom`, seeded with `<decimal seed>/<name>`.
 */
import alea from 'seedrandom/lib/alea.js';
import { type Bytes, bytes } from '../../../engine/core/bytes.ts';
import { assert } from '../../../engine/core/errors.ts';

const BOUND_MAX = 0x100000000;

export class RandomStream {
  private readonly next: () => number;

  constructor(seed: string) {
    this.next = alea(seed);
  }

  /** Returns 32 random bits as an unsigned integer. */
  integer(): number {
    return this.next() * BOUND_MAX;
  }

  /** Returns an integer from 0 to `bound` - 1. `bound` must be from 1 to 2^32. */
  below(bound: number): number {
    assert(bound >= 1 && bound <= BOUND_MAX, 'random bound out of range');
    return Math.floor(this.next() * bound);
  }

  /** Returns an integer from `min` to `max`, inclusive. */
  between(min: number, max: number): number {
    return min + this.below(max - min + 1);
  }

  /** Returns `true` with a probability of `perMillion` / 1,000,000. */
  chance(perMillion: number): boolean {
    return this.below(1_000_000) < perMillion;
  }

  bytes(count: number): Bytes {
    let out = '';
    for (let index = 0; index < count; index++) out += String.fromCharCode(this.below(256));
    return bytes(out);
  }

  pick<Item>(items: readonly Item[]): Item {
    assert(items.length > 0, 'cannot pick from an empty list');
    return items[this.below(items.length)] as Item;
  }

  /** Returns a shuffled copy, using the Fisher–Yates algorithm. */
  shuffle<Item>(items: readonly Item[]): Item[] {
    const out = items.slice();
    for (let index = out.length - 1; index > 0; index--) {
      const other = this.below(index + 1);
      const item = out[index] as Item;
      out[index] = out[other] as Item;
      out[other] = item;
    }
    return out;
  }
}

export class RandomStreams {
  private readonly seed: number;
  private readonly prefix: string;
  private readonly streams: Map<string, RandomStream> = new Map();

  /** `seed` must be an integer from 0 to 2^53 - 1. */
  constructor(seed: number, prefix: string = '') {
    assert(Number.isSafeInteger(seed) && seed >= 0, 'the seed is not a non-negative integer');
    this.seed = seed;
    this.prefix = prefix;
  }

  /** Returns a new set of streams for the same seed, which is independent of this set and of every other scope. */
  scoped(scope: string): RandomStreams {
    return new RandomStreams(this.seed, `${this.prefix}${scope}/`);
  }

  /** Returns the stream with the given name. The same name always returns the same object. */
  named(name: string): RandomStream {
    let stream = this.streams.get(name);
    if (stream === undefined) {
      stream = new RandomStream(`${this.seed}/${this.prefix}${name}`);
      this.streams.set(name, stream);
    }
    return stream;
  }
}
