/**
 * MEMORY. Sizes are estimates of what redis-server would need (`keyspace/memoryEstimate.ts`). There is no allocator, so
 * nothing is fragmented.
 * Source: object.c of Redis 7.0 (memoryCommand), for behaviour.
 */
import { bytes, lower, type Bytes } from '../../core/bytes.ts';
import { readLong } from '../../commands/arguments.ts';
import { type Call, type CommandRow, NO_KEYS } from '../../commands/command.ts';
import { SAMPLES_DEFAULT, entryBytes } from '../../keyspace/memoryEstimate.ts';
import {
  DoubleReply,
  ErrorReply,
  MapReply,
  OK,
  type Reply,
  SYNTAX_ERROR,
  VerbatimReply,
} from '../../protocol/reply.ts';
import { STATS_MEMORY_OF_REPLICAS } from '../../protocol/wireNames.ts';
import type { MemoryUse } from './memoryUse.ts';
import { helpRow } from '../../commands/help.ts';

const usage = (call: Call, argv: readonly Bytes[]): Reply => {
  let samples = SAMPLES_DEFAULT;
  for (let index = 3; index < argv.length; index += 2) {
    if (lower(argv[index] as Bytes) !== 'samples' || argv[index + 1] === undefined) return SYNTAX_ERROR;
    const count = readLong(argv[index + 1] as Bytes);
    if (count instanceof ErrorReply) return count;
    if (count < 0) return SYNTAX_ERROR;
    samples = count;
  }
  const key = argv[2] as Bytes;
  const entry = call.db.has(key) ? call.db.peek(key) : undefined;
  if (entry === undefined) return null;
  call.cost(samples);
  return entryBytes(entry, samples);
};

const stats = (use: MemoryUse): Reply => {
  const figures = use.stats();
  const rows: (readonly [Reply, Reply])[] = [
    ['peak.allocated', figures.peak],
    ['total.allocated', figures.total],
    ['startup.allocated', figures.startup],
    ['replication.backlog', figures.backlog],
    [STATS_MEMORY_OF_REPLICAS, figures.replicas],
    ['clients.normal', figures.clients],
    ['cluster.links', 0],
    ['aof.buffer', figures.aofBuffer],
    ['lua.caches', 0],
    ['functions.caches', 0],
  ].map(([name, value]) => [bytes(name as string), value as number]);
  for (const { id, keys, expiring } of figures.databases) {
    rows.push([
      bytes(`db.${id}`),
      new MapReply([
        [bytes('overhead.hashtable.main'), keys],
        [bytes('overhead.hashtable.expires'), expiring],
        [bytes('overhead.hashtable.slot-to-keys'), 0],
      ]),
    ]);
  }
  rows.push(
    [bytes('overhead.total'), figures.overhead],
    [bytes('keys.count'), figures.keys],
    [
      bytes('keys.bytes-per-key'),
      figures.keys === 0 ? 0 : Math.floor((figures.total - figures.startup) / figures.keys),
    ],
    [bytes('dataset.bytes'), figures.dataset],
    [bytes('dataset.percentage'), new DoubleReply(percent(figures.dataset, figures.total - figures.startup))],
    [bytes('peak.percentage'), new DoubleReply(percent(figures.total, figures.peak))],
    ...['allocated', 'active', 'resident'].map((name) => [bytes(`allocator.${name}`), figures.total] as const),
    ...['allocator-fragmentation', 'allocator-rss', 'rss-overhead', 'fragmentation'].flatMap((name) => [
      [bytes(name === 'fragmentation' ? name : `${name}.ratio`), new DoubleReply(1)] as const,
      [bytes(`${name}.bytes`), 0] as const,
    ]),
  );
  return new MapReply(rows);
};

const percent = (part: number, whole: number): number => (whole <= 0 ? 0 : (part / whole) * 100);

/** Below this size MEMORY DOCTOR gives no diagnosis. */
const TOO_LITTLE_BYTES = 5_242_880;
const EMPTY_REPORT = 'Too little memory is in use for a diagnosis.\n';
const GOOD_REPORT = 'No problem with memory was found.\n';
const PEAK_REPORT = 'The peak was more than 1.5 times the memory that is in use now.\n';

const doctor = (use: MemoryUse): string => {
  const { total, peak } = use.stats();
  if (total < TOO_LITTLE_BYTES) return EMPTY_REPORT;
  return peak > total * 1.5 ? PEAK_REPORT : GOOD_REPORT;
};

export const memoryCommands = (use: MemoryUse): readonly CommandRow[] => [
  {
    name: 'memory|usage',
    arity: -3,
    flags: ['readonly'],
    keys: { first: 2, last: 2, step: 1 },
    since: '4.0.0',
    handler: usage,
  },
  { name: 'memory|stats', arity: 2, flags: [], keys: NO_KEYS, since: '4.0.0', handler: () => stats(use) },
  {
    name: 'memory|doctor',
    arity: 2,
    flags: [],
    keys: NO_KEYS,
    since: '4.0.0',
    handler: () => new VerbatimReply('txt', bytes(doctor(use))),
  },
  { name: 'memory|purge', arity: 2, flags: [], keys: NO_KEYS, since: '4.0.0', handler: () => OK },
  {
    name: 'memory|malloc-stats',
    arity: 2,
    flags: [],
    keys: NO_KEYS,
    since: '4.0.0',
    handler: () =>
      new VerbatimReply(
        'txt',
        bytes('The memory of this process is managed by its JavaScript engine: no statistics.\n'),
      ),
  },
  helpRow('memory', '4.0.0'),
];
