/**
 * Tests that saved RDB files load with the same data, and that a changed byte or a truncation is either harmless or
 * gives an `RdbError` with an offset inside the file. Loading must never crash, hang or return other data.
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Bytes, EMPTY } from '../../engine/core/bytes.ts';
import { Crc64 } from '../../engine/core/crc64.ts';
import { Keyspace } from '../../engine/keyspace/keyspace.ts';
import { redisDigest } from '../../engine/keyspace/redisDigest.ts';
import { writeAofBase } from '../../engine/persistence/aofRewrite.ts';
import { RdbError } from '../../engine/persistence/rdbError.ts';
import { DirectCall } from '../support/directCall.ts';
import { randomData } from '../support/randomData.ts';
import { loadRdb, saveRdb } from '../support/rdbFiles.ts';
import { SEED } from '../support/seed.ts';
import { IS_NIGHTLY } from '../support/tiers.ts';

const filled = (commands: readonly (readonly string[])[]): DirectCall => {
  const direct = new DirectCall();
  for (const words of commands) direct.run(...words);
  return direct;
};

/** Creates a keyspace. With `keepsDigest` it unpacks every collection on load; otherwise small ones stay packed. */
const newKeyspace = (keepsDigest: boolean): Keyspace =>
  new Keyspace(16, { touched: () => {}, expired: () => {} }, keepsDigest);

/** Loads the file with eager and with lazy unpacking. Returns the common digest, or null if the file is rejected. */
const load = (file: string, checksum: boolean): string | null => {
  const [atOnce, later] = [loadInto(newKeyspace(true), file, checksum), loadInto(newKeyspace(false), file, checksum)];
  expect(later).toBe(atOnce);
  return atOnce;
};

const loadInto = (keyspace: Keyspace, file: string, checksum: boolean): string | null => {
  try {
    loadRdb(file as Bytes, keyspace, checksum);
  } catch (failure) {
    if (!(failure instanceof RdbError)) throw failure;
    expect(failure.message).toContain(`at offset ${failure.offset}`);
    expect(failure.offset).toBeLessThanOrEqual(file.length);
    return null;
  }
  return redisDigest(keyspace);
};

/** Commands for a small data set that uses every encoding that the RDB writer produces. */
const small: readonly (readonly string[])[] = [
  ['SET', 'text', 'some text'],
  ['SET', 'number', '-70000'],
  ['SET', 'long', 'abc'.repeat(20)],
  ['PEXPIREAT', 'text', '4000000000000'],
  ['RPUSH', 'list', 'one', '2', '-300', '70000', 'x'.repeat(70)],
  ['SADD', 'ints', '1', '-5', '70000'],
  ['SADD', 'set', 'a', '2'],
  ['HSET', 'pack', 'f', 'v', 'g', '12'],
  ['HSET', 'table', 'f', 'y'.repeat(65)],
  ['ZADD', 'scores', '1', 'a', '2.5', 'b', '-inf', 'c'],
  ['ZADD', 'skip', '1e300', 'z'.repeat(65)],
];

/** Commands for a stream with a deleted entry, a group, a consumer and a pending entry. */
const stream: readonly (readonly string[])[] = [
  ['XADD', 'stream', '1-1', 'f', 'v'],
  ['XADD', 'stream', '5-0', 'g', '300', 'f', 'w'],
  ['XDEL', 'stream', '1-1'],
  ['XGROUP', 'CREATE', 'stream', 'g', '0'],
  ['XREADGROUP', 'GROUP', 'g', 'c', 'STREAMS', 'stream', '>'],
];

describe('RDB files', () => {
  test('a saved RDB file loads with the same digest', async () => {
    await fc.assert(
      fc.property(randomData(5), fc.boolean(), (commands, compresses) => {
        const direct = filled(commands);
        const file = saveRdb(direct.keyspace, compresses);
        expect(load(file, true)).toBe(redisDigest(direct.keyspace));
      }),
      { numRuns: 100 },
    );
  });

  test('a loaded RDB file is saved to the same RDB and AOF whether its values are decoded lazily or not', async () => {
    await fc.assert(
      fc.property(randomData(5), (commands) => {
        const direct = filled(commands);
        const [opened, packed] = [newKeyspace(true), newKeyspace(false)];
        for (const keyspace of [opened, packed]) loadRdb(saveRdb(direct.keyspace), keyspace);
        expect([...writeAofBase(packed.openSnapshot(), EMPTY)].join('')).toBe(
          [...writeAofBase(opened.openSnapshot(), EMPTY)].join(''),
        );
        expect(saveRdb(packed)).toBe(saveRdb(opened));
      }),
      { numRuns: 100 },
    );
  });

  test('an RDB file truncated at any offset is rejected', () => {
    const file = saveRdb(filled([...small, ...stream]).keyspace);
    for (let end = 0; end < file.length; end++) expect(load(file.slice(0, end), true), `cut at ${end}`).toBeNull();
  });

  test('an RDB file with a changed byte at any offset is rejected', () => {
    const file = saveRdb(filled([...small, ...stream]).keyspace);
    for (let at = 0; at < file.length; at++) {
      for (const change of [0x01, 0x80, 0xff]) {
        const byte = String.fromCharCode(file.charCodeAt(at) ^ change);
        expect(load(file.slice(0, at) + byte + file.slice(at + 1), true), `byte ${at} ^ ${change}`).toBeNull();
      }
    }
  });

  test('a corrupt RDB file never crashes the loader when checksums are disabled', () => {
    const step = IS_NIGHTLY ? 5 : 47;
    for (const commands of [small, stream]) {
      const file = saveRdb(filled(commands).keyspace, false);
      for (let at = 9; at < file.length; at++) {
        for (let value = SEED % step; value < 256; value += step) {
          load(file.slice(0, at) + String.fromCharCode(value) + file.slice(at + 1), false);
        }
      }
    }
  });

  test('a corrupt RDB file with a recomputed checksum never crashes the loader', async () => {
    await fc.assert(
      fc.property(
        randomData(3),
        fc.array(fc.tuple(fc.nat(), fc.integer({ min: 0, max: 255 })), { minLength: 1, maxLength: 4 }),
        (commands, changes) => {
          const codes = [...saveRdb(filled(commands).keyspace)].slice(0, -8);
          for (const [at, value] of changes) codes[at % codes.length] = String.fromCharCode(value);
          const body = codes.join('') as Bytes;
          const crc = new Crc64();
          crc.update(body);
          load(body + crc.digest(), true);
        },
      ),
      { numRuns: 300 },
    );
  });
});
