/**
 * The data node settings that the `random` generator chooses from, including extreme values.
 *
 * Invariant: no combination of settings prevents a sync unless there is also a fault. Pings come more often than the
 * shortest `repl-timeout`, and a snapshot of the workload's keys is written and loaded within that timeout.
 */
import type { VersionName } from '../../../engine/index.ts';
import type { RandomStream } from '../../base/random/streams.ts';
import type { ProcessSpec, Topology } from '../../model/topology/topology.ts';
import { type Versioned, isAvailable, oneIn, since, subsetOf } from './choices.ts';

type Directives = ProcessSpec['directives'];

export interface RandomSetting extends Versioned {
  readonly name: string;
  readonly values: readonly string[];
}

const setting = (name: string, ...values: readonly string[]): RandomSetting => ({ name, values });

/** The optional settings and their possible values. All can also be changed with CONFIG SET. */
export const SETTINGS: readonly RandomSetting[] = [
  setting('repl-backlog-size', '16384', '65536', '104857600'),
  setting('repl-backlog-ttl', '1', '5'),
  setting('repl-diskless-sync', 'yes', 'no'),
  setting('repl-diskless-load', 'swapdb', 'on-empty-db'),
  // In Redis 6.2, a backlog above this limit makes every partial resync fail.
  { ...setting('client-output-buffer-limit', 'replica 65536 0 0'), ...since('redis-7.0') },
  setting('replica-lazy-flush', 'yes', 'no'),
  setting('replica-serve-stale-data', 'no'),
  setting('lazyfree-lazy-expire', 'yes', 'no'),
  setting('lazyfree-lazy-server-del', 'yes', 'no'),
  setting('lazyfree-lazy-user-del', 'yes', 'no'),
  setting('appendfsync', 'always', 'everysec', 'no'),
  setting('aof-use-rdb-preamble', 'no'),
  setting('auto-aof-rewrite-min-size', '1024', '65536'),
  setting('no-appendfsync-on-rewrite', 'yes'),
  { ...setting('aof-timestamp-enabled', 'yes'), ...since('redis-7.0') },
  setting('rdbcompression', 'no'),
  setting('rdb-del-sync-files', 'yes'),
  setting('stop-writes-on-bgsave-error', 'no'),
  setting('key-load-delay', '1000', '10000'),
  setting('hash-max-ziplist-entries', '0', '2'),
  setting('zset-max-ziplist-entries', '0', '2'),
  setting('set-max-intset-entries', '0', '2'),
  setting('list-max-ziplist-size', '1', '2'),
  setting('list-compress-depth', '1'),
  setting('stream-node-max-entries', '1', '3'),
  setting('notify-keyspace-events', 'KEA'),
  setting('active-expire-effort', '10'),
  { ...setting('shutdown-timeout', '0', '1'), ...since('redis-7.0') },
  { ...setting('dual-channel-replication-enabled', 'yes'), ...since('valkey-8') },
];

const CLUSTER_SETTINGS: readonly RandomSetting[] = [
  setting('cluster-require-full-coverage', 'no'),
  setting('cluster-allow-reads-when-down', 'yes'),
  setting('cluster-allow-replica-migration', 'no'),
  setting('cluster-migration-barrier', '0', '2'),
  setting('cluster-replica-validity-factor', '0', '0', '3'),
];

export const SAVE_DELAY = 'rdb-key-save-delay';
/**
 * The possible delays per key of a snapshot or AOF rewrite, so that saving takes simulated time on real servers too.
 */
const SAVE_DELAYS_MICROS: readonly string[] = ['1000', '5000', '20000'];

export interface SettingNeeds {
  readonly versions: readonly VersionName[];
  readonly isCluster: boolean;
  readonly needsAof: boolean;
}

export const generateSettings = (random: RandomStream, { versions, isCluster, needsAof }: SettingNeeds): Directives => {
  const hasAof = oneIn(random, 2) || needsAof;
  const always = [
    ['appendonly', hasAof ? 'yes' : 'no'],
    ['save', ...random.pick([[''], [''], ['3600', '1'], ['1', '1'], ['5', '20']])],
    [SAVE_DELAY, random.pick(SAVE_DELAYS_MICROS)],
    ['repl-timeout', random.pick(['6', '10', '15'])],
    ['repl-ping-replica-period', random.pick(['1', '2'])],
    ['repl-diskless-sync-delay', random.pick(['0', '0', '0', '1', '2'])],
  ];
  return [...always, ...pickSettings(random, [...SETTINGS, ...(isCluster ? CLUSTER_SETTINGS : [])], versions)];
};

const pickSettings = (
  random: RandomStream,
  rows: readonly RandomSetting[],
  versions: readonly VersionName[],
): Directives =>
  subsetOf(random, rows)
    .map((row) => [row, random.pick(row.values)] as const)
    .flatMap(([row, value]) => (isAvailable(row, versions) ? [[row.name, ...value.split(' ')]] : []));

const REDIS_8: Versioned = { versions: ['redis-8.2', 'redis-8.8'] };

const FURTHER_SETTINGS: readonly RandomSetting[] = [
  setting('hash-max-ziplist-value', '8'),
  setting('zset-max-ziplist-value', '8'),
  { ...setting('set-max-listpack-value', '8'), ...since('redis-7.2') },
  { ...setting('set-max-listpack-entries', '0', '2'), ...since('redis-7.2') },
  setting('stream-node-max-bytes', '100'),
  setting('hll-sparse-max-bytes', '20'),
  setting('sanitize-dump-payload', 'yes'),
  setting('lazyfree-lazy-user-flush', 'yes', 'no'),
  setting('rdbchecksum', 'no'),
  { ...setting('repl-diskless-sync-max-replicas', '1', '2'), ...since('redis-7.0') },
  { ...setting('replica-full-sync-buffer-limit', '1024', '16384'), ...REDIS_8 },
  { ...setting('repl-rdb-channel', 'no'), ...REDIS_8 },
];

/**
 * Adds the settings that version 2 of the generator introduced. Each node gets its own value of `replica-priority` or
 * `cluster-replica-no-failover`, if that setting is used.
 */
export const withFurtherSettings = (
  random: RandomStream,
  topology: Topology,
  versions: readonly VersionName[],
): Topology => {
  const { cluster, processes } = topology;
  // Skip `min-replicas-to-write` in clusters: a generated shard with no replica would never accept a write.
  const needsReplica = cluster === undefined && processes.length > 1 && oneIn(random, 8);
  const common = [
    ...pickSettings(random, FURTHER_SETTINGS, versions),
    ...(needsReplica
      ? [
          ['min-replicas-to-write', '1'],
          ['min-replicas-max-lag', random.pick(['2', '5'])],
        ]
      : []),
  ];
  const rank =
    cluster === undefined
      ? setting('replica-priority', '0', '1', '100')
      : setting('cluster-replica-no-failover', 'yes', 'no');
  const isRanked = oneIn(random, 8);
  // With `replica-serve-stale-data no`, a Redis 6.2 replica partitioned from its primary reconnects in a tight loop,
  // and the run takes minutes.
  const isKept = ([name]: Directives[number]): boolean =>
    name !== 'replica-serve-stale-data' || isAvailable(since('redis-7.0'), versions);
  const own = (): Directives => (isRanked ? [[rank.name, random.pick(rank.values)]] : []);
  return {
    ...topology,
    processes: processes.map((process) =>
      process.kind === 'redis'
        ? { ...process, directives: [...process.directives.filter(isKept), ...common, ...own()] }
        : process,
    ),
  };
};
