/**
 * Describes what a command or a Pub/Sub message contains, for a sweep to tell its repeats from other commands.
 *
 * Invariant: two descriptions are equal only if all the words are equal, byte for byte, apart from numbers and UUIDs.
 */
import type { SentCommand } from '../../../sim/applications/appTraffic.ts';
import { textsIn } from '../../../sim/applications/observedCommand.ts';
import type { Passage } from '../../../sim/applications/traps/passage.ts';

const NUMBER = new RegExp(
  [
    // A UUID.
    String.raw`[\da-fA-F]{8}(?:-[\da-fA-F]{4}){3}-[\da-fA-F]{12}`,
    // A hexadecimal number. A letter must follow a digit, since `fee12345` is a word and a number.
    String.raw`(?<![\da-zA-Z])(?=[\da-fA-F]*\d[a-fA-F])[\da-fA-F]{8,}(?![\da-zA-Z])`,
    String.raw`-?\d+(?:\.\d+)?(?:e[+-]\d+)?`,
    // A time in milliseconds as a float of MessagePack, which BullMQ sends with each job. No UTF-8 text has these bytes.
    String.raw`\xcb\x42[\x70-\x8f][^]{6}`,
  ].join('|'),
  'g',
);

const withoutNumbers = (word: string): string => word.replace(NUMBER, '0');

/** A script is described by its hash, so that scripts differ also by their numbers. */
const wordsOf = ({ name, hash, argv }: SentCommand): readonly unknown[] => [
  name,
  hash,
  ...argv.slice(hash === null ? 1 : 2).map(withoutNumbers),
];

/** The content of EXEC is that of its whole transaction. */
export const commandContent = ({ command, message }: Passage): readonly unknown[] =>
  command === null
    ? textsIn(message ?? null).map(withoutNumbers)
    : [command, ...(command.transaction === 'queued' ? [] : command.transaction)].map(wordsOf);
