/** The operator actions of the `random` generator, in addition to those of chaos plans. All use documented commands. */
import { CLIENT_TYPE_PRIMARY, type VersionName } from '../../../engine/index.ts';
import type { RandomStream } from '../../random/streams.ts';
import type { PlanEntry } from '../../scenario.ts';
import type { CommandWord } from '../../schema/commandWords.ts';
import { addressAt } from '../../topology/addresses.ts';
import type { Topology } from '../../topology/topology.ts';
import { CHAOS_BOUNDS } from '../generate/bounds.ts';
import {
  type ChaosRow,
  type PlanContext,
  type TopologyTraits,
  anyNode,
  anyServer,
  entry,
  randomDurationMs,
  randomTimeMs,
} from '../generate/ground.ts';
import { isAvailable, oneIn } from './choices.ts';
import { FOCUS_SLOT } from './deployments.ts';
import { THE_OTHERS } from '../linkKinds.ts';
import { SETTINGS, SAVE_DELAY } from './settings.ts';

const STEP_MS = CHAOS_BOUNDS.gapMsMin;
const SPARE_ADDRESSES = 200;
/** How long before the first fault the epoch is bumped: long enough for all nodes to learn of it. */
const PAST_MS = 3000;
const OWNER = `the primary of slot ${FOCUS_SLOT}`;
const FOLLOWER = `a replica of slot ${FOCUS_SLOT}`;

const always = (): boolean => true;
const hasReplicas = ({ replicas }: TopologyTraits): boolean => replicas > 0;
const hasAof = (shape: TopologyTraits): boolean => shape.hasAof;
const isReplication = (shape: TopologyTraits): boolean => shape.deployment === 'replication' && hasReplicas(shape);
const isSentinel = ({ deployment }: TopologyTraits): boolean => deployment === 'sentinel';
const isCluster = ({ deployment }: TopologyTraits): boolean => deployment === 'cluster';

const command = (at: number, target: string, ...argv: readonly CommandWord[]): PlanEntry =>
  entry(at, 'command', { target, with: { argv } });

const anyMember = (draws: RandomStream, planContext: PlanContext): string =>
  oneIn(draws, 2) ? draws.pick(planContext.nodes) : anyServer(draws, planContext);

type StepGenerator = (at: number, draws: RandomStream, planContext: PlanContext) => PlanEntry | readonly PlanEntry[];

const row = (name: string, fits: ChaosRow['fits'], draw: StepGenerator): ChaosRow => ({
  name,
  fits,
  draw: (draws, planContext) => [draw(randomTimeMs(draws, planContext), draws, planContext)].flat(),
});

/** Generates one slow save or rewrite. A child keeps the delay that was set at its fork, so later children are fast. */
const slowChild =
  (name: string): StepGenerator =>
  (at, draws, { nodes }) => {
    const target = draws.pick([nodes[0] ?? '', ...nodes]);
    const delay = (atMs: number, micros: string): PlanEntry =>
      command(atMs, target, 'CONFIG', 'SET', SAVE_DELAY, micros);
    return [
      delay(at - STEP_MS, draws.pick(['100000', '300000'])),
      command(at, target, name),
      delay(at + STEP_MS, '1000'),
    ];
  };

/** Restarts, power losses and partitions. Most bugs need one, so they are as likely as deployment-specific actions. */
const BASIC_ROWS: readonly ChaosRow[] = [
  row('restart', always, (at, draws, planContext) =>
    entry(at, 'terminate', { target: anyMember(draws, planContext), forMs: draws.pick([100, 200, 1000, 5000]) }),
  ),
  row('powerCycle', always, (at, draws, planContext) =>
    entry(at, 'power', { target: anyNode(draws, planContext), forMs: draws.pick([500, 1000, 5000]) }),
  ),
  row('isolate', hasReplicas, (at, draws, { nodes }) =>
    entry(at, 'partition', {
      forMs: draws.pick([500, 2000, 5000, 10_000]),
      with: { groups: [[draws.pick(nodes)], [THE_OTHERS]] },
    }),
  ),
];

