import { expect, it } from 'vitest';
import { drawHash } from '../../../../../sim/base/random/drawHash.ts';
import { LAN_LATENCY_MICROS, QuantileTable } from '../../../../../sim/base/random/quantiles.ts';
import { RandomStreams } from '../../../../../sim/base/random/streams.ts';

it('a random stream depends only on its seed and name, not on the use of other streams', () => {
  const alone = new RandomStreams(42);
  const first = Array.from({ length: 20 }, () => alone.named('a').below(1000));
  const crowded = new RandomStreams(42);
  const again = Array.from({ length: 20 }, () => {
    crowded.named('b').integer();
    return crowded.named('a').below(1000);
  });
  expect(again).toEqual(first);
  expect(Array.from({ length: 20 }, () => new RandomStreams(43).named('a').below(1000))).not.toEqual(first);
});

it('a random stream generates values within the requested ranges', () => {
  const stream = new RandomStreams(1).named('x');
  const seen = new Set<number>();
  for (let index = 0; index < 1000; index++) seen.add(stream.between(3, 6));
  expect([...seen].sort()).toEqual([3, 4, 5, 6]);
  expect(stream.bytes(50)).toHaveLength(50);
  expect(stream.shuffle([1, 2, 3, 4, 5]).sort()).toEqual([1, 2, 3, 4, 5]);
  expect([...Array(100)].filter(() => stream.chance(0))).toHaveLength(0);
  expect([...Array(100)].filter(() => stream.chance(1_000_000))).toHaveLength(100);
  expect(() => new RandomStreams(-1)).toThrow();
});

it('random LAN latencies have the specified median and tail', () => {
  const seed = { lo: 1, hi: 2 };
  const draws = Array.from({ length: 20_000 }, (_, index) => LAN_LATENCY_MICROS.at(drawHash(seed, 3, 4, index)));
  draws.sort((left, right) => left - right);
  expect(draws[10_000]).toBeGreaterThan(145);
  expect(draws[10_000]).toBeLessThan(155);
  expect(draws[19_800]).toBeGreaterThan(1000);
  expect(draws[19_999]).toBeLessThanOrEqual(2000);
  expect(() => new QuantileTable([1, 2, 3, 4])).toThrow();
  expect(() => new QuantileTable([3, 2, 3])).toThrow();
});
