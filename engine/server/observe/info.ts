/**
 * Builds the reply to INFO, with sections and fields in Redis's order. `machineInfo.ts` adds the fields about a real
 * machine. Source: server.c of Redis 7.0 (genRedisInfoString).
 */
import type { Host } from '../../host.ts';
import { type Bytes, bytes, lower } from '../../core/bytes.ts';
import { INFO_EXPIRES_TRACKED, INFO_MEMORY_OF_REPLICAS } from '../../protocol/wireNames.ts';
import type { InfoLine } from '../../replication/replicationInfo.ts';
import { replicationInfo } from '../../replication/replicationInfo.ts';
import type { ReplicationServices } from '../../replication/services.ts';
import type { Config } from '../config/config.ts';
import type { DispatchDependencies } from '../dispatch.ts';
import { type MachineFigures, type ThroughputMeter, withMachineLines } from './machineInfo.ts';
import type { MemoryUse } from '../memory/memoryUse.ts';
import type { Migrations } from '../cluster/migrate.ts';
import type { Scripting } from '../scripts/scripting.ts';
import type { ProcessState } from '../state/processState.ts';
import type { Command } from '../catalogue/commandTable.ts';
import type { Version } from '../../versions.ts';

export interface InfoDependencies extends DispatchDependencies {
  readonly migrations: Pick<Migrations, 'cachedSockets'>;
  readonly dispatch: { readonly commands: ReadonlyMap<string, Command> };
  readonly memory: MemoryUse;
  readonly scripting: Scripting;
  /** Reads the metrics of the real machine, or null if the server does not run on one. */
  readonly machine: (() => MachineFigures) | null;
  readonly throughput: ThroughputMeter;
  /** Returns how much longer a pending shutdown will wait, or null if none is pending. */
  readonly shutdownMs: () => number | null;
}

const DEFAULT_SECTIONS: readonly string[] = [
  'server',
  'clients',
  'memory',
  'persistence',
  'stats',
  'replication',
  'cpu',
  'modules',
  'errorstats',
  'cluster',
  'keyspace',
];
const ALL_SECTIONS: readonly string[] = [
  ...DEFAULT_SECTIONS.slice(0, 7),
  'modules',
  'commandstats',
  'errorstats',
  'latencystats',
  'cluster',
  'keyspace',
];

/** Joins the requested sections into the text of INFO. `lines` returns null for an unknown section. */
export const sectionsText = (
  requested: readonly Bytes[],
  defaults: readonly string[],
  all: readonly string[],
  lines: (name: string) => readonly InfoLine[] | null,
): Bytes => {
  const names =
    requested.length === 0
      ? defaults
      : requested.flatMap((name) => {
          const section = lower(name) as string;
          if (section === 'default') return defaults;
          return section === 'all' || section === 'everything' ? all : [section];
        });
  const texts: string[] = [];
  for (const name of new Set(names)) {
    const found = lines(name);
    if (found === null) continue;
    const title = name.charAt(0).toUpperCase() + name.slice(1);
    let text = `# ${title === 'Cpu' ? 'CPU' : title}\r\n`;
    for (const [field, value] of found) text += `${field}:${value}\r\n`;
    texts.push(text);
  }
  return bytes(texts.join('\r\n'));
};

/** Returns the INFO text of the requested sections, or of the default sections. Unknown names are ignored. */
export const infoText = (deps: InfoDependencies, requested: readonly Bytes[]): Bytes =>
  sectionsText(requested, DEFAULT_SECTIONS, ALL_SECTIONS, (name) => {
    const lines = section(deps, name);
    const { host, keyspace, machine, throughput, state } = deps;
    return lines === null || machine === null
      ? lines
      : withMachineLines(name, lines, machine(), throughput, Math.floor((host.wallMs() - state.startedMs) / 1000), {
          unexpected_error_replies: state.stats.unexpectedErrors,
          [INFO_EXPIRES_TRACKED]: keyspace.ownExpiring.size,
          reply_buffer_shrinks: state.bufferResizing.shrunk,
          reply_buffer_expands: state.bufferResizing.grown,
        });
  });

