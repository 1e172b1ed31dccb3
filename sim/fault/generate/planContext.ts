/**
 * The context of plan generators: what is deployed, the available targets, and when faults may be injected. Also
 * contains the random choices that all fault kinds share.
 *
 * Invariant: times are multiples of `CHAOS_BOUNDS.gapMsMin`, and durations are round numbers.
 */
import type { RandomStream } from '../../base/random/streams.ts';
import type { PlanEntry, PlanTime, ResolvedScenario } from '../../model/scenario.ts';
import type { PlanValue } from '../../base/schema/parameters.ts';
import { type ProcessSpec, type Topology, directiveOf } from '../../model/topology/topology.ts';
import { sentinelServices } from '../../model/topology/sentinelService.ts';
import { CHAOS_BOUNDS } from './bounds.ts';
import { plainDisksOf } from './diskRules.ts';

/** The kind of deployment, which determines how a dead primary is replaced. */
export type FailoverMode = 'replication' | 'sentinel' | 'cluster';

export interface PlanContext {
  readonly deployment: FailoverMode;
  /** The process names of the data nodes. */
  readonly nodes: readonly string[];
  readonly sentinels: readonly string[];
  /** The data nodes' machines whose disks may fail. Machines that run a sentinel are excluded. */
  readonly diskMachines: readonly string[];
  readonly machines: readonly string[];
  readonly zones: readonly string[];
  /** The names of all clients, including the availability probes that are also in `probes`. */
  readonly clients: readonly string[];
  readonly probes: readonly string[];
  /** The machines that run user code, which are also in `clients`. `killableApps` lists those that may be killed. */
  readonly apps: readonly string[];
  readonly killableApps: readonly string[];
  readonly replicas: number;
  /** The names under which sentinels monitor primaries. */
  readonly primaryNames: readonly string[];
  readonly hasAof: boolean;
  /** Whether some data node's disk stores no Sentinel or cluster votes. */
  readonly hasPlainDisks: boolean;
  readonly firstMs: number;
  readonly lastMs: number;
  /** The machine whose disk may be damaged in this run, and its data node. */
  readonly damaged: { readonly machine: string; readonly node: string };
  /** The host name by which clients find a fixed server; null if they ask sentinels or a cluster. */
  readonly serverName: string | null;
}

/** The properties of a deployment that decide which kinds of fault can be generated for it. */
export type TopologyTraits = Pick<
  PlanContext,
  'deployment' | 'nodes' | 'sentinels' | 'zones' | 'replicas' | 'hasAof' | 'hasPlainDisks'
>;

const isDataNode = ({ kind }: ProcessSpec): boolean => kind === 'redis';
const follows = (process: ProcessSpec): boolean => directiveOf(process, 'replicaof') !== null;

export const topologyTraitsOf = (topology: Topology): TopologyTraits => {
  const { processes, machines, cluster } = topology;
  const nodes = processes.filter(isDataNode);
  const sentinels = processes.filter((process) => !isDataNode(process)).map(({ name }) => name);
  return {
    deployment: cluster !== undefined ? 'cluster' : sentinels.length > 0 ? 'sentinel' : 'replication',
    nodes: nodes.map(({ name }) => name),
    sentinels,
    zones: [...new Set(machines.map(({ zone }) => zone))],
    replicas:
      cluster === undefined
        ? nodes.filter(follows).length
        : (cluster.parts?.filter(({ kind }) => kind === 'replica').length ??
          nodes.length - Math.floor(nodes.length / (1 + cluster.replicas))),
    hasPlainDisks: cluster === undefined && plainDisksOf(topology).length > 0,
    hasAof: nodes.some((process) => directiveOf(process, 'appendonly')?.[0] === 'yes'),
  };
};

/** Builds the generators' context for a scenario. `damage` picks the machine whose disk may be damaged. */
export const planContextOf = (scenario: ResolvedScenario, damage: RandomStream): PlanContext => {
  const { topology, workload, durationMs, plan } = scenario;
  const apps = ('generate' in plan ? plan.apps : undefined) ?? [];
  const shape = topologyTraitsOf(topology);
  const nodes = topology.processes.filter(isDataNode);
  const diskMachines = plainDisksOf(topology);
  const apart = nodes.filter(({ machine }) => diskMachines.includes(machine));
  // If every data node shares a machine with a sentinel, pick any. Disk faults that could lose a vote are then not
  // used.
  const choice = apart.length > 0 ? apart : nodes;
  const hit = choice[damage.below(Math.max(1, choice.length))];
  const { gapMsMin, firstMsMin, quietMsMin } = CHAOS_BOUNDS;
  const whole = (time: number): number => Math.floor(time / gapMsMin) * gapMsMin;
  return {
    ...shape,
    machines: topology.machines.map(({ name }) => name),
    diskMachines,
    primaryNames: sentinelServices(topology).map(({ name }) => name),
    clients: [...[...workload.clients, ...workload.probes].map(({ name }) => name), ...apps],
    apps,
    killableApps: [],
    probes: workload.probes.map(({ name }) => name),
    firstMs: Math.min(firstMsMin, whole(durationMs / 4)),
    lastMs: Math.max(whole(durationMs / 4), durationMs - Math.max(quietMsMin, whole(durationMs / 10))),
    damaged: { machine: hit?.machine ?? '', node: hit?.name ?? '' },
    serverName: workload.clients[0]?.server?.split(':')[0] ?? null,
  };
};

