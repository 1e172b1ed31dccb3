/**
 * The directives that the engine accepts, shows and rewrites, but does not act on. All others are modelled;
 * `test/unit/engine/server/config/parameters.test.ts` compares these lists with the sources.
 */
import { bytes } from '../../core/bytes.ts';
import { ConfigError } from '../../core/errors.ts';
import { type VersionName, versionOf } from '../../versions.ts';
import { Config } from './config.ts';

/** Ignored directives that cannot affect data loss or downtime with a simulation's small datasets, grouped by topic. */
export const HARMLESS_SETTINGS: Readonly<Record<string, readonly string[]>> = {
  'memory layout': [
    'active-defrag-cycle-max',
    'active-defrag-cycle-min',
    'active-defrag-cycle-us',
    'active-defrag-ignore-bytes',
    'active-defrag-max-scan-fields',
    'active-defrag-threshold-lower',
    'active-defrag-threshold-upper',
    'activedefrag',
    'activerehashing',
    'disable-thp',
    'hash-seed',
    'jemalloc-bg-thread',
    'list-compress-depth',
    'set-max-listpack-entries',
    'set-max-listpack-value',
  ],
  throughput: [
    'aof-rewrite-incremental-fsync',
    'aof_rewrite_cpulist',
    'bgsave_cpulist',
    'bio_cpulist',
    'dynamic-hz',
    'events-per-io-thread',
    'io-threads',
    'io-threads-always-active',
    'io-threads-do-reads',
    'lookahead',
    'max-new-connections-per-cycle',
    'max-new-tls-connections-per-cycle',
    'maxmemory-eviction-tenacity',
    'min-io-threads-avoid-copy-reply',
    'min-string-size-avoid-copy-reply',
    'min-string-size-avoid-copy-reply-threaded',
    'prefetch-batch-max-size',
    'rdb-save-incremental-fsync',
    'server_cpulist',
  ],
  'logs, names and statistics': [
    'availability-zone',
    'cluster-announce-human-nodename',
    'cluster-compatibility-sample-ratio',
    'cluster-slot-migration-max-archived-tasks',
    'cluster-slot-stats-enabled',
    'commandlog-large-reply-max-len',
    'commandlog-large-request-max-len',
    'commandlog-reply-larger-than',
    'commandlog-request-larger-than',
    'crash-memcheck-enabled',
    'debug-context',
    'enable-debug-assert',
    'extended-redis-compatibility',
    'hide-user-data-from-log',
    'ignore-warnings',
    'key-memory-histograms',
    'log-format',
    'log-timestamp-format',
    'syslog-enabled',
    'syslog-facility',
    'syslog-ident',
    'watchdog-period',
  ],
  'operating system': [
    'locale-collate',
    'oom-score-adj',
    'oom-score-adj-values',
    'socket-mark-id',
    'supervised',
    'unixsocketgroup',
  ],
  'features that the engine does not have': [
    'array-slice-size',
    'array-sparse-kmax',
    'array-sparse-kmin',
    'enable-module-command',
    'gopher-enabled',
    'lua-enable-deprecated-api',
    'rdma-bind',
    'rdma-completion-vector',
    'rdma-rx-size',
    'sanitize-dump-payload',
    'vset-force-single-threaded-execution',
  ],
};

/** Ignored directives that could change an outcome, each with a description of its effect on a real server. */
export const UNMODELLED_SETTINGS: Readonly<Record<string, string>> = {
  'aof-load-corrupt-tail-max-size': 'Drops a corrupt end of the AOF at startup, up to this size, instead of exiting.',
  'cluster-announce-client-ipv4': 'The address that IPv4 clients are redirected to.',
  'cluster-announce-client-ipv6': 'The address that IPv6 clients are redirected to.',
  'cluster-announce-client-port': 'The port that clients are redirected to.',
  'cluster-announce-client-tls-port': 'The port that TLS clients are redirected to.',
  'cluster-blacklist-ttl': 'How long gossip cannot add a forgotten node again. The engine uses 60 seconds.',
  'cluster-databases': 'The number of databases in a cluster. The engine has one.',
  'cluster-message-gossip-perc': 'The percentage of nodes that each message gossips about. The engine uses 10.',
  'cluster-ping-interval': 'How often nodes ping each other. The engine uses half the node timeout.',
  'cluster-slot-migration-handoff-max-lag-bytes': 'The lag at which an atomic slot migration pauses writes.',
  'cluster-slot-migration-sync-buffer-drain-timeout': 'How long an atomic slot migration may take to catch up.',
  'cluster-slot-migration-write-pause-timeout': 'How long an atomic slot migration may pause writes.',
  'import-mode': 'A primary neither expires nor evicts keys.',
  'lazyexpire-nested-arbitrary-keys': 'Whether SCAN and RANDOMKEY delete expired keys inside transactions and scripts.',
  'lua-replicate-commands': 'With `no`, scripts are replicated as scripts. The engine replicates their effects.',
  mptcp: 'Accepts Multipath TCP connections, which can survive the loss of one path.',
  'rdb-version-check': 'With `relaxed`, tries to load snapshots of newer versions.',
  'rdma-port': 'Accepts clients over RDMA.',
  'repl-disable-tcp-nodelay': 'Delays the replication stream by up to 40 ms, so a failover can lose more writes.',
  'repl-mptcp': 'Replicates over Multipath TCP.',
  'replica-full-sync-buffer-limit': 'Limits the stream that a replica buffers during a full sync.',
  'tls-auth-clients-user': 'Authenticates clients by their certificates.',
  'tls-auto-reload-interval': 'Reloads certificates periodically, so renewed ones take effect.',
};

type StringList = readonly string[];

/** Returns why a server of this version would refuse to start with this line, or null if the line is valid. */
export const directiveProblem = (config: Config, [name = '', ...values]: StringList): string | null => {
  const spelled = bytes(name.toLowerCase());
  try {
    config.load([
      { name: spelled, values: values.map((one) => bytes(one)), place: '', written: { number: 0, text: spelled } },
    ]);
    return null;
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return error.line?.reason ?? error.message;
  }
};

/** Returns the unmodelled settings that the configuration lines set to a non-default value. */
export const unmodelledSettings = (version: VersionName | undefined, lines: readonly StringList[]): StringList => {
  const names = lines
    .filter(([name = '']) => Object.hasOwn(UNMODELLED_SETTINGS, name.toLowerCase()))
    .flatMap((words) => {
      const config = new Config(undefined, versionOf(version));
      directiveProblem(config, words);
      return [...config.present()].filter(({ isDefault }) => !isDefault).map(({ parameter }) => parameter.name);
    });
  return [...new Set(names)];
};
