/**
 * Recommended and discouraged client settings, each with the metrics that justify the advice. The manual page takes the
 * numbers from the measurements, and a test compares each with the defaults.
 */
import type { ClientMetricName } from './clientMetrics.ts';
import type { ClientSetting } from './clientRows.ts';

/** A metric under one fault, which is shown for both a setting and the defaults. */
export interface CitedMetric {
  readonly failure: string;
  readonly figure: ClientMetricName;
}

export interface Advice extends ClientSetting {
  readonly because: string;
  /** The metrics in which the setting is better than the defaults. */
  readonly better: readonly CitedMetric[];
  /** The metrics in which the setting is worse than the defaults. */
  readonly worse: readonly CitedMetric[];
}

const cite = (failure: string, figure: ClientMetricName): CitedMetric => ({ failure, figure });

export const RECOMMENDED: readonly Advice[] = [
  {
    library: 'ioredis',
    way: 'sentinels',
    settings: 'failoverDetector: true, disconnectTimeout: 100',
    because:
      "ioredis then subscribes to the sentinels' failover events. Otherwise it keeps a connection until it breaks, and a machine that loses power never closes its connections. `disconnectTimeout` is how long it waits for the old primary to close its side: 2 s by default.",
    better: [
      cite('power', 'outageMs'),
      cite('paused', 'outageMs'),
      cite('paused', 'lost'),
      cite('isolated', 'lost'),
      cite('failover', 'lost'),
    ],
    worse: [],
  },
  {
    library: 'ioredis',
    way: 'sentinels',
    settings:
      'failoverDetector: true, disconnectTimeout: 100, autoResendUnfulfilledCommands: false, commandTimeout: 10_000',
    because:
      'Use this for writes that must not be duplicated. Commands that got no reply fail instead of being retried, and the application decides what to do. The timeout is longer than a failover, so commands that are still queued do not fail. ioredis 5 needs it, or calls whose reply was lost never settle.',
    better: [cite('resets', 'twice'), cite('power', 'outageMs')],
    worse: [cite('resets', 'failed'), cite('power', 'failed')],
  },
  {
    library: 'bullmq',
    way: 'sentinels',
    settings: 'failoverDetector: true, disconnectTimeout: 100',
    because: 'Set these as options of the BullMQ connection, which is an ioredis connection.',
    better: [cite('power', 'outageMs'), cite('paused', 'outageMs')],
    worse: [],
  },
  {
    library: 'ioredis',
    way: 'cluster',
    settings: 'retryDelayOnFailover: 2000, retryDelayOnClusterDown: 2000',
    because:
      'ioredis makes sixteen attempts per call and exhausts them long before a replica is elected. With longer delays, most calls wait instead of failing.',
    better: [cite('cluster-killed', 'failed')],
    worse: [cite('cluster-killed', 'longestMs')],
  },
];

export const LEAVE: readonly Advice[] = [
  {
    library: 'ioredis',
    way: 'sentinels',
    settings: 'commandTimeout: 2000',
    because:
      'On its own, this does not reduce downtime. Calls fail sooner, but their commands stay in the queue and are executed later, so an application that retries duplicates them.',
    better: [cite('power', 'longestMs')],
    worse: [cite('power', 'failed'), cite('power', 'failedAndDone')],
  },
  {
    library: 'ioredis',
    way: 'sentinels',
    settings: 'socketTimeout: 2000',
    because:
      'ioredis drops connections to a server that is only paused and resends every pending command, so the server executes them twice.',
    better: [cite('power', 'outageMs')],
    worse: [cite('hiccups', 'twice')],
  },
  {
    library: 'node-redis',
    way: 'sentinels',
    settings: 'scanInterval: 1000',
    because: 'It loses no writes in a manual failover, but only because it sends none during that time.',
    better: [cite('failover', 'lost')],
    worse: [cite('failover', 'outageMs')],
  },
];
