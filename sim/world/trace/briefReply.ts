/** Formats a reply on one short line, in bounded time. */
import {
  BooleanReply,
  DoubleReply,
  ErrorReply,
  MapReply,
  PushReply,
  type Reply,
  SetReply,
  Status,
  VerbatimReply,
} from '../../../engine/index.ts';
import { bytesText } from '../../base/text/bytesText.ts';
import { quotedText } from './commandText.ts';

const TEXT_LENGTH_MAX = 40;
const ERROR_LENGTH_MAX = 100;
const ITEMS_MAX = 4;
/** The ID of a stream's entry is at this depth in the reply to XREAD. */
const DEPTH_MAX = 4;
/** Once a list's text is this long, its further items are left out. */
const LIST_LENGTH_MAX = 60;

export const briefReply = (reply: Reply, depth: number = 0): string => {
  if (typeof reply === 'number' || typeof reply === 'bigint') return depth > 0 ? `${reply}` : `(integer) ${reply}`;
  if (typeof reply === 'string') return quotedText(reply, TEXT_LENGTH_MAX);
  if (reply instanceof VerbatimReply) return quotedText(reply.text, TEXT_LENGTH_MAX);
  if (reply instanceof Status || reply instanceof ErrorReply) {
    const text = bytesText(reply.text, ERROR_LENGTH_MAX);
    return reply instanceof Status ? text : `(error) ${text}`;
  }
  if (reply instanceof DoubleReply || reply instanceof BooleanReply) return String(reply.value);
  const items = itemsIn(reply);
  if (items === null) return '(nil)';
  const shown: string[] = [];
  for (const item of items.slice(0, depth < DEPTH_MAX ? ITEMS_MAX : 0))
    if (shown.join().length < LIST_LENGTH_MAX) shown.push(briefReply(item, depth + 1));
  return `[${[...shown, ...(items.length > shown.length ? ['…'] : [])].join(', ')}]`;
};

const itemsIn = (reply: Reply): readonly Reply[] | null => {
  if (reply instanceof MapReply) return reply.entries.slice(0, ITEMS_MAX).flat();
  if (reply instanceof SetReply || reply instanceof PushReply) return reply.items;
  return Array.isArray(reply) ? (reply as readonly Reply[]) : null;
};
