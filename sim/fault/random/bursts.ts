/**
 * Groups the steps of `random` plans into a few short bursts. Steps within a burst race with each other, and the gaps
 * between bursts let the deployment become stable again.
 */
import type { RandomStream } from '../../base/random/streams.ts';
import type { ChaosRow, PlanContext } from '../generate/planContext.ts';

export type Burst = Pick<PlanContext, 'firstMs' | 'lastMs'>;

const COUNTS: readonly number[] = [1, 2, 2, 3];
const LENGTHS_MS: readonly number[] = [300, 500, 1000, 2000, 5000];
const GAPS_MS: readonly number[] = [1000, 3000, 3000, 6000];

export const generateBursts = (random: RandomStream, fromMs: number): readonly Burst[] => {
  const bursts: Burst[] = [];
  for (let left = random.pick(COUNTS), firstMs = fromMs; left > 0; left--) {
    const lastMs = firstMs + random.pick(LENGTHS_MS);
    bursts.push({ firstMs, lastMs });
    firstMs = lastMs + random.pick(GAPS_MS);
  }
  return bursts;
};

export const inBursts = (row: ChaosRow, bursts: readonly Burst[]): ChaosRow => ({
  ...row,
  draw: (random, planContext) => row.draw(random, { ...planContext, ...random.pick(bursts) }),
});
