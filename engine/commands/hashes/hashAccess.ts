/**
 * The hash at a key as commands see it: without fields that have expired. Those are removed first, where this node may
 * do so.
 */
import type { Bytes } from '../../core/bytes.ts';
import { removeExpiredFields, withoutExpiredFields } from '../../keyspace/fieldExpiry.ts';
import { HashValue } from '../../keyspace/hashValue.ts';
import { ErrorReply } from '../../protocol/reply.ts';
import { type Writable, readKind, writeKind } from '../arguments.ts';
import type { Call } from '../command.ts';

/** Undefined: there is none. Do not change it. */
export const readHash = (call: Call, key: Bytes): Readonly<HashValue> | undefined | ErrorReply => {
  const hash = readKind(call, key, HashValue);
  if (hash === undefined || hash instanceof ErrorReply || hash.earliestMs >= call.nowMs) return hash;
  const { keyspace, db } = call;
  if (keyspace.expiryMode === 'ignore') return hash;
  if (keyspace.expiryMode !== 'delete') return withoutExpiredFields(hash, call.nowMs);
  removeExpiredFields(keyspace, db, key);
  return db.peek(key)?.value as HashValue | undefined;
};

/** For a change in place; undefined: there is none. */
export const writeHash = (call: Call, key: Bytes): Writable<HashValue> | undefined | ErrorReply => {
  const target = writeKind(call, key, HashValue);
  if (target === undefined || target instanceof ErrorReply || target.value.earliestMs >= call.nowMs) return target;
  const { keyspace, db } = call;
  if (keyspace.expiryMode !== 'delete' && keyspace.expiryMode !== 'hideFromReaders') return target;
  removeExpiredFields(keyspace, db, key);
  return writeKind(call, key, HashValue);
};
