/** Formats a server's reply as redis-cli does, but with its text decoded. */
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
} from '../../engine/index.ts';
import { bytesText } from '../../sim/base/text/bytesText.ts';
import { quotedText } from '../../sim/world/trace/commandText.ts';

/** Formats a reply. Multi-line text such as INFO is unquoted, lists are numbered, and nested lists are indented. */
export const replyText = (reply: Reply, indent: string = ''): string => {
  if (reply === null) return '(nil)';
  if (typeof reply === 'number' || typeof reply === 'bigint') return `(integer) ${reply}`;
  if (typeof reply === 'string') return isReport(reply) ? linesText(reply) : quotedText(reply);
  if (reply instanceof Status) return bytesText(reply.text);
  if (reply instanceof ErrorReply) return `(error) ${bytesText(reply.text)}`;
  if (reply instanceof MapReply) return listText(reply.entries.flat(), indent);
  if (reply instanceof SetReply || reply instanceof PushReply) return listText(reply.items, indent);
  if (reply instanceof DoubleReply) return `(double) ${String(reply.value).replace('Infinity', 'inf')}`;
  if (reply instanceof BooleanReply) return `(${reply.value})`;
  if (reply instanceof VerbatimReply) return linesText(reply.text);
  return Array.isArray(reply) ? listText(reply as readonly Reply[], indent) : '(nil)';
};

const linesText = (text: string): string =>
  text
    .split(/\r?\n/)
    .map((line) => bytesText(line))
    .join('\n');

/** Whether a string has several lines, and nothing else that needs an escape. */
const isReport = (text: string): boolean => text.includes('\n') && !linesText(text).includes('\\');

const listText = (items: readonly Reply[], indent: string): string => {
  if (items.length === 0) return '(empty array)';
  const width = String(items.length).length;
  return items
    .map((item, index) => {
      const lead = `${String(index + 1).padStart(width)}) `;
      return `${index === 0 ? '' : indent}${lead}${replyText(item, indent + ' '.repeat(lead.length))}`;
    })
    .join('\n');
};
