/**
 * Reads expiry times from arguments, and checks whether they are valid or have passed already.
 * Source: getExpireMillisecondsOrReply in t_string.c and checkAlreadyExpired in expire.c of Redis 7.0, for behaviour.
 */
import { type Bytes, bytes } from '../../core/bytes.ts';
import { INT64_MAX, parseInt64 } from '../../core/integers.ts';
import { type ErrorReply, NOT_AN_INTEGER, error } from '../../protocol/reply.ts';
import { isKeyword } from '../arguments.ts';
import type { Call } from '../command.ts';

/** The unit of an expiry, and whether it is relative or absolute. */
export interface ExpiryForm {
  readonly inSeconds: boolean;
  readonly isRelative: boolean;
}

export const EX: ExpiryForm = { inSeconds: true, isRelative: true };
export const PX: ExpiryForm = { inSeconds: false, isRelative: true };
export const EXAT: ExpiryForm = { inSeconds: true, isRelative: false };
export const PXAT: ExpiryForm = { inSeconds: false, isRelative: false };

const FORMS: ReadonlyMap<string, ExpiryForm> = new Map([
  ['ex', EX],
  ['px', PX],
  ['exat', EXAT],
  ['pxat', PXAT],
]);

/** Returns the expiry form for the keyword EX, PX, EXAT or PXAT, or undefined for any other argument. */
export const expiryForm = (argument: Bytes): ExpiryForm | undefined => {
  for (const [word, form] of FORMS) if (isKeyword(argument, word)) return form;
  return undefined;
};

/** The latest expiry that the keyspace stores: the largest double below 2^63. Later times are clamped to it. */
const STORED_MS_MAX = Number(INT64_MAX - 1023n);

export const invalidExpireTime = (commandName: string): ErrorReply =>
  error(`ERR invalid expire time in '${commandName}' command`);

/** Reads an expiry that must be positive (SET, GETEX and similar commands). Returns Unix time in ms. */
export const readExpiry = (call: Call, argument: Bytes, form: ExpiryForm, commandName: string): bigint | ErrorReply => {
  const value = parseInt64(argument);
  if (value === null) return NOT_AN_INTEGER;
  if (value <= 0n) return invalidExpireTime(commandName);
  return toUnixMs(call, value, form) ?? invalidExpireTime(commandName);
};

/** Returns Unix time in ms; null if it does not fit into 64 bits. */
export const toUnixMs = (call: Call, value: bigint, form: ExpiryForm): bigint | null => {
  const limit = form.inSeconds ? INT64_MAX / 1000n : INT64_MAX;
  if (value > limit || value < -limit) return null;
  const size = form.inSeconds ? value * 1000n : value;
  const when = form.isRelative ? size + BigInt(call.nowMs) : size;
  return when > INT64_MAX ? null : when;
};

/**
 * Clamps an expiry to the stored range. Times before 1970, which only replicas store, must not look like `NO_EXPIRY`.
 */
export const storedMs = (when: bigint): number => Math.max(0, Math.min(Number(when), STORED_MS_MAX));

/**
 * Whether the time has passed and this node may delete the key. Replicas and loading nodes wait for an explicit DEL.
 */
export const isAlreadyPast = ({ keyspace: { expiryMode }, nowMs }: Call, when: bigint): boolean =>
  (expiryMode === 'delete' || expiryMode === 'pause') && when <= BigInt(nowMs);

/** Deletes a key whose new expiry is already in the past. `name` is the command that propagates the deletion. */
export const deleteAlreadyExpired = (
  call: Call,
  key: Bytes,
  name: Bytes = call.keyspace.deletionNames.expire,
): void => {
  call.db.remove(key);
  call.db.notify('g', 'del', key);
  call.changed(1);
  call.propagate([name, key]);
};

export const msText = (when: bigint): Bytes => bytes(when.toString());
