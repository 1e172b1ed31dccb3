/** Reports the `sometimes` assertions that were not true in any run of a campaign. */
import { escapeControls, translate } from '../../node/io/language.ts';
import { plural } from '../../node/io/tables.ts';

/** Returns a line that lists the assertions that were never true, or no line if `names` is empty. */
export const neverTrueText = (runs: number, names: readonly string[] = []): readonly string[] =>
  names.length === 0
    ? []
    : [translate`NOT OK: never true in ${plural(runs, 'run')}: ${names.map(escapeControls).join(', ')}`];