const section = (deps: InfoDependencies, name: string): readonly InfoLine[] | null => {
  switch (name) {
    case 'server': {
      const left = deps.shutdownMs();
      return [
        ...serverLines(deps, deps.config.flag('cluster-enabled') ? 'cluster' : 'standalone'),
        ...(left === null ? [] : [['shutdown_in_milliseconds', left] as const]),
      ];
    }
    case 'clients':
      return clientLines(deps, deps.blocked.size, deps.tracking.counts.clients);
    case 'memory':
      return memory(deps);
    case 'persistence':
      return persistence(deps);
    case 'stats':
      return stats(deps);
    case 'replication':
      return replicationInfo(servicesOf(deps), deps.primarySide, deps.replicaSide, deps.failover);
    case 'cpu':
    case 'modules':
      return [];
    case 'commandstats':
      return commandStats(deps.dispatch.commands);
    case 'latencystats':
      return latencyStats(deps.dispatch.commands, deps.config);
    case 'errorstats':
      return [...deps.state.errors]
        .sort(([left], [right]) => (left < right ? -1 : 1))
        .map(([code, count]): InfoLine => [`errorstat_${code.replace(/[#:\r\n]/g, '_')}`, `count=${count}`]);
    case 'cluster':
      return [['cluster_enabled', deps.config.flag('cluster-enabled') ? 1 : 0]];
    case 'keyspace':
      return keyspaceLines(deps);
    default:
      return null;
  }
};

const servicesOf = (deps: InfoDependencies): Pick<ReplicationServices, 'history' | 'settings' | 'host'> => ({
  history: deps.state.history,
  settings: deps.config,
  host: deps.host,
});

/** The dependencies of the INFO sections that servers and sentinels share. */
export interface ProcessInfoDependencies {
  readonly host: Host;
  readonly config: Config;
  readonly state: ProcessState;
}

export const serverLines = (
  { host, config, state }: ProcessInfoDependencies,
  mode: 'standalone' | 'sentinel' | 'cluster',
): InfoLine[] => {
  const seconds = Math.floor((host.wallMs() - state.startedMs) / 1000);
  return [
    ['redis_version', config.version.compatible],
    ...valkeyLines(config.version),
    ['redis_git_sha1', '00000000'],
    ['redis_git_dirty', 0],
    ['redis_build_id', 'faultline'],
    ['redis_mode', mode],
    ['arch_bits', 64],
    ['process_id', host.pid],
    ['run_id', state.runId],
    ['tcp_port', config.number('port') === 0 ? config.number('tls-port') : config.number('port')],
    ['server_time_usec', host.wallMicros()],
    ['uptime_in_seconds', seconds],
    ['uptime_in_days', Math.floor(seconds / 86400)],
    ['hz', config.number('hz')],
    ['configured_hz', config.number('hz')],
    ['config_file', state.configFile],
  ];
};

const valkeyLines = ({ product, number }: Version): readonly InfoLine[] =>
  product === 'valkey'
    ? [
        ['server_name', product],
        ['valkey_version', number],
        ['valkey_release_stage', 'ga'],
      ]
    : [];

export const clientLines = ({ config, state }: ProcessInfoDependencies, blocked: number, tracking = 0): InfoLine[] => {
  let connected = 0;
  let withTimeout = 0;
  for (const { kind, blocked: wait } of state.clients.values()) {
    if (kind !== 'replica') connected++;
    if (wait !== null && 'deadlineMs' in wait && wait.deadlineMs !== Infinity) withTimeout++;
  }
  return [
    ['connected_clients', connected],
    ['cluster_connections', 0],
    ['maxclients', config.number('maxclients')],
    ['blocked_clients', blocked],
    ['tracking_clients', tracking],
    ['clients_in_timeout_table', withTimeout],
  ];
};

