/**
 * Randomises a scenario's settings from a seed: replication, persistence, memory and sentinel directives, versions, and
 * clients that exercise them. Invariant verdicts must be right under any configuration.
 */
import type { ClientSpec, ResolvedScenario } from '../../sim/model/scenario.ts';
import { VERSION_NAMES, type VersionName } from '../../engine/versions.ts';
import { PRIMARY_NAME } from '../../scenarios/authoring/topologies.ts';
import { RandomStreams } from '../../sim/base/random/streams.ts';

/** A directive and its possible values. The arguments within a value are separated by spaces. */
type Choice = readonly [directive: string, values: readonly string[]];

const CHOICES: readonly Choice[] = [
  ['appendonly', ['yes', 'no']],
  ['appendfsync', ['always', 'everysec', 'no']],
  ['save', ['', '5 1']],
  ['repl-diskless-sync', ['yes', 'no']],
  ['repl-diskless-load', ['disabled', 'on-empty-db', 'swapdb']],
  ['repl-diskless-sync-delay', ['0', '5']],
  ['repl-backlog-size', ['16384', '1048576']],
  ['repl-backlog-ttl', ['1', '3600']],
  ['repl-timeout', ['3', '10', '60']],
  ['repl-ping-replica-period', ['1', '10']],
  ['min-replicas-to-write', ['0', '1']],
  ['min-replicas-max-lag', ['1', '10']],
  ['maxmemory', ['0', '2500000']],
  ['maxmemory-policy', ['noeviction', 'allkeys-lru', 'volatile-ttl', 'allkeys-random']],
  ['replica-ignore-maxmemory', ['yes', 'no']],
  ['replica-serve-stale-data', ['yes', 'no']],
  ['replica-priority', ['100', '10', '0']],
  ['rdb-del-sync-files', ['yes', 'no']],
  ['no-appendfsync-on-rewrite', ['yes', 'no']],
  ['auto-aof-rewrite-min-size', ['16384', '67108864']],
  ['aof-use-rdb-preamble', ['yes', 'no']],
  ['client-output-buffer-limit', ['replica 262144 65536 2', 'replica 268435456 67108864 60']],
  ['hz', ['1', '10', '100']],
  ['timeout', ['0', '3']],
  ['replica-lazy-flush', ['yes', 'no']],
  ['stop-writes-on-bgsave-error', ['yes', 'no']],
  ['aof-load-truncated', ['yes', 'no']],
  ['propagation-error-behavior', ['ignore', 'panic-on-replicas']],
  ['replica-ignore-disk-write-errors', ['yes', 'no']],
  ['lazyfree-lazy-eviction', ['yes', 'no']],
  ['rdbcompression', ['yes', 'no']],
];
const CLUSTER_CHOICES: readonly Choice[] = [
  ['cluster-require-full-coverage', ['yes', 'no']],
  ['cluster-allow-reads-when-down', ['yes', 'no']],
  ['cluster-migration-barrier', ['0', '1']],
  ['cluster-replica-validity-factor', ['0', '10']],
  ['cluster-allow-replica-migration', ['yes', 'no']],
  ['cluster-node-timeout', ['1000', '5000', '15000']],
  ['cluster-replica-no-failover', ['no', 'no', 'yes']],
];
const SENTINEL_CHOICES: readonly Choice[] = [
  ['parallel-syncs', ['1', '3']],
  ['failover-timeout', ['1000', '10000', '60000']],
  ['down-after-milliseconds', ['500', '2000', '8000']],
];
/** Directives that prevent Redis 6.2 from starting. */
const SINCE_REDIS_7: readonly string[] = ['propagation-error-behavior', 'replica-ignore-disk-write-errors'];
/** Each directive is set with a probability of one in this number. */
const SET_ONE_IN = 4;

