/** Converts replies to plain JavaScript values. RESP3 types take their RESP2 form. */
import { type Bytes, ErrorReply, type Reply } from '../../../engine/index.ts';

/** A reply as plain values: a string, number, null, error, or an array of these. */
export type PlainReply<Failure> = string | number | null | Failure | PlainReply<Failure>[];

/** Converts a reply to plain values. An integer that is too large for a number becomes a string. */
export const plainReply = <Failure>(
  reply: Reply,
  decode: (text: Bytes) => string,
  failure: (text: string) => Failure,
): PlainReply<Failure> => {
  const plain = (part: Reply): PlainReply<Failure> => plainReply(part, decode, failure);
  if (typeof reply === 'string') return decode(reply);
  if (typeof reply === 'symbol' || reply === null) return null;
  if (typeof reply !== 'object') return typeof reply === 'number' ? reply : String(reply);
  if (Array.isArray(reply)) return reply.map(plain);
  if (reply instanceof ErrorReply) return failure(decode(reply.text as Bytes));
  if ('text' in reply) return decode(reply.text as Bytes);
  if ('items' in reply) return plain(reply.items);
  if ('value' in reply) return typeof reply.value === 'boolean' ? Number(reply.value) : String(reply.value);
  return 'entries' in reply && Array.isArray(reply.entries) ? plain(reply.entries.flat()) : null;
};
