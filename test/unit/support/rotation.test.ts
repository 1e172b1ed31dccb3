/** The shares of successive rotations leave no case out. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { hasTurn, strideOf, windowOf } from '../../support/rotation.ts';

const upTo = (length: number): readonly number[] => Array.from({ length }, (_, index) => index);
const small = fc.integer({ min: 1, max: 40 });

test('windows have their size, and cover a sweep in as few rotations as that allows', () =>
  fc.assert(
    fc.property(small, small, fc.nat(1000), (length, count, first) => {
      const windows = upTo(Math.ceil(length / count)).map((step) => windowOf(upTo(length), count, first + step));
      expect(new Set(windows.map((window) => window.length))).toEqual(new Set([Math.min(length, count)]));
      expect(new Set(windows.flat()).size).toBe(length);
    }),
  ));

test('every case has exactly one turn in a round', () =>
  fc.assert(
    fc.property(fc.nat(), small, fc.nat(1000), (number, every, first) => {
      expect(upTo(every).filter((step) => hasTurn(number, every, first + step))).toHaveLength(1);
    }),
  ));

test('strides are never empty, and cover a sweep in one round', () =>
  fc.assert(
    fc.property(small, small, fc.nat(1000), (length, every, first) => {
      const strides = upTo(every).map((step) => strideOf(upTo(length), every, first + step));
      expect(strides).not.toContainEqual([]);
      expect(new Set(strides.flat()).size).toBe(length);
    }),
  ));
