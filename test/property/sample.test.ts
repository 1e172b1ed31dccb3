import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { sample } from '../support/sample.ts';

test('sample returns the values of fast-check, with and without bias', async () => {
  const [values, numRuns] = [fc.tuple(fc.integer(), fc.array(fc.string())), 200];
  expect(sample(values, numRuns)).toEqual(await fc.sample(values, { numRuns }));
  expect(sample(values, { numRuns, seed: -7, unbiased: true })).toEqual(
    await fc.sample(values, { numRuns, seed: -7, plugins: [fc.unbiased()] }),
  );
});
