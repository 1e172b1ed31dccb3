/** Generates sizes and durations just below and above the configured limits of a random deployment. */
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import type { RandomStream } from '../../base/random/streams.ts';
import type { PlanEntry } from '../../model/scenario.ts';
import type { Topology } from '../../model/topology/topology.ts';
import { oneIn } from './choices.ts';

/**
 * Returns the values that the servers configure for the named settings: the first positive number of each directive.
 */
const configured = ({ processes }: Topology, ...names: readonly string[]): readonly number[] => {
  const directives = processes
    .flatMap((process) => process.directives)
    .filter((directive) => directive.some((word) => names.includes(word)));
  return [...new Set(directives.flatMap((directive) => directive.map(Number).find((value) => value > 0) ?? []))];
};

/** A setting's name and its default value. An empty name means that the limit is not configurable. */
type Limit = readonly [setting: string, otherwise: number];

/** The value size at which each type changes its encoding. `ENTRY_LIMITS` has the corresponding entry counts. */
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
  // The fallback of 64 is the threshold above which Redis frees a value in the background.
  list: [['list-max-ziplist-size', 64], 'RPUSH', 1],
};

const BUFFERS = [
  'repl-backlog-size',
  'client-output-buffer-limit',
  'replica-full-sync-buffer-limit',
  'auto-aof-rewrite-min-size',
];
/** The block size of reply buffers and of the replication buffer. */
const BLOCK_BYTES = 16_384;
/** The largest buffer limit to test, because larger values make runs slow. */
const VALUE_BYTES_MAX = 65_536;
/** The buffer space to allow for the rest of a command, besides its value. */
const COMMAND_BYTES = 200;

const limitOf = (topology: Topology, [setting, otherwise]: Limit): number =>
  configured(topology, setting)[0] ?? otherwise;

/** Picks two value sizes, one on each side of a limit: either the type's encoding limit or a buffer size. */
export const randomBoundarySizes = (
  random: RandomStream,
  topology: Topology,
  keyType: string,
): readonly [number, number] => {
  const encoding = VALUE_LIMITS[keyType];
  if (encoding !== undefined && oneIn(random, 2)) return [limitOf(topology, encoding), limitOf(topology, encoding) + 1];
  const limit = random.pick([
    BLOCK_BYTES,
    ...configured(topology, ...BUFFERS).filter((size) => size <= VALUE_BYTES_MAX),
  ]);
  return [limit - COMMAND_BYTES, limit + 1];
};

/**
 * Generates a command that fills a key to within one element of the size at which Redis changes its encoding, such as
 * `hash-max-ziplist-entries`. Returns nothing for types without such a limit.
 */
export const randomFillCommand = (random: RandomStream, topology: Topology, keyType: string): readonly string[] => {
  const row = ENTRY_LIMITS[keyType];
  if (row === undefined) return [];
  const [limit, command, wordsPerEntry] = row;
  const entries = Math.max(1, limitOf(topology, limit) + random.pick([-1, 0, 1]));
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

/**
 * The amounts by which a generated fault is shorter or longer than a configured timeout. The values differ in size
 * because servers check some timeouts every 100 ms, and others every second.
 */
const MARGINS_MS: readonly number[] = [-500, -100, 100, 500, 1100];

/** Changes one in three fault durations to a value near a configured timeout. */
export const nearTimeouts = (
  random: RandomStream,
  topology: Topology,
  plan: readonly PlanEntry[],
): readonly PlanEntry[] => {
  const timeoutsMs = timeoutsMsOf(topology);
  return plan.map((step) =>
    step.forMs !== undefined && oneIn(random, 3)
      ? { ...step, forMs: random.pick(timeoutsMs) + random.pick(MARGINS_MS) }
      : step,
  );
};
