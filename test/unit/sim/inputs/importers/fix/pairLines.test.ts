import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { pairLines } from '../../../../../../sim/inputs/importers/fix/pairLines.ts';

describe('pairLines', () => {
  test('pairLines maps each unchanged line to its old index, and each new line to -1', () => {
    expect(pairLines(['a', 'x: 1', 'b', 'x: 2'], ['a', 'x: 2', 'b', 'x: 2'])).toEqual([0, -1, 2, 3]);
    expect(pairLines([], ['a'])).toEqual([-1]);
    expect(pairLines(['a', 'b', 'c'], ['c'])).toEqual([2]);
  });

  test('the line diff still matches the unchanged first and last lines when thousands of lines between differ', () => {
    const many = (word: string) => Array.from({ length: 3000 }, (_, index) => `${word} ${index}`);
    expect(pairLines(['a', ...many('old'), 'z'], ['a', 'b', ...many('new'), 'z'])).toEqual([
      0,
      -1,
      ...many('').map(() => -1),
      3001,
    ]);
  });

  test('the line diff matches only identical lines, keeps their order, and reports appended lines as new', async () => {
    const lines = fc.array(fc.constantFrom('a', 'b', 'c', ''), { maxLength: 12 });
    await fc.assert(
      fc.property(lines, lines, lines, (before, after, added) => {
        const pairs = pairLines(before, after);
        const paired = pairs.filter((pair) => pair >= 0);
        expect(paired).toEqual([...new Set(paired)].sort((left, right) => left - right));
        pairs.forEach((pair, index) => pair >= 0 && expect(before[pair]).toBe(after[index]));
        expect(pairLines(before, before)).toEqual(before.map((_, index) => index));
        expect(pairLines(before, [...before, ...added]).filter((pair) => pair < 0)).toHaveLength(added.length);
      }),
    );
  });
});
