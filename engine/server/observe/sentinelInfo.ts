/** A sentinel's INFO. Source: server.c (genRedisInfoString) and sentinel.c of Redis 7.0. */
import type { Bytes } from '../../core/bytes.ts';
import type { PubSub } from '../../commands/pubsub/pubsub.ts';
import type { InfoLine } from '../../replication/replicationInfo.ts';
import { sentinelInfoLines } from '../../sentinel/sentinelInfoLines.ts';
import type { Sentinel } from '../../sentinel/sentinel.ts';
import { type MachineFigures, type ThroughputMeter, withMachineLines } from './machineInfo.ts';
import { type ProcessInfoDependencies, clientLines, sectionsText, serverLines } from './info.ts';

const SECTIONS: readonly string[] = ['server', 'clients', 'stats', 'cpu', 'sentinel'];

export interface SentinelInfoDependencies extends ProcessInfoDependencies {
  readonly pubsub: PubSub;
  readonly sentinel: Sentinel;
  /** Reads the metrics of the real machine, or null if the sentinel does not run on one. */
  readonly machine: (() => MachineFigures) | null;
  readonly throughput: ThroughputMeter;
}

export const sentinelInfoText = (deps: SentinelInfoDependencies, asked: readonly Bytes[]): Bytes =>
  sectionsText(asked, SECTIONS, SECTIONS, (name) => {
    const lines = section(deps, name);
    const { host, machine, throughput, state } = deps;
    return lines === null || machine === null
      ? lines
      : withMachineLines(name, lines, machine(), throughput, Math.floor((host.wallMs() - state.startedMs) / 1000), {});
  });

const section = (deps: SentinelInfoDependencies, name: string): readonly InfoLine[] | null => {
  switch (name) {
    case 'server':
      return serverLines(deps, 'sentinel');
    case 'clients':
      return clientLines(deps, 0);
    case 'stats':
      return stats(deps);
    case 'cpu':
      return [];
    case 'sentinel':
      return sentinelInfoLines(deps.sentinel);
    default:
      return null;
  }
};

/** Returns INFO fields with the value 0, for statistics that only a data server has. */
const zeroFields = (...names: readonly string[]): InfoLine[] => names.map((name): InfoLine => [name, 0]);

const stats = ({ pubsub, state: { stats: counted } }: SentinelInfoDependencies): InfoLine[] => [
  ['total_connections_received', counted.connections],
  ['total_commands_processed', counted.commands],
  ['total_net_input_bytes', counted.bytesIn],
  ['total_net_output_bytes', counted.bytesOut],
  ['rejected_connections', counted.rejectedConnections],
  ...zeroFields(
    'sync_full',
    'sync_partial_ok',
    'sync_partial_err',
    'expired_keys',
    'evicted_keys',
    'evicted_clients',
    'keyspace_hits',
    'keyspace_misses',
  ),
  ['pubsub_channels', pubsub.count('channel')],
  ['pubsub_patterns', pubsub.count('pattern')],
  ...zeroFields(
    'pubsubshard_channels',
    'total_forks',
    'migrate_cached_sockets',
    'tracking_total_keys',
    'tracking_total_items',
    'tracking_total_prefixes',
  ),
  ['total_error_replies', counted.errorReplies],
  ['total_reads_processed', counted.readsProcessed],
  ['total_writes_processed', counted.writesProcessed],
];
