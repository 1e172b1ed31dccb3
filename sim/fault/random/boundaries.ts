/** Sizes and durations just below and above the limits that a drawn deployment has. */
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import type { RandomStream } from '../../random/streams.ts';
import type { PlanEntry } from '../../scenario.ts';
import type { Topology } from '../../topology/topology.ts';
import { oneIn } from './choices.ts';

/** The first positive number in each directive of any server that has one of these words. */
const configured = ({ processes }: Topology, ...names: readonly string[]): readonly number[] => {
  const directives = processes
    .flatMap((process) => process.directives)
    .filter((words) => words.some((word) => names.includes(word)));
  return [...new Set(directives.flatMap((words) => words.map(Number).find((value) => value > 0) ?? []))];
};

/** A setting and its default. A limit without a setting is fixed. */
type Limit = readonly [setting: string, otherwise: number];

/** Where a type changes its encoding: at a size of one value, and at a number of entries. */
const VALUE_LIMITS: Readonly<Record<string, Limit>> = {
  string: ['', 44],
  hash: ['hash-max-ziplist-value', 64],
  set: ['set-max-listpack-value', 64],
  zset: ['zset-max-ziplist-value', 64],
  list: ['', 8192],
  stream: ['stream-node-max-bytes', 4096],
};
const ENTRY_LIMITS: Readonly<Record<string, readonly [Limit, command: string, wordsPerEntry: number]>> = {
  hash: [['hash-max-ziplist-entries', 512], 'HSET', 2],
  set: [['set-max-intset-entries', 512], 'SADD', 1],
  zset: [['zset-max-ziplist-entries', 128], 'ZADD', 2],
  // Larger values are freed in the background.
  list: [['list-max-ziplist-size', 64], 'RPUSH', 1],
};

const BUFFERS = [
  'repl-backlog-size',
  'client-output-buffer-limit',
  'replica-full-sync-buffer-limit',
  'auto-aof-rewrite-min-size',
];
/** The blocks of replies and of the replication buffer have this size. */
const BLOCK_BYTES = 16_384;
/** Larger values make runs slow. */
const VALUE_BYTES_MAX = 65_536;
/** A buffer also holds the rest of the command. */
const COMMAND_BYTES = 200;

const limitOf = (topology: Topology, [setting, otherwise]: Limit): number =>
  configured(topology, setting)[0] ?? otherwise;

/** Two sizes of values, one on each side of the limit of this type's encoding or of a buffer. */
export const drawSizes = (draws: RandomStream, topology: Topology, keyType: string): readonly [number, number] => {
  const encoding = VALUE_LIMITS[keyType];
  if (encoding !== undefined && oneIn(draws, 2)) return [limitOf(topology, encoding), limitOf(topology, encoding) + 1];
  const limit = draws.pick([
    BLOCK_BYTES,
    ...configured(topology, ...BUFFERS).filter((size) => size <= VALUE_BYTES_MAX),
  ]);
  return [limit - COMMAND_BYTES, limit + 1];
};

/** A command that fills a key up to about its limit of entries, if its type has one. */
export const drawFilling = (draws: RandomStream, topology: Topology, keyType: string): readonly string[] => {
  const row = ENTRY_LIMITS[keyType];
  if (row === undefined) return [];
  const [limit, command, wordsPerEntry] = row;
  const entries = Math.max(1, limitOf(topology, limit) + draws.pick([-1, 0, 1]));
  return [`${command} <${keyType}> <numbers:${entries * wordsPerEntry}>`];
};

const timeoutsMsOf = (topology: Topology): readonly number[] => [
  ...configured(topology, 'repl-timeout', 'repl-backlog-ttl', 'min-replicas-max-lag').map(
    (seconds) => seconds * MS_PER_SECOND,
  ),
  ...configured(topology, 'down-after-milliseconds', 'failover-timeout'),
  // Failure reports and votes are valid for two node timeouts.
  ...configured(topology, 'cluster-node-timeout').flatMap((ms) => [ms, 2 * ms]),
];

/** Servers check some timeouts ten times a second, and others once. */
const MARGINS_MS: readonly number[] = [-500, -100, 100, 500, 1100];

/** Gives one lasting fault in three a duration near a timeout. */
export const nearTimeouts = (
  draws: RandomStream,
  topology: Topology,
  plan: readonly PlanEntry[],
): readonly PlanEntry[] => {
  const timeoutsMs = timeoutsMsOf(topology);
  return plan.map((step) =>
    step.forMs !== undefined && oneIn(draws, 3)
      ? { ...step, forMs: draws.pick(timeoutsMs) + draws.pick(MARGINS_MS) }
      : step,
  );
};