/** Builds the memory section of INFO. All sizes are estimates from `memoryUse.ts`. */
const memory = ({ config, keyspace, memory: use, scripting }: InfoDependencies): InfoLine[] => {
  const { total, peak, overhead, startup, dataset, backlog, replicas, notCounted, clients, aofBuffer } = use.stats();
  const limit = config.number('maxmemory');
  return [
    ['used_memory', total],
    ['used_memory_human', humanBytes(total)],
    ['used_memory_peak', peak],
    ['used_memory_peak_human', humanBytes(peak)],
    ['used_memory_peak_perc', `${hundredths((total / peak) * 100)}%`],
    ['used_memory_overhead', overhead],
    ['used_memory_startup', startup],
    ['used_memory_dataset', dataset],
    ['number_of_cached_scripts', scripting.cache.size],
    ['number_of_functions', scripting.libraries.functionCount],
    ['number_of_libraries', scripting.libraries.all.length],
    ['maxmemory', limit],
    ['maxmemory_human', humanBytes(limit)],
    ['maxmemory_policy', config.text('maxmemory-policy')],
    ['mem_not_counted_for_evict', notCounted],
    ['mem_replication_backlog', backlog],
    ['mem_total_replication_buffers', backlog + replicas],
    [INFO_MEMORY_OF_REPLICAS, replicas],
    ['mem_clients_normal', clients],
    ['mem_cluster_links', 0],
    ['mem_aof_buffer', aofBuffer],
    ['lazyfree_pending_objects', 0],
    ['lazyfreed_objects', keyspace.lazilyFreed],
  ];
};

const HUMAN_UNITS = ['K', 'M', 'G', 'T'] as const;

/** Formats a size in human-readable form, such as `1.08M`. */
const humanBytes = (size: number): string => {
  if (size < 1024) return `${size}B`;
  let value = size / 1024;
  let unit = 0;
  for (; value >= 1024 && unit < HUMAN_UNITS.length - 1; unit++) value /= 1024;
  return `${hundredths(value)}${HUMAN_UNITS[unit] as string}`;
};

const persistence = ({ host, machine, state, persistence: { aof } }: InfoDependencies): InfoLine[] => {
  const { saver } = state;
  // The progress of a snapshot child cannot be observed in the simulation.
  const { processed, total } = machine === null ? { processed: 0, total: 0 } : saver.progress;
  const { stats: saves } = saver;
  const now = Math.floor(host.wallMs() / 1000);
  const saving = saver.activeKind === 'disk' || saver.activeKind === 'socket';
  const { rewriteStats, writer } = aof;
  const lines: InfoLine[] = [
    ['loading', state.loading && !state.asyncLoading ? 1 : 0],
    ['async_loading', state.asyncLoading ? 1 : 0],
    ['current_cow_peak', 0],
    ['current_cow_size', 0],
    ['current_cow_size_age', 0],
    ['current_fork_perc', total === 0 ? '0.00' : hundredths((processed * 100) / total)],
    ['current_save_keys_processed', processed],
    ['current_save_keys_total', total],
    ['rdb_changes_since_last_save', saves.dirty],
    ['rdb_bgsave_in_progress', saving ? 1 : 0],
    ['rdb_last_save_time', saves.lastSaveUnixSeconds],
    ['rdb_last_bgsave_status', saves.lastOk ? 'ok' : 'err'],
    ['rdb_last_bgsave_time_sec', saves.lastDurationSeconds],
    ['rdb_current_bgsave_time_sec', saving ? now - saver.startedUnixSeconds : -1],
    ['rdb_saves', saves.saves],
    ['rdb_last_cow_size', 0],
    ['rdb_last_load_keys_expired', state.stats.keysLoadExpired],
    ['rdb_last_load_keys_loaded', state.stats.keysLoaded],
    ['aof_enabled', aof.state === 'off' ? 0 : 1],
    ['aof_rewrite_in_progress', saver.activeKind === 'rewrite' ? 1 : 0],
    ['aof_rewrite_scheduled', aof.isRewriteScheduled ? 1 : 0],
    ['aof_last_rewrite_time_sec', rewriteStats.lastSeconds],
    ['aof_current_rewrite_time_sec', saver.activeKind === 'rewrite' ? now - rewriteStats.startedUnixSeconds : -1],
    ['aof_last_bgrewrite_status', rewriteStats.lastOk ? 'ok' : 'err'],
    ['aof_rewrites', rewriteStats.rewrites],
    ['aof_rewrites_consecutive_failures', aof.limit.failures],
    ['aof_last_write_status', writer.lastWriteOk ? 'ok' : 'err'],
    ['aof_last_cow_size', 0],
    ['module_fork_in_progress', 0],
    ['module_fork_last_cow_size', 0],
  ];
  if (aof.state !== 'off') {
    lines.push(
      ['aof_current_size', aof.currentBytes],
      ['aof_base_size', aof.baseBytes],
      ['aof_pending_rewrite', 0],
      ['aof_buffer_length', writer.bufferLength],
      ['aof_pending_bio_fsync', writer.pendingSyncs],
      ['aof_delayed_fsync', writer.delayedSyncs],
    );
  }
  if (state.loading) lines.push(['loading_start_time', Math.floor(state.loadingStartedMs / 1000)]);
  return lines;
};

