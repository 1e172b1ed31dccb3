/** Describes the effect of each step of a shrunk plan. */
import type { Consequence, NodeLogLine } from '../../node/runner/consequences.ts';
import { targetText, translate } from '../../node/io/language.ts';
import { seconds } from '../../node/io/tables.ts';

/** Returns a line for each plan step, with the first difference in the logs between runs with and without it. */
export const consequenceLines = (consequences: readonly Consequence[]): readonly string[] =>
  consequences.map(({ entry, first, instead }) => {
    const target = targetText(entry);
    const what = `${entry.do}${target === '' ? '' : ` ${target}`}`;
    if (first === null && instead === null) return translate`without '${what}', every node logs the same`;
    return translate`first log difference from '${what}': ${logLineText(first)}; without it, ${logLineText(instead)}`;
  });

/** The number of characters at which log messages are truncated. `--json` prints them in full. */
const MESSAGE_SHOWN_MAX = 120;

const logLineText = (line: NodeLogLine | null): string => {
  if (line === null) return translate`nothing more is logged`;
  const { atMs, node, message } = line;
  return translate`at ${seconds(atMs)} ${node} logs "${message.length > MESSAGE_SHOWN_MAX ? `${message.slice(0, MESSAGE_SHOWN_MAX)}…` : message}"`;
};
