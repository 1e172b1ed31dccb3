/**
 * The INFO fields about the real process and machine: name, memory, CPU time and rates. They are absent in the
 * simulation. Fields for features that only redis-server has (allocator, defragmentation, threads) show the values of
 * an idle process.
 *
 * Invariant: together with these lines, every section has redis-server's fields in its order (a test compares them).
 * Source: server.c of Redis 7.0 (genRedisInfoString, trackInstantaneousMetric).
 */
import { INFO_EXPIRES_TRACKED } from '../../protocol/wireNames.ts';
import type { InfoLine } from '../../replication/replicationInfo.ts';

export interface MachineFigures {
  readonly system: string;
  readonly executable: string;
  readonly residentBytes: number;
  readonly machineBytes: number;
  /** User CPU time of the process, in microseconds. `systemMicros` is its system CPU time. */
  readonly userMicros: number;
  readonly systemMicros: number;
}

interface Sample {
  readonly atMs: number;
  readonly commands: number;
  readonly bytesIn: number;
  readonly bytesOut: number;
}

const SAMPLES = 16;
const SAMPLE_MS = 100;

/** Measures command and network throughput over the last 1.5 seconds. */
export class ThroughputMeter {
  private readonly samples: Sample[] = [];

  take(sample: Sample): void {
    const last = this.samples.at(-1);
    if (last !== undefined && sample.atMs - last.atMs < SAMPLE_MS) return;
    this.samples.push(sample);
    if (this.samples.length > SAMPLES) this.samples.shift();
  }

  reset(): void {
    this.samples.length = 0;
  }

  perSecond(metric: 'commands' | 'bytesIn' | 'bytesOut'): number {
    const first = this.samples[0];
    const last = this.samples.at(-1);
    if (first === undefined || last === undefined || last.atMs <= first.atMs) return 0;
    return Math.max(0, ((last[metric] - first[metric]) * 1000) / (last.atMs - first.atMs));
  }
}

/**
 * Inserts the real machine's fields into an INFO section, in redis-server's order. `counted` overrides values by name.
 */
export const withMachineLines = (
  section: string,
  lines: readonly InfoLine[],
  metrics: MachineFigures,
  throughput: ThroughputMeter,
  uptimeSeconds: number,
  counted: Readonly<Record<string, number>>,
): InfoLine[] => {
  const known = new Map(lines.map(([name, value]) => [name, value]));
  const number = (name: string): number => Number(known.get(name) ?? 0);
  const added = linesOf(section, metrics, throughput, uptimeSeconds, number);
  const result: InfoLine[] = [...(added.get(FIRST) ?? [])];
  for (const line of lines) result.push(line, ...(added.get(line[0]) ?? []));
  return result.map(([name, value]): InfoLine => [name, counted[name] ?? value]);
};

const FIRST = '';

type Added = ReadonlyMap<string, readonly InfoLine[]>;

const linesOf = (
  section: string,
  metrics: MachineFigures,
  throughput: ThroughputMeter,
  uptimeSeconds: number,
  number: (name: string) => number,
): Added => {
  switch (section) {
    case 'server':
      return new Map([
        ['redis_mode', [['os', metrics.system]]],
        [
          'arch_bits',
          [
            ['monotonic_clock', 'POSIX clock_gettime'],
            ['multiplexing_api', 'epoll'],
            ['atomicvar_api', 'c11-builtin'],
            ['gcc_version', '0.0.0'],
          ],
        ],
        ['process_id', [['process_supervised', 'no']]],
        [
          'configured_hz',
          [
            ['lru_clock', uptimeSeconds % LRU_CLOCK_MODULUS],
            ['executable', metrics.executable],
          ],
        ],
        ['config_file', [['io_threads_active', 0]]],
      ]);
    case 'clients':
      return new Map([
        [
          'maxclients',
          [
            ['client_recent_max_input_buffer', 0],
            ['client_recent_max_output_buffer', 0],
          ],
        ],
      ]);
    case 'memory':
      return memoryLines(metrics, number);
    case 'stats':
      return statisticsLines(throughput);
    case 'cpu': {
      const [user, system] = [seconds(metrics.userMicros), seconds(metrics.systemMicros)];
      return new Map([
        [
          FIRST,
          [
            ['used_cpu_sys', system],
            ['used_cpu_user', user],
            ['used_cpu_sys_children', '0.000000'],
            ['used_cpu_user_children', '0.000000'],
            ['used_cpu_sys_main_thread', system],
            ['used_cpu_user_main_thread', user],
          ],
        ],
      ]);
    }
    default:
      return new Map();
  }
};

