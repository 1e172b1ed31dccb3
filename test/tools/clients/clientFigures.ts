/** What the programs of `scenarios/clients` say of their runs, and when two worlds say the same. */
import { isWithin } from '../../../scenarios/cli/compare/comparison.ts';
import { CLIENT_SETTINGS, type ClientSetting, FAILURES } from './clientRows.ts';

/** The last line of such a program. */
export interface ClientFigures {
  /** Calls of the program. */
  readonly asked: number;
  readonly acknowledged: number;
  /** For how long no call succeeded, all in all. */
  readonly outageMs: number;
  readonly longestMs: number;
  /** Acknowledged, and not there in the end. */
  readonly lost: number;
  /** There more than once, or begun more than once. */
  readonly twice: number;
  /** Calls that ended with an error; of these, what was done all the same. */
  readonly failed: number;
  readonly failedAndDone: number;
  readonly neverSettled: number;
  /** What calls failed with, and how often. */
  readonly errors: Readonly<Record<string, number>>;
}

export type Count = Exclude<keyof ClientFigures, 'errors'>;

export type ClientWorld = 'virtual' | 'real';

/** A setting against a failure. */
export interface ClientCell extends ClientSetting {
  /** The name of its file. */
  readonly failure: string;
}

/** All runs of a cell; virtual ones by seed, from 1. */
export interface MeasuredCell extends ClientCell {
  readonly world: ClientWorld;
  readonly runs: readonly ClientFigures[];
}

export const CELLS: readonly ClientCell[] = CLIENT_SETTINGS.flatMap((setting) =>
  FAILURES[setting.way].map((failure) => ({ ...setting, failure })),
);

export const nameOf = ({ library, settings, failure }: ClientCell): string =>
  `${library} ${settings || 'defaults'} ${failure}`;

export const isSameCell =
  (one: ClientCell) =>
  (other: ClientCell): boolean =>
    one.library === other.library &&
    one.way === other.way &&
    one.settings === other.settings &&
    one.failure === other.failure;

export const medianOf = (runs: readonly ClientFigures[], figure: Count): number => {
  const sorted = runs.map((run) => run[figure]).sort((left, right) => left - right);
  return sorted[Math.floor((sorted.length - 1) / 2)] ?? NaN;
};

/** Of the calls that were made. */
const SHARES: readonly Count[] = ['lost', 'twice', 'failed', 'neverSettled'];

/** The figures that differ, by the tolerance of `faultline compare`; none: both show the same. */
export const differencesOf = (left: readonly ClientFigures[], right: readonly ClientFigures[]): readonly string[] => {
  const percent = (runs: readonly ClientFigures[], figure: Count): number =>
    (medianOf(runs, figure) * 100) / medianOf(runs, 'asked');
  const [before, after] = [medianOf(left, 'outageMs'), medianOf(right, 'outageMs')];
  return [
    ...(isWithin(before, after, 'ms') ? [] : [`outageMs: ${before} vs ${after}`]),
    ...SHARES.filter((figure) => !isWithin(percent(left, figure), percent(right, figure), '%')).map(
      (figure) => `${figure}: ${percent(left, figure).toFixed(1)} % vs ${percent(right, figure).toFixed(1)} % of calls`,
    ),
  ];
};
