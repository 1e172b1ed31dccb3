/**
 * The entries of a sweep's option `accept`: which faults one covers, and the narrowest that covers a failure.
 *
 * Invariant: the entry that is printed for a failure accepts that failure.
 */
import type { Bytes } from '../../../../engine/index.ts';
import { type Subject, patternFor } from '../../../../sim/analysis/app/traps/passage.ts';
import { decodeUtf8Lossy } from '../../../../sim/base/text/decodeUtf8Lossy.ts';
import type { CommandFault } from '../../../../sim/base/text/stepKindName.ts';
import { matchedKey, patternOf } from '../../../../sim/world/client/commands/commandPattern.ts';
import type { PlannedFault, SweptCommand } from './sweepPlan.ts';

/** The part of an entry that is known before the fault is tried. */
export interface AcceptedFault {
  readonly fault: CommandFault;
  readonly at?: string | undefined;
}

/** Matches the IDs and timestamps that another seed may change. Shorter numbers are usually written in the test. */
const GENERATED = /(?=[\w-]*\d)[\w-]{6,}|[\w-]{16,}/;
const LITERAL_KEY = /^[^\s\p{C}\uFFFD*?[\]\\'"]{1,60}$/u;

/** The commands of a transaction stand for both its MULTI and its EXEC. */
const subjectsOf = ({ request, reply, whole }: SweptCommand): readonly Subject[] => [
  ...whole.subjects.slice(1),
  (request ?? reply ?? whole).subjects[0],
];

const matches = (at: string, { name, keys }: Subject): boolean => matchedKey(patternOf(at), name, keys) !== undefined;

export const covers = ({ fault, at }: AcceptedFault, planned: PlannedFault): boolean =>
  fault === planned.fault && (at === undefined || subjectsOf(planned.command).some((one) => matches(at, one)));

/**
 * Returns the `at` for the faults of one failure. It has `*` for the IDs in their keys, unless that would also cover
 * another key of `all` the sweep's faults, and theirs is the same with every seed.
 */
export const narrowestAt = (faults: readonly PlannedFault[], all: readonly PlannedFault[]): string => {
  const [subject, ...others] = faults.map(({ command }) => subjectsOf(command)[0] as Subject) as [Subject];
  const [pattern, [key = '' as Bytes]] = [patternFor(subject), subject.keys];
  const hasOtherKey = (one: Subject): boolean => matches(pattern, one) && !one.keys.includes(key);
  const text = decodeUtf8Lossy(key);
  const isFixed = LITERAL_KEY.test(text) && !GENERATED.test(text) && !others.some(hasOtherKey);
  return isFixed && all.some(({ command }) => subjectsOf(command).some(hasOtherKey))
    ? `${subject.name.toUpperCase()} ${text}`
    : pattern;
};
