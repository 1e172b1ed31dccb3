/** What is said of statements that had to be true in one run of a campaign, and were in none. */
import { say, shown } from '../../node/io/language.ts';
import { plural } from '../../node/io/tables.ts';

/** A line, or nothing where there are none. */
export const neverTrueText = (runs: number, names: readonly string[] = []): readonly string[] =>
  names.length === 0 ? [] : [say`NOT OK: never true in ${plural(runs, 'run')}: ${names.map(shown).join(', ')}`];
