/** The timing of steps in `random` plans: a few short bursts, so that some steps race and others hit a stable state. */
import type { RandomStream } from '../../random/streams.ts';
import type { ChaosRow, Ground } from '../generate/ground.ts';

export type Burst = Pick<Ground, 'firstMs' | 'lastMs'>;

const COUNTS: readonly number[] = [1, 2, 2, 3];
const LENGTHS_MS: readonly number[] = [300, 500, 1000, 2000, 5000];
const GAPS_MS: readonly number[] = [1000, 3000, 3000, 6000];

export const drawBursts = (draws: RandomStream, fromMs: number): readonly Burst[] => {
  const bursts: Burst[] = [];
  for (let left = draws.pick(COUNTS), firstMs = fromMs; left > 0; left--) {
    const lastMs = firstMs + draws.pick(LENGTHS_MS);
    bursts.push({ firstMs, lastMs });
    firstMs = lastMs + draws.pick(GAPS_MS);
  }
  return bursts;
};

export const inBursts = (row: ChaosRow, bursts: readonly Burst[]): ChaosRow => ({
  ...row,
  draw: (draws, ground) => row.draw(draws, { ...ground, ...draws.pick(bursts) }),
});
