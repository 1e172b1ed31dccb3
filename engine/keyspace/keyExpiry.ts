/** Reads when a key and its hash fields expire. It has no side effects: the key does not expire or count as accessed. */
import type { Bytes } from '../core/bytes.ts';
import { NO_EXPIRY, Packed } from './entry.ts';
import { HashValue } from './hashValue.ts';
import type { Keyspace } from './keyspace.ts';

/** The expiry times of a key and its fields, in wall-clock ms. Null stands for no TTL. */
export interface KeyExpiry {
  readonly atMs: number | null;
  /** Null if the key is not a hash. */
  readonly hash: {
    fields(): readonly Bytes[];
    has(field: Bytes): boolean;
    expiryOf(field: Bytes): number | null;
  } | null;
}

/** Returns undefined if the key does not exist. */
export const keyExpiryOf = ({ databases }: Keyspace, database: number, key: Bytes): KeyExpiry | undefined => {
  const entry = databases[database]?.peek(key);
  if (entry === undefined) return undefined;
  const value = entry.stored instanceof Packed ? entry.stored.open() : entry.stored;
  return {
    atMs: entry.expireAtMs === NO_EXPIRY ? null : entry.expireAtMs,
    hash: value instanceof HashValue ? value : null,
  };
};
