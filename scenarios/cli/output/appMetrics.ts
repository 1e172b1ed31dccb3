/**
 * Formats application metrics as table rows. Each column is an application instance or, with `--vary`, one value of the
 * varied setting.
 */
import { localize, translate } from '../../node/io/language.ts';
import { grouped, seconds } from '../../node/io/tables.ts';
import {
  type AppMetric,
  type AppValue,
  type Column,
  UNKNOWN,
  visibleAppMetrics,
} from '../../../sim/analysis/outcome/appMetrics.ts';

/** Returns a row for each metric worth showing: its title, then its value in each column. */
export const metricRows = (columns: readonly Column[]): readonly (readonly string[])[] =>
  visibleAppMetrics(columns).map(({ figure, values }) => [
    localize(figure.title),
    ...values.map((value) => metricText(figure, value)),
  ]);

export const metricText = ({ isMs }: AppMetric, value: AppValue): string => {
  if (value === null) return '-';
  return value === UNKNOWN ? translate`not measured` : isMs ? seconds(value) : grouped(value);
};

/** The maximum number of value columns that fit in a terminal. */
const COLUMNS_MAX = 5;

/** Splits `count` columns across as many tables as needed, and returns each table's range as `[start, end)`. */
export const columnRanges = (count: number): readonly (readonly [number, number])[] =>
  Array.from(
    { length: Math.ceil(count / COLUMNS_MAX) },
    (_, index) => [index * COLUMNS_MAX, (index + 1) * COLUMNS_MAX] as const,
  );