export const randomTimeMs = (
  random: RandomStream,
  { firstMs, lastMs }: Pick<PlanContext, 'firstMs' | 'lastMs'>,
): number => firstMs + random.below(Math.floor((lastMs - firstMs) / CHAOS_BOUNDS.gapMsMin) + 1) * CHAOS_BOUNDS.gapMsMin;

/** The possible durations of a fault, all equally likely. */
const LENGTHS_MS: readonly number[] = [
  100,
  200,
  500,
  1000,
  2000,
  3000,
  5000,
  8000,
  10_000,
  15_000,
  CHAOS_BOUNDS.faultMsMax,
];

export const randomDurationMs = (random: RandomStream, minMs: number = 0): number =>
  random.pick(LENGTHS_MS.filter((length) => length >= minMs));

/** Picks a random data node as a target, by role or by name. */
export const anyNode = (random: RandomStream, { deployment, nodes, replicas }: PlanContext): string => {
  const roles = deployment === 'cluster' || replicas === 0 ? [] : ['a replica', 'the most advanced replica'];
  // Pick the primary more often, because its failure has the greatest impact.
  return random.below(2) === 0 ? 'the primary' : random.pick([...roles, ...nodes]);
};

/** Picks a random target: a data node, or one or more sentinels if there are any. */
export const anyServer = (random: RandomStream, planContext: PlanContext): string =>
  planContext.sentinels.length === 0 || random.below(3) > 0
    ? anyNode(random, planContext)
    : anySentinel(random, planContext);

/**
 * Picks one of the user's applications a third of the time. If there are none, it consumes no random numbers, so the
 * rest of the generated plan is unaffected.
 */
export const anyApp = (random: RandomStream, apps: readonly string[]): string | undefined =>
  apps.length > 0 && random.below(3) === 0 ? random.pick(apps) : undefined;

/**
 * Picks a server or client as the target of a network fault. If the pick is an availability probe (a client that
 * measures downtime), all clients are targeted instead. Disturbing only the probe would report an outage that no other
 * client sees.
 */
export const anyLinkEnd = (random: RandomStream, planContext: PlanContext): string => {
  if (planContext.clients.length === 0 || random.below(4) > 0) return anyServer(random, planContext);
  const client = random.pick([...planContext.clients, 'the clients']);
  return planContext.probes.includes(client) ? 'the clients' : client;
};

const anySentinel = (random: RandomStream, { sentinels }: PlanContext): string =>
  random.pick([
    'the sentinel leader',
    'a voter',
    'a sentinel',
    ...(sentinels.length > 2 ? ['a minority of the sentinels'] : []),
    ...sentinels,
  ]);

export interface StepFields {
  readonly target?: string;
  readonly forMs?: number;
  readonly with?: Readonly<Record<string, PlanValue>>;
}

/**
 * Builds a plan step with `mayMiss` set, so that the run does not fail if no node has the target role when the step
 * runs.
 */
export const entry = (when: PlanTime | number, kind: string, parts: StepFields = {}): PlanEntry => ({
  when: typeof when === 'number' ? { atMs: when } : when,
  do: kind,
  ...(parts.target === undefined ? {} : { target: parts.target }),
  ...(parts.forMs === undefined ? {} : { forMs: parts.forMs }),
  ...(parts.with === undefined ? {} : { with: parts.with }),
  mayMiss: true,
});

/** A generator of one kind of fault or action for chaos plans. */
export interface ChaosRow {
  readonly name: string;
  /** Whether the deployment supports this kind of fault. */
  fits(shape: TopologyTraits): boolean;
  /** Generates one occurrence: a plan step, or several that belong together. */
  draw(random: RandomStream, planContext: PlanContext): readonly PlanEntry[];
}

// Conditions for `ChaosRow.fits`.
export const always = (): boolean => true;

export const hasReplicas = ({ replicas }: TopologyTraits): boolean => replicas > 0;

export const isSentinel = ({ deployment }: TopologyTraits): boolean => deployment === 'sentinel';

export const isCluster = ({ deployment }: TopologyTraits): boolean => deployment === 'cluster';
