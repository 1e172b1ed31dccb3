/**
 * The table of a run's metrics. Reports, bounds and comparisons with real Redis all use it. A scenario's `expects` can
 * set bounds for each metric by name.
 */
import { downtimeLengths } from './availability.ts';
import type { RunOutcome } from '../../model/results/outcome.ts';
import { type RunReport, clusterFailovers, sentinelFailovers } from '../../model/report.ts';
import type { MetricName } from '../../model/results/metricName.ts';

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
    description: 'bounds on the number of writes that a server acknowledged, among those that the write ledger tracks',
    isMs: false,
    isBad: false,
    of: ({ ledger }) => ledger.acknowledged,
  },
  {
    name: 'lost',
    what: 'lost writes',
    description: 'bounds on the number of acknowledged writes that were lost',
    isMs: false,
    isBad: true,
    of: ({ ledger }) => ledger.lost,
  },
  {
    name: 'bugs',
    what: 'unexpected lost writes',
    description:
      'bounds on the number of lost writes that the configuration and the faults do not explain, which indicates a bug',
    isMs: false,
    isBad: true,
    of: ({ ledger }) => ledger.bugs,
  },
  {
    name: 'unknown',
    what: 'unverified writes',
    description: 'bounds on the number of acknowledged writes that could not be verified as either kept or lost',
    isMs: false,
    isBad: true,
    of: ({ ledger }) => ledger.unknown,
  },
  {
    name: 'unavailableMs',
    what: 'unavailable ms',
    description:
      'bounds on the time for which writes were rejected or got no reply in the least affected zone, in ms. Writes that are acknowledged and later discarded count as successful, so a split brain can meet these bounds. Prefer `downtimeMs`',
    isMs: true,
    isBad: true,
    of: ({ unavailableMs }) => unavailableMs,
  },
  {
    name: 'waitedLost',
    what: 'lost writes acknowledged by WAIT',
    description:
      'bounds on the number of writes that were lost although WAIT had confirmed them on the requested replicas',
    isMs: false,
    isBad: true,
    of: ({ ledger }) => ledger.waited.lost,
  },
  {
    name: 'fullSyncs',
    what: 'full syncs',
    description: 'bounds on the number of full syncs in the run, including the initial syncs of the replicas',
    isMs: false,
    isBad: true,
    of: ({ syncs }) => syncs.full,
  },
  {
    name: 'staleMs',
    what: 'maximum staleness ms',
    description:
      'bounds on the staleness of the stalest read, in ms: how long before the read a newer write had been acknowledged',
    isMs: true,
    isBad: true,
    of: ({ staleness }) => (staleness.reads === 0 ? null : staleness.maxMs),
  },
  {
    name: 'failovers',
    what: 'failovers',
    description: 'bounds on the number of Sentinel or cluster failovers that switched to a new primary',
    isMs: false,
    isBad: null,
    of: (run) => switchTimes(run).length,
  },
  {
    name: 'failoverMs',
    what: 'longest failover ms',
    description:
      'bounds on the duration of the longest failover, from its start until the switch to the new primary, in ms',
    isMs: true,
    isBad: true,
    of: (run) => greatest(switchTimes(run)),
  },
  {
    name: 'refused',
    what: 'rejected plan steps',
    description:
      'bounds on the number of plan steps that were rejected, other than steps with `mayMiss`; without this field, such a step fails the run',
    isMs: false,
    isBad: null,
    of: ({ strikes }) => strikes.filter(({ entry, refused }) => refused === true && entry.mayMiss !== true).length,
  },
  {
    name: 'violated',
    what: 'invariants violated',
    description: 'bounds on the number of invariants that were violated',
    isMs: false,
    isBad: true,
    of: ({ verdicts }) => verdicts.filter(({ verdict }) => verdict === 'violated').length,
  },
  {
    name: 'downtimeMs',
    what: 'downtime ms',
    description:
      'bounds on the downtime that reports print, in ms; downtime includes the time in which writes are accepted and later discarded',
    isMs: true,
    isBad: true,
    of: downtimeMsOf,
  },
];
