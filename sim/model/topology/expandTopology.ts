/**
 * Expands a topology as a user wrote it: adds the implied machines, addresses, ports and directives, and reports
 * inconsistencies.
 *
 * Invariant: a fully specified topology is returned unchanged. Names and addresses are unique, and every process has a
 * machine.
 */
import { SLOTS } from '../../../engine/index.ts';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import type { ValidationContext } from '../../base/schema/field.ts';
import { unknownName } from '../../base/text/nearest.ts';
import { REDIS_PORT, SENTINEL_PORT, addressAt } from './addresses.ts';
import { assignClusterRoles } from './clusterSetup.ts';
import {
  DOWN_AFTER_MS_DEFAULT,
  FAILOVER_TIMEOUT_MS_DEFAULT,
  type SentinelConfiguration,
  sentinelDirectives,
} from './sentinelDirectives.ts';
import {
  type ClusterPart,
  type ClusterSetup,
  type MachineSpec,
  type ProcessSpec,
  type Topology,
  directiveOf,
  isClusterNode,
} from './topology.ts';
import { type WrittenProxy, expandProxies } from './writtenProxies.ts';

const ZONE = 'zone-a';

type Directives = ProcessSpec['directives'];
type Optional<Type, Name extends keyof Type> = Omit<Type, Name> & Partial<Pick<Type, Name>>;

export interface WrittenProcess extends Optional<ProcessSpec, 'machine' | 'port' | 'directives' | 'origin'> {
  /** The name of the primary that this process replicates from. */
  readonly follows?: string;
  readonly zone?: string;
}

type WrittenMachine = Optional<MachineSpec, 'address'>;

export interface WrittenTopology extends Omit<Topology, 'machines' | 'processes' | 'proxies' | 'cluster'> {
  readonly machines?: readonly WrittenMachine[];
  readonly processes: readonly WrittenProcess[];
  readonly proxies?: readonly WrittenProxy[];
  readonly cluster?: Optional<ClusterSetup, 'create'>;
  /** The monitoring settings for sentinels that have no directives. */
  readonly watch?: {
    readonly name?: string;
    readonly quorum?: number;
    readonly downAfterMs?: number;
    readonly failoverTimeoutMs?: number;
    readonly parallelSyncs?: number;
  };
}

/** A process whose machine and port are filled in. */
type PlacedProcess = WrittenProcess & Pick<ProcessSpec, 'machine' | 'port'>;

export const expandTopology = (written: WrittenTopology, place: ValidationContext): Topology => {
  const { name, machines: _machines, processes: _processes, proxies = [], cluster, watch, ...rest } = written;
  const placed = written.processes.map((process): PlacedProcess => ({
    ...process,
    machine: process.machine ?? process.name,
    port: process.port ?? (process.kind === 'sentinel' ? SENTINEL_PORT : REDIS_PORT),
  }));
  checkDistinct(written.machines ?? [], 'machines', place);
  checkDistinct(placed, 'processes', place);
  const machines = assignAddresses([...(written.machines ?? []), ...impliedMachines(written)], place);
  checkPlacement(machines, placed, place);
  const create =
    cluster?.create ??
    (cluster === undefined ? [] : placed.filter(({ kind }) => kind === 'redis').map(({ name }) => name));
  const nodes = placed.map((process, index) =>
    expandDataNode(process, { placed, machines, isMember: create.includes(process.name) }, index, place),
  );
  const watched = monitoredPrimaries(nodes, machines);
  const sentinels = nodes.filter(({ kind }) => kind === 'sentinel').length;
  const processes = nodes.map((process): ProcessSpec => {
    const { follows: _follows, zone: _zone, ...spec } = process;
    return {
      ...spec,
      directives: process.directives ?? monitorDirectives(process.port, watched, sentinels, watch),
      origin: process.origin ?? `${written.name}: ${process.name}`,
    };
  });
  if (watch !== undefined && nodes.every(({ directives }) => directives !== undefined))
    place.reject('watch', said`applies only to sentinels without directives, and there are none`);
  return {
    name,
    machines,
    processes,
    ...(proxies.length === 0 ? {} : { proxies: expandProxies(proxies, { name, machines, processes }, place) }),
    ...(cluster === undefined ? {} : { cluster: checkCluster({ ...cluster, create }, processes, place) }),
    ...rest,
  };
};

