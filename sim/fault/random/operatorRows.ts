/** The operator actions of the `random` generator, in addition to those of chaos plans. All use documented commands. */
import { CLIENT_TYPE_PRIMARY, type VersionName } from '../../../engine/index.ts';
import type { RandomStream } from '../../base/random/streams.ts';
import type { PlanEntry } from '../../model/scenario.ts';
import type { CommandWord } from '../../base/schema/commandWords.ts';
import { addressAt } from '../../model/topology/addresses.ts';
import type { Topology } from '../../model/topology/topology.ts';
import { CHAOS_BOUNDS } from '../generate/bounds.ts';
import {
  type ChaosRow,
  type PlanContext,
  type TopologyTraits,
  always,
  anyNode,
  anyServer,
  entry,
  hasReplicas,
  isCluster,
  isSentinel,
  randomDurationMs,
  randomTimeMs,
} from '../generate/planContext.ts';
import { isAvailable, oneIn } from './choices.ts';
import { FOCUS_SLOT } from './deployments.ts';
import { THE_OTHERS } from '../linkKinds.ts';
import { SETTINGS, SAVE_DELAY } from './settings.ts';

const STEP_MS = CHAOS_BOUNDS.gapMsMin;
const SPARE_ADDRESSES = 200;
/** How long before the first fault CLUSTER BUMPEPOCH is sent: long enough for all nodes to learn the new epoch. */
const PAST_MS = 3000;
const OWNER = `the primary of slot ${FOCUS_SLOT}`;
const FOLLOWER = `a replica of slot ${FOCUS_SLOT}`;
const hasAof = (shape: TopologyTraits): boolean => shape.hasAof;
const isReplication = (shape: TopologyTraits): boolean => shape.deployment === 'replication' && hasReplicas(shape);

const command = (at: number, target: string, ...argv: readonly CommandWord[]): PlanEntry =>
  entry(at, 'command', { target, with: { argv } });

const anyMember = (random: RandomStream, planContext: PlanContext): string =>
  oneIn(random, 2) ? random.pick(planContext.nodes) : anyServer(random, planContext);

type StepGenerator = (at: number, random: RandomStream, planContext: PlanContext) => PlanEntry | readonly PlanEntry[];

const row = (name: string, fits: ChaosRow['fits'], draw: StepGenerator): ChaosRow => ({
  name,
  fits,
  draw: (random, planContext) => [draw(randomTimeMs(random, planContext), random, planContext)].flat(),
});

/**
 * Generates one slow BGSAVE or AOF rewrite by raising `rdb-key-save-delay` only around the fork. That child process
 * keeps the delay, while later saves are fast.
 */
const slowChild =
  (name: string): StepGenerator =>
  (at, random, { nodes }) => {
    const target = random.pick([nodes[0] ?? '', ...nodes]);
    const delay = (atMs: number, micros: string): PlanEntry =>
      command(atMs, target, 'CONFIG', 'SET', SAVE_DELAY, micros);
    return [
      delay(at - STEP_MS, random.pick(['100000', '300000'])),
      command(at, target, name),
      delay(at + STEP_MS, '1000'),
    ];
  };

/**
 * Generators of restarts, power losses and partitions. Most bugs need one of these faults, so they are generated as
 * often as the actions specific to a kind of deployment.
 */
const BASIC_ROWS: readonly ChaosRow[] = [
  row('restart', always, (at, random, planContext) =>
    entry(at, 'terminate', { target: anyMember(random, planContext), forMs: random.pick([100, 200, 1000, 5000]) }),
  ),
  row('powerCycle', always, (at, random, planContext) =>
    entry(at, 'power', { target: anyNode(random, planContext), forMs: random.pick([500, 1000, 5000]) }),
  ),
  row('isolate', hasReplicas, (at, random, { nodes }) =>
    entry(at, 'partition', {
      forMs: random.pick([500, 2000, 5000, 10_000]),
      with: { groups: [[random.pick(nodes)], [THE_OTHERS]] },
    }),
  ),
];

