/** Tests the generator of Lua's math.random against values from redis-server 7.0, with and without a seed. */
import { expect, test } from 'vitest';
import { Random48 } from '../../../../engine/scripting/random48.ts';
import { luaNumberText } from '../../../../engine/scripting/numberText.ts';

const draws = (random: Random48, count: number): string[] =>
  Array.from({ length: count }, () => luaNumberText(random.fraction()));

test('an unseeded Random48 gives the same values as math.random in Redis', () => {
  expect(draws(new Random48(), 3)).toEqual(['0.39646477363839', '0.84048536971234', '0.35333609737146']);
});

test('a seeded Random48 gives the same values as math.random in Redis', () => {
  const random = new Random48();
  random.seed(0);
  expect(draws(random, 1)).toEqual(['0.17082803611217']);
  random.seed(1);
  expect(draws(random, 1)).toEqual(['0.041630344484761']);
});
