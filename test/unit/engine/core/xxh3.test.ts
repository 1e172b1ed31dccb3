import { expect, test } from 'vitest';
import { type Bytes, bytes } from '../../../../engine/core/bytes.ts';
import { xxh3 } from '../../../../engine/core/xxh3.ts';

const text = (length: number): Bytes => bytes('abcdefghijklmnopq'.repeat(200).slice(0, length));

/** The expected digests come from Redis 8.8.0. The lengths exercise different code paths. */
test.each([
  [0, '2d06800538d394c2'],
  [3, '78af5f94892f3950'],
  [8, '6f45a76842a96483'],
  [16, '3d3ccac9af14d8a8'],
  [33, '92f25e3c3d604e9a'],
  [128, '857aaa1f14c0eea9'],
  [129, '16aa743793e17aa6'],
  [240, 'dd2aea61ec902d8d'],
  [241, '7e271525f17cd051'],
  [1025, '523e1ffdfea75661'],
  [3000, '7daff00829ad1188'],
])('xxh3 matches Redis for an input of %i bytes', (length, digest) =>
  expect(xxh3(text(length)).toString(16).padStart(16, '0')).toBe(digest),
);
