/** The names of the metrics that a scenario can bound. */

export type MetricName =
  | 'acknowledged'
  | 'lost'
  | 'bugs'
  | 'unknown'
  | 'unavailableMs'
  | 'waitedLost'
  | 'fullSyncs'
  | 'staleMs'
  | 'failovers'
  | 'failoverMs'
  | 'refused'
  | 'violated'
  | 'downtimeMs';

/**
 * The name that a saved failure has in its `check` field when a metric is out of bounds. A metric that is not listed
 * here is saved under its own name.
 */
export const RELEASED_METRIC_NAMES: Readonly<Partial<Record<MetricName, string>>> = {
  acknowledged: 'writes acknowledged',
  lost: 'lost writes',
  bugs: 'writes lost without a permitted cause',
  unknown: 'writes of unknown fate',
  unavailableMs: 'unavailable ms',
  waitedLost: 'lost writes that WAIT had acknowledged',
  fullSyncs: 'full synchronisations',
  staleMs: 'stale ms',
  failovers: 'failovers',
  failoverMs: 'longest failover ms',
  refused: 'refused plan entries',
  violated: 'checks violated',
};