const checkDistinct = (
  all: readonly { readonly name: string }[],
  list: string,
  { reject }: ValidationContext,
): void => {
  const seen = new Set<string>();
  for (const [index, { name }] of all.entries()) {
    if (seen.has(name)) reject(`${list}[${index}].name`, said`'${name}' is specified twice`);
    seen.add(name);
  }
};

/**
 * Returns the machines that a topology implies without listing them: one for each process or proxy without a `machine`.
 * If the topology has no `machines` list, the result also includes every machine that a `machine` field names.
 */
const impliedMachines = ({ machines, processes, proxies = [] }: WrittenTopology): readonly WrittenMachine[] => {
  const known = new Set((machines ?? []).map(({ name }) => name));
  return [...processes, ...proxies].flatMap(({ name, machine, zone = ZONE }) => {
    if (known.has(machine ?? name) || (machines !== undefined && machine !== undefined)) return [];
    known.add(machine ?? name);
    return [{ name: machine ?? name, zone }];
  });
};

const assignAddresses = (
  machines: readonly WrittenMachine[],
  { reject }: ValidationContext,
): readonly MachineSpec[] => {
  const taken = new Set<string>();
  for (const [index, { address }] of machines.entries()) {
    if (address === undefined) continue;
    if (taken.has(address)) reject(`machines[${index}].address`, said`${address} is specified twice`);
    taken.add(address);
  }
  let next = 0;
  return machines.map((machine) => {
    if (machine.address !== undefined) return { ...machine, address: machine.address };
    while (taken.has(addressAt(next))) next++;
    return { ...machine, address: addressAt(next++) };
  });
};

const checkPlacement = (
  machines: readonly MachineSpec[],
  processes: readonly PlacedProcess[],
  { reject }: ValidationContext,
): void => {
  const ports = new Set<string>();
  for (const [index, { name, machine, port, zone }] of processes.entries()) {
    const found = machines.find((candidate) => candidate.name === machine);
    if (found === undefined)
      reject(
        `processes[${index}].machine`,
        unknownName(
          said`machine`,
          machine,
          machines.map((one) => one.name),
        ),
      );
    else if (zone !== undefined && found.zone !== zone)
      reject(`processes[${index}].zone`, said`is ${zone}, but its machine ${machine} is in ${found.zone}`);
    if (ports.has(`${machine}:${port}`))
      reject(
        `processes[${index}].port`,
        said`${name} cannot use ${`${machine}:${port}`}: it is already used by another process`,
      );
    ports.add(`${machine}:${port}`);
  }
};

interface DataNodeContext {
  readonly placed: readonly PlacedProcess[];
  readonly machines: readonly MachineSpec[];
  /** Whether the process is one of the nodes from which the cluster is created. */
  readonly isMember: boolean;
}

/** Adds the directives that a data node's other fields imply. Sentinels are returned unchanged. */
const expandDataNode = (
  process: PlacedProcess,
  { placed, machines, isMember }: DataNodeContext,
  index: number,
  { reject }: ValidationContext,
): PlacedProcess => {
  const { kind, port, follows, directives = [] } = process;
  if (kind === 'sentinel') return process;
  const has = (name: string): boolean => directiveOf({ directives }, name) !== null;
  const primary = placed.find(
    (candidate) => candidate.name === follows && candidate.kind === 'redis' && candidate !== process,
  );
  if (follows !== undefined && primary === undefined) {
    reject(
      `processes[${index}].follows`,
      unknownName(
        said`other data node`,
        follows,
        placed.filter((candidate) => candidate.kind === 'redis' && candidate !== process).map(({ name }) => name),
      ),
    );
  }
  return {
    ...process,
    directives: [
      ...(port === REDIS_PORT || has('port') ? [] : [['port', String(port)]]),
      ...(!isMember || has('cluster-enabled') ? [] : [['cluster-enabled', 'yes']]),
      ...directives,
      ...(primary === undefined ? [] : replicaDirectives(primary, machines, has('masterauth'))),
    ],
  };
};

/** Returns a replica's `replicaof` directive, with `masterauth` if it still needs the primary's password. */
const replicaDirectives = (
  primary: PlacedProcess,
  machines: readonly MachineSpec[],
  knowsPassword: boolean,
): Directives => {
  const [password] = directiveOf({ directives: primary.directives ?? [] }, 'requirepass') ?? [];
  return [
    ...(password === undefined || knowsPassword ? [] : [['masterauth', password]]),
    ['replicaof', addressOf(primary, machines), String(primary.port)],
  ];
};

