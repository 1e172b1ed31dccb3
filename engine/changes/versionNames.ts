/** The names of the versions. They are in a separate file so that the web UI need not load their differences. */

/** The Redis and Valkey versions that the engine can emulate. */
export const VERSION_NAMES = [
  'redis-6.2',
  'redis-7.0',
  'redis-7.2',
  'redis-7.4',
  'redis-8.2',
  'redis-8.8',
  'valkey-8',
  'valkey-8.1',
  'valkey-9',
] as const;

export type VersionName = (typeof VERSION_NAMES)[number];
