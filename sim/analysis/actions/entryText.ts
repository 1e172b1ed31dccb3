/** Formats a command or an HTTP request on one short line. */
import type { SentCommand } from '../../applications/appTraffic.ts';
import type { LogEntry } from '../../applications/outside/actionLog.ts';
import { wordText } from '../../world/trace/commandText.ts';
import { type Bytes, upper } from '../../../engine/core/bytes.ts';

const WORDS_MAX = 12;
const WORD_LENGTH_MAX = 40;
/** Once a command's text is this long, its further words are left out. */
const LENGTH_MAX = 60;
const QUEUED_MAX = 3;
const HASH_LENGTH = 6;

const withRest = (shown: readonly string[], count: number): readonly string[] =>
  count > shown.length ? [...shown, '…'] : shown;

/** Formats a command from its words, which are bytes. */
export const wordsText = (argv: readonly string[], hash: string | null = null): string => {
  const words = [
    wordText(upper((argv[0] ?? '') as Bytes), WORD_LENGTH_MAX),
    ...(hash === null ? [] : [`${hash.slice(0, HASH_LENGTH)}…`]),
  ];
  while (words.length < Math.min(argv.length, WORDS_MAX) && words.join(' ').length < LENGTH_MAX)
    words.push(wordText(argv[words.length] as string, WORD_LENGTH_MAX));
  return withRest(words, argv.length).join(' ');
};

const commandText = ({ name, argv, hash, transaction }: SentCommand): string => {
  const queued = transaction === 'queued' ? [] : transaction;
  if (name === 'exec' && queued.length > 0)
    return `EXEC (${withRest(queued.slice(0, QUEUED_MAX).map(commandText), queued.length).join('; ')})`;
  return wordsText(argv, hash);
};

export const entryText = (entry: LogEntry): string => ('command' in entry ? commandText(entry.command) : entry.label);
