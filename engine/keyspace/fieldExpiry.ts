/**
 * Expiry of hash fields. A primary deletes expired fields on access or in the active expiry cycle, and propagates HDEL.
 * Replicas hide them until the HDEL arrives. A hash with no fields left is deleted.
 * Source: t_hash.c of Redis 7.4 (hashTypeActiveExpire, propagateHashFieldDeletion), for behaviour.
 */
import type { Bytes } from '../core/bytes.ts';
import type { Database } from './database.ts';
import { HashValue } from './hashValue.ts';
import type { Keyspace } from './keyspace.ts';

/** The maximum number of hashes per database that one round of active expiry checks. */
const HASHES_PER_ROUND = 1000;

/** Deletes any expired fields from the hash at `key`. */
export const removeExpiredFields = (keyspace: Keyspace, database: Database, key: Bytes): void => {
  const { isChanged } = keyspace;
  const entry = database.lookupWrite(key);
  if (entry === undefined || !(entry.value instanceof HashValue)) return;
  const hash = entry.value;
  const expired = hash.expired(keyspace.nowMs);
  if (expired.length > 0) {
    for (const field of expired) hash.delete(field);
    database.notify('h', 'hexpired', key);
    if (hash.size > 0) database.changed(entry);
    else {
      database.remove(key);
      database.notify('g', 'del', key);
    }
    keyspace.fieldsExpired(database, key, expired);
  }
  // Restore the flag that tells the server whether an exception may have left the current command's data half changed.
  // The expired fields are completely removed and their HDEL is propagated, so they do not count.
  keyspace.isChanged = isChanged;
};

/**
 * Returns a copy of the hash without its expired fields, or undefined if none remain. Used when the node may not delete
 * expired fields itself: on a replica, or while clients are paused.
 */
export const withoutExpiredFields = (hash: Readonly<HashValue>, nowMs: number): HashValue | undefined => {
  const rest = hash.copy();
  for (const field of rest.expired(nowMs)) rest.delete(field);
  return rest.size === 0 ? undefined : rest;
};

/** Runs one round of active expiry for hash fields. The next round continues with the hashes not checked yet. */
export const expireFields = (keyspace: Keyspace): void => {
  for (const database of keyspace.databases) {
    const { fieldExpiring } = database;
    let left = Math.min(fieldExpiring.size, HASHES_PER_ROUND);
    for (const key of fieldExpiring) {
      if (left-- === 0) break;
      fieldExpiring.delete(key);
      const value = database.peek(key)?.value;
      if (value instanceof HashValue && value.earliestMs < keyspace.nowMs && !database.isImported(key))
        removeExpiredFields(keyspace, database, key);
      const rest = database.peek(key)?.value;
      if (rest instanceof HashValue && rest.earliestMs !== Infinity) fieldExpiring.add(key);
    }
  }
};
