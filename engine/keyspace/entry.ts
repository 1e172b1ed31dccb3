/**
 * A key with its value. Change `value` only through the database.
 *
 * Small collections of a snapshot are kept as they came until somebody asks for the value: most keys of a large data
 * set are not asked for soon, and so it is loaded in less time and needs less memory.
 */
import type { Bytes } from '../core/bytes.ts';
import type { Collection, Value } from './value.ts';

export const NO_EXPIRY = -1;

/**
 * Decides what OBJECT ENCODING shows for a string. `plain`: depends on its text. `raw`: APPEND or SETRANGE has changed
 * it in place, so it is raw however short it is. `printed`: the result of INCRBYFLOAT, which is not stored as an
 * integer.
 */
export type StringForm = 'plain' | 'raw' | 'printed';

/** A collection that was not taken apart yet. It was checked, so that this cannot fail. */
export abstract class Packed {
  /** As a snapshot holds it: its type code and its listpack. */
  abstract readonly type: number;
  abstract readonly pack: Bytes;
  abstract open(): Collection;
}

export class Entry {
  declare readonly key: Bytes;
  /** Wall-clock ms since 1970, or `NO_EXPIRY`. */
  declare expireAtMs: number;
  declare form: StringForm;
  /**
   * The newest snapshot that needs no copy of this entry any more. If it is older than the open one, a copy is made
   * before the next change.
   */
  declare generation: number;
  /**
   * Time of the last access in wall-clock ms, for OBJECT IDLETIME. With an LFU policy the access frequency as `lfu.ts`
   * encodes it, for OBJECT FREQ.
   */
  declare accessedMs: number;
  /** Index in the list of entries, and in the list of entries with an expiry (-1: none). */
  declare place: number;
  declare expiryPlace: number;
  /** This entry's part of the database's digest. */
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

  /** The value as it is, for who writes it as it is. */
  get stored(): Value | Packed {
    return this.kept;
  }
}