const serverRows = (versions: readonly VersionName[]): readonly ChaosRow[] => [
  row('slowSave', always, slowChild('BGSAVE')),
  row('pauseClients', always, (at, draws, planContext) =>
    command(
      at,
      draws.pick(planContext.nodes),
      'CLIENT',
      'PAUSE',
      String(randomDurationMs(draws)),
      draws.pick(['WRITE', 'ALL']),
    ),
  ),
  row('killClients', always, (at, draws, planContext) =>
    command(
      at,
      anyNode(draws, planContext),
      'CLIENT',
      'KILL',
      'TYPE',
      draws.pick(['normal', 'replica', CLIENT_TYPE_PRIMARY]),
    ),
  ),
  row('switchAof', always, (at, draws, planContext) => {
    const target = anyNode(draws, planContext);
    const [first, second] = planContext.hasAof ? ['no', 'yes'] : ['yes', 'no'];
    const back = command(at + randomDurationMs(draws), target, 'CONFIG', 'SET', 'appendonly', second);
    return [command(at, target, 'CONFIG', 'SET', 'appendonly', first), ...(oneIn(draws, 3) ? [] : [back])];
  }),
  row('changeSetting', always, (at, draws, planContext) => {
    const [target, setting] = [anyNode(draws, planContext), draws.pick(SETTINGS)];
    const step = command(at, target, 'CONFIG', 'SET', setting.name, draws.pick(setting.values));
    return isAvailable(setting, versions) ? step : [];
  }),
  row(
    'writeToReplica',
    (shape) => hasReplicas(shape) && !isCluster(shape),
    (at, draws, { nodes }) => {
      const target = draws.pick(nodes.slice(1));
      return [
        command(at, target, 'CONFIG', 'SET', 'replica-read-only', 'no'),
        command(at + STEP_MS, target, 'SET', 'local', 'value', ...draws.pick([[], ['PX', '500'], ['EX', '3']])),
        command(at + 2 * STEP_MS, target, 'CONFIG', 'SET', 'replica-read-only', 'yes'),
      ];
    },
  ),
  row('rewriteConfig', always, (at, draws, planContext) =>
    command(at, anyNode(draws, planContext), 'CONFIG', 'REWRITE'),
  ),
  row(
    'upgrade',
    () => versions.length > 1,
    (at, draws, planContext) =>
      entry(at, 'upgrade', { target: anyServer(draws, planContext), with: { to: draws.pick(versions.slice(1)) } }),
  ),
];

const AOF_ROWS: readonly ChaosRow[] = [
  row('rewriteAof', hasAof, (at, draws, planContext) => command(at, anyNode(draws, planContext), 'BGREWRITEAOF')),
  row('slowRewrite', hasAof, slowChild('BGREWRITEAOF')),
];

const REPLICATION_ROWS: readonly ChaosRow[] = [
  row('switchover', isReplication, (at, draws, { nodes, serverName }) => {
    const forced = ['TO', addressAt(draws.below(nodes.length)), '6379', 'FORCE'];
    return [
      command(
        at,
        'the primary',
        'FAILOVER',
        ...(oneIn(draws, 2) ? forced : []),
        'TIMEOUT',
        draws.pick(['100', '1000']),
      ),
      ...(oneIn(draws, 4) ? [command(at + STEP_MS, 'the primary', 'FAILOVER', 'ABORT')] : []),
      entry(at + 1500, 'point', { with: { name: serverName ?? '', to: 'the primary' } }),
    ];
  }),
  row('swapRoles', isReplication, (at, draws, { nodes, serverName }) => {
    const promoted = draws.pick(nodes);
    return [
      entry(at, 'promote', { target: promoted }),
      entry(at + STEP_MS, 'point', { with: { name: serverName ?? '', to: promoted } }),
      ...nodes
        .filter((node) => node !== promoted)
        .map((target) =>
          entry(at + draws.pick([1, 2, 10]) * STEP_MS, 'follow', { target, with: { primary: promoted } }),
        ),
    ];
  }),
];