const serverRows = (versions: readonly VersionName[]): readonly ChaosRow[] => [
  row('slowSave', always, slowChild('BGSAVE')),
  row('pauseClients', always, (at, random, planContext) =>
    command(
      at,
      random.pick(planContext.nodes),
      'CLIENT',
      'PAUSE',
      String(randomDurationMs(random)),
      random.pick(['WRITE', 'ALL']),
    ),
  ),
  row('killClients', always, (at, random, planContext) =>
    command(
      at,
      anyNode(random, planContext),
      'CLIENT',
      'KILL',
      'TYPE',
      random.pick(['normal', 'replica', CLIENT_TYPE_PRIMARY]),
    ),
  ),
  row('switchAof', always, (at, random, planContext) => {
    const target = anyNode(random, planContext);
    const [first, second] = planContext.hasAof ? ['no', 'yes'] : ['yes', 'no'];
    const back = command(at + randomDurationMs(random), target, 'CONFIG', 'SET', 'appendonly', second);
    return [command(at, target, 'CONFIG', 'SET', 'appendonly', first), ...(oneIn(random, 3) ? [] : [back])];
  }),
  row('changeSetting', always, (at, random, planContext) => {
    const [target, setting] = [anyNode(random, planContext), random.pick(SETTINGS)];
    const step = command(at, target, 'CONFIG', 'SET', setting.name, random.pick(setting.values));
    return isAvailable(setting, versions) ? step : [];
  }),
  row(
    'writeToReplica',
    (shape) => hasReplicas(shape) && !isCluster(shape),
    (at, random, { nodes }) => {
      const target = random.pick(nodes.slice(1));
      return [
        command(at, target, 'CONFIG', 'SET', 'replica-read-only', 'no'),
        command(at + STEP_MS, target, 'SET', 'local', 'value', ...random.pick([[], ['PX', '500'], ['EX', '3']])),
        command(at + 2 * STEP_MS, target, 'CONFIG', 'SET', 'replica-read-only', 'yes'),
      ];
    },
  ),
  row('rewriteConfig', always, (at, random, planContext) =>
    command(at, anyNode(random, planContext), 'CONFIG', 'REWRITE'),
  ),
  row(
    'upgrade',
    () => versions.length > 1,
    (at, random, planContext) =>
      entry(at, 'upgrade', { target: anyServer(random, planContext), with: { to: random.pick(versions.slice(1)) } }),
  ),
];

const AOF_ROWS: readonly ChaosRow[] = [
  row('rewriteAof', hasAof, (at, random, planContext) => command(at, anyNode(random, planContext), 'BGREWRITEAOF')),
  row('slowRewrite', hasAof, slowChild('BGREWRITEAOF')),
];

const REPLICATION_ROWS: readonly ChaosRow[] = [
  row('switchover', isReplication, (at, random, { nodes, serverName }) => {
    const forced = ['TO', addressAt(random.below(nodes.length)), '6379', 'FORCE'];
    return [
      command(
        at,
        'the primary',
        'FAILOVER',
        ...(oneIn(random, 2) ? forced : []),
        'TIMEOUT',
        random.pick(['100', '1000']),
      ),
      ...(oneIn(random, 4) ? [command(at + STEP_MS, 'the primary', 'FAILOVER', 'ABORT')] : []),
      entry(at + 1500, 'point', { with: { name: serverName ?? '', to: 'the primary' } }),
    ];
  }),
  row('swapRoles', isReplication, (at, random, { nodes, serverName }) => {
    const promoted = random.pick(nodes);
    return [
      entry(at, 'promote', { target: promoted }),
      entry(at + STEP_MS, 'point', { with: { name: serverName ?? '', to: promoted } }),
      ...nodes
        .filter((node) => node !== promoted)
        .map((target) =>
          entry(at + random.pick([1, 2, 10]) * STEP_MS, 'follow', { target, with: { primary: promoted } }),
        ),
    ];
  }),
];

const SENTINEL_ROWS: readonly ChaosRow[] = [
  row('sentinelReset', isSentinel, (at, random, { sentinels }) =>
    command(at, random.pick(sentinels), 'SENTINEL', 'RESET', '*'),
  ),
  row('sentinelRestart', isSentinel, (at, random, { sentinels }) =>
    entry(at, 'kill', { target: random.pick(sentinels) }),
  ),
  row('unknownName', isSentinel, (at, random, { nodes }) =>
    entry(at, 'wrongName', { forMs: randomDurationMs(random, 3000), with: { name: random.pick(nodes) } }),
  ),
  row('primaryLost', isSentinel, (at) => entry(at, 'stop', { target: 'the primary' })),
];

