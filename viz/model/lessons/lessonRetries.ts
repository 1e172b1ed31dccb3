/** Measures a student's retries of a write, by reading its key before and after each command. */
import type { AddedItem, RetryClaim } from '../../../scenarios/catalog/lessons/tasks.ts';
import { AFTER_COMMAND_MICROS, type Commands, executedBy } from '../console/connectionState.ts';
import type { ForkChange } from '../runStore.ts';

/** The commands that read a key of each type, with their arguments after the key. Those of other types get an error. */
const READS: Commands = [
  ['GET'],
  ['SMEMBERS'],
  ['LRANGE', '0', '-1'],
  ['ZRANGE', '0', '-1'],
  ['HKEYS'],
  ['HVALS'],
  ['XRANGE', '-', '+'],
];

/** Returns how many strings of the formatted replies are the item. A hash may have it as a field or as a value. */
const copiesIn = (replies: readonly string[], { pattern }: AddedItem): number =>
  Math.max(...replies.map((reply) => reply.match(/".*"$/gm)?.filter((text) => pattern.test(text)).length ?? 0));

/** Returns a form of commands that ignores the case of names and options. A key in another case is another key. */
const folded = (commands: Commands, { key }: AddedItem): string =>
  JSON.stringify(commands.map((argv) => argv.map((word) => (word === key ? [word] : word.toLowerCase()))));

/** Returns the metrics of a `RetryClaim`. `ask` returns the node's replies at a time, in microseconds like `endAt`. */
export const retriesOf = async (
  item: AddedItem,
  changes: readonly ForkChange[],
  endAt: number,
  ask: (at: number, commands: Commands) => Promise<readonly string[]>,
): Promise<Readonly<Record<RetryClaim['figure'], number>>> => {
  const reads = READS.map(([name = '', ...rest]) => [name, item.key, ...rest]);
  let [added, retried, countedTwice] = ['', 0, 0];
  for (const change of changes) {
    if (change.kind !== 'console' || change.node !== item.node) continue;
    const sent = folded(executedBy(change.earlier ?? [], change.argv), item);
    const [before, after] = [await ask(change.at, reads), await ask(change.at + AFTER_COMMAND_MICROS, reads)];
    if (copiesIn(before, item) === 0 && copiesIn(after, item) > 0) [added, retried, countedTwice] = [sent, 0, 0];
    else if (sent === added) {
      retried++;
      if (before.join() !== after.join()) countedTwice++;
    }
  }
  return { retried, countedTwice, copies: copiesIn(await ask(endAt, reads), item) };
};