const addressOf = ({ machine }: PlacedProcess, machines: readonly MachineSpec[]): string =>
  machines.find(({ name }) => name === machine)?.address ?? machine;

type MonitoredPrimary = Pick<SentinelConfiguration, 'primaryName' | 'primaryHost' | 'primaryPort' | 'primaryPassword'>;

/** Returns the name, address and password of every primary, for sentinels without directives to monitor. */
const monitoredPrimaries = (
  processes: readonly PlacedProcess[],
  machines: readonly MachineSpec[],
): readonly MonitoredPrimary[] =>
  processes.flatMap((process) => {
    const { kind, name, port, directives = [] } = process;
    return kind === 'sentinel' || directiveOf({ directives }, 'replicaof') !== null
      ? []
      : [
          {
            primaryName: name,
            primaryHost: addressOf(process, machines),
            primaryPort: port,
            primaryPassword: directiveOf({ directives }, 'requirepass')?.[0],
          },
        ];
  });

const monitorDirectives = (
  port: number,
  watched: readonly MonitoredPrimary[],
  sentinels: number,
  watch: WrittenTopology['watch'] = {},
): Directives =>
  watched.flatMap((primary, index) => {
    const lines = sentinelDirectives({
      ...primary,
      ...(watch.name !== undefined && { primaryName: index === 0 ? watch.name : `${watch.name}${index + 1}` }),
      port,
      quorum: watch.quorum ?? Math.floor(sentinels / 2) + 1,
      downAfterMs: watch.downAfterMs ?? DOWN_AFTER_MS_DEFAULT,
      failoverTimeoutMs: watch.failoverTimeoutMs ?? FAILOVER_TIMEOUT_MS_DEFAULT,
      parallelSyncs: watch.parallelSyncs ?? 1,
      resolvesNames: false,
      announcesNames: false,
    });
    return index === 0 ? lines : lines.filter(([name]) => name === 'sentinel');
  });

/**
 * Validates a cluster setup. Nodes may share a machine only if `parts` lists their roles. Without that, redis-cli would
 * assign the replicas differently, to keep them off their primary's machine.
 */
const checkCluster = (
  cluster: ClusterSetup,
  processes: readonly ProcessSpec[],
  { reject }: ValidationContext,
): ClusterSetup => {
  const { create, replicas, parts } = cluster;
  const seen = new Set<string>();
  for (const [index, name] of create.entries()) {
    const node = processes.find((process) => process.name === name);
    if (node === undefined || !isClusterNode(node))
      reject(`cluster.create[${index}]`, said`'${name}' is not a process with cluster-enabled yes`);
    const place = parts === undefined ? (node?.machine ?? name) : name;
    if (seen.has(place))
      reject(
        `cluster.create[${index}]`,
        said`'${name}' is listed twice or shares its machine with another node; nodes that share a machine need their roles set in 'parts'`,
      );
    seen.add(place);
  }
  if (parts !== undefined) checkClusterRoles(parts, create.length, reject);
  else {
    try {
      assignClusterRoles(create.length, replicas);
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      reject('cluster', error.said);
    }
  }
  return cluster;
};

/** Checks that each node has a role, that no slot is assigned twice, and that each replica refers to a primary. */
const checkClusterRoles = (parts: readonly ClusterPart[], nodes: number, wrong: ValidationContext['reject']): void => {
  if (parts.length !== nodes) wrong('cluster.parts', said`must have ${nodes} {0|item|items}, one for each node`);
  const taken = new Uint8Array(SLOTS);
  for (const [index, part] of parts.entries()) {
    if (part.kind === 'replica') {
      if (parts[part.primary]?.kind !== 'primary')
        wrong(`cluster.parts[${index}].primary`, said`${part.primary} is not a primary`);
      continue;
    }
    const twice = part.slots
      .map(({ first, last }) => {
        const place = taken.subarray(first, last + 1).indexOf(1);
        taken.fill(1, first, last + 1);
        return place < 0 ? null : first + place;
      })
      .find((slot) => slot !== null);
    if (twice !== undefined) wrong(`cluster.parts[${index}].slots`, said`slot ${twice} is assigned twice`);
  }
};
