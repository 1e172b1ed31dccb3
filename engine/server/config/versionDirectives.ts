/**
 * Describes how the directives of each version differ from those of Redis 7.0 in `parameters.ts`. `settingEffects.ts`
 * lists the directives that have no effect in this engine.
 * Source: CONFIG GET and CONFIG SET of each version, compared by test. Redis 8.2: CONFIG GET * of 8.2.3, and its
 * release notes.
 */
import type { Version, VersionName } from '../../versions.ts';
import { ANNOUNCED_IP, NODE_NAME, SLOT_STATS, clientAddress, eventClasses, powerOfTwo } from './versionValidators.ts';
import {
  LONG_MAX,
  PARAMETERS,
  type Parameter,
  choice,
  flag,
  hidden,
  integer,
  long,
  memory,
  signalOptions,
  text,
  words,
} from './parameters.ts';
import { REDIS_6_SET_ERRORS, SET_ERRORS, type SetErrors } from './setErrors.ts';

export interface VersionDirectives {
  /** Directives that are new or differ from Redis 7.0. If a name appears more than once, the last entry applies. */
  readonly parameters: readonly Parameter[];
  /** Directives of Redis 7.0 that this version rejects. The engine uses their defaults. */
  readonly lacks: readonly string[];
  /** Obsolete directives, which are ignored in files and unknown to CONFIG. */
  readonly givenUp: readonly string[];
  /** Directives that only files and the command line can set. They are unknown to CONFIG. */
  readonly onlyAtStart: readonly string[];
  /** The error messages of CONFIG SET in this version. */
  readonly errors: SetErrors;
  /** Maps each additional alias of a directive to its internal name. */
  readonly names: ReadonlyMap<string, string>;
}

/** Returns a directive of Redis 7.0 with some of its properties changed. */
const changed = (name: string, change: (parameter: Parameter) => Parameter): readonly Parameter[] =>
  PARAMETERS.filter((parameter) => parameter.name === name).map(change);

const unhidden = ({ isHidden: _isHidden, ...parameter }: Parameter): Parameter => parameter;

const disklessLoad = (further: string): Parameter => ({
  ...choice('repl-diskless-load', 'disabled', ['disabled', 'on-empty-db', 'swapdb', further]),
  waitsForLoading: true,
});

const port = (name: string): Parameter => integer(name, 0, 0, 65535);

const extendDirectives = (base: VersionDirectives, more: Partial<VersionDirectives>): VersionDirectives => ({
  parameters: [...base.parameters, ...(more.parameters ?? [])],
  lacks: more.lacks ?? base.lacks,
  givenUp: [...base.givenUp, ...(more.givenUp ?? [])],
  onlyAtStart: more.onlyAtStart ?? base.onlyAtStart,
  errors: base.errors,
  names: new Map([...base.names, ...(more.names ?? [])]),
});

const ZIPLIST_LIMITS: readonly string[] = ['list-max-ziplist-entries', 'list-max-ziplist-value'];

const REDIS_6_2: VersionDirectives = {
  parameters: [
    flag('gopher-enabled', 'no'),
    flag('lua-replicate-commands', 'yes'),
    flag('disable-thp', 'yes'),
    eventClasses('', 'n'),
    ...['use-exit-on-panic', 'key-load-delay', 'rdb-key-save-delay', 'watchdog-period'].flatMap((name) =>
      changed(name, unhidden),
    ),
  ],
  lacks: [
    'aof-disable-auto-gc',
    'aof-timestamp-enabled',
    'appenddirname',
    'bind-source-addr',
    'cluster-allow-pubsubshard-when-down',
    'cluster-announce-hostname',
    'cluster-link-sendbuf-limit',
    'cluster-port',
    'cluster-preferred-endpoint-type',
    'enable-debug-command',
    'enable-module-command',
    'enable-protected-configs',
    'latency-tracking',
    'latency-tracking-info-percentiles',
    'loading-process-events-interval-bytes',
    'lua-enable-deprecated-api',
    'maxmemory-clients',
    'propagation-error-behavior',
    'repl-diskless-sync-max-replicas',
    'replica-ignore-disk-write-errors',
    'shutdown-on-sigint',
    'shutdown-on-sigterm',
    'shutdown-timeout',
    'socket-mark-id',
    // Redis 6.2 has the following directives only under their older names.
    'busy-reply-threshold',
    'hash-max-listpack-entries',
    'hash-max-listpack-value',
    'list-max-listpack-size',
    'zset-max-listpack-entries',
    'zset-max-listpack-value',
  ],
  givenUp: ZIPLIST_LIMITS,
  onlyAtStart: ['cluster-config-file', 'replicaof'],
  errors: REDIS_6_SET_ERRORS,
  names: new Map(),
};

