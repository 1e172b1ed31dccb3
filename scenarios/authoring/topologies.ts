/**
 * Builds topologies in code for scenario scripts: plain servers, data nodes with sentinels (on separate machines or
 * co-located), or a cluster.
 *
 * Invariant: the same options give the same topology. Addresses are numbered from 10.0.0.1 in machine order.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { type Said, said } from '../../engine/core/said.ts';
import { REDIS_PORT, SENTINEL_PORT, addressAt } from '../../sim/model/topology/addresses.ts';
import { assignClusterRoles } from '../../sim/model/topology/clusterSetup.ts';
import {
  DOWN_AFTER_MS_DEFAULT,
  FAILOVER_TIMEOUT_MS_DEFAULT,
  sentinelDirectives,
} from '../../sim/model/topology/sentinelDirectives.ts';
import {
  type MachineSpec,
  type ProcessSpec,
  type RestartPolicy,
  TOPOLOGY_MACHINES_MAX,
  type Topology,
} from '../../sim/model/topology/topology.ts';
import { phrasesOf } from '../../sim/base/text/phrase.ts';

const ZONE = 'zone-a';

type Directives = ProcessSpec['directives'];

/** A server for `topologyOf`. */
export interface ServerPlan {
  /** The name of its process and machine. */
  readonly name: string;
  /** The primary that this server initially replicates from. Omit it for a primary. */
  readonly follows?: string;
  /** Configuration directives, such as `['repl-diskless-sync-delay', '0']`. */
  readonly directives?: Directives;
}

/**
 * Creates a topology from a list of servers. `name` is used where an imported deployment would use its file name.
 * Servers are reachable by name on port 6379.
 */
export const topologyOf = (name: string, servers: readonly ServerPlan[]): Topology => ({
  name,
  machines: servers.map((server, index) => ({ name: server.name, zone: ZONE, address: addressAt(index) })),
  processes: servers.map((server) => ({
    name: server.name,
    kind: 'redis',
    machine: server.name,
    port: REDIS_PORT,
    aliases: [],
    restart: 'no',
    persistentData: false,
    directives: [
      ['port', String(REDIS_PORT)],
      ['save', ''],
      ...(server.directives ?? []),
      ...(server.follows === undefined ? [] : [['replicaof', server.follows, String(REDIS_PORT)]]),
    ],
    origin: `${name}: ${server.name}`,
  })),
  warnings: [],
});

/** The name under which sentinels watch the first primary; the second is `mymain2`, and so on. */
export const PRIMARY_NAME = 'mymain';

/** Options for `sentinelTopology`. */
export interface SentinelPlan {
  /** The topology name, used where an imported deployment would use its file name. */
  readonly name?: string;
  /** Number of primaries. Each has its own replicas, and every sentinel monitors all primaries. Default: 1. */
  readonly primaries?: number;
  /** Number of replicas per primary. */
  readonly replicas: number;
  /** Number of sentinels. */
  readonly sentinels: number;
  /** Number of sentinels that must agree that a primary is down. */
  readonly quorum: number;
  /**
   * Where the sentinels run. The data nodes are named `n1`, `n2`, ….
   *
   * - `apart` (default): sentinels `s1`, `s2`, … each run on a separate machine.
   * - `beside`: sentinels `n1-sentinel`, `n2-sentinel`, … are co-located with the data nodes.
   */
  readonly placement?: 'apart' | 'beside';
  /** `down-after-milliseconds`. Default: 30 s, as in Redis. */
  readonly downAfterMs?: number;
  /** `failover-timeout`. Default: 180 s, as in Redis. */
  readonly failoverTimeoutMs?: number;
  /** `parallel-syncs`. Default: 1, as in Redis. */
  readonly parallelSyncs?: number;
  /**
   * Directives for every data node, applied before per-node directives. Nothing is persisted unless `save` or
   * `appendonly` is set.
   */
  readonly directives?: Directives;
  /** Directives for individual processes, keyed by process name. */
  readonly directivesOf?: Readonly<Record<string, Directives>>;
  /** Zones, assigned round-robin to the data node machines and to the sentinel machines. Default: `zone-a`. */
  readonly zones?: readonly string[];
  /** The restart policy. Default: `no`. */
  readonly restart?: RestartPolicy;
  /** The version of all servers. Default: `redis-7.0`. */
  readonly version?: VersionName;
}

