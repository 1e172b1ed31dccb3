/**
 * The operator actions of generated plans: switching roles, saving, changing settings, and stopping and starting
 * processes. Debugging commands are not included.
 */
import type { RandomStream } from '../../base/random/streams.ts';
import type { PlanEntry } from '../../model/scenario.ts';
import { CHAOS_BOUNDS } from './bounds.ts';
import {
  type ChaosRow,
  type PlanContext,
  type TopologyTraits,
  always,
  anyNode,
  anyServer,
  entry,
  isCluster,
  isSentinel,
  randomDurationMs,
  randomTimeMs,
} from './planContext.ts';

const MS_UNTIL_POINTED = 1000;

const SETTINGS: readonly (readonly string[])[] = [
  ['repl-backlog-size', '16384'],
  ['repl-backlog-size', '1048576'],
  ['repl-diskless-sync', 'no'],
  ['repl-diskless-sync', 'yes'],
  ['appendfsync', 'always'],
  ['appendfsync', 'everysec'],
  ['appendfsync', 'no'],
  ['appendonly', 'yes'],
  ['appendonly', 'no'],
  ['no-appendfsync-on-rewrite', 'yes'],
  ['save', '1 1'],
  ['save', ''],
  ['repl-timeout', '5'],
  ['repl-timeout', '60'],
  ['client-output-buffer-limit', 'replica 65536 0 0'],
  ['replica-serve-stale-data', 'no'],
  ['repl-ping-replica-period', '1'],
];

const isReplication = ({ deployment, replicas }: TopologyTraits): boolean =>
  deployment === 'replication' && replicas > 0;

const command = (at: number, target: string, argv: readonly string[]): PlanEntry =>
  entry(at, 'command', { target, with: { argv } });

const commands = (
  name: string,
  fits: ChaosRow['fits'],
  draw: (random: RandomStream, planContext: PlanContext) => [string, readonly string[]],
): ChaosRow => ({
  name,
  fits,
  draw: (random, planContext) => {
    const at = randomTimeMs(random, planContext);
    return [command(at, ...draw(random, planContext))];
  },
});

/**
 * Returns a step that points the clients' DNS name at the new primary. Returns no step unless the clients connect by a
 * fixed name.
 */
const dnsUpdateSteps = (at: number, { serverName }: PlanContext): readonly PlanEntry[] =>
  serverName === null ? [] : [entry(at, 'point', { with: { name: serverName, to: 'the primary' } })];

export const ACTION_ROWS: readonly ChaosRow[] = [
  commands('save', always, (random, planContext) => [anyNode(random, planContext), ['BGSAVE']]),
  commands('rewrite', always, (random, planContext) => [anyNode(random, planContext), ['BGREWRITEAOF']]),
  commands('setting', always, (random, planContext) => [
    anyNode(random, planContext),
    ['CONFIG', 'SET', ...random.pick(SETTINGS)],
  ]),
  commands('sentinelFailover', isSentinel, (random, planContext) => [
    random.pick(['a sentinel', 'a voter', ...planContext.sentinels]),
    ['SENTINEL', 'FAILOVER', random.pick(planContext.primaryNames)],
  ]),
  commands('clusterFailover', isCluster, (random, planContext) => [
    random.pick(['a replica', ...planContext.nodes]),
    ['CLUSTER', 'FAILOVER', ...(random.below(3) === 0 ? ['FORCE'] : [])],
  ]),
  {
    name: 'failover',
    fits: isReplication,
    draw: (random, planContext) => {
      const at = randomTimeMs(random, planContext);
      return [
        command(at, 'the primary', ['FAILOVER', 'TIMEOUT', '1000']),
        ...dnsUpdateSteps(at + 2 * MS_UNTIL_POINTED, planContext),
      ];
    },
  },
  {
    name: 'promote',
    fits: isReplication,
    draw: (random, planContext) => {
      const at = randomTimeMs(random, planContext);
      const target = random.pick(['the most advanced replica', 'a replica', 'the least advanced replica']);
      return [
        entry(at, 'power', { target: 'the primary', forMs: randomDurationMs(random, 2000) }),
        entry(at + MS_UNTIL_POINTED, 'promote', { target }),
        ...dnsUpdateSteps(at + MS_UNTIL_POINTED + CHAOS_BOUNDS.gapMsMin, planContext),
      ];
    },
  },
  {
    name: 'follow',
    fits: isReplication,
    draw: (random, planContext) => [
      entry(randomTimeMs(random, planContext), 'follow', {
        target: random.pick(['a replica', ...planContext.nodes]),
        with: { primary: 'the primary' },
      }),
    ],
  },
  {
    name: 'stop',
    fits: always,
    draw: (random, planContext) => {
      const at = randomTimeMs(random, planContext);
      const stop = entry(at, 'stop', { target: anyServer(random, planContext) });
      const startAt = at + randomDurationMs(random, 1000);
      return random.below(3) === 0 ? [stop] : [stop, entry(startAt, 'start', { target: 'the dead nodes' })];
    },
  },
  {
    // An operator repairs everything at the end: starts the dead nodes and makes all replicate from one primary.
    name: 'repair',
    fits: isReplication,
    draw: (_draws, planContext) => {
      const at = planContext.lastMs;
      return [
        entry(at, 'start', { target: 'the dead nodes' }),
        ...planContext.nodes.map((node) =>
          entry(at + MS_UNTIL_POINTED, 'follow', { target: node, with: { primary: 'the primary' } }),
        ),
        ...dnsUpdateSteps(at + 2 * MS_UNTIL_POINTED, planContext),
      ];
    },
  },
];
