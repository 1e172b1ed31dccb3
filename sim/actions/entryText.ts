/** Formats a command or an HTTP request on one short line. */
import type { SentCommand } from '../app/appTraffic.ts';
import type { LogEntry } from '../app/outside/actionLog.ts';
import { briefText } from '../trace/briefReply.ts';

const WORDS_MAX = 6;
const QUEUED_MAX = 3;
const HASH_LENGTH = 6;

const wordText = (word: string): string => {
  const text = briefText(word);
  return /^[^\s"'\\\p{C}]+$/u.test(text) ? text : JSON.stringify(text);
};

const withRest = (shown: readonly string[], count: number): readonly string[] =>
  count > shown.length ? [...shown, '…'] : shown;

const commandText = ({ name, argv, hash, transaction }: SentCommand): string => {
  const queued = transaction === 'queued' ? [] : transaction;
  if (name === 'exec' && queued.length > 0)
    return `EXEC (${withRest(queued.slice(0, QUEUED_MAX).map(commandText), queued.length).join('; ')})`;
  const words = argv.slice(1, WORDS_MAX).map(wordText);
  if (hash !== null) words[0] = `${hash.slice(0, HASH_LENGTH)}…`;
  return [wordText(name).toUpperCase(), ...withRest(words, argv.length - 1)].join(' ');
};

export const entryText = (entry: LogEntry): string => ('command' in entry ? commandText(entry.command) : entry.label);
