/** Groups the failures of a sweep by their errors, and orders the groups so that the first few show what differs most. */
import { groupBy } from '../../../../sim/base/groupBy.ts';
import type { FailureKind } from './failureKind.ts';

/** The failures with the same errors at the same line. The first is described, and the others are only named. */
export type FailureGroup = readonly [FailureKind, ...FailureKind[]];

/** What `accept` says about a failure is part of its description, so that must be equal too. */
const errorKeyOf = ({ signature, messages, acceptance, isRecorded, sequel }: FailureKind): string =>
  JSON.stringify([signature, messages.map(({ pattern }) => pattern.source), acceptance, isRecorded, sequel === null]);

/** Returns the first item of each list, then the second of each, and so on. */
const inTurns = <Item>(lists: readonly (readonly Item[])[]): readonly Item[] =>
  lists
    .flatMap((list) => list.map((item, turn) => ({ item, turn })))
    .sort((left, right) => left.turn - right.turn)
    .map(({ item }) => item);

/** Each assertion comes once before its other messages, and each message before those that differ only in numbers. */
export const groupFailures = (kinds: readonly FailureKind[]): readonly FailureGroup[] => {
  const causes = groupBy(groupBy(kinds, errorKeyOf), ([first]) => first.cause);
  return inTurns(inTurns(groupBy(causes, ([[first]]) => first.signature)));
};