const REDIS_7_0: VersionDirectives = {
  parameters: [],
  lacks: [],
  givenUp: [...ZIPLIST_LIMITS, 'lua-replicate-commands'],
  onlyAtStart: [],
  errors: SET_ERRORS,
  names: new Map(),
};

const REDIS_7_2 = extendDirectives(REDIS_7_0, {
  parameters: [
    long('set-max-listpack-entries', 128),
    long('set-max-listpack-value', 64),
    text('locale-collate'),
    NODE_NAME,
    hidden(long('cluster-ping-interval', 0)),
    choice('loglevel', 'notice', ['debug', 'verbose', 'notice', 'warning', 'nothing']),
    ...changed('aof-disable-auto-gc', hidden),
  ],
});

const REDIS_7_4 = extendDirectives(REDIS_7_2, {
  parameters: [
    integer('max-new-connections-per-cycle', 10, 1, 1000),
    integer('max-new-tls-connections-per-cycle', 1, 1, 1000),
    integer('maxmemory-samples', 5, 1, 64),
    flag('hide-user-data-from-log', 'no'),
  ],
  names: new Map([
    ['server-cpulist', 'server_cpulist'],
    ['bio-cpulist', 'bio_cpulist'],
    ['aof-rewrite-cpulist', 'aof_rewrite_cpulist'],
    ['bgsave-cpulist', 'bgsave_cpulist'],
  ]),
});

const REDIS_8_2 = extendDirectives(REDIS_7_4, {
  parameters: [
    hidden(flag('repl-rdb-channel', 'yes')),
    memory('replica-full-sync-buffer-limit', 0),
    flag('cluster-slot-stats-enabled', 'no'),
    integer('cluster-compatibility-sample-ratio', 0, 0, 100),
    hidden(integer('prefetch-batch-max-size', 16, 0, 128)),
    eventClasses('oc'),
  ],
  givenUp: ['io-threads-do-reads'],
});

const REDIS_8_8 = extendDirectives(REDIS_8_2, {
  parameters: [
    long('aof-load-corrupt-tail-max-size', 0),
    powerOfTwo(integer('array-slice-size', 4096, 256, 65536)),
    integer('array-sparse-kmax', 10, 0, 256),
    integer('array-sparse-kmin', 5, 0, 256),
    ANNOUNCED_IP,
    memory('cluster-slot-migration-handoff-max-lag-bytes', 1048576),
    hidden(integer('cluster-slot-migration-max-archived-tasks', 32, 1)),
    hidden(long('cluster-slot-migration-sync-buffer-drain-timeout', 60000)),
    long('cluster-slot-migration-write-pause-timeout', 10000),
    SLOT_STATS,
    flag('key-memory-histograms', 'no'),
    hidden(flag('lazyexpire-nested-arbitrary-keys', 'yes')),
    hidden(integer('loading-process-events-interval-bytes', 524288, 1024)),
    integer('lookahead', 16, 1),
    integer('slowlog-entry-max-argc', 32, 2),
    long('slowlog-entry-max-string-len', 128, 1),
    choice('maxmemory-policy', 'noeviction', [
      'volatile-lru',
      'volatile-lfu',
      'volatile-random',
      'volatile-ttl',
      'volatile-lrm',
      'allkeys-lru',
      'allkeys-lfu',
      'allkeys-random',
      'allkeys-lrm',
      'noeviction',
    ]),
    eventClasses('ocaSTIV'),
    disklessLoad('flushdb'),
    integer('stream-idmp-duration', 100, 1, 86400),
    integer('stream-idmp-maxsize', 100, 1, 10_000),
    choice('tls-auth-clients-user', 'off', ['CN', 'off']),
    flag('vset-force-single-threaded-execution', 'no'),
  ],
});

