/** Tests byte strings: UTF-8 encoding, quoting, and that a detached slice does not keep its source in memory. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  type Bytes,
  bytes,
  compare,
  detach,
  isBytes,
  lower,
  quote,
  toHex,
  upper,
  utf8,
} from '../../../../engine/core/bytes.ts';

/** The chunk size. It stays below 1 MB, from which Node.js stores strings outside the heap. */
const CHUNK_BYTES = 512 * 1024;
const CHUNKS = 96;

/** Applies `cut` to many chunks, and returns the heap bytes that the results keep alive. */
const heldBy = (cut: (chunk: Bytes) => Bytes): number => {
  setFlagsFromString('--expose-gc');
  const gc = runInNewContext('gc') as () => void;
  // Collect twice: the second collection waits for the sweeping of the first to finish.
  const collect = (): void => {
    gc();
    gc();
  };
  const kept: Bytes[] = [];
  for (let index = 0; index < CHUNKS; index++) {
    // Create the chunk from a buffer, as a socket does, to get a flat one-byte string.
    const chunk = Buffer.alloc(CHUNK_BYTES, 97 + (index % 26)).toString('latin1') as Bytes;
    kept.push(cut(chunk));
  }
  // Collect first, so that the garbage of earlier tests is not counted.
  collect();
  const held = process.memoryUsage().heapUsed;
  expect(kept).toHaveLength(CHUNKS);
  kept.length = 0;
  collect();
  return held - process.memoryUsage().heapUsed;
};

describe('detach', () => {
  test('detach returns an equal string', async () => {
    await fc.assert(
      fc.property(fc.string(), (text) => {
        expect(detach(utf8(text))).toBe(utf8(text));
      }),
    );
  });

  test('a detached slice does not keep its source string in memory, unlike a plain slice', () => {
    const slice = (chunk: Bytes): Bytes => bytes(chunk.slice(1000, 1040));
    expect(heldBy(slice)).toBeGreaterThan((CHUNKS * CHUNK_BYTES) / 2);
    expect(heldBy((chunk) => detach(slice(chunk)))).toBeLessThan((CHUNKS * CHUNK_BYTES) / 8);
  });
});

describe('byte string helpers', () => {
  test('utf8 encodes text as Buffer does', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary' }), (text) => {
        expect(utf8(text)).toBe(Buffer.from(text, 'utf8').toString('latin1'));
      }),
    );
    expect(utf8('\ud800')).toBe('\xef\xbf\xbd');
  });

  test('isBytes accepts only characters up to U+00FF', () => {
    expect(isBytes('\x00\xff')).toBe(true);
    expect(isBytes('\u0100')).toBe(false);
  });

  test('lower and upper change only ASCII letters, as the C locale does', () => {
    expect(lower(bytes('SeT\xc4'))).toBe('set\xc4');
    expect(upper(bytes('SeT\xe4'))).toBe('SET\xe4');
  });

  test('compare orders byte strings like memcmp, and then by length', async () => {
    await fc.assert(
      fc.property(fc.uint8Array(), fc.uint8Array(), (left, right) => {
        const ours = compare(
          Buffer.from(left).toString('latin1') as Bytes,
          Buffer.from(right).toString('latin1') as Bytes,
        );
        expect(Math.sign(ours)).toBe(Buffer.compare(Buffer.from(left), Buffer.from(right)));
      }),
    );
  });

  test('quote escapes special bytes, and toHex encodes bytes as hex digits', () => {
    expect(quote(bytes('a"\\\r\n\t\x07\x08\x00\xff'))).toBe('"a\\"\\\\\\r\\n\\t\\a\\b\\x00\\xff"');
    expect(toHex(bytes('\x00\x7f\xff'))).toBe('007fff');
  });
});
