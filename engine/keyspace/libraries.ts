/**
 * The source code of function libraries, for snapshots and files. The keyspace only stores it, because libraries are
 * saved and loaded with the data; `server/scripts` runs the functions. Source: rdbSaveFunctions in rdb.c of Redis 7.0,
 * for behaviour.
 */
import type { Bytes } from '../core/bytes.ts';

export interface LibraryCodes {
  /** Returns the source code of each library, in load order. */
  codes(): readonly Bytes[];
  /** Replaces all libraries. Returns `null` on success, or the reason why one of them is invalid. */
  replaceAll(codes: readonly Bytes[]): string | null;
  /**
   * Adds a library. With `replaces`, it may replace a library of the same name. Returns `null` on success, or the
   * reason why it cannot be added.
   */
  add(code: Bytes, replaces: boolean): string | null;
}

export const NO_LIBRARIES: LibraryCodes = { codes: () => [], replaceAll: () => null, add: () => null };