const VALKEY_8 = extendDirectives(REDIS_7_4, {
  parameters: [
    text('availability-zone'),
    clientAddress(4),
    clientAddress(6),
    long('cluster-blacklist-ttl', 60, -LONG_MAX),
    flag('cluster-slot-stats-enabled', 'no'),
    hidden(text('debug-context')),
    hidden(flag('enable-debug-assert', 'no', false)),
    integer('events-per-io-thread', 2),
    flag('extended-redis-compatibility', 'no'),
    flag('hide-user-data-from-log', 'yes'),
    integer('prefetch-batch-max-size', 16, 0, 128),
    text('unixsocketgroup', '', false),
    flag('dual-channel-replication-enabled', 'no'),
  ],
  lacks: ['lua-enable-deprecated-api'],
  names: new Map([
    ['primaryauth', 'masterauth'],
    ['primaryuser', 'masteruser'],
  ]),
});

const VALKEY_8_1 = extendDirectives(VALKEY_8, {
  parameters: [
    integer('active-defrag-cycle-us', 500, 0, 100_000),
    integer('cluster-manual-failover-timeout', 5000, 1),
    long('commandlog-large-reply-max-len', 128),
    long('commandlog-large-request-max-len', 128),
    long('commandlog-reply-larger-than', 1048576, -1),
    long('commandlog-request-larger-than', 1048576, -1),
    hidden(integer('events-per-io-thread', 2)),
    flag('import-mode', 'no'),
    integer('io-threads', 1, 1, 256, false),
    hidden({ ...flag('lua-enable-deprecated-api', 'no'), isProtected: true }),
    choice('log-format', 'legacy', ['legacy', 'logfmt']),
    choice('log-timestamp-format', 'legacy', ['legacy', 'iso8601', 'milliseconds']),
    choice('rdb-version-check', 'strict', ['strict', 'relaxed']),
    words('rdma-bind', ''),
    integer('rdma-completion-vector', -1, -1, 1024, false),
    port('rdma-port'),
    integer('rdma-rx-size', 1048576, 65536, 16777216, false),
    disklessLoad('flush-before-load'),
  ],
  lacks: [],
  givenUp: ['dynamic-hz', 'io-threads-do-reads'],
  names: new Map([
    ['commandlog-execution-slower-than', 'slowlog-log-slower-than'],
    ['commandlog-slow-execution-max-len', 'slowlog-max-len'],
    ['lua-enable-insecure-api', 'lua-enable-deprecated-api'],
  ]),
});

const VALKEY_9 = extendDirectives(VALKEY_8_1, {
  parameters: [
    port('cluster-announce-client-port'),
    port('cluster-announce-client-tls-port'),
    choice('cluster-config-save-behavior', 'sync', ['sync', 'best-effort']),
    { ...integer('cluster-databases', 1, 1), mutable: false },
    hidden(integer('cluster-message-gossip-perc', 10, 1, 100)),
    long('cluster-slot-migration-log-max-len', 1000),
    text('hash-seed', '', false),
    integer('io-threads', 1, 1, 256),
    hidden(flag('io-threads-always-active', 'no')),
    choice('log-format', 'legacy', ['legacy', 'logfmt', 'json']),
    hidden(integer('min-io-threads-avoid-copy-reply', 7)),
    hidden(integer('min-string-size-avoid-copy-reply', 16384)),
    hidden(integer('min-string-size-avoid-copy-reply-threaded', 65536)),
    flag('mptcp', 'no', false),
    flag('repl-mptcp', 'no', false),
    ...signalOptions('safe', 'failover'),
    memory('slot-migration-max-failover-repl-bytes', 0, -1),
    choice('tls-auth-clients-user', 'off', ['CN', 'URI', 'off']),
    integer('tls-auto-reload-interval', 0),
  ],
  givenUp: ['events-per-io-thread'],
});

const DIRECTIVES: Readonly<Record<VersionName, VersionDirectives>> = {
  'redis-6.2': REDIS_6_2,
  'redis-7.0': REDIS_7_0,
  'redis-7.2': REDIS_7_2,
  'redis-7.4': REDIS_7_4,
  'redis-8.2': REDIS_8_2,
  'redis-8.8': REDIS_8_8,
  'valkey-8': VALKEY_8,
  'valkey-8.1': VALKEY_8_1,
  'valkey-9': VALKEY_9,
};

export const directivesOf = ({ name }: Pick<Version, 'name'>): VersionDirectives => DIRECTIVES[name];
