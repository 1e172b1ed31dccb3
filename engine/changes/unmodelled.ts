/**
 * Differences between versions that can change an outcome and that the engine does not model. A run's report lists a
 * difference if one of its processes has an affected version and all the circumstances in `when` occurred (see
 * `sim/analysis/outcome/unmodelled.ts`).
 *
 * Source: the release notes that docs/reference/versions.md lists, and the pull requests named in each row.
 */
import type { Release, ValkeyRelease } from './change.ts';

type VersionName = `redis-${Release}` | `valkey-${ValkeyRelease}`;

/** A feature of a run's deployment, or an event that occurred during the run. */
export type Circumstance =
  | 'cluster'
  | 'sentinel'
  | 'replicas'
  | 'AOF'
  /** The workload has a queue or an application, which may wait for keys. */
  | 'blocking clients'
  /** A write was rejected for lack of memory or of replicas. */
  | 'rejected writes'
  /** The processes have more than one version. */
  | 'mixed versions'
  /** A full sync began after the first step of the plan. */
  | 'full sync'
  /** A sentinel or a cluster replica started a failover. */
  | 'failover'
  /** The plan has CLUSTER FAILOVER or FAILOVER. */
  | 'manual failover'
  | 'slot move'
  /** The plan adds, removes or moves a cluster node. */
  | 'membership change'
  /** A data node was restarted. */
  | 'restart'
  | 'power loss'
  /** A data node received SIGTERM. */
  | 'SIGTERM'
  /** A server reached `maxmemory`. */
  | 'memory limit'
  /** The cluster has 100 nodes or more. */
  | 'large cluster'
  /** A user's application runs in the simulation. */
  | 'application'
  /** A step of this kind was executed, such as `pause`. */
  | `step ${string}`
  /** The plan sends this command, in lower case, with or without further arguments. */
  | `command ${string}`
  /** A process or a CONFIG SET of the plan has this setting: its name, or its name and value. */
  | `setting ${string}`
  /** This coverage point of `engine/core/marks.ts` was reached. */
  | `mark ${string}`;

export interface Unmodelled {
  /** The versions in which the real server differs from the engine. */
  readonly versions: readonly VersionName[];
  /** The pull request, or the function in the source. */
  readonly source: string;
  /** The difference that an operator can observe on the real server. */
  readonly noticed: string;
  /**
   * The circumstances that must all apply for the difference to matter. Null if the engine rejects the feature, so that
   * no run can depend on it unnoticed.
   */
  readonly when: readonly Circumstance[] | null;
}

const REDIS_6: readonly VersionName[] = ['redis-6.2'];
const VALKEY_9: readonly VersionName[] = ['valkey-9'];
const VALKEY_SINCE_8_1: readonly VersionName[] = ['valkey-8.1', ...VALKEY_9];
const VALKEY: readonly VersionName[] = ['valkey-8', ...VALKEY_SINCE_8_1];
const SINCE_7_4: readonly VersionName[] = ['redis-7.4', 'redis-8.2', 'redis-8.8', ...VALKEY];
const SINCE_7_2: readonly VersionName[] = ['redis-7.2', ...SINCE_7_4];

