/**
 * The entries of a sweep's option `accept`: which faults one covers, and the narrowest that covers a failure.
 *
 * Invariant: the entry that is printed for a failure accepts that failure.
 */
import { inspect } from 'node:util';
import type { Bytes } from '../../../../engine/index.ts';
import { type Subject, patternFor } from '../../../../sim/analysis/app/traps/passage.ts';
import { decodeUtf8Lossy } from '../../../../sim/base/text/decodeUtf8Lossy.ts';
import { matchedKey, patternOf } from '../../../../sim/world/client/commands/commandPattern.ts';
import { isOutage } from './round.ts';
import type { AcceptedFailure, PlannedFault, SweepFault, SweptCommand, Trial } from './sweepPlan.ts';

/** The part of an entry that is known before the fault is tried. */
export interface AcceptedFault {
  readonly fault: SweepFault;
  readonly at?: string | undefined;
}

/** Matches the IDs, timestamps and measurements that another seed may change, among the words of `WORDS`. */
const GENERATED = /^(?:(?=.*\d[a-zA-Z]).{6,}|(?=(?:[^A-Z]*[A-Z]){5})(?=.*[a-z]).{16,}|.*\d{9}.*|-?\d+\.\d{4,})$/;
const WORDS = /((?:[\w-]|(?<=\d)\.(?=\d))+)/;
/** A pattern has this much of the start of a long message, and as much of its end. */
const ENDS_LENGTH = 120;
const WHOLE = { breakLength: Infinity, maxStringLength: null } as const;
const LITERAL_KEY = /^[^\s\p{C}\uFFFD*?[\]\\'"]{1,60}$/u;

const isGenerated = (part: string, index: number): boolean => index % 2 === 1 && GENERATED.test(part);

/** The commands of a transaction stand for both its MULTI and its EXEC. */
const subjectsOf = ({ request, reply, whole }: SweptCommand): readonly Subject[] => [
  ...whole.subjects.slice(1),
  (request ?? reply ?? whole).subjects[0],
];

const matches = (at: string, { name, keys }: Subject): boolean => matchedKey(patternOf(at), name, keys) !== undefined;

export const covers = ({ fault, at }: AcceptedFault, planned: Trial): boolean =>
  fault === planned.fault &&
  (at === undefined || isOutage(planned) || subjectsOf(planned.command).some((one) => matches(at, one)));

/**
 * Returns the `at` for the faults of one failure. It has `*` for the IDs in their keys, unless that would also cover
 * another key of `all` the sweep's faults, and theirs is the same with every seed.
 */
export const narrowestAt = (faults: readonly PlannedFault[], all: readonly PlannedFault[]): string => {
  const [subject, ...others] = faults.map(({ command }) => subjectsOf(command)[0] as Subject) as [Subject];
  const [pattern, [key = '' as Bytes]] = [patternFor(subject), subject.keys];
  const hasOtherKey = (one: Subject): boolean => matches(pattern, one) && !one.keys.includes(key);
  const text = decodeUtf8Lossy(key);
  const isFixed = LITERAL_KEY.test(text) && !text.split(WORDS).some(isGenerated) && !others.some(hasOtherKey);
  return isFixed && all.some(({ command }) => subjectsOf(command).some(hasOtherKey))
    ? `${subject.name.toUpperCase()} ${text}`
    : pattern;
};

/** Returns the parts of a regular expression that matches the text with any generated IDs. */
const patternParts = (text: string): readonly string[] =>
  text.split(WORDS).flatMap((part, index) => {
    if (isGenerated(part, index)) return String.raw`[\w.-]+`;
    return [...part].map((letter) => letter.replace(/[\\^$.*+?()[\]{}|/]/, '\\$&').replace(/\p{Cc}/u, '.'));
  });

/** Returns a text that is equal for messages that differ only in generated IDs. */
export const messageShape = (message: string): string => patternParts(message).join('');

/** Returns the `error` for a message of one line. */
export const narrowestError = (message: string): RegExp => {
  const parts = patternParts(message);
  const countWithin = (from: readonly string[]): number => {
    let length = 0;
    return from.findIndex((part) => (length += part.length) > ENDS_LENGTH);
  };
  const [head, tail] = [countWithin(parts), parts.length - countWithin(parts.toReversed())];
  const kept = head < 0 || head >= tail ? parts : [...parts.slice(0, head), '.*', ...parts.slice(tail)];
  return new RegExp(`^${kept.join('')}$`);
};

/** Returns an entry as JavaScript. */
export const entryText = ({ fault, at, error, reason }: AcceptedFailure): string => {
  const given = Object.entries({ fault, at, error, reason }).filter(([, value]) => value !== undefined);
  const textOf = (value: unknown): string => (typeof value === 'string' ? inspect(value, WHOLE) : String(value));
  return `{ ${given.map(([name, value]) => `${name}: ${textOf(value)}`).join(', ')} }`;
};
