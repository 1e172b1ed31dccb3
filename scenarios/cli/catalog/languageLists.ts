/** `faultline list --targets` and `--checks`: the names that a scenario can use, each with what it means. */
import { CHECKS } from '../../../sim/verify/checkRows.ts';
import { TARGETS } from '../../../sim/fault/targetRows.ts';
import { localize } from '../../node/io/language.ts';
import { styleFor, table } from '../../node/io/tables.ts';

interface Row {
  readonly name: string;
  readonly says: string;
  readonly of: string;
}

const cellsOf = ({ name, says, of }: Row): readonly string[] => [
  name,
  localize(undefined, of),
  localize(undefined, says),
];

export const targetList = (json: boolean): string =>
  json
    ? JSON.stringify(TARGETS, null, 2)
    : table(styleFor(process.stdout), ['target', 'in', 'selects'], TARGETS.map(cellsOf));

export const checkList = (json: boolean): string =>
  json
    ? JSON.stringify(CHECKS, null, 2)
    : table(styleFor(process.stdout), ['invariant', 'applies to', 'guarantee'], CHECKS.map(cellsOf));