const LRU_CLOCK_MODULUS = 0x1000000;

const memoryLines = ({ residentBytes, machineBytes }: MachineFigures, number: (name: string) => number): Added => {
  const used = number('used_memory');
  const share = used === 0 ? '1.00' : (residentBytes / used).toFixed(2);
  const dataset = Math.max(0, used - number('used_memory_startup'));
  return new Map<string, readonly InfoLine[]>([
    [
      'used_memory_human',
      [
        ['used_memory_rss', residentBytes],
        ['used_memory_rss_human', megabytes(residentBytes)],
      ],
    ],
    [
      'used_memory_dataset',
      [
        [
          'used_memory_dataset_perc',
          `${dataset === 0 ? '0.00' : Math.min(100, (number('used_memory_dataset') / dataset) * 100).toFixed(2)}%`,
        ],
        ['allocator_allocated', used],
        ['allocator_active', used],
        ['allocator_resident', residentBytes],
        ['total_system_memory', machineBytes],
        ['total_system_memory_human', `${(machineBytes / 1073741824).toFixed(2)}G`],
        ['used_memory_lua', 0],
        ['used_memory_vm_eval', 0],
        ['used_memory_lua_human', '0B'],
        ['used_memory_scripts_eval', 0],
      ],
    ],
    [
      'number_of_libraries',
      [
        ['used_memory_vm_functions', 0],
        ['used_memory_vm_total', 0],
        ['used_memory_vm_total_human', '0B'],
        ['used_memory_functions', 0],
        ['used_memory_scripts', 0],
        ['used_memory_scripts_human', '0B'],
      ],
    ],
    [
      'maxmemory_policy',
      [
        ['allocator_frag_ratio', '1.00'],
        ['allocator_frag_bytes', 0],
        ['allocator_rss_ratio', share],
        ['allocator_rss_bytes', Math.max(0, residentBytes - used)],
        ['rss_overhead_ratio', '1.00'],
        ['rss_overhead_bytes', 0],
        ['mem_fragmentation_ratio', share],
        ['mem_fragmentation_bytes', residentBytes - used],
      ],
    ],
    [
      'mem_aof_buffer',
      [
        ['mem_allocator', 'libc'],
        ['active_defrag_running', 0],
      ],
    ],
  ]);
};

const statisticsLines = (throughput: ThroughputMeter): Added => {
  const kilobytes = (metric: 'bytesIn' | 'bytesOut'): string => (throughput.perSecond(metric) / 1024).toFixed(2);
  const none = (...names: readonly string[]): InfoLine[] => names.map((name): InfoLine => [name, 0]);
  return new Map<string, readonly InfoLine[]>([
    ['total_commands_processed', [['instantaneous_ops_per_sec', Math.floor(throughput.perSecond('commands'))]]],
    [
      'total_net_output_bytes',
      [
        ...none('total_net_repl_input_bytes', 'total_net_repl_output_bytes'),
        ['instantaneous_input_kbps', kilobytes('bytesIn')],
        ['instantaneous_output_kbps', kilobytes('bytesOut')],
        ['instantaneous_input_repl_kbps', '0.00'],
        ['instantaneous_output_repl_kbps', '0.00'],
      ],
    ],
    [
      'expired_keys',
      [['expired_stale_perc', '0.00'], ...none('expired_time_cap_reached_count', 'expire_cycle_cpu_milliseconds')],
    ],
    ['evicted_clients', none('total_eviction_exceeded_time', 'current_eviction_exceeded_time')],
    ['pubsubshard_channels', none('latest_fork_usec')],
    [
      'migrate_cached_sockets',
      none(
        INFO_EXPIRES_TRACKED,
        'active_defrag_hits',
        'active_defrag_misses',
        'active_defrag_key_hits',
        'active_defrag_key_misses',
        'total_active_defrag_time',
        'current_active_defrag_time',
      ),
    ],
    ['tracking_total_prefixes', none('unexpected_error_replies')],
    ['total_error_replies', none('dump_payload_sanitizations')],
    [
      'total_writes_processed',
      none(
        'io_threaded_reads_processed',
        'io_threaded_writes_processed',
        'reply_buffer_shrinks',
        'reply_buffer_expands',
      ),
    ],
  ]);
};

const seconds = (micros: number): string => (micros / 1000000).toFixed(6);
const megabytes = (size: number): string => `${(size / 1048576).toFixed(2)}M`;
