/**
 * A small sample of `npm run determinism`. Each random scenario runs twice with equal trace hashes, and different seeds
 * give different hashes.
 */
import { describe, expect, test } from 'vitest';
import { runTwice } from '../tools/determinism/runTwice.ts';
import { fewerInCi } from '../support/tiers.ts';

const SEEDS: readonly number[] = fewerInCi(
  Array.from({ length: 60 }, (_, index) => index + 1),
  15,
);

describe('randomly generated scenarios', () => {
  const seen = SEEDS.map((seed) => runTwice(seed));

  test.each(seen)(
    'the random scenario of seed $seed ($topology) has the same trace hash twice',
    ({ hashes: [once, again], events }) => {
      expect(again).toBe(once);
      // After an internal error, this value would be the error message instead of a hash.
      expect(once).toMatch(/^[0-9a-f]{16}$/);
      expect(events).toBeGreaterThan(500);
    },
  );

  test('the random scenarios cover several topologies, and all have different trace hashes', () => {
    expect(new Set(seen.map(({ hashes: [once] }) => once)).size).toBe(SEEDS.length);
    expect(new Set(seen.map(({ topology }) => topology)).size).toBeGreaterThan(3);
  });
});
