/** Generated cases, for where fast-check's `sample` cannot be awaited, as in the declaration of tests. */
import { type Arbitrary, Random } from 'fast-check';
import { xorshift128plus } from 'pure-rand/generator/xorshift128plus';
import { SEED } from './seed.ts';

interface Sampling {
  readonly numRuns: number;
  readonly seed?: number;
  readonly unbiased?: boolean;
}

/** Returns the values that fast-check would try. Unless they are `unbiased`, the first ones tend to be extreme. */
export const sample = <Value>(arbitrary: Arbitrary<Value>, sampling: Sampling | number): Value[] => {
  const {
    numRuns,
    seed = SEED,
    unbiased = false,
  }: Sampling = typeof sampling === 'number' ? { numRuns: sampling } : sampling;
  const generator = xorshift128plus(seed);
  return Array.from({ length: numRuns }, (_, index) => {
    generator.jump();
    const bias = unbiased ? undefined : 2 + Math.floor(Math.log10(index + 1));
    return arbitrary.generate(new Random(generator), bias).value;
  });
};
