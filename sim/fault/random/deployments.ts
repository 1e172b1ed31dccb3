/**
 * Generates the deployments of `random` scenarios. Small deployments are more likely, because they run faster.
 *
 * Invariant: `n1` is the first primary and its replicas come next in name order, so the targets `the primary` and `a
 * replica` refer to that shard. In a cluster, `n1` owns `FOCUS_SLOT`.
 */
import { SENTINEL_DIRECTIVE, SLOTS, type VersionName } from '../../../engine/index.ts';
import type { RandomStream } from '../../base/random/streams.ts';
import { REDIS_PORT, SENTINEL_PORT, addressAt } from '../../model/topology/addresses.ts';
import { sentinelDirectives } from '../../model/topology/sentinelDirectives.ts';
import type { ClusterPart, ClusterSetup, ProcessSpec, Topology } from '../../model/topology/topology.ts';
import type { FailoverMode } from '../generate/planContext.ts';
import { isAvailable, oneIn, since } from './choices.ts';
import { generateSettings } from './settings.ts';

type Directives = ProcessSpec['directives'];
type Server = Pick<ProcessSpec, 'name' | 'directives'> & Partial<ProcessSpec>;

/** The hash tag that puts the workload's keys in `FOCUS_SLOT`. */
export const FOCUS_TAG = '3';
export const FOCUS_SLOT = 1584;
/** The name that clients use without sentinels or a cluster. */
const SERVICE_NAME = 'redis';
const PRIMARY_NAME = 'mymain';
const ZONES: readonly string[] = ['zone-a', 'zone-b', 'zone-c'];

export interface DeploymentNeeds {
  readonly deployment: FailoverMode;
  /** The server versions of the run. Servers start with the first. */
  readonly versions: readonly VersionName[];
  readonly needsAof: boolean;
  readonly isFirstVersion: boolean;
}

const nodeName = (index: number): string => `n${index + 1}`;

const topologyOf = (
  random: RandomStream,
  { versions: [version] }: DeploymentNeeds,
  servers: readonly Server[],
  cluster?: ClusterSetup,
): Topology => {
  const zones = ZONES.slice(0, random.pick([1, ZONES.length]));
  const common = {
    kind: 'redis',
    port: REDIS_PORT,
    aliases: [],
    restart: 'always',
    persistentData: true,
    isContainer: oneIn(random, 2),
    ...(version === undefined ? {} : { version }),
  } as const;
  return {
    name: 'a random deployment',
    machines: servers.map(({ name }, index) => ({
      name,
      zone: zones[index % zones.length] ?? '',
      address: addressAt(index),
    })),
    processes: servers.map((server) => ({ ...common, machine: server.name, origin: server.name, ...server })),
    ...(cluster === undefined ? {} : { cluster }),
    warnings: [],
  };
};

/** Returns a primary and `count` replicas. In a chain, each replica replicates from the previous node. */
const replicated = (count: number, settings: Directives, usesNames: boolean, isChain: boolean): readonly Server[] =>
  Array.from({ length: 1 + count }, (_, index) => {
    const followed = isChain ? index - 1 : 0;
    return {
      name: nodeName(index),
      configFile: 'kept',
      directives: [
        ...settings,
        ...(usesNames ? [['replica-announce-ip', nodeName(index)]] : []),
        ...(index === 0
          ? []
          : [['replicaof', usesNames ? nodeName(followed) : addressAt(followed), String(REDIS_PORT)]]),
      ],
    };
  });

const generateReplication = (random: RandomStream, needs: DeploymentNeeds, settings: Directives): Topology => {
  const count = random.pick(needs.needsAof ? [0, 0, 1, 1, 2, 3] : [1, 1, 2, 2, 3]);
  const servers = replicated(count, settings, oneIn(random, 2), oneIn(random, 4));
  return topologyOf(
    random,
    needs,
    servers.map((server, index) => (index === 0 ? { ...server, aliases: [SERVICE_NAME] } : server)),
  );
};

const generateSentinels = (random: RandomStream, needs: DeploymentNeeds, settings: Directives): Topology => {
  const usesNames = oneIn(random, 2);
  const nodes = replicated(random.pick([1, 1, 2, 2, 3]), settings, usesNames, false);
  const count = random.pick([1, 3, 3, 3, 4, 5]);
  const hostOf = (index: number): string => (usesNames ? nodeName(index) : addressAt(index));
  const known = random.pick([null, null, SENTINEL_DIRECTIVE.knownReplica, SENTINEL_DIRECTIVE.knownReplicaOld]);
  const watch = {
    primaryName: PRIMARY_NAME,
    primaryHost: hostOf(0),
    primaryPort: REDIS_PORT,
    quorum: 1 + random.below(Math.floor(count / 2) + 1),
    downAfterMs: random.pick([1500, 2000, 3000]),
    failoverTimeoutMs: random.pick([3000, 5000, 8000]),
    parallelSyncs: random.pick([1, 3]),
    port: SENTINEL_PORT,
    resolvesNames: usesNames,
    announcesNames: usesNames,
    more:
      known === null
        ? []
        : nodes.slice(1).map((_, index) => ['sentinel', known, PRIMARY_NAME, hostOf(index + 1), String(REDIS_PORT)]),
  };
  const sentinels = Array.from({ length: count }, (_, index): Server => ({
    name: `s${index + 1}`,
    kind: 'sentinel',
    port: SENTINEL_PORT,
    directives: sentinelDirectives(watch),
  }));
  return topologyOf(random, needs, [...nodes, ...sentinels]);
};

