/** The lines around the reports on several independent groups of servers. */
import { translate } from '../../node/io/language.ts';
import { styleFor } from '../../node/io/tables.ts';
import { print } from './terminal.ts';

export const printGroupHeading = (group: string, isFirst: boolean = true): void =>
  print(`${isFirst ? '' : '\n'}${styleFor(process.stdout).colours.bold(`== ${group}`)}`);

/** Ends the output with the groups that have failed, if any have. The last report may be that of one which passed. */
export const printFailedGroups = (
  results: readonly { readonly group?: string | undefined; readonly ok: boolean }[],
): void => {
  const groups = results.filter(({ group }) => group !== undefined);
  const failed = groups.filter(({ ok }) => !ok).map(({ group }) => group);
  if (groups.length > 1 && failed.length > 0)
    print(`\n${translate`FAILED: ${failed.join(', ')} (${failed.length} of ${groups.length} groups of servers)`}`);
};
