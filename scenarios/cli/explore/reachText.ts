/**
 * Reports the coverage of a search: how many write commands changed data, and how many combinations of a node's state
 * and a plan step occurred. With `--verbose`, also lists the commands and combinations that were missed.
 */
import type { Reached, SearchReach } from '../../../sim/search/explore/reach.ts';
import { groupBy } from '../../../sim/base/groupBy.ts';
import { translate } from '../../node/io/language.ts';
import { type Style, indent, wrap } from '../../node/io/tables.ts';

const totalOf = ({ reached, missed }: Reached): number => reached.length + missed.length;

export const reachText = (
  style: Style,
  { commands, commandsLeftOut = [], statePairs }: SearchReach,
  verbose: boolean,
): string => {
  const lines: string[] = [];
  const list = (title: string, names: readonly string[]): void => {
    if (verbose && names.length > 0) lines.push(indent(wrap(style, `${title}: ${names.join(', ')}`, 2)));
  };
  if (commands !== undefined) {
    lines.push(
      translate`${commands.reached.length} of the ${totalOf(commands)} searched write commands were seen to change data.`,
    );
    list(translate`not seen to change data`, commands.missed);
    list(translate`left out on purpose`, commandsLeftOut);
  }
  if (statePairs !== undefined) {
    lines.push(
      translate`${statePairs.reached.length} of ${totalOf(statePairs)} pairs of a node's state and a step were reached.`,
    );
    const missed = statePairs.missed.map((pair) => pair.split(': '));
    for (const same of groupBy(missed, ([state]) => state))
      list(
        translate`not reached in state ${same[0][0] ?? ''}`,
        same.map(([, step = '']) => step),
      );
  }
  return lines.join('\n');
};