const SENTINEL_ROWS: readonly ChaosRow[] = [
  row('sentinelReset', isSentinel, (at, draws, { sentinels }) =>
    command(at, draws.pick(sentinels), 'SENTINEL', 'RESET', '*'),
  ),
  row('sentinelRestart', isSentinel, (at, draws, { sentinels }) =>
    entry(at, 'kill', { target: draws.pick(sentinels) }),
  ),
  row('unknownName', isSentinel, (at, draws, { nodes }) =>
    entry(at, 'wrongName', { forMs: randomDurationMs(draws, 3000), with: { name: draws.pick(nodes) } }),
  ),
  row('primaryLost', isSentinel, (at) => entry(at, 'stop', { target: 'the primary' })),
];

const clusterRows = ({ cluster, processes }: Topology): readonly ChaosRow[] => {
  const members = cluster?.create ?? [];
  const spares = processes.map(({ name }) => name).filter((name) => !members.includes(name));
  const otherPrimaries = (cluster?.parts ?? []).flatMap((part, index) =>
    part.kind === 'primary' && index > 0 ? [`the primary of slot ${part.slots.at(-1)?.last ?? 0}`] : [],
  );
  const otherPrimary = (draws: RandomStream): string => draws.pick([otherPrimaries[0] ?? OWNER, ...otherPrimaries]);
  const failover = (name: string, ...words: readonly string[]): ChaosRow =>
    row(
      name,
      (shape) => isCluster(shape) && hasReplicas(shape),
      (at, draws, { nodes }) =>
        command(at, oneIn(draws, 3) ? draws.pick(nodes) : FOLLOWER, 'CLUSTER', 'FAILOVER', ...words),
    );
  return [
    failover('manualFailover'),
    failover('forcedFailover', 'FORCE'),
    failover('takeover', 'TAKEOVER'),
    row('primaryLost', isCluster, (at) => entry(at, 'stop', { target: OWNER })),
    row('reschedule', isCluster, (at, draws, { damaged }) =>
      entry(at, 'newAddress', {
        target: damaged.machine,
        forMs: draws.pick([500, 1000, 5000]),
        with: { address: addressAt(SPARE_ADDRESSES + draws.below(50)) },
      }),
    ),
    row('bumpEpoch', isCluster, (at, draws) =>
      command(at, oneIn(draws, 3) ? otherPrimary(draws) : OWNER, 'CLUSTER', 'BUMPEPOCH'),
    ),
    row('moveSlot', isCluster, (at, draws) =>
      entry(at, 'moveSlots', {
        target: OWNER,
        with: {
          to: oneIn(draws, 5) ? 'the primary' : otherPrimary(draws),
          slots: `${FOCUS_SLOT}-${FOCUS_SLOT}`,
          pauseMs: draws.pick([0, 50, 300, 1000]),
          perMigrate: draws.pick([1, 3, 10]),
        },
      }),
    ),
    // Assign a slot to a node without moving its keys, as an operator would.
    row('assignSlot', isCluster, (at, draws) => {
      const target = otherPrimary(draws);
      return [
        command(at, target, 'CLUSTER', 'SETSLOT', String(FOCUS_SLOT), 'NODE', { idOf: target }),
        command(at, target, 'CLUSTER', 'BUMPEPOCH'),
      ];
    }),
    row('fixSlots', isCluster, (at, draws) => entry(at, 'fixSlots', { target: otherPrimary(draws) })),
    row(
      'addNode',
      (shape) => isCluster(shape) && spares.length > 0,
      (at, draws) =>
        entry(at, 'addNode', {
          target: draws.pick(spares),
          with: { member: otherPrimary(draws), ...(oneIn(draws, 2) ? { follows: OWNER } : {}) },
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
      (at, draws) =>
        entry(at, 'moveReplica', {
          target: draws.pick([FOLLOWER, draws.pick(members)]),
          with: { to: draws.pick([OWNER, otherPrimary(draws)]) },
        }),
    ),
  ];
};

/**
 * Sometimes bumps the first shard's epoch before the faults. In a new cluster that shard has the oldest epoch, whereas
 * in a long-running cluster any shard may have the newest.
 */
export const generateEarlierEpochBump = (draws: RandomStream, planContext: PlanContext): readonly PlanEntry[] =>
  isCluster(planContext) && oneIn(draws, 3)
    ? [command(planContext.firstMs - PAST_MS, OWNER, 'CLUSTER', 'BUMPEPOCH')]
    : [];

/** Returns the action generators: `own` matter most in this kind of deployment, and `general` are the rest. */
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
