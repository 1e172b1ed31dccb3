/**
 * The source code of function libraries, for snapshots and files. The keyspace only stores it, because libraries are
 * saved and loaded with the data; `server/scripts` runs the functions. Source: rdbSaveFunctions in rdb.c of Redis 7.0,
 * for behaviour.
 */
import type { Bytes } from '../core/bytes.ts';

export interface LibraryCodes {
  /** The source code of each library, in the order in which they were loaded. */
  codes(): readonly Bytes[];
  /** Replaces all libraries. Returns null, or why one of them is invalid. */
  replaceAll(codes: readonly Bytes[]): string | null;
  /**
   * Adds one to the others. `replaces`: one of the same name may go for it. Returns null, or why it cannot be added.
   */
  add(code: Bytes, replaces: boolean): string | null;
}

export const NO_LIBRARIES: LibraryCodes = { codes: () => [], replaceAll: () => null, add: () => null };
