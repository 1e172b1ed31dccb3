/**
 * An on-disk store of run results, with one file per key. A file holds a checksum of the key and value, followed by the
 * value in V8's serialisation format.
 *
 * Invariant: `read` returns exactly what was written under the key, or nothing, and no method throws. Files are renamed
 * into place, so no lock is needed. Each of the 256 subfolders has an equal share of the size limit, so a write
 * inspects only a few dozen files to enforce it.
 */
import { createHash, randomUUID } from 'node:crypto';
import {
  chmodSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { BYTES_PER_MIB } from '../../../engine/core/units.ts';
import { PRIVATE_FOLDER, attempt, cacheFolder, claimFolder } from '../io/cacheFolder.ts';

const STORE_BYTES_MAX = 64 * BYTES_PER_MIB;
const SUBFOLDER_DIGITS = 2;
const SUBFOLDER_BYTES_MAX = STORE_BYTES_MAX / 16 ** SUBFOLDER_DIGITS;
/** The disk block size, to which file sizes are rounded up. */
const BLOCK_BYTES = 4096;
const CHECKSUM_BYTES = 32;
const PRIVATE_FILE = 0o600;
/** Matches the name of a result file, or of a partial file left by a killed command. */
const FILE_NAME = /^[0-9a-f]{64}/;

const checksumOf = (key: string, body: Buffer): Buffer => createHash('sha256').update(key).update(body).digest();

/** Deletes the least recently used files in a subfolder until the rest fit within `SUBFOLDER_BYTES_MAX`. */
const evict = (subfolder: string): void => {
  const files = readdirSync(subfolder)
    .filter((name) => FILE_NAME.test(name))
    .map((name) => join(subfolder, name))
    .flatMap((path) => attempt(() => ({ path, stats: statSync(path) })) ?? [])
    .sort((left, right) => right.stats.mtimeMs - left.stats.mtimeMs);
  let bytes = 0;
  for (const { path, stats } of files) {
    bytes += Math.max(1, Math.ceil(stats.size / BLOCK_BYTES)) * BLOCK_BYTES;
    if (bytes > SUBFOLDER_BYTES_MAX) attempt(() => rmSync(path));
  }
};

export class ResultStore {
  private readonly folder: string;

  private constructor(folder: string) {
    this.folder = folder;
  }

  /** Opens the user's store. Returns undefined if it cannot be created or another user could have written to it. */
  static open(): ResultStore | undefined {
    return attempt(() => {
      const folder = join(cacheFolder(), 'results');
      if (!claimFolder(dirname(folder)) || !claimFolder(folder)) return undefined;
      // A folder that was restored from an archive may be readable by others.
      attempt(() => chmodSync(folder, statSync(folder).mode & PRIVATE_FOLDER));
      return new ResultStore(folder);
    });
  }

  /** Returns the result cached under `key`, or `undefined` if its file is missing or damaged. */
  read(key: string): unknown {
    return attempt(() => {
      const path = this.pathOf(key);
      const content = readFileSync(path);
      const body = content.subarray(CHECKSUM_BYTES);
      if (!checksumOf(key, body).equals(content.subarray(0, CHECKSUM_BYTES))) return undefined;
      attempt(() => utimesSync(path, new Date(), new Date()));
      return deserialize(body) as unknown;
    });
  }

  write(key: string, result: unknown): void {
    const path = this.pathOf(key);
    const partial = `${path}.${randomUUID()}`;
    try {
      const body = serialize(result);
      if (CHECKSUM_BYTES + body.length > SUBFOLDER_BYTES_MAX) return;
      mkdirSync(dirname(path), { recursive: true, mode: PRIVATE_FOLDER });
      writeFileSync(partial, Buffer.concat([checksumOf(key, body), body]), { flag: 'wx', mode: PRIVATE_FILE });
      renameSync(partial, path);
      evict(dirname(path));
    } catch {
      attempt(() => rmSync(partial));
    }
  }

  private pathOf(key: string): string {
    return join(this.folder, key.slice(0, SUBFOLDER_DIGITS), key);
  }
}