const stats = ({ keyspace, migrations, primarySide, pubsub, state, tracking }: InfoDependencies): InfoLine[] => {
  const { stats: counted, saver } = state;
  return [
    ['total_connections_received', counted.connections],
    ['total_commands_processed', counted.commands],
    ['total_net_input_bytes', counted.bytesIn],
    ['total_net_output_bytes', counted.bytesOut],
    ['rejected_connections', counted.rejectedConnections],
    ['sync_full', primarySide.counters.full],
    ['sync_partial_ok', primarySide.counters.partialOk],
    ['sync_partial_err', primarySide.counters.partialRefused],
    ['expired_keys', counted.expiredKeys],
    ['evicted_keys', counted.evictedKeys],
    ['evicted_clients', counted.evictedClients],
    ['keyspace_hits', keyspace.hits],
    ['keyspace_misses', keyspace.misses],
    ['pubsub_channels', pubsub.count('channel')],
    ['pubsub_patterns', pubsub.count('pattern')],
    ['pubsubshard_channels', pubsub.count('shard')],
    ['total_forks', saver.stats.forks],
    ['migrate_cached_sockets', migrations.cachedSockets],
    ['tracking_total_keys', tracking.counts.keys],
    ['tracking_total_items', tracking.counts.items],
    ['tracking_total_prefixes', tracking.counts.prefixes],
    ['total_error_replies', counted.errorReplies],
    ['total_reads_processed', counted.readsProcessed],
    ['total_writes_processed', counted.writesProcessed],
  ];
};

const commandStats = (table: ReadonlyMap<string, Command>): InfoLine[] => {
  const lines: InfoLine[] = [];
  for (const command of withSubcommands(table)) {
    if (command.calls + command.rejected > 0) {
      const average = command.calls === 0 ? '0.00' : hundredths(command.micros / command.calls);
      lines.push([
        `cmdstat_${command.name}`,
        `calls=${command.calls},usec=${command.micros},usec_per_call=${average},` +
          `rejected_calls=${command.rejected},failed_calls=${command.failed}`,
      ]);
    }
  }
  return lines;
};

/** Percentiles of the duration of each command that was called, in microseconds. */
const latencyStats = (table: ReadonlyMap<string, Command>, config: Config): InfoLine[] => {
  const requested = config
    .text('latency-tracking-info-percentiles')
    .split(' ')
    .filter((word) => word !== '');
  return withSubcommands(table).flatMap(({ name, latency }): InfoLine[] =>
    latency === null
      ? []
      : [
          [
            `latency_percentiles_usec_${name}`,
            requested.map((percent) => `p${percent}=${thousandths(latency.percentile(Number(percent)))}`).join(','),
          ],
        ],
  );
};

const withSubcommands = (table: ReadonlyMap<string, Command>): Command[] =>
  [...table.values()].flatMap((command) => [command, ...(command.subcommands?.values() ?? [])]);

const hundredths = (value: number): string => {
  const whole = Math.floor(value * 100 + 0.5);
  return `${Math.floor(whole / 100)}.${String(whole % 100).padStart(2, '0')}`;
};

/** Formats nanoseconds as microseconds with three decimal places. */
const thousandths = (nanos: number): string => `${Math.floor(nanos / 1000)}.${String(nanos % 1000).padStart(3, '0')}`;

const keyspaceLines = ({ keyspace }: InfoDependencies): InfoLine[] =>
  keyspace.databases
    .filter((database) => database.visibleSize > 0)
    .map((database): InfoLine => {
      const imported =
        keyspace.importedSlots === null ? [] : database.expiringEntries().filter(({ key }) => database.isImported(key));
      return [
        `db${database.id}`,
        `keys=${database.visibleSize + keyspace.ballastKeys(database)},expires=${database.expiringSize - imported.length},avg_ttl=0`,
      ];
    });
