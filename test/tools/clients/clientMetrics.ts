/**
 * The metrics that the applications in `scenarios/clients` report, and the comparison of simulated and real results.
 */
import { isWithin } from '../../../scenarios/cli/compare/comparison.ts';
import { CLIENT_SETTINGS, type ClientSetting, FAILURES } from './clientRows.ts';

/** The metrics that a measured application prints as its last line. */
export interface ClientMetrics {
  /** The number of calls that the application made. */
  readonly asked: number;
  readonly acknowledged: number;
  /** The total time in which no call succeeded. */
  readonly outageMs: number;
  readonly longestMs: number;
  /** The number of acknowledged writes that were missing at the end. */
  readonly lost: number;
  /** The number of writes that were stored more than once, or jobs that were started more than once. */
  readonly twice: number;
  /** The number of calls that failed. `failedAndDone` counts those that were applied anyway. */
  readonly failed: number;
  readonly failedAndDone: number;
  readonly neverSettled: number;
  /** The number of failed calls for each error message. */
  readonly errors: Readonly<Record<string, number>>;
}

export type ClientMetricName = Exclude<keyof ClientMetrics, 'errors'>;

export type ClientWorld = 'virtual' | 'real';

/** A combination of a client setting and a fault to measure. */
export interface ClientCase extends ClientSetting {
  /** The name of the fault's scenario file, without its extension. */
  readonly failure: string;
}

/** The results of all runs of one setting and fault. Simulated runs are in seed order, from seed 1. */
export interface MeasuredClientCase extends ClientCase {
  readonly world: ClientWorld;
  readonly runs: readonly ClientMetrics[];
}

export const CLIENT_CASES: readonly ClientCase[] = CLIENT_SETTINGS.flatMap((setting) =>
  FAILURES[setting.way].map((failure) => ({ ...setting, failure })),
);

export const nameOf = ({ library, settings, failure }: ClientCase): string =>
  `${library} ${settings || 'defaults'} ${failure}`;

export const isSameCase =
  (one: ClientCase) =>
  (other: ClientCase): boolean =>
    one.library === other.library &&
    one.way === other.way &&
    one.settings === other.settings &&
    one.failure === other.failure;

export const medianOf = (runs: readonly ClientMetrics[], figure: ClientMetricName): number => {
  const sorted = runs.map((run) => run[figure]).sort((left, right) => left - right);
  return sorted[Math.floor((sorted.length - 1) / 2)] ?? NaN;
};

/** The metrics that are compared as a percentage of all calls. */
const PERCENT_METRICS: readonly ClientMetricName[] = ['lost', 'twice', 'failed', 'neverSettled'];

/** Returns a line for each metric whose medians differ by more than the tolerance of `faultline compare`. */
export const differencesOf = (left: readonly ClientMetrics[], right: readonly ClientMetrics[]): readonly string[] => {
  const percent = (runs: readonly ClientMetrics[], figure: ClientMetricName): number =>
    (medianOf(runs, figure) * 100) / medianOf(runs, 'asked');
  const [before, after] = [medianOf(left, 'outageMs'), medianOf(right, 'outageMs')];
  return [
    ...(isWithin(before, after, 'ms') ? [] : [`outageMs: ${before} vs ${after}`]),
    ...PERCENT_METRICS.filter((figure) => !isWithin(percent(left, figure), percent(right, figure), '%')).map(
      (figure) => `${figure}: ${percent(left, figure).toFixed(1)} % vs ${percent(right, figure).toFixed(1)} % of calls`,
    ),
  ];
};
