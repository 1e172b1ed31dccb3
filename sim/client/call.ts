/**
 * One call of a client as the consistency checkers see it: the request, its key, the answer, and the times of both.
 * `sim/check/consistency/keyHistories.ts` turns the ledger's operations and readers' GETs into calls too.
 *
 * Always holds: `failed` means that Redis guarantees that it was not executed; a call without an answer stays
 * `unknown`.
 */
import type { Bytes } from '../../engine/core/bytes.ts';
import type { CauseId, Micros } from '../../engine/core/units.ts';
import type { Outcome } from './history.ts';

/** The kind of a key, which decides by which model its calls are judged. */
export type DataModel = 'register' | 'set' | 'queue' | 'counter' | 'lock';

/**
 * What is asked, and what argument and result are then:
 *
 * - `read`: the value, or null; of a set all members; of a queue all elements, head first.
 * - `write`: the argument becomes the value.
 * - `cas`: the argument becomes the value if nobody wrote since the result was read.
 * - `add`: the argument becomes a member.
 * - `push`: the argument becomes the last element.
 * - `pop`: the first element, or null: there was none.
 * - `redeliver`: an element that this client took earlier and never heard of.
 * - `increment`: by the argument; the value after it.
 * - `acquire`: with the argument as token; the token, or null: somebody else holds it.
 * - `release`: of the argument's hold.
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
  /** Its index in the history, from 0. */
  readonly index: number;
  readonly client: string;
  /** The number of the client's connection that it used, from 1; 0: there was none yet. */
  readonly process: number;
  readonly key: Bytes;
  readonly model: DataModel;
  readonly what: CallKind;
  readonly argument: Bytes | null;
  /** For `acquire`: how long the hold lasts at most. */
  readonly leaseMs: number;
  readonly invokedAt: Micros;
  completedAt: Micros | null;
  outcome: Outcome;
  /** For a `cas` the value that was read is known before the outcome. */
  result: CallResult;
  /** The event that brought the answer. */
  completedBy: CauseId;
}

/** What a call asks; all other fields follow from that or from the answer. */
export type Asked = Pick<Call, 'key' | 'model' | 'what' | 'argument'> & { readonly leaseMs?: number };

const PADDING = /\.+$/;
const SHOWN_MAX = 80;
const ITEMS_SHOWN_MAX = 8;

const shown = (value: Bytes): string => value.slice(0, SHOWN_MAX).replace(PADDING, '');

/** A result as text for people. */
export const describeResult = (result: CallResult): string => {
  if (result === null) return 'nothing';
  if (typeof result === 'string') return shown(result);
  const more = result.length > ITEMS_SHOWN_MAX ? `, … (${result.length})` : '';
  return `[${result.slice(0, ITEMS_SHOWN_MAX).map(shown).join(', ')}${more}]`;
};

/** The request as text: `write shared:0 C1:7`. */
export const describeCall = ({ what, key, argument }: Call): string =>
  `${what} ${key}${argument === null ? '' : ` ${shown(argument)}`}`;
