/**
 * Probability distributions as integer quantile tables. They need no logarithms or exponentials, so every JavaScript
 * engine generates the same values.
 *
 * A table lists a quantity at the quantiles 0/n, 1/n, … n/n. A random 16-bit value selects a point between two entries,
 * and the result is interpolated with integer arithmetic. The tables are based on rough measurements.
 */
import { assert } from '../../../engine/core/errors.ts';

export class QuantileTable {
  private readonly points: readonly number[];
  /** The number of low bits of a random 16-bit value that interpolate between two table entries. */
  private readonly shift: number;

  /** `points` must be 2^k + 1 non-decreasing integers, with k from 1 to 8. */
  constructor(points: readonly number[]) {
    const cells = points.length - 1;
    const bits = 31 - Math.clz32(cells);
    assert(cells === 1 << bits && bits >= 1 && bits <= 8, 'a quantile table has 2^k + 1 points');
    for (let index = 1; index <= cells; index++) {
      assert((points[index] as number) >= (points[index - 1] as number), 'a quantile table must not decrease');
    }
    this.points = points;
    this.shift = 16 - bits;
  }

  /** Returns the value for 32 random bits, of which the low 16 are used. */
  at(draw: number): number {
    const low = draw & 0xffff;
    const cell = low >> this.shift;
    const from = this.points[cell] as number;
    const to = this.points[cell + 1] as number;
    return from + (((to - from) * (low & ((1 << this.shift) - 1))) >> this.shift);
  }
}

/** One-way latency within a zone, in microseconds: half below 150, one in sixteen above 350, at most 2 ms. */
export const LAN_LATENCY_MICROS: QuantileTable = new QuantileTable([
  80, 100, 110, 118, 125, 131, 137, 143, 150, 158, 167, 178, 192, 212, 245, 350, 2000,
]);

/** One-way latency between two zones of a region, in microseconds. */
export const ZONES_LATENCY_MICROS: QuantileTable = new QuantileTable([
  450, 490, 510, 525, 540, 552, 565, 580, 600, 620, 645, 675, 710, 760, 850, 1100, 4000,
]);

/** One-way latency from a machine to itself, in microseconds. */
export const LOOPBACK_LATENCY_MICROS: QuantileTable = new QuantileTable([8, 12, 15, 20, 60]);

/** The duration of an fsync with little to write on a data centre's SSD, in microseconds. */
export const SYNC_LATENCY_MICROS: QuantileTable = new QuantileTable([
  250, 400, 460, 500, 540, 580, 620, 660, 700, 760, 830, 920, 1050, 1300, 1900, 4000, 25_000,
]);
