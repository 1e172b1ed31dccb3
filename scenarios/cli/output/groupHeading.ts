/** The heading above the report on one of several independent groups of servers. */
import { styleFor } from '../../node/io/tables.ts';

export const printGroupHeading = (group: string, isFirst: boolean = true): void =>
  void process.stdout.write(`${isFirst ? '' : '\n'}${styleFor(process.stdout).colours.bold(`== ${group}`)}\n`);