/**
 * Divides the slots among the shards. With `ownsFew`, the first shard has only one slot, so a migration can leave it
 * empty.
 */
const slotsOfShards = (shards: number, ownsFew: boolean): readonly ClusterPart[] => {
  const first = ownsFew ? FOCUS_SLOT + 1 : Math.floor(SLOTS / shards);
  const startOf = (shard: number): number => first + Math.floor(((SLOTS - first) * (shard - 1)) / (shards - 1));
  return Array.from({ length: shards }, (_, shard) => ({
    kind: 'primary',
    slots: [
      ...(ownsFew && shard === 1 ? [{ first: 0, last: FOCUS_SLOT - 1 }] : []),
      shard === 0
        ? { first: ownsFew ? FOCUS_SLOT : 0, last: first - 1 }
        : { first: startOf(shard), last: startOf(shard + 1) - 1 },
    ],
  }));
};

/**
 * The shard and replica counts that a random cluster can have. Simulation cost is quadratic in the node count, so
 * generator version 2 (`later`) adds fewer nodes outside the shard that faults target.
 */
const CLUSTER_SIZES = {
  first: {
    shards: [3, 3, 3, 3, 3, 3, 3, 3, 4, 4, 5, 6, 7],
    ownReplicas: [0, 1, 1, 1, 1, 2, 2, 3],
    otherReplicas: [0, 0, 0, 1, 1, 2],
  },
  later: {
    shards: [3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 4, 5],
    ownReplicas: [0, 1, 1, 1, 1, 1, 1, 1, 2, 2, 2, 3],
    otherReplicas: [0, 0, 0, 0, 0, 1],
  },
} as const;

const generateCluster = (random: RandomStream, needs: DeploymentNeeds, settings: Directives): Topology => {
  const sizes = CLUSTER_SIZES[needs.isFirstVersion ? 'first' : 'later'];
  const shards = slotsOfShards(random.pick(sizes.shards), oneIn(random, 5));
  const [own, others] = [
    random.pick(sizes.ownReplicas),
    random.pick(shards.length > 4 ? [0, 0, 1] : sizes.otherReplicas),
  ];
  const parts: ClusterPart[] = [];
  for (const [index, shard] of shards.entries()) {
    const primary = parts.push(shard) - 1;
    // The second shard receives migrated slots, so it may get one more replica than the shards after it.
    const replicas = index === 0 ? own : index === 1 ? Math.min(own, 1 + others) : others;
    for (let replica = 0; replica < replicas; replica++) parts.push({ kind: 'replica', primary });
  }
  const usesNames = oneIn(random, 4) && isAvailable(since('redis-7.0'), needs.versions);
  const timeoutMs = random.pick([1000, 2000, 2000, 3000, 5000]);
  const servers = Array.from({ length: parts.length + random.pick([0, 0, 1]) }, (_, index): Server => ({
    name: nodeName(index),
    configFile: 'kept',
    directives: [
      ['cluster-enabled', 'yes'],
      ['cluster-node-timeout', String(timeoutMs)],
      ...settings,
      ...(usesNames
        ? [
            ['cluster-announce-hostname', nodeName(index)],
            ['cluster-preferred-endpoint-type', 'hostname'],
          ]
        : []),
    ],
  }));
  const create = parts.map((_, index) => nodeName(index));
  return topologyOf(random, needs, servers, { create, replicas: Math.max(own, others), parts, meetsAll: true });
};

const GENERATORS = { replication: generateReplication, sentinel: generateSentinels, cluster: generateCluster } as const;

export const generateDeployment = (
  random: RandomStream,
  settingDraws: RandomStream,
  needs: DeploymentNeeds,
): Topology =>
  GENERATORS[needs.deployment](
    random,
    needs,
    generateSettings(settingDraws, { ...needs, isCluster: needs.deployment === 'cluster' }),
  );

/** The `host:port` that clients use if the deployment has neither sentinels nor a cluster. */
export const SERVICE: string = `${SERVICE_NAME}:${REDIS_PORT}`;
