/**
 * A size-limited preview of a keyspace, for display. It has no side effects: no key expires, is unpacked or counts as
 * accessed.
 */
import type { Bytes } from '../core/bytes.ts';
import { type Entry, Packed } from './entry.ts';
import { HashValue } from './hashValue.ts';
import type { Keyspace } from './keyspace.ts';
import { ListValue } from './listValue.ts';
import { SetValue } from './setValue.ts';
import { SortedSetValue } from './sortedSetValue.ts';
import { type Collection, type TypeName, typeName } from './value.ts';

/** One key, with the beginning of its value. */
export interface KeyPreview {
  readonly database: number;
  readonly key: Bytes;
  readonly type: TypeName;
  /** The length of a string in bytes, or the number of elements in a collection. */
  readonly size: number;
  /** The beginning of a string, or the elements of a small collection. Empty for a larger one. */
  readonly items: readonly Bytes[];
}

/** A sample of a server's keys. */
export interface DataPreview {
  /** The total number of keys, including keys that are not listed. */
  readonly count: number;
  readonly keys: readonly KeyPreview[];
}

const KEYS_MAX = 24;
const ITEMS_MAX = 4;
const BYTES_MAX = 40;

/**
 * Lists up to `KEYS_MAX` keys, database by database and roughly newest first (deletions disturb the order). With
 * `onlyExpiring`, lists only keys that have a time to live.
 */
export const previewOf = ({ databases, size }: Keyspace, onlyExpiring: boolean): DataPreview => {
  const keys: KeyPreview[] = [];
  for (const database of databases) {
    const entries = onlyExpiring ? database.expiringEntries() : database.entries();
    for (let index = entries.length - 1; index >= 0 && keys.length < KEYS_MAX; index--)
      keys.push(keyPreview(database.id, entries[index] as Entry));
  }
  return { count: size, keys };
};

const keyPreview = (database: number, { key, stored }: Entry): KeyPreview => {
  const value = stored instanceof Packed ? stored.open() : stored;
  const size = typeof value === 'string' ? value.length : value.size;
  const items = typeof value === 'string' ? [value] : size > ITEMS_MAX ? [] : itemsOf(value);
  return { database, key, type: typeName(value), size, items: items.map(beginningOf) };
};

/** Returns `BYTES_MAX` bytes, and the rest of a UTF-8 character that begins among them. */
const beginningOf = (item: string): Bytes =>
  (item.slice(0, BYTES_MAX) + item.slice(BYTES_MAX, BYTES_MAX + 3).replace(/[^\x80-\xbf].*/s, '')) as Bytes;

const itemsOf = (value: Collection): readonly string[] => {
  if (value instanceof SetValue) return value.list();
  if (value instanceof ListValue) return value.parts().flat();
  if (value instanceof HashValue) return value.fields().map((field) => `${field}: ${value.get(field) ?? ''}`);
  return value instanceof SortedSetValue ? value.slice().map(({ member, score }) => `${member}: ${score}`) : [];
};