/** Creates a Sentinel topology. Throws `ScenarioError` if the layout is invalid. */
export const sentinelTopology = (plan: SentinelPlan): Topology => {
  const title = plan.name ?? nameOf(plan);
  const name = String(title);
  const nodeNames = namesFrom('n', primariesOf(plan) * (1 + plan.replicas));
  checkPlan(plan, name, nodeNames.length);
  const machines: MachineSpec[] = nodeNames.map((node, index) => machineOf(plan, node, index, index));
  const sentinelNames =
    plan.placement === 'beside'
      ? nodeNames.slice(0, plan.sentinels).map((node) => `${node}-sentinel`)
      : namesFrom('s', plan.sentinels);
  const hosts =
    plan.placement === 'beside'
      ? machines.slice(0, plan.sentinels)
      : sentinelNames.map((sentinel, index) => machineOf(plan, sentinel, index, nodeNames.length + index));
  if (plan.placement !== 'beside') machines.push(...hosts);
  const common = { aliases: [], restart: plan.restart ?? 'no', persistentData: true, configFile: 'kept' } as const;
  const processes = [
    ...nodeNames.map((node, index): ProcessSpec => ({
      ...common,
      name: node,
      kind: 'redis',
      machine: node,
      port: REDIS_PORT,
      directives: nodeDirectives(plan, node, index),
      origin: `${name}: ${node}`,
    })),
    ...sentinelNames.map((sentinel, index): ProcessSpec => ({
      ...common,
      name: sentinel,
      kind: 'sentinel',
      machine: hosts[index]?.name ?? sentinel,
      port: SENTINEL_PORT,
      directives: watchDirectives(plan, sentinel),
      origin: `${name}: ${sentinel}`,
    })),
  ];
  checkDirectivesOf(plan, name, processes);
  return withVersions({ name, machines, processes, warnings: [], phrases: phrasesOf([title]) }, plan.version ?? {});
};

const primariesOf = ({ primaries }: SentinelPlan): number => primaries ?? 1;

const namesFrom = (letter: string, count: number): readonly string[] =>
  Array.from({ length: count }, (_, index) => `${letter}${index + 1}`);

/** Returns a default topology name, such as `1 primary, 2 replicas, 3 sentinels apart, quorum 2`. */
const nameOf = (plan: SentinelPlan): Said => {
  const [primaries, { replicas, sentinels, quorum }] = [primariesOf(plan), plan];
  const watching = sentinels === 1 ? said`1 sentinel` : said`${sentinels} sentinels`;
  return said`${primaries === 1 ? said`1 primary` : said`${primaries} primaries`}, ${replicas === 1 ? said`1 replica` : said`${replicas} replicas`}, ${
    plan.placement !== 'beside' ? said`${watching} apart` : said`${watching} beside`
  }, quorum ${quorum}`;
};

const checkPlan = (plan: SentinelPlan, name: string, nodes: number): void => {
  const counts = [primariesOf(plan), plan.sentinels, plan.quorum];
  if (!counts.every((count) => Number.isSafeInteger(count) && count >= 1)) {
    throw new ScenarioError(said`${name}: primaries, sentinels and quorum must be positive integers`);
  }
  if (!Number.isSafeInteger(plan.replicas) || plan.replicas < 0) {
    throw new ScenarioError(said`${name}: replicas must be a non-negative integer`);
  }
  if (plan.placement === 'beside' && plan.sentinels > nodes) {
    throw new ScenarioError(
      said`${name}: cannot co-locate ${plan.sentinels} sentinels with ${nodes} data {2|node|nodes}, one per node`,
    );
  }
  if (nodes + (plan.placement !== 'beside' ? plan.sentinels : 0) > TOPOLOGY_MACHINES_MAX) {
    throw new ScenarioError(said`${name}: more than ${TOPOLOGY_MACHINES_MAX} machines`);
  }
};

/** Throws if `directivesOf` names an unknown process, so that a typo is not silently ignored. */
const checkDirectivesOf = (
  plan: Pick<SentinelPlan, 'directivesOf'>,
  name: string,
  processes: readonly ProcessSpec[],
): void => {
  const unknown = Object.keys(plan.directivesOf ?? {}).find(
    (key) => !processes.some((process) => process.name === key),
  );
  if (unknown !== undefined)
    throw new ScenarioError(said`${name}: directivesOf refers to unknown process '${unknown}'`);
};

/**
 * Creates a machine. `indexInKind` is its index among the data nodes or among the sentinels. `index` is its index among
 * all machines.
 */
const machineOf = ({ zones }: SentinelPlan, name: string, indexInKind: number, index: number): MachineSpec => ({
  name,
  zone: zones?.[indexInKind % zones.length] ?? ZONE,
  address: addressAt(index),
});

/** Returns the index of the primary of the data node at `index`. For a primary, that is its own index. */
const primaryIndex = ({ replicas }: SentinelPlan, index: number): number => index - (index % (1 + replicas));

const nodeDirectives = (plan: SentinelPlan, node: string, index: number): Directives => {
  const primary = primaryIndex(plan, index);
  const own = [...(plan.directives ?? []), ...(plan.directivesOf?.[node] ?? [])];
  const persists = own.some(([name]) => name === 'save' || name === 'appendonly');
  return [
    ['port', String(REDIS_PORT)],
    ...(persists ? [] : [['save', '']]),
    ...own,
    ...(primary === index ? [] : [['replicaof', addressAt(primary), String(REDIS_PORT)]]),
  ];
};

