/**
 * The entries of a sweep's option `accept`: which faults one covers, and the narrowest that covers a failure.
 *
 * Invariant: the entry that is printed for a failure accepts that failure.
 */
import { createHash } from 'node:crypto';
import { inspect } from 'node:util';
import type { Bytes } from '../../../engine/index.ts';
import { type Subject, patternFor } from '../../../sim/applications/traps/passage.ts';
import { bytesText } from '../../../sim/base/text/bytesText.ts';
import { matchedKey, patternOf } from '../../../sim/world/client/commands/commandPattern.ts';
import { isOutage } from './round.ts';
import type { AcceptedFailure, PlannedFault, SweptCommand, Trial } from './sweepPlan.ts';
import { atCommands } from './sweepText.ts';

/** The part of an entry that is known before the fault is tried. */
export type AcceptedFault = Omit<AcceptedFailure, 'error' | 'reason'>;

/** Matches the random IDs among the words of `WORDS`. Neither `1500ms` nor a name in camel case is one. */
const RANDOM_ID =
  /^(?!-?[\d.]+[a-zA-Z]{1,3}$|[a-z]*(?:[A-Z][a-z]{2,})+$)(?:(?=.*\d[a-zA-Z]).{6,}|(?=(?:[^A-Z]*[A-Z]){5})(?=.*[a-z]).{16,})$/;
