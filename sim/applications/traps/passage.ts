/** A command, a reply or a Pub/Sub message at the moment when it passes the sender's end of a connection. */
import type { Bytes, Reply } from '../../../engine/index.ts';
import { bytesText } from '../../base/text/bytesText.ts';
import { type CommandPattern, matchedKey, patternLike, patternOf } from '../../world/client/commands/commandPattern.ts';
import type { SentCommand } from '../appTraffic.ts';

/** What a pattern is compared with. */
export interface Subject {
  readonly name: string;
  readonly keys: readonly Bytes[];
}

export interface Passage {
  readonly machine: string;
  readonly side: 'request' | 'reply';
  /** The command, or null for a Pub/Sub message. A message counts as a reply to SUBSCRIBE. */
  readonly command: SentCommand | null;
  /** The command itself, followed for EXEC by the commands of its transaction. */
  readonly subjects: readonly [Subject, ...Subject[]];
  /** Undefined on the side of the request. */
  readonly reply: Reply | undefined;
  /** A Pub/Sub message as the server sent it. */
  readonly message?: Reply;
}

const KEY_LENGTH_MAX = 60;
const QUEUED_SHOWN = 3;

export const matchesPassage = (
  pattern: CommandPattern,
  { subjects }: { readonly subjects: readonly Subject[] },
): boolean => subjects.some(({ name, keys }) => matchedKey(pattern, name, keys) !== undefined);

/** Returns a pattern that matches this command, and those that differ from it only in IDs or numbers. */
export const patternFor = ({ name, keys }: Subject): string => {
  const pattern = patternLike(name, keys[0]);
  return matchedKey(patternOf(pattern), name, keys) === undefined ? name.toUpperCase() : pattern;
};

const keyText = (key: Bytes): string => bytesText(key, KEY_LENGTH_MAX);

const subjectText = ({ name, keys: [key] }: Subject): string =>
  key === undefined ? name.toUpperCase() : `${name.toUpperCase()} ${keyText(key)}`;

/** Returns a command's name and first key, as in `EXEC (INCR a, EXPIRE a)`, or a message's channel. It has no values. */
export const passageLabel = ({ command, subjects: [own, ...queued] }: Passage): string => {
  if (command === null) return own.keys.map(keyText).join();
  const text = subjectText({ ...own, name: command.name });
  const shown = [...queued.slice(0, QUEUED_SHOWN).map(subjectText), ...(queued.length > QUEUED_SHOWN ? ['…'] : [])];
  return shown.length === 0 ? text : `${text} (${shown.join(', ')})`;
};
