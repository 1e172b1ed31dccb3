/**
 * What is told of an application in figures, one row each: by instance in a report, by value of a variable with
 * `--vary`.
 */
import { worded, say } from '../../node/io/language.ts';
import { grouped, seconds } from '../../node/io/tables.ts';
import { type AppFigure, type AppValue, type Column, UNKNOWN, shownFigures } from '../../../sim/outcome/appFigures.ts';

/** A row for each figure that says something, its title first. */
export const figureRows = (columns: readonly Column[]): readonly (readonly string[])[] =>
  shownFigures(columns).map(({ figure, values }) => [
    worded(figure.title),
    ...values.map((value) => figureText(figure, value)),
  ]);

export const figureText = ({ isMs }: AppFigure, value: AppValue): string => {
  if (value === null) return '-';
  return value === UNKNOWN ? say`not measured` : isMs ? seconds(value) : grouped(value);
};

/** Columns that fit a terminal. */
const COLUMNS_MAX = 5;

/** So many columns, in as many tables as they need: the first of each, and the one behind its last. */
export const sideBySide = (count: number): readonly (readonly [number, number])[] =>
  Array.from(
    { length: Math.ceil(count / COLUMNS_MAX) },
    (_, index) => [index * COLUMNS_MAX, (index + 1) * COLUMNS_MAX] as const,
  );
