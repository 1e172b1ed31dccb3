/**
 * A key with its value. Change `value` only through the database.
 *
 * Small collections loaded from a snapshot stay in their packed form until the value is first accessed. Most keys of a
 * large dataset are not accessed soon, so this saves loading time and memory.
 */
import type { Bytes } from '../core/bytes.ts';
import type { Collection, Value } from './value.ts';

export const NO_EXPIRY = -1;

/**
 * Determines what OBJECT ENCODING reports for a string.
 *
 * - `plain`: depends on the contents.
 * - `raw`: modified in place by APPEND or SETRANGE, so it is raw regardless of length.
 * - `printed`: the result of INCRBYFLOAT, which is not stored as an integer.
 */
export type StringForm = 'plain' | 'raw' | 'printed';

/** A collection that has not been unpacked yet. It has been validated, so unpacking cannot fail. */
export abstract class Packed {
  /** The type code, as stored in a snapshot together with the listpack. */
  abstract readonly type: number;
  abstract readonly pack: Bytes;
  abstract open(): Collection;
}

export class Entry {
  declare readonly key: Bytes;
  /** The expiry as wall-clock ms since the Unix epoch, or `NO_EXPIRY`. */
  declare expireAtMs: number;
  declare form: StringForm;
  /**
   * The number of the newest snapshot that needs no copy of this entry, because it has already read or copied the
   * entry, or was opened before the entry existed. If the open snapshot has a higher number, the entry is copied before
   * its next change.
   */
  declare generation: number;
  /**
   * The last access time in wall-clock ms, for OBJECT IDLETIME. Under an LFU policy, the encoded access frequency, for
   * OBJECT FREQ.
   */
  declare accessedMs: number;
  /**
   * This entry's index in its database's list of all entries. `expiryPlace` is its index in the database's list of
   * entries with an expiry, or -1 if it has no expiry.
   */
  declare place: number;
  declare expiryPlace: number;
  /** This entry's contribution to the hash of its database's contents, as two 32-bit halves. */
  declare digestLo: number;
  declare digestHi: number;
  declare private kept: Value | Packed;

  constructor(key: Bytes, value: Value | Packed, generation: number, accessedMs: number) {
    this.key = key;
    this.kept = value;
    this.expireAtMs = NO_EXPIRY;
    this.form = 'plain';
    this.generation = generation;
    this.accessedMs = accessedMs;
    this.place = -1;
    this.expiryPlace = -1;
    this.digestLo = 0;
    this.digestHi = 0;
  }

  get value(): Value {
    const { kept } = this;
    if (!(kept instanceof Packed)) return kept;
    const value = kept.open();
    this.kept = value;
    return value;
  }

  set value(value: Value) {
    this.kept = value;
  }

  /**
   * The value, still packed if it has not been accessed since loading. Lets a snapshot save it without unpacking it.
   */
  get stored(): Value | Packed {
    return this.kept;
  }
}