/** The unmodelled differences, keyed by the name that reports print. */
export const UNMODELLED: Readonly<Record<string, Unmodelled>> = {
  // Fixes of Redis 7.0 and 7.2 that the engine has in every version.
  'replica-epoch-at-restart': {
    versions: REDIS_6,
    source: 'redis 10798',
    noticed: 'After a replica restarts, other nodes may not accept its CLUSTER FAILOVER TAKEOVER.',
    when: ['restart', 'command cluster failover'],
  },
  'replicated-scripts': {
    versions: REDIS_6,
    source: 'redis 9812',
    noticed: 'SCRIPT LOAD reaches replicas, so EVALSHA still works after a failover. The engine replies NOSCRIPT.',
    when: ['application', 'failover'],
  },
  'sentinel-keeps-old-password': {
    versions: REDIS_6,
    source: 'redis 10400',
    noticed: 'A sentinel does not reconnect after SENTINEL SET changes auth-pass or auth-user.',
    when: ['command sentinel set'],
  },
  'late-aof-rewrite': {
    versions: REDIS_6,
    source: 'redis 10550',
    noticed: 'After a restart, the whole AOF counts as its base size, so the next automatic rewrite comes later.',
    when: ['AOF', 'restart', 'mark aofRewrittenUnderLoad'],
  },
  'unanswered-psync': {
    versions: REDIS_6,
    source: 'redis 10726',
    noticed: 'A replica whose PSYNC gets no reply falls back to a full sync instead of trying again.',
    when: ['replicas', 'step pause'],
  },
  'expired-on-writable-replica': {
    versions: REDIS_6,
    source: 'redis 9572',
    noticed: 'Writes on a writable replica can use the values of expired keys.',
    when: ['setting replica-read-only no'],
  },
  'unsaved-sentinel-set': {
    versions: REDIS_6,
    source: 'redis 10151',
    noticed: 'SENTINEL SET replies OK even if the configuration could not be saved.',
    when: ['command sentinel set', 'mark sentinelConfigNotSaved'],
  },
  'empty-replica-listed': {
    versions: REDIS_6,
    source: 'redis 9287',
    noticed: 'CLUSTER SLOTS also lists replicas that have no data yet, so clients that read from replicas get LOADING.',
    when: ['cluster', 'application', 'full sync'],
  },
  'nodes-conf-in-place': {
    versions: ['redis-6.2', 'redis-7.0'],
    source: 'redis 10924',
    noticed: '`nodes.conf` is overwritten in place, so a power loss can corrupt it. The engine replaces it atomically.',
    when: ['cluster', 'step tornWrites', 'power loss'],
  },
  'nodes-conf-one-sync': {
    versions: ['redis-6.2', 'redis-7.0'],
    source: 'redis 10924',
    noticed: 'Saving `nodes.conf` takes one fsync. The engine takes two, so a slow disk stalls a node twice as long.',
    when: ['cluster', 'step slowDisk'],
  },
  // Replication and persistence.
  'blocked-command-checks': {
    versions: SINCE_7_2,
    source: 'redis 11012',
    noticed: 'A blocked command is checked again when it wakes, so it can fail with OOM or NOREPLICAS.',
    when: ['blocking clients', 'rejected writes'],
  },
  'signal-ends-debug-sleep': {
    versions: ['redis-6.2', 'redis-7.0', ...SINCE_7_2],
    source: 'debugCommand in debug.c',
    noticed: 'SIGTERM ends DEBUG SLEEP at once. In the engine the sleep goes on, as a slow command would.',
    when: ['command debug sleep', 'SIGTERM'],
  },
  'aof-hole-after-short-write': {
    versions: ['redis-7.0', ...SINCE_7_2],
    source: 'openNewIncrAofForAppend in aof.c',
    noticed:
      'After a rewrite, a partial write to a full disk leaves zero bytes in the AOF, and the next start fails with "Bad file format".',
    when: ['AOF', 'mark aofWriteFailed', 'restart'],
  },
  'memory-per-key': {
    versions: ['redis-7.4', 'redis-8.2', 'redis-8.8', ...VALKEY],
    source: 'redis 11695, 14595; valkey 541, 1186',
    noticed:
      'Keys take less memory than in Redis 7.0, so `maxmemory` is reached later, and eviction can choose other keys.',
    when: ['memory limit'],
  },
  'uncompressed-sync': {
    versions: ['redis-8.8'],
    source: 'redis 14575',
    noticed: 'A diskless full sync can skip compression, so it takes longer on a narrow link.',
    when: ['full sync', 'step bandwidth'],
  },
  'snapshot-saved-in-thread': {
    versions: VALKEY_9,
    source: 'valkey 1784',
    noticed: 'A replica writes a received snapshot in a background thread, so a slow disk does not delay its replies.',
    when: ['full sync', 'step slowDisk'],
  },
  'replication-priority': {
    versions: VALKEY_9,
    source: 'valkey 1838',
    noticed: 'A busy replica reads the replication stream before it serves clients, so it lags less.',
    when: ['replicas', 'step slow'],
  },
  'client-redirect': {
    versions: VALKEY,
    source: 'valkey 325',
    noticed: 'After CLIENT CAPA redirect, a replica outside a cluster replies REDIRECT with its primary.',
    when: null,
  },
  'bgsave-cancel': {
    versions: VALKEY_SINCE_8_1,
    source: 'valkey 757',
    noticed: 'BGSAVE CANCEL stops a background save.',
    when: null,
  },
  // Sentinel.
  'sentinel-config-pairs': {
    versions: SINCE_7_2,
    source: 'redis 10362, 11214',
    noticed: 'SENTINEL CONFIG SET and GET take several settings, and `loglevel`.',
    when: null,
  },
  // Cluster.
  'cluster-with-both-ports': {
    versions: SINCE_7_2,
    source: 'redis 12233',
    noticed:
      'A cluster can serve TLS and plain clients whatever `tls-cluster` is, and redirects each to its kind of port.',
    when: ['cluster', 'setting tls-port'],
  },
  'atomic-slot-migration': {
    versions: ['redis-8.8'],
    source: 'redis 14414',
    noticed:
      'CLUSTER MIGRATION moves whole slots by replication, without ASK. The engine rejects it, and moves slots key by key.',
    when: ['slot move'],
  },
  'epoch-broadcast': {
    versions: ['redis-8.8', ...VALKEY_SINCE_8_1],
    source: 'redis 14504; valkey 1813',
    noticed: 'A node announces a new config epoch immediately, so its replicas are not refused votes if it then fails.',
    when: ['mark clusterEpochCollision'],
  },
  'meet-retry': {
    versions: VALKEY,
    source: 'valkey 461',
    noticed: 'MEET is repeated until it is answered, so a broken link cannot leave only one node knowing the other.',
    when: ['membership change'],
  },
  'replicate-same-primary': {
    versions: VALKEY,
    source: 'valkey 884',
    noticed: 'CLUSTER REPLICATE with the current primary keeps the replication link.',
    when: ['command cluster replicate'],
  },
  'stale-packet-promotion': {
    versions: VALKEY_9,
    source: 'valkey 2811',
    noticed: 'Further checks of delayed messages keep a replica from turning itself into an empty primary.',
    when: ['mark clusterSubReplicaLeft'],
  },
  'blocked-client-redirect': {
    versions: VALKEY_9,
    source: 'valkey 2329',
    noticed:
      'A client that is blocked on a demoted primary gets MOVED. In the engine it gets UNBLOCKED and is disconnected.',
    when: ['cluster', 'mark blockedClientReleasedByRole'],
  },
  'new-shard-after-reset': {
    versions: VALKEY_9,
    source: 'valkey 2283',
    noticed: 'A replica gets a new shard ID at CLUSTER RESET SOFT.',
    when: ['command cluster reset'],
  },
  'cluster-link-rate': {
    versions: VALKEY_9,
    source: 'valkey 2009',
    noticed: 'A node opens a limited number of bus connections per cycle.',
    when: ['large cluster'],
  },
  'replicate-no-one': {
    versions: VALKEY_9,
    source: 'valkey 1674',
    noticed: 'CLUSTER REPLICATE NO ONE turns a replica into an empty primary.',
    when: null,
  },
  flushslot: {
    versions: VALKEY_9,
    source: 'valkey 1384',
    noticed: 'CLUSTER FLUSHSLOT deletes the keys of a slot.',
    when: null,
  },
};
