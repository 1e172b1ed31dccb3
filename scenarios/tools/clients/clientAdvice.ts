/**
 * What we would set, and what not: each with the figures that say so. The page takes the numbers from the rows, and a
 * test holds every one of them against the defaults.
 */
import type { Count } from './clientFigures.ts';
import type { ClientSetting } from './clientRows.ts';

/** A figure of the setting, to be shown beside that of the defaults. */
export interface Shown {
  readonly failure: string;
  readonly figure: Count;
}

export interface Advice extends ClientSetting {
  readonly because: string;
  /** Where it is better than the defaults. */
  readonly better: readonly Shown[];
  /** Where it is worse. */
  readonly worse: readonly Shown[];
}

const shown = (failure: string, figure: Count): Shown => ({ failure, figure });

export const TAKE: readonly Advice[] = [
  {
    library: 'ioredis',
    way: 'sentinels',
    settings: 'failoverDetector: true, disconnectTimeout: 100',
    because:
      'It listens to the sentinels. Without that it stays with a connection until it breaks, and a machine without power breaks none. ' +
      '`disconnectTimeout` is how long it waits for the old primary to close its side too: 2 s if nothing is said.',
    better: [
      shown('power', 'outageMs'),
      shown('paused', 'outageMs'),
      shown('paused', 'lost'),
      shown('isolated', 'lost'),
      shown('failover', 'lost'),
    ],
    worse: [],
  },
  {
    library: 'ioredis',
    way: 'sentinels',
    settings:
      'failoverDetector: true, disconnectTimeout: 100, autoResendUnfulfilledCommands: false, commandTimeout: 10_000',
    because:
      'For writes that must not be done twice. What had no answer fails instead of being sent again, and the program decides. The timeout is ' +
      'longer than a failover, so that nothing fails that still waits to be sent.',
    better: [shown('resets', 'twice'), shown('power', 'outageMs')],
    worse: [shown('resets', 'failed'), shown('power', 'failed')],
  },
  {
    library: 'bullmq',
    way: 'sentinels',
    settings: 'failoverDetector: true, disconnectTimeout: 100',
    because: 'They are options of its connection, which is one of ioredis.',
    better: [shown('power', 'outageMs'), shown('paused', 'outageMs')],
    worse: [],
  },
  {
    library: 'ioredis',
    way: 'cluster',
    settings: 'retryDelayOnFailover: 2000, retryDelayOnClusterDown: 2000',
    because:
      'It gives a call sixteen attempts, which are used up long before a replica is elected. With longer pauses most calls wait instead of failing.',
    better: [shown('cluster-killed', 'failed')],
    worse: [shown('cluster-killed', 'longestMs')],
  },
  {
    library: 'node-redis',
    way: 'cluster',
    settings: 'defaults: { socket: { reconnectStrategy: 100 } }',
    because:
      'It looks for the new primary when an attempt to reach the old one fails, and pauses longer and longer between these.',
    better: [shown('cluster-killed', 'outageMs'), shown('cluster-killed', 'failed')],
    worse: [],
  },
];

export const LEAVE: readonly Advice[] = [
  {
    library: 'ioredis',
    way: 'sentinels',
    settings: 'commandTimeout: 2000',
    because:
      'Alone it shortens no outage. Calls fail sooner, but their commands stay in the queue and are done later: whoever tries again does them twice.',
    better: [shown('power', 'longestMs')],
    worse: [shown('power', 'failed'), shown('power', 'failedAndDone')],
  },
  {
    library: 'ioredis',
    way: 'sentinels',
    settings: 'socketTimeout: 2000',
    because:
      'It gives up connections to a server that only stands still, sends everything once more, and the server does both.',
    better: [shown('power', 'outageMs')],
    worse: [shown('hiccups', 'twice'), shown('resets', 'twice')],
  },
  {
    library: 'ioredis',
    way: 'sentinels',
    settings: 'autoResendUnfulfilledCommands: false',
    because: 'Without a `commandTimeout` beside it, calls whose answer was lost never end.',
    better: [shown('resets', 'twice')],
    worse: [shown('resets', 'neverSettled'), shown('power', 'neverSettled')],
  },
  {
    library: 'node-redis',
    way: 'sentinels',
    settings: 'scanInterval: 1000',
    because: 'In a failover by hand it loses nothing, since it sends nothing for as long.',
    better: [shown('failover', 'lost')],
    worse: [shown('failover', 'outageMs')],
  },
];
