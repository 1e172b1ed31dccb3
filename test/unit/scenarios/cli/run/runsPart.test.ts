import { expect, test } from 'vitest';
import { readRunsPart } from '../../../../../scenarios/cli/run/runsPart.ts';

const PART = { index: 1, count: 2, build: 'b', seed: 1, seeds: 4, search: 's', wallMs: 1, runs: [] };

test('a --shard report that claims more than ten million seeds is rejected', () => {
  expect(readRunsPart(PART, 'a.json')).toEqual(PART);
  expect(() => readRunsPart({ ...PART, seeds: 10_000_001 }, 'a.json')).toThrow(/^a\.json: shard\.seeds: /);
});
