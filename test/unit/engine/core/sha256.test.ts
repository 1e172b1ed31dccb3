/** Compares the engine's SHA-256 with that of Node.js. */
import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { bytes, toHex } from '../../../../engine/core/bytes.ts';
import { sha256 } from '../../../../engine/core/sha.ts';

const theirs = (text: string): string => createHash('sha256').update(Buffer.from(text, 'latin1')).digest('hex');

test('sha256 matches node:crypto at every length around a block boundary', () => {
  for (let length = 0; length <= 200; length++) {
    const text = bytes('a'.repeat(length));
    expect(toHex(sha256(text))).toBe(theirs(text));
  }
});

test('sha256 matches node:crypto for random bytes', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 300 }), (array) => {
      const text = bytes(Buffer.from(array).toString('latin1'));
      expect(toHex(sha256(text))).toBe(theirs(text));
    }),
  );
});