export const withDrawnSettings = (scenario: ResolvedScenario, seed: number): ResolvedScenario => {
  const stream = new RandomStreams(seed).named('settings');
  const pick = <Item>(items: readonly Item[]): Item => items[stream.below(items.length)] as Item;
  const oneIn = (count: number): boolean => stream.below(count) === 0;
  const { topology, workload } = scenario;
  const common = pick(VERSION_NAMES);
  const isMixed = oneIn(3);
  const versionOfOne = (): VersionName => (isMixed ? pick(VERSION_NAMES) : common);
  const choices = topology.cluster === undefined ? CHOICES : [...CHOICES, ...CLUSTER_CHOICES];
  const drawn = choices.flatMap(([directive, values]) =>
    oneIn(SET_ONE_IN) ? [[directive, ...pick(values).split(' ')]] : [],
  );
  const nodes = topology.processes.filter(({ kind }) => kind === 'redis');
  /** The only node that gets the random directives, in a third of the deployments. Null if all nodes get them. */
  const only = oneIn(3) ? pick(nodes).name : null;
  const ofSentinels = SENTINEL_CHOICES.flatMap(([option, values]) =>
    oneIn(2) ? [['sentinel', option, PRIMARY_NAME, pick(values)]] : [],
  );
  const processes = topology.processes.map((process) => {
    const version = versionOfOne();
    if (process.kind === 'sentinel') {
      return {
        ...process,
        version,
        directives: [
          ...process.directives.filter(([, option]) => !ofSentinels.some(([, name]) => name === option)),
          ...ofSentinels,
        ],
      };
    }
    if (only !== null && process.name !== only) return { ...process, version };
    const known = drawn.filter(([name = '']) => version !== 'redis-6.2' || !SINCE_REDIS_7.includes(name));
    return {
      ...process,
      version,
      directives: [
        ...process.directives.filter(([directive]) => !drawn.some(([name]) => name === directive)),
        ...known,
      ],
    };
  });
  const library = topology.cluster === undefined && oneIn(3) ? pick(['ioredis', 'node-redis'] as const) : null;
  // No client is ever served if the primary requires replicas that cannot replicate from it.
  const expects = { ...scenario.expects, verdicts: { ...scenario.expects.verdicts, 'clients-served': 'any' } } as const;
  return {
    ...scenario,
    expects,
    topology: { ...topology, processes },
    workload: { ...workload, clients: clientsOf(workload.clients, library, oneIn, pick) },
  };
};

/**
 * Returns the clients with larger values, and randomly adds clients that fill the memory, set expiring keys, call WAIT
 * or share a queue.
 */
const clientsOf = (
  clients: readonly ClientSpec[],
  library: ClientSpec['like'] | null,
  oneIn: (count: number) => boolean,
  pick: <Item>(items: readonly Item[]) => Item,
): readonly ClientSpec[] => {
  const { valueBytes: _, keys: _keys, ...like } = clients[0] as ClientSpec;
  const also = (name: string, more: Partial<ClientSpec>): ClientSpec => ({ ...like, name, ...more }) as ClientSpec;
  return [
    ...clients.map((client) =>
      client.kind === 'setAdd' || client.kind === 'register'
        ? ({ ...client, valueBytes: 500, ...(library === null ? {} : { like: library }) } as ClientSpec)
        : client,
    ),
    ...(oneIn(2) ? [also('big', { kind: 'register', keys: 600, valueBytes: 4000, operationsPerSecond: 40 })] : []),
    ...(oneIn(3)
      ? [also('brief', { kind: 'register', keys: 10, valueBytes: 100, operationsPerSecond: 40, ttlMs: 3000 })]
      : []),
    ...(oneIn(3) ? [also('careful', { kind: 'setAdd', valueBytes: 500, wait: { replicas: 1, timeoutMs: 500 } })] : []),
    ...(oneIn(3)
      ? [
          also('producer', { kind: 'queue', queue: { side: 'producer' }, operationsPerSecond: 20 }),
          also('consumer', {
            kind: 'queue',
            queue: { side: 'consumer', takesBy: pick(['LPOP', 'BLPOP', 'LMOVE']) },
            operationsPerSecond: 20,
          }),
        ]
      : []),
  ];
};
