/**
 * Looks up hashes for commands. Expired fields are deleted first if this node may delete them, and otherwise hidden
 * from readers.
 */
import type { Bytes } from '../../core/bytes.ts';
import { removeExpiredFields, withoutExpiredFields } from '../../keyspace/fieldExpiry.ts';
import { HashValue } from '../../keyspace/hashValue.ts';
import { ErrorReply } from '../../protocol/reply.ts';
import { type Writable, readCollection, writeCollection } from '../arguments.ts';
import type { Call } from '../command.ts';

/** Returns the hash at a key, or undefined if there is none. Do not modify the result. */
export const readHash = (call: Call, key: Bytes): Readonly<HashValue> | undefined | ErrorReply => {
  const hash = readCollection(call, key, HashValue);
  if (hash === undefined || hash instanceof ErrorReply || hash.earliestMs >= call.nowMs) return hash;
  const { keyspace, db } = call;
  if (keyspace.expiryMode === 'ignore') return hash;
  if (keyspace.expiryMode !== 'delete') return withoutExpiredFields(hash, call.nowMs);
  removeExpiredFields(keyspace, db, key);
  return db.peek(key)?.value as HashValue | undefined;
};

/** Returns the hash at a key for modification in place, or undefined if there is none. */
export const writeHash = (call: Call, key: Bytes): Writable<HashValue> | undefined | ErrorReply => {
  const target = writeCollection(call, key, HashValue);
  if (target === undefined || target instanceof ErrorReply || target.value.earliestMs >= call.nowMs) return target;
  const { keyspace, db } = call;
  if (keyspace.expiryMode !== 'delete' && keyspace.expiryMode !== 'hideFromReaders') return target;
  removeExpiredFields(keyspace, db, key);
  return writeCollection(call, key, HashValue);
};
