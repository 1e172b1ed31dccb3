/** Writes and reads RDB files in memory, with the engine's writer and reader. */
import { WHOLE_SNAPSHOT } from '../../engine/persistence/rdbFormat.ts';
import { type Bytes, bytes, join } from '../../engine/core/bytes.ts';
import type { Keyspace } from '../../engine/keyspace/keyspace.ts';
import type { RdbSource } from '../../engine/persistence/rdbInput.ts';
import { type RdbContents, readRdb } from '../../engine/persistence/rdbReader.ts';
import { writeRdb } from '../../engine/persistence/rdbWriter.ts';
import { ENGINE_DEFAULT_VERSION } from '../../engine/versions.ts';

export const saveRdb = (keyspace: Keyspace, compression = true): Bytes =>
  join([
    ...writeRdb(keyspace.openSnapshot(), {
      signature: 'REDIS0010',
      redisVersion: '7.0.15',
      createdUnixSeconds: 1_700_000_000,
      usedMemory: 1048576,
      isAofBase: false,
      parts: WHOLE_SNAPSHOT,
      replication: null,
      checksum: true,
      chunkForEachKey: false,
      notePosition: null,
      compression,
      listMaxListpackSize: keyspace.limits.listMaxListpackSize,
    }),
  ]);

const sourceOf = (file: Bytes): RdbSource => ({
  size: file.length,
  read: (from, length) => bytes(file.slice(from, from + length)),
});

/** Loads a whole RDB file into `keyspace`. Throws `RdbError` if the file is invalid. */
export const loadRdb = (file: Bytes, keyspace: Keyspace, checksum = true): RdbContents => {
  const slices = readRdb(sourceOf(file), keyspace, {
    version: ENGINE_DEFAULT_VERSION,
    skipExpiredBeforeMs: null,
    checksum,
  });
  for (;;) {
    const slice = slices.next();
    if (slice.done === true) return slice.value;
  }
};
