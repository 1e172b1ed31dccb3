/**
 * Tests that numbers are formatted and parsed as in C. test/interop/scripting.test.ts compares them with redis-server.
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  exponentText,
  fixedText,
  generalText,
  luaNumberText,
  readNumber,
} from '../../../../engine/scripting/numberText.ts';

describe('number formatting', () => {
  test.each<[string, string]>([
    [luaNumberText(5), '5'],
    [luaNumberText(10 / 3), '3.3333333333333'],
    [luaNumberText(1e15), '1e+15'],
    [luaNumberText(-0), '-0'],
    [luaNumberText(NaN), '-nan'],
    [luaNumberText(-Infinity), '-inf'],
    [luaNumberText(0.0001), '0.0001'],
    [luaNumberText(0.00001), '1e-05'],
    [generalText(0.1, 17), '0.10000000000000001'],
    // Ties are rounded to even.
    [fixedText(0.5, 0), '0'],
    [fixedText(1.5, 0), '2'],
    [fixedText(0.125, 2), '0.12'],
    [exponentText(2.5, 0), '2e+00'],
    [fixedText(1e22, 1), '10000000000000000000000.0'],
    [generalText(100000, 6), '100000'],
    [generalText(1000000, 6), '1e+06'],
    [generalText(1.5, 4, true), '1.500'],
  ])('the number %s is formatted as by printf', (text, expected) => expect(text).toBe(expected));
});

describe('number parsing', () => {
  test.each<[string, number | null]>([
    ['10', 10],
    [' 12 ', 12],
    ['0x1F', 31],
    ['1e2', 100],
    ['.5', 0.5],
    ['1.', 1],
    ['inf', Infinity],
    ['-Infinity', -Infinity],
    ['0x1p4', 16],
    ['0x.8', 0.5],
    ['', null],
    ['1 2', null],
    ['0x', null],
    ['1e', null],
    ['abc', null],
  ])('readNumber accepts or rejects "%s" as strtod does', (text, expected) => expect(readNumber(text)).toBe(expected));

  test('a double formatted with 17 digits is parsed back exactly', async () => {
    await fc.assert(
      fc.property(fc.double({ noNaN: true }), (value) => {
        expect(readNumber(generalText(value, 17))).toBe(value);
      }),
    );
  });
});
