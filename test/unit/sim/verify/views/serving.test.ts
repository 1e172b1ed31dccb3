/** Tests which primary serves each key, and which primary's data a node should have. */
import { describe, expect, test } from 'vitest';
import { bytes } from '../../../../../engine/index.ts';
import type { NodeView } from '../../../../../sim/verify/views/nodeView.ts';
import { NO_SERVING_PRIMARY, servedByOne, servedByRanges } from '../../../../../sim/verify/views/serving.ts';
import { view } from '../fixtures.ts';

const node = (name: string, role: 'primary' | 'replica', primary: string | null = null): NodeView => {
  const made = view(name);
  made.note({ kind: 'role', role, primary: primary === null ? null : bytes(primary), because: [] });
  return made;
};

describe('serving', () => {
  const first = node('first', 'primary');
  const second = node('second', 'primary');
  const replica = node('replica', 'replica', 'first');
  const below = node('below', 'replica', 'replica');
  const all = [first, second, replica, below];
  const serving = servedByRanges(
    new Map([
      [bytes('b'), second],
      [bytes('a'), first],
      [bytes('c'), second],
    ]),
    (place) => all.find(({ name }) => name === place) ?? null,
  );

  test('without a serving primary, no key is served', () => {
    expect(NO_SERVING_PRIMARY.primaries).toEqual([]);
    expect(servedByOne(null).of(bytes('k'))).toBeNull();
  });

  test('a single primary serves every key, and every node should have its data', () => {
    const one = servedByOne(first);
    expect([one.primaries, one.of(bytes('k')), one.above(second)]).toEqual([[first], first, first]);
  });

  test('in a cluster, each known key is served by its own primary, and an unknown key by none', () => {
    expect(serving.primaries.map(({ name }) => name)).toEqual(['first', 'second']);
    expect([serving.of(bytes('a')), serving.of(bytes('c')), serving.of(bytes('d'))]).toEqual([first, second, null]);
  });

  test('a replica should have the data of the primary at the top of its replication chain', () => {
    expect([serving.above(below), serving.above(replica), serving.above(second)]).toEqual([first, first, second]);
    expect(serving.above(node('astray', 'replica', 'nobody'))).toBeNull();
    // Two nodes that replicate from each other have no primary.
    const left = node('left', 'replica', 'right');
    const right = node('right', 'replica', 'left');
    expect(servedByRanges(new Map(), (place) => (place === 'left' ? left : right)).above(left)).toBeNull();
  });
});