const clusterRows = ({ cluster, processes }: Topology): readonly ChaosRow[] => {
  const members = cluster?.create ?? [];
  const spares = processes.map(({ name }) => name).filter((name) => !members.includes(name));
  const otherPrimaries = (cluster?.parts ?? []).flatMap((part, index) =>
    part.kind === 'primary' && index > 0 ? [`the primary of slot ${part.slots.at(-1)?.last ?? 0}`] : [],
  );
  const otherPrimary = (random: RandomStream): string => random.pick([otherPrimaries[0] ?? OWNER, ...otherPrimaries]);
  const failover = (name: string, ...words: readonly string[]): ChaosRow =>
    row(
      name,
      (shape) => isCluster(shape) && hasReplicas(shape),
      (at, random, { nodes }) =>
        command(at, oneIn(random, 3) ? random.pick(nodes) : FOLLOWER, 'CLUSTER', 'FAILOVER', ...words),
    );
  return [
    failover('manualFailover'),
    failover('forcedFailover', 'FORCE'),
    failover('takeover', 'TAKEOVER'),
    row('primaryLost', isCluster, (at) => entry(at, 'stop', { target: OWNER })),
    row('reschedule', isCluster, (at, random, { damaged }) =>
      entry(at, 'newAddress', {
        target: damaged.machine,
        forMs: random.pick([500, 1000, 5000]),
        with: { address: addressAt(SPARE_ADDRESSES + random.below(50)) },
      }),
    ),
    row('bumpEpoch', isCluster, (at, random) =>
      command(at, oneIn(random, 3) ? otherPrimary(random) : OWNER, 'CLUSTER', 'BUMPEPOCH'),
    ),
    row('moveSlot', isCluster, (at, random) =>
      entry(at, 'moveSlots', {
        target: OWNER,
        with: {
          to: oneIn(random, 5) ? 'the primary' : otherPrimary(random),
          slots: `${FOCUS_SLOT}-${FOCUS_SLOT}`,
          pauseMs: random.pick([0, 50, 300, 1000]),
          perMigrate: random.pick([1, 3, 10]),
        },
      }),
    ),
    // Assign a slot to a node without moving its keys, as an operator would.
    row('assignSlot', isCluster, (at, random) => {
      const target = otherPrimary(random);
      return [
        command(at, target, 'CLUSTER', 'SETSLOT', String(FOCUS_SLOT), 'NODE', { idOf: target }),
        command(at, target, 'CLUSTER', 'BUMPEPOCH'),
      ];
    }),
    row('fixSlots', isCluster, (at, random) => entry(at, 'fixSlots', { target: otherPrimary(random) })),
    row(
      'addNode',
      (shape) => isCluster(shape) && spares.length > 0,
      (at, random) =>
        entry(at, 'addNode', {
          target: random.pick(spares),
          with: { member: otherPrimary(random), ...(oneIn(random, 2) ? { follows: OWNER } : {}) },
        }),
    ),
    row(
      'removeNode',
      (shape) => isCluster(shape) && hasReplicas(shape),
      (at) => entry(at, 'removeNode', { target: FOLLOWER }),
    ),
    row(
      'moveReplica',
      (shape) => isCluster(shape) && hasReplicas(shape),
      (at, random) =>
        entry(at, 'moveReplica', {
          target: random.pick([FOLLOWER, random.pick(members)]),
          with: { to: random.pick([OWNER, otherPrimary(random)]) },
        }),
    ),
  ];
};

/**
 * Sometimes bumps the first shard's epoch before the faults. In a new cluster that shard has the oldest epoch, whereas
 * in a long-running cluster any shard may have the newest.
 */
export const generateEarlierEpochBump = (random: RandomStream, planContext: PlanContext): readonly PlanEntry[] =>
  isCluster(planContext) && oneIn(random, 3)
    ? [command(planContext.firstMs - PAST_MS, OWNER, 'CLUSTER', 'BUMPEPOCH')]
    : [];

/**
 * Returns the generators of operator actions. `own` has those that matter most in this kind of deployment, and
 * `general` has the rest.
 */
export const operatorRows = (
  topology: Topology,
  versions: readonly VersionName[],
  needsAof: boolean,
): { readonly general: readonly ChaosRow[]; readonly own: readonly ChaosRow[] } => ({
  general: [...serverRows(versions), ...(needsAof ? [] : AOF_ROWS)],
  own: [
    ...BASIC_ROWS,
    ...(needsAof ? AOF_ROWS : []),
    ...(topology.cluster === undefined ? [...REPLICATION_ROWS, ...SENTINEL_ROWS] : clusterRows(topology)),
  ],
});
