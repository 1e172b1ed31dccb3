/**
 * One call of a client as the consistency checkers see it: the request, its key, the reply, and the times of both.
 * `sim/verify/consistency/keyHistories.ts` also creates calls, from the writes that the write ledger tracks and from
 * the GETs of reader clients.
 *
 * Invariant: `failed` means that Redis guarantees that the call was not executed. A call without a reply stays
 * `unknown`.
 */
import type { Bytes } from '../../../engine/core/bytes.ts';
import type { CauseId, Micros } from '../../../engine/core/units.ts';
import type { OperationOutcome } from './history.ts';
import { CHARACTER_BYTES_MAX, bytesText } from '../../base/text/bytesText.ts';

/** The data model of a key, which determines how calls on it are verified. */
export type DataModel = 'register' | 'set' | 'queue' | 'counter' | 'lock';

/**
 * The operation of a call, which defines its argument and result:
 *
 * - `read`: returns the value or `null`, all members of a set, or all elements of a queue, head first.
 * - `write`: sets the value to the argument.
 * - `cas`: reads the value (the result), then sets it to the argument unless the key was written in between.
 * - `add`: adds the argument as a member.
 * - `push`: appends the argument.
 * - `pop`: returns the first element, or `null` if there was none.
 * - `redeliver`: returns an element that this client took earlier without receiving the reply.
 * - `increment`: adds the argument and returns the new value.
 * - `acquire`: takes the lock with the argument as token. Returns the token, or `null` if another client holds the
 *   lock.
 * - `release`: releases the lock held with the argument as token.
 */
export type CallKind =
  | 'read'
  | 'write'
  | 'cas'
  | 'add'
  | 'push'
  | 'pop'
  | 'redeliver'
  | 'increment'
  | 'acquire'
  | 'release';

export type CallResult = Bytes | readonly Bytes[] | null;

export interface Call {
  /** The call's zero-based index in `History.calls`. */
  readonly index: number;
  readonly client: string;
  /** The number of the client connection used, starting at 1. 0 if the client had not connected yet. */
  readonly process: number;
  readonly key: Bytes;
  readonly model: DataModel;
  readonly what: CallKind;
  readonly argument: Bytes | null;
  /** For `acquire`, the maximum time for which the lock is held. */
  readonly leaseMs: number;
  readonly invokedAt: Micros;
  completedAt: Micros | null;
  outcome: OperationOutcome;
  /**
   * The value that the call returned. For `cas`, it is the value read first, and is set before the outcome is known.
   */
  result: CallResult;
  /** The ID of the trace event that delivered the reply. */
  completedBy: CauseId;
}

/** The fields of a `Call` that describe the request. The other fields are filled in when the call is recorded. */
export type CallRequest = Pick<Call, 'key' | 'model' | 'what' | 'argument'> & { readonly leaseMs?: number };

const PADDING = /\.+$/;
/** The number of characters displayed of a key or value, which is enough for any token without its padding. */
export const SHOWN_MAX = 80;
const ITEMS_SHOWN_MAX = 8;

/** Returns enough of a token (a uniquely identifying written value) to display it, without its padding. */
export const unpadded = (token: Bytes): string =>
  token.slice(0, CHARACTER_BYTES_MAX * SHOWN_MAX + 1).replace(PADDING, '');

export const formatToken = (token: Bytes): string => bytesText(unpadded(token), SHOWN_MAX);

/** Formats a call's result for display. */
export const describeResult = (result: CallResult): string => {
  if (result === null) return 'nothing';
  if (typeof result === 'string') return formatToken(result);
  const more = result.length > ITEMS_SHOWN_MAX ? `, … (${result.length})` : '';
  return `[${result.slice(0, ITEMS_SHOWN_MAX).map(formatToken).join(', ')}${more}]`;
};

/** The request as text: `write shared:0 C1:7`. */
export const describeCall = ({ what, key, argument }: Call): string =>
  `${what} ${bytesText(key)}${argument === null ? '' : ` ${formatToken(argument)}`}`;
