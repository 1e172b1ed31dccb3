/**
 * Reads a dataset size, a write rate and speeds from saved output of INFO. A file may hold several outputs.
 * Source: the documentation of INFO.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { type Said, said } from '../../../../engine/core/said.ts';
import { BYTES_PER_MIB, MICROS_PER_SECOND } from '../../../../engine/core/units.ts';
import { groupBy } from '../../../base/groupBy.ts';
import { amountText, rateText } from '../../../base/text/formatValues.ts';
import { type DatasetSize, type Speeds, sizeModelOf } from '../../../model/topology/size.ts';
import type { DeploymentFile } from './deploymentFile.ts';

/** One output of INFO. */
interface Info {
  readonly file: string;
  readonly fields: ReadonlyMap<string, string>;
}

/** The size of one shard, with messages that name the source of each number. */
export interface InfoSize {
  readonly size: DatasetSize;
  readonly notes: readonly Said[];
}

const KIB = 1024;
/**
 * The shortest save and smallest dataset from which INFO timings give a usable speed. INFO reports save times in whole
 * seconds, and forking a small process is mostly fixed overhead.
 */
const SAVE_SECONDS_MIN = 3;
const FORKED_BYTES_MIN = 100 * BYTES_PER_MIB;

const numberIn = ({ fields }: Info, name: string): number | null => {
  const text = fields.get(name) ?? '';
  return /^\d{1,18}(?:\.\d+)?$/.test(text) ? Number(text) : null;
};

/**
 * Splits a file into INFO outputs; a repeated field starts the next output. Line breaks may be escaped, as in a quoted
 * reply.
 */