const watchDirectives = (plan: SentinelPlan, sentinel: string): Directives => {
  const watches = Array.from({ length: primariesOf(plan) }, (_, set) =>
    sentinelDirectives({
      primaryName: set === 0 ? PRIMARY_NAME : `${PRIMARY_NAME}${set + 1}`,
      primaryHost: addressAt(set * (1 + plan.replicas)),
      primaryPort: REDIS_PORT,
      quorum: plan.quorum,
      downAfterMs: plan.downAfterMs ?? DOWN_AFTER_MS_DEFAULT,
      failoverTimeoutMs: plan.failoverTimeoutMs ?? FAILOVER_TIMEOUT_MS_DEFAULT,
      parallelSyncs: plan.parallelSyncs ?? 1,
      port: SENTINEL_PORT,
      resolvesNames: false,
      announcesNames: false,
    }),
  );
  const further = watches.slice(1).flatMap((lines) => lines.filter(([name]) => name === 'sentinel'));
  return [...(watches[0] ?? []), ...further, ...(plan.directivesOf?.[sentinel] ?? [])];
};

/** Options for `clusterTopology`. */
export interface ClusterPlan {
  /** The topology name, used where an imported deployment would use its file name. */
  readonly name?: string;
  /** Number of primaries. */
  readonly primaries: number;
  /** Number of replicas per primary. */
  readonly replicasEach: number;
  /** Number of additional nodes that are deployed but not added to the cluster. Default: 0. */
  readonly spares?: number;
  /** Zones, assigned round-robin to the machines. Default: `zone-a`. */
  readonly zones?: readonly string[];
  /** `cluster-node-timeout`. Default: 15 s, as in Redis. */
  readonly nodeTimeoutMs?: number;
  /**
   * Directives for every node, applied before per-node directives. Only nodes.conf is persisted unless `save` or
   * `appendonly` is set.
   */
  readonly directives?: Directives;
  /** Directives for individual processes, keyed by process name. */
  readonly directivesOf?: Readonly<Record<string, Directives>>;
  /** The restart policy. Default: `no`. */
  readonly restart?: RestartPolicy;
  /** The version of all servers. Default: `redis-7.0`. */
  readonly version?: VersionName;
}

/**
 * Creates a cluster topology with nodes `n1`, `n2`, …, each on a separate machine. Roles are assigned as by redis-cli:
 * first the primaries, in slot order, then the replicas. Throws `ScenarioError` if the layout is invalid.
 */
export const clusterTopology = (plan: ClusterPlan): Topology => {
  const { primaries, replicasEach: replicas } = plan;
  const title =
    plan.name ??
    (replicas === 1
      ? said`a cluster of ${primaries} primaries with 1 replica each`
      : said`a cluster of ${primaries} primaries with ${replicas} replicas each`);
  const name = String(title);
  const create = namesFrom('n', primaries * (1 + replicas));
  const names = namesFrom('n', create.length + (plan.spares ?? 0));
  if (names.length > TOPOLOGY_MACHINES_MAX)
    throw new ScenarioError(said`${name}: more than ${TOPOLOGY_MACHINES_MAX} machines`);
  assignClusterRoles(create.length, replicas);
  const processes = names.map((node): ProcessSpec => ({
    name: node,
    kind: 'redis',
    machine: node,
    port: REDIS_PORT,
    aliases: [],
    restart: plan.restart ?? 'no',
    persistentData: true,
    directives: clusterDirectives(plan, node),
    ...(plan.version !== undefined && { version: plan.version }),
    origin: `${name}: ${node}`,
  }));
  checkDirectivesOf(plan, name, processes);
  const { zones } = plan;
  return {
    name,
    processes,
    cluster: { create, replicas },
    warnings: [],
    phrases: phrasesOf([title]),
    machines: names.map((node, index) => ({
      name: node,
      zone: zones?.[index % zones.length] ?? ZONE,
      address: addressAt(index),
    })),
  };
};

const clusterDirectives = (plan: ClusterPlan, node: string): Directives => {
  const own = [...(plan.directives ?? []), ...(plan.directivesOf?.[node] ?? [])];
  const persists = own.some(([name]) => name === 'save' || name === 'appendonly');
  return [
    ['port', String(REDIS_PORT)],
    ['cluster-enabled', 'yes'],
    ...(persists ? [] : [['save', '']]),
    ...(plan.nodeTimeoutMs === undefined ? [] : [['cluster-node-timeout', String(plan.nodeTimeoutMs)]]),
    ...own,
  ];
};

type VersionName = NonNullable<ProcessSpec['version']>;

/** Returns the topology with the given server versions: one for all processes, or one per process name. */
export const withVersions = (
  topology: Topology,
  versions: VersionName | Readonly<Record<string, VersionName>>,
): Topology => ({
  ...topology,
  processes: topology.processes.map((process) => {
    const version = typeof versions === 'string' ? versions : versions[process.name];
    return version === undefined ? process : { ...process, version };
  }),
});