/** Matches the words that may be timestamps or measurements, but also amounts. */
const LONG_NUMBER = /^(?:.*\d{9}.*|-?\d+\.\d{4,})$/;
const WORDS = /((?:[\w-]|(?<=\d)\.(?=\d))+)/;
/** A longer pattern is cut, and ends with a digest of the whole message instead. */
const PATTERN_LENGTH_MAX = 240;
export const HASH_LENGTH = 6;
const WHOLE = { breakLength: Infinity, maxStringLength: null } as const;
const LITERAL_KEY = /^[^\s\p{C}\uFFFD*?[\]\\'"]{1,60}$/u;

const isGenerated = (part: string, index: number): boolean =>
  index % 2 === 1 && (RANDOM_ID.test(part) || LONG_NUMBER.test(part));

export const hasRandomId = (text: string): boolean => text.split(WORDS).some(isGenerated);

/** The commands of a transaction stand for both its MULTI and its EXEC. */
const subjectsOf = ({ request, reply, whole }: SweptCommand): readonly Subject[] => [
  ...whole.subjects.slice(1),
  (request ?? reply ?? whole).subjects[0],
];

const matches = (at: string, { name, keys }: Subject): boolean => matchedKey(patternOf(at), name, keys) !== undefined;

const scriptOf = (trial: Trial): string | null => (isOutage(trial) ? null : (trial.command.sent?.hash ?? null));

const scriptNameOf = (trial: Trial): string | undefined => (isOutage(trial) ? undefined : trial.command.scriptName);

export const covers = ({ fault, at, script, fromMs }: AcceptedFault, trial: Trial): boolean =>
  (fault ?? trial.fault) === trial.fault &&
  (at === undefined || isOutage(trial) || subjectsOf(trial.command).some((one) => matches(at, one))) &&
  (script === undefined || script === scriptNameOf(trial) || scriptOf(trial)?.startsWith(script) === true) &&
  (fromMs === undefined || (trial.forMs ?? 0) >= fromMs);

/**
 * Returns the `at` for the faults of one failure. It has `*` for the IDs in their keys, unless that would also cover
 * another key of `all` the sweep's faults, and theirs is the same with every seed.
 */
export const narrowestAt = (faults: readonly PlannedFault[], all: readonly PlannedFault[]): string => {
  const [subject, ...others] = faults.map(({ command }) => subjectsOf(command)[0] as Subject) as [Subject];
  const [pattern, [key = '' as Bytes]] = [patternFor(subject), subject.keys];
  const hasOtherKey = (one: Subject): boolean => matches(pattern, one) && !one.keys.includes(key);
  const text = bytesText(key);
  const isFixed = LITERAL_KEY.test(text) && !hasRandomId(text) && !others.some(hasOtherKey);
  return isFixed && all.some(({ command }) => subjectsOf(command).some(hasOtherKey))
    ? `${subject.name.toUpperCase()} ${text}`
    : pattern;
};

/** Returns what covers the faults of one failure. It has a script or a length only if that leaves out one of `all`. */
export const narrowestFault = (faults: readonly Trial[], all: readonly Trial[]): AcceptedFault => {
  const [first] = faults as [Trial];
  const wide = {
    fault: first.fault,
    ...(!isOutage(first) && { at: narrowestAt(atCommands(faults), atCommands(all)) }),
  };
  const [covered, script] = [all.filter((one) => covers(wide, one)), scriptOf(first)];
  const [others, name] = [covered.filter((one) => scriptOf(one) !== script), scriptNameOf(first)];
  const isNamed = name !== undefined && !others.some((one) => covers({ script: name }, one));
  const fromMs = Math.min(...faults.map(({ forMs = 0 }) => forMs));
  return {
    ...wide,
    ...(script !== null && others.length > 0 && { script: isNamed ? name : script.slice(0, HASH_LENGTH) }),
    ...(covered.some(({ forMs = 0 }) => forMs < fromMs) && { fromMs }),
  };
};

/** Returns the parts of a regular expression that matches the text with any random IDs, and any words that `vary`. */
const patternParts = (text: string, varies: (word: string, index: number) => boolean): readonly string[] =>
  text.split(WORDS).flatMap((part, index) => {
    if (index % 2 === 1 && (RANDOM_ID.test(part) || varies(part, index))) return String.raw`[\w.-]+`;
    return [...part].map((letter) => letter.replace(/[\\^$.*+?()[\]{}|/]/, '\\$&').replace(/\p{Cc}/u, '.'));
  });

/** Returns a text that is equal for messages that differ only in random IDs and long numbers. */
export const messageShape = (message: string): string => patternParts(message, isGenerated).join('');

const digestOf = (shape: string): string =>
  ` #${createHash('sha256').update(shape).digest('hex').slice(0, HASH_LENGTH)}`;

/** Returns the message followed by each of its two digests: with its long numbers, and without. */
const withDigests = (message: string): readonly string[] =>
  [patternParts(message, () => false).join(''), messageShape(message)].map((shape) => message + digestOf(shape));

const hasDigest = (error: RegExp | string): boolean => / #[\da-f]{6}\$\/$/.test(String(error));

/** Whether a second run can show that a part of the message varies. */
export const mayVary = (message: string): boolean =>
  message.split(WORDS).some((part, index) => index % 2 === 1 && /\d/.test(part) && !RANDOM_ID.test(part));

/**
 * Returns the `error` for a message of one line. It keeps each number, unless one of the messages of `another` run is
 * the same apart from its numbers, and has a different one there.
 */
export const narrowestError = (message: string, another: readonly string[] = []): RegExp => {
  const withoutNumbers = (text: string): string => patternParts(text, (word) => /\d/.test(word)).join('');
  const words = (another.find((other) => withoutNumbers(other) === withoutNumbers(message)) ?? message).split(WORDS);
  const parts = patternParts(message, (word, index) => word !== words[index]);
  let length = 0;
  const end = parts.findIndex((part) => (length += part.length) > PATTERN_LENGTH_MAX);
  const isExact = parts.join('') === patternParts(message, () => false).join('');
  const digest = digestOf(isExact ? parts.join('') : messageShape(message));
  return new RegExp(`^${(end < 0 ? parts : [...parts.slice(0, end), '.*', digest]).join('')}$`);
};

/** Whether the `error` of an entry matches a message of one line. */
export const matchesMessage = (error: RegExp | string, message: string): boolean =>
  // A pattern such as /3/ must not match a digest by chance.
  [message, ...(hasDigest(error) ? withDigests(message) : [])].some((text) =>
    typeof error === 'string' ? text.includes(error) : text.search(error) >= 0,
  );

/** Returns an entry as JavaScript. */
export const entryText = ({ fault, at, script, fromMs, error, reason }: AcceptedFailure): string => {
  const given = Object.entries({ fault, at, script, fromMs, error, reason }).filter(([, value]) => value !== undefined);
  const textOf = (value: unknown): string => (typeof value === 'string' ? inspect(value, WHOLE) : String(value));
  return `{ ${given.map(([name, value]) => `${name}: ${textOf(value)}`).join(', ')} }`;
};