const readInfos = ({ file, text }: DeploymentFile): readonly Info[] => {
  const outputs = [new Map<string, string>()];
  for (const line of text.split(/\r\n?|\n|\\r\\n/)) {
    const [, name, value = ''] = /^[\s"\uFEFF]*([a-z]\w*):(.*)$/.exec(line) ?? [];
    if (name === undefined || name === 'module') continue;
    if (outputs.at(-1)?.has(name) === true && /^(?:redis_version|used_memory)$/.test(name)) outputs.push(new Map());
    outputs.at(-1)?.set(name, value.trim());
  }
  const infos = outputs.map((fields) => ({ file, fields })).filter((info) => numberIn(info, 'used_memory') !== null);
  if (infos.length > 0) return infos;
  throw new ScenarioError(said`${file}: has no used_memory; save the output of 'redis-cli INFO' from a data node`);
};

/** Estimates the dataset size as `used_memory` minus start-up memory and the client, AOF and replication buffers. */
const dataBytesOf = (info: Info): number => {
  const get = (name: string): number => numberIn(info, name) ?? 0;
  const stream =
    numberIn(info, 'mem_total_replication_buffers') ?? get('mem_replication_backlog') + get('mem_clients_slaves');
  const others = get('used_memory_startup') + get('mem_clients_normal') + get('mem_aof_buffer') + stream;
  return Math.max(BYTES_PER_MIB, get('used_memory') - others);
};

const keysOf = ({ fields }: Info): number =>
  [...fields].reduce(
    (sum, [name, value]) => sum + (/^db\d+$/.test(name) ? Number(/^keys=(\d{1,15})/.exec(value)?.[1] ?? 0) : 0),
    0,
  );

const secondsOf = (info: Info): number | null => {
  const micros = numberIn(info, 'server_time_usec');
  return micros === null ? numberIn(info, 'uptime_in_seconds') : micros / MICROS_PER_SECOND;
};

/** Returns a counter's growth per second between consecutive INFO outputs of each server. */
const growthOf = (infos: readonly Info[], counter: string): readonly number[] =>
  groupBy(infos, ({ fields }) => fields.get('run_id')).flatMap((same) => {
    const samples = same.map((info) => [secondsOf(info), numberIn(info, counter)]);
    const sorted = samples
      .filter((sample): sample is [number, number] => !sample.includes(null))
      .sort(([a], [b]) => a - b);
    return sorted.slice(1).flatMap(([seconds, offset], index) => {
      const [earlier = 0, before = 0] = sorted[index] ?? [];
      return seconds > earlier && offset > before ? [(offset - before) / (seconds - earlier)] : [];
    });
  });

/**
 * Estimates the write rate from the best available INFO field. Returns the rate in bytes per second and a description
 * of its source, or null. `others` holds all INFO outputs of the shard.
 */
const rateOf = (info: Info, others: readonly Info[]): readonly [number, Said] | null => {
  // Without a backlog, `master_repl_offset` either does not advance or counts the commands in the AOF.
  const streaming = others.filter((candidate) => numberIn(candidate, 'repl_backlog_active') !== 0);
  const between = growthOf(streaming, 'master_repl_offset');
  if (between.length > 0)
    return [between.reduce((a, b) => Math.max(a, b)), said`the fastest growth of master_repl_offset between outputs`];
  const replicas = numberIn(info, 'connected_slaves') ?? 0;
  const sources = [
    ['instantaneous_input_repl_kbps', info.fields.get('role') === 'slave' ? 1 : 0],
    ['instantaneous_output_repl_kbps', replicas],
  ] as const;
  for (const [name, streams] of sources) {
    const rate = numberIn(info, name);
    if (rate !== null && streams > 0) return [(rate * KIB) / streams, said`${name}, which covers only two seconds`];
  }
  const received = growthOf(others, 'total_net_input_bytes');
  if (received.length > 0)
    return [
      received.reduce((a, b) => Math.max(a, b)),
      said`the fastest growth of total_net_input_bytes between outputs, which includes reads`,
    ];
  const input = numberIn(info, 'instantaneous_input_kbps');
  return input === null
    ? null
    : [input * KIB, said`instantaneous_input_kbps, which covers only two seconds and includes reads`];
};

const speedsOf = (info: Info, size: DatasetSize): Partial<Speeds> => {
  const forkMicros = numberIn(info, 'latest_fork_usec') ?? 0;
  const saveSeconds = numberIn(info, 'rdb_last_bgsave_time_sec') ?? numberIn(info, 'aof_last_rewrite_time_sec') ?? 0;
  const isSaved = saveSeconds >= SAVE_SECONDS_MIN && info.fields.get('rdb_last_bgsave_status') !== 'err';
  const atLeast = (speed: number): number => Math.max(BYTES_PER_MIB, Math.floor(speed));
  const save = atLeast(size.data / saveSeconds);
  return {
    ...(forkMicros > 0 && size.data >= FORKED_BYTES_MIN
      ? { fork: atLeast((size.data * MICROS_PER_SECOND) / forkMicros) }
      : {}),
    ...(isSaved ? { save } : {}),
    // The disk must be at least as fast as the measured save.
    ...(isSaved && save > sizeModelOf(size, 1).speeds.disk ? { disk: save } : {}),
  };
};

/**
 * Derives a shard's size from INFO files, assuming that every shard is like the largest server. `needsRate` and
 * `needsData` are true if the user did not specify those values. Throws `ScenarioError`.
 */
export const readInfoSize = (
  files: readonly DeploymentFile[],
  needsRate: boolean,
  needsData: boolean = true,
): InfoSize => {
  const infos = files.flatMap(readInfos);
  const largest = infos.reduce((most, info) => (dataBytesOf(info) > dataBytesOf(most) ? info : most));
  const rates = groupBy(infos, ({ fields }) => fields.get('master_replid')).flatMap((shard) =>
    shard.map((info) => rateOf(info, shard)).filter((rate) => rate !== null),
  );
  const [fastest] = rates.sort(([left], [right]) => right - left);
  if (fastest === undefined && needsRate)
    throw new ScenarioError(
      said`${largest.file}: has no write rate; save all sections of INFO, or add --write-rate with your own figure`,
    );
  const [data, keys] = [dataBytesOf(largest), keysOf(largest)];
  const plain = { data, writeRate: Math.floor(fastest?.[0] ?? 0), ...(keys === 0 ? {} : { keys }) };
  const speeds = speedsOf(largest, plain);
  const measured = Object.keys(speeds).join(', ');
  return {
    size: { ...plain, ...(measured === '' ? {} : { speeds }) },
    notes: [
      ...(needsData
        ? [said`${largest.file}: each shard is assumed to hold ${amountText(data)}, as the largest server in INFO does`]
        : []),
      ...(fastest === undefined || !needsRate
        ? []
        : [said`the write rate of each shard, ${rateText(plain.writeRate)}, is taken from ${fastest[1]}`]),
      ...(measured === '' ? [] : [said`${largest.file}: speeds taken from INFO: ${measured}`]),
    ],
  };
};
