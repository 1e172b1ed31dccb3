/**
 * What is told of an application in figures, one row each: by instance in a report, by value of a variable with
 * `--vary`.
 */
import type { AppReport } from '../../../sim/report.ts';
import { worded } from '../../node/io/language.ts';
import { grouped, seconds } from './tables.ts';

export interface AppFigure {
  /** In JSON. */
  readonly key: string;
  /** In tables. */
  readonly title: string;
  readonly isMs: boolean;
  /** No row where it is no more than this everywhere. */
  readonly usual: number;
  /** Null: there is nothing to count. */
  of(app: AppReport): number | null;
}

/** The value of a figure; null: none. */
export type Column = (figure: AppFigure) => number | null;

const ALWAYS_SHOWN = -1;

const figure = (key: string, title: string, of: AppFigure['of'], usual: number = ALWAYS_SHOWN): AppFigure => ({
  key,
  title,
  isMs: key.endsWith('Ms'),
  usual,
  of,
});

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

export const APP_FIGURES: readonly AppFigure[] = [
  figure('outageMs', 'app downtime', ({ outageMs, answered }) => (answered === 0 ? null : outageMs)),
  figure('longestCallMs', 'longest call', ({ calls }) => calls?.longestMs ?? null),
  figure('callsFailed', 'failed calls', ({ calls, errors }) => sum(Object.values(calls?.errors ?? errors))),
  figure('callsNeverSettled', 'calls never completed', ({ calls }) => calls?.neverSettled ?? null),
  figure('commands', 'commands', ({ commands }) => commands),
  figure('unanswered', '  with no reply', ({ unanswered }) => unanswered),
  figure('sentAgain', '  retried by the library', ({ sentAgain }) => sentAgain, 0),
  figure('executedTwice', '  executed twice', ({ executedTwice }) => executedTwice ?? null),
  figure('writesAcknowledged', 'writes acknowledged', ({ writes }) => writes?.acknowledged ?? null),
  figure('writesLost', '  lost', ({ writes }) => writes?.lost ?? null),
  figure('jobsAdded', 'jobs queued', ({ jobs }) => jobs?.added ?? null),
  figure('jobsLost', '  lost', ({ jobs }) => jobs?.lost ?? null),
  figure('jobsRun', 'jobs run', ({ jobs }) => jobs?.run ?? null),
  figure('jobsRunTwice', '  run twice', ({ jobs }) => jobs?.runTwice ?? null),
  figure('restarts', 'restarts', ({ starts }) => Math.max(0, starts - 1), 0),
];

/** A row for each figure that says something, its title first. */
export const figureRows = (columns: readonly Column[]): readonly (readonly string[])[] =>
  APP_FIGURES.flatMap((one): readonly (readonly string[])[] => {
    const values = columns.map((column) => column(one));
    if (values.every((value) => value === null || value <= one.usual)) return [];
    return [
      [
        worded(undefined, one.title),
        ...values.map((value) => (value === null ? '-' : one.isMs ? seconds(value) : grouped(value))),
      ],
    ];
  });

/** Columns that fit a terminal. */
const COLUMNS_MAX = 5;

/** So many columns, in as many tables as they need: the first of each, and the one behind its last. */
export const sideBySide = (count: number): readonly (readonly [number, number])[] =>
  Array.from(
    { length: Math.ceil(count / COLUMNS_MAX) },
    (_, index) => [index * COLUMNS_MAX, (index + 1) * COLUMNS_MAX] as const,
  );
