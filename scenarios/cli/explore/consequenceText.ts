/** Why the entries of a shrunk plan matter, in words. */
import type { Consequence, Said } from '../../../sim/explore/consequences.ts';
import { say, targetText } from '../../node/io/language.ts';
import { seconds } from '../../node/io/tables.ts';

/** A line for each entry that says more than that something was done. */
export const consequenceLines = (consequences: readonly Consequence[]): readonly string[] =>
  consequences.map(({ entry, first, instead }) => {
    const target = targetText(entry);
    const what = `${entry.do}${target === '' ? '' : ` ${target}`}`;
    if (first === null && instead === null) return say`without '${what}', every node logs the same`;
    return say`first log difference from '${what}': ${told(first)}; without it, ${told(instead)}`;
  });

/** Some lines of a log are paragraphs; --json has them whole. */
const MESSAGE_SHOWN_MAX = 120;

const told = (one: Said | null): string => {
  if (one === null) return say`nothing more is logged`;
  const { atMs, node, message } = one;
  return say`at ${seconds(atMs)} ${node} logs "${message.length > MESSAGE_SHOWN_MAX ? `${message.slice(0, MESSAGE_SHOWN_MAX)}…` : message}"`;
};
