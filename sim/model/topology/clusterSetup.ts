/**
 * Assigns slots and replicas to the primaries of a new cluster, as `redis-cli --cluster create` does for nodes on
 * separate machines.
 *
 * Source: clusterManagerCommandCreate in redis-cli.c of Redis 7.0, read for its behaviour.
 */
import { SLOTS, ScenarioError, bytes, keySlot } from '../../../engine/index.ts';
import { said } from '../../../engine/core/said.ts';
import { unknownName } from '../../base/text/nearest.ts';
import {
  type ClusterPart,
  type ClusterSetup,
  type ProcessSpec,
  type SlotRange,
  type Topology,
  directiveOf,
  isClusterNode,
  passwordOf,
} from './topology.ts';

/** The fewest primaries with which redis-cli creates a cluster. With fewer, one failure would leave no majority. */
export const CLUSTER_PRIMARIES_MIN = 3;
/** Redis's default for `cluster-node-timeout`. */
const NODE_TIMEOUT_MS_DEFAULT = 15_000;

/** Returns the roles and slots of the cluster's nodes, in order. Empty if the topology creates no cluster. */
export const clusterRolesOf = ({ cluster }: Topology): readonly ClusterPart[] =>
  cluster === undefined ? [] : (cluster.parts ?? assignClusterRoles(cluster.create.length, cluster.replicas));

/**
 * Lists each node's role explicitly (`parts`) if cluster nodes share a machine. Without explicit roles, redis-cli would
 * assign the replicas differently, to keep them off their primary's machine. Throws `ScenarioError` if the replicas
 * could not authenticate with their primaries.
 */
export const withClusterRoles = (cluster: ClusterSetup, processes: readonly ProcessSpec[]): ClusterSetup => {
  const withoutPrimaryAuth = processes.find(
    (process) =>
      cluster.replicas > 0 &&
      cluster.create.includes(process.name) &&
      passwordOf(process) !== null &&
      directiveOf(process, 'masterauth') === null,
  );
  if (withoutPrimaryAuth !== undefined)
    throw new ScenarioError(
      said`${withoutPrimaryAuth.origin}: has a password but no masterauth, so the cluster's replicas could not authenticate with their primaries`,
    );
  const machines = new Set(processes.filter(({ name }) => cluster.create.includes(name)).map(({ machine }) => machine));
  return machines.size === cluster.create.length
    ? cluster
    : { ...cluster, parts: assignClusterRoles(cluster.create.length, cluster.replicas) };
};

/** Returns the role and slots of each node of a new cluster. Throws `ScenarioError` if there are too few nodes. */
export const assignClusterRoles = (nodes: number, replicas: number): readonly ClusterPart[] => {
  const primaries = Math.floor(nodes / (replicas + 1));
  if (primaries < 1)
    throw new ScenarioError(
      said`a cluster of ${nodes} {0|node|nodes} with ${replicas} {1|replica|replicas} per primary would have no primary`,
    );
  const parts: ClusterPart[] = [];
  for (let index = 0; index < primaries; index++) parts.push(rangeOf(index, primaries));
  // redis-cli rotates the list by one, so the first of the remaining nodes comes last.
  const others = Array.from({ length: nodes - primaries }, (_, index) => primaries + index);
  const first = others.shift();
  if (first !== undefined) others.push(first);
  // Each primary gets its replicas in turn. Spare nodes are assigned in a second round.
  for (const [position, node] of others.entries()) {
    const primary =
      position < primaries * replicas ? Math.floor(position / replicas) : (position - primaries * replicas) % primaries;
    parts[node] = { kind: 'replica', primary };
  }
  return parts;
};

/** Returns the slot range of the primary at `index`. Slots are divided equally, with rounded boundaries. */
const rangeOf = (index: number, primaries: number): ClusterPart => {
  const share = SLOTS / primaries;
  const endOf = (position: number): number =>
    position === primaries - 1 ? SLOTS - 1 : Math.floor(position * share + share - 1 + 0.5);
  return { kind: 'primary', slots: [{ first: index === 0 ? 0 : endOf(index - 1) + 1, last: endOf(index) }] };
};

/**
 * Returns a hash tag (`{0}`, `{1}`, …) for each primary that has slots in the new cluster. Keys with that tag belong to
 * that primary.
 */
export const shardHashTags = (topology: Topology): readonly string[] => {
  const tags: string[] = [];
  for (const part of clusterRolesOf(topology)) {
    if (part.kind !== 'primary' || part.slots.length === 0) continue;
    let tag = 0;
    while (!isIn(keySlot(bytes(`{${tag}}`)), part.slots)) tag++;
    tags.push(`{${tag}}`);
  }
  return tags;
};

const isIn = (slot: number, ranges: readonly SlotRange[]): boolean =>
  ranges.some(({ first, last }) => slot >= first && slot <= last);

/** Returns the `host:port` of the nodes from which the cluster is created. Empty if the topology creates no cluster. */
export const clusterEndpoints = ({ cluster, processes }: Topology): readonly string[] =>
  (cluster?.create ?? []).map((name) => {
    const process = processes.find((candidate) => candidate.name === name);
    if (process === undefined)
      throw new ScenarioError(
        said`${'cluster'}: ${unknownName(
          said`process`,
          name,
          processes.map((one) => one.name),
        )}`,
      );
    return `${name}:${process.port}`;
  });

/** Returns the password of the cluster's nodes, or undefined if they have none or no cluster is created. */
export const clusterPassword = ({ cluster, processes }: Topology): string | undefined => {
  const first = processes.find(({ name }) => name === cluster?.create[0]);
  return first === undefined ? undefined : (passwordOf(first) ?? undefined);
};

/** Returns the `cluster-node-timeout` of each cluster node, by process name. */
export const nodeTimeouts = ({ processes }: Topology): ReadonlyMap<string, number> =>
  new Map(
    processes
      .filter(isClusterNode)
      .map((spec) => [spec.name, Number(directiveOf(spec, 'cluster-node-timeout')?.[0] ?? NODE_TIMEOUT_MS_DEFAULT)]),
  );
