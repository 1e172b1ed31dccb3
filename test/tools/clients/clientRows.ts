/**
 * Lists the client libraries, settings and faults to measure. The applications and fault scenarios are in
 * `scenarios/clients`.
 */

export type ClientLibrary = 'ioredis' | 'node-redis' | 'bullmq';

/** How an application connects to Redis: through Sentinel or to a cluster. */
export type ConnectionMode = 'sentinels' | 'cluster';

/** The names of the fault scenarios in `scenarios/clients`, for Sentinel and for Cluster. */
export const FAILURES: Readonly<Record<ConnectionMode, readonly string[]>> = {
  sentinels: ['killed', 'power', 'paused', 'hiccups', 'isolated', 'failover', 'resets'],
  cluster: ['cluster-killed', 'cluster-failover'],
};

export interface ClientSetting {
  readonly library: ClientLibrary;
  readonly way: ConnectionMode;
  /** The client options other than addresses, as source code. Empty for the defaults. */
  readonly settings: string;
}

const list = (library: ClientLibrary, way: ConnectionMode, ...settings: readonly string[]): readonly ClientSetting[] =>
  ['', ...settings].map((text) => ({ library, way, settings: text }));

export const CLIENT_SETTINGS: readonly ClientSetting[] = [
  ...list(
    'ioredis',
    'sentinels',
    'failoverDetector: true',
    'failoverDetector: true, disconnectTimeout: 100',
    'failoverDetector: true, disconnectTimeout: 100, autoResendUnfulfilledCommands: false, commandTimeout: 10_000',
    'autoResendUnfulfilledCommands: false',
    'commandTimeout: 2000',
    'socketTimeout: 2000',
    'maxRetriesPerRequest: 1',
    'enableOfflineQueue: false',
    'retryStrategy: () => 100',
  ),
  ...list(
    'node-redis',
    'sentinels',
    'maxCommandRediscovers: 1',
    'scanInterval: 1000',
    'commandOptions: { timeout: 1000 }',
    'nodeClientOptions: { commandsQueueMaxLength: 10 }',
    'nodeClientOptions: { socket: { socketTimeout: 2000 } }',
    'nodeClientOptions: { socket: { reconnectStrategy: 100 } }',
  ),
  ...list('bullmq', 'sentinels', 'failoverDetector: true, disconnectTimeout: 100', 'enableOfflineQueue: false'),
  ...list('ioredis', 'cluster', 'retryDelayOnFailover: 2000, retryDelayOnClusterDown: 2000'),
  ...list('node-redis', 'cluster', 'defaults: { socket: { reconnectStrategy: 100 } }'),
  ...list('bullmq', 'cluster'),
];

/** The cases that are also measured on real Redis, in the format of `nameOf`. */
export const CASES_ON_REAL_REDIS: readonly string[] = [
  ...['killed', 'power', 'paused', 'isolated', 'failover', 'resets'].map((failure) => `ioredis defaults ${failure}`),
  'ioredis failoverDetector: true power',
  'ioredis failoverDetector: true paused',
  'ioredis failoverDetector: true, disconnectTimeout: 100 power',
  'ioredis commandTimeout: 2000 power',
  'ioredis socketTimeout: 2000 hiccups',
  ...['killed', 'power', 'isolated', 'resets'].map((failure) => `node-redis defaults ${failure}`),
  'bullmq defaults killed',
  'bullmq failoverDetector: true, disconnectTimeout: 100 power',
  'ioredis defaults cluster-killed',
  'node-redis defaults cluster-killed',
];
