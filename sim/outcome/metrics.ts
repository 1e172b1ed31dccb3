/**
 * The table of a run's metrics. Reports, bounds and comparisons with real Redis all use it. A scenario's `expects` can
 * set bounds for each metric by name.
 */
import { downtimeLengths } from './availability.ts';
import type { RunOutcome } from '../results/outcome.ts';
import { type RunReport, clusterFailovers, sentinelFailovers } from '../report.ts';
import type { MetricName } from '../results/metricName.ts';

/** The parts of a run's report from which metrics are computed. They do not depend on the scenario's expectations. */
export type MetricSource = Pick<
  RunReport,
  'ledger' | 'unavailableMs' | 'syncs' | 'staleness' | 'strikes' | 'verdicts' | 'failovers'
> & { readonly outcome?: Pick<RunOutcome, 'availability'> };

export interface Metric {
  readonly name: MetricName;
  /** The metric's English label, which is printed before its value. */
  readonly what: string;
  /** A longer description for the JSON Schema, if the label in `what` is not enough. */
  readonly description?: string;
  readonly isMs: boolean;
  /** Whether a smaller value is better, or null if neither direction is better. */
  readonly isBad: boolean | null;
  /** Returns the metric's value for a run, or null if there was nothing to measure. */
  of(run: MetricSource): number | null;
}

/** Returns the simulated milliseconds from the start of each successful failover to its switch of primary. */
const switchTimes = (run: MetricSource): readonly number[] =>
  [...sentinelFailovers(run), ...clusterFailovers(run)].flatMap(({ atMs, switchedMs }) =>
    switchedMs === null ? [] : [switchedMs - atMs],
  );

const greatest = (values: readonly number[]): number | null => (values.length === 0 ? null : Math.max(...values));

/** Returns the deployment's downtime in milliseconds, or null if it was not measured. */
export const downtimeMsOf = ({ outcome }: Pick<MetricSource, 'outcome'>): number | null =>
  outcome === undefined ? null : downtimeLengths(outcome.availability).downtimeMs;

export const METRICS: readonly Metric[] = [
  {
    name: 'acknowledged',
    what: 'writes acknowledged',
    isMs: false,
    isBad: false,
    of: ({ ledger }) => ledger.acknowledged,
  },
  { name: 'lost', what: 'lost writes', isMs: false, isBad: true, of: ({ ledger }) => ledger.lost },
  { name: 'bugs', what: 'unexpected lost writes', isMs: false, isBad: true, of: ({ ledger }) => ledger.bugs },
  { name: 'unknown', what: 'unverified writes', isMs: false, isBad: true, of: ({ ledger }) => ledger.unknown },
  {
    name: 'unavailableMs',
    what: 'unavailable ms',
    description:
      'ms without writes in the least affected zone; writes that are discarded later count as service, so a split brain can meet this bound: prefer downtimeMs',
    isMs: true,
    isBad: true,
    of: ({ unavailableMs }) => unavailableMs,
  },
  {
    name: 'waitedLost',
    what: 'lost writes acknowledged by WAIT',
    isMs: false,
    isBad: true,
    of: ({ ledger }) => ledger.waited.lost,
  },
  { name: 'fullSyncs', what: 'full syncs', isMs: false, isBad: true, of: ({ syncs }) => syncs.full },
  {
    name: 'staleMs',
    what: 'maximum staleness ms',
    isMs: true,
    isBad: true,
    of: ({ staleness }) => (staleness.reads === 0 ? null : staleness.maxMs),
  },
  { name: 'failovers', what: 'failovers', isMs: false, isBad: null, of: (run) => switchTimes(run).length },
  { name: 'failoverMs', what: 'longest failover ms', isMs: true, isBad: true, of: (run) => greatest(switchTimes(run)) },
  {
    name: 'refused',
    what: 'rejected plan steps',
    isMs: false,
    isBad: null,
    of: ({ strikes }) => strikes.filter(({ entry, refused }) => refused === true && entry.mayMiss !== true).length,
  },
  {
    name: 'violated',
    what: 'invariants violated',
    isMs: false,
    isBad: true,
    of: ({ verdicts }) => verdicts.filter(({ verdict }) => verdict === 'violated').length,
  },
  {
    name: 'downtimeMs',
    what: 'downtime ms',
    description:
      'the downtime that reports print, in ms; it includes the time in which writes are accepted and later discarded',
    isMs: true,
    isBad: true,
    of: downtimeMsOf,
  },
];
