/**
 * The cluster of a Compose file: its containers, their order, and the number of replicas per primary.
 *
 * Invariant: every entry in `REDIS_NODES` of the service that creates the cluster is a cluster node listening on the
 * given port.
 */
import { said } from '../../../../engine/core/said.ts';
import { CLUSTER_PRIMARIES_MIN } from '../../../model/topology/clusterSetup.ts';
import type { ClusterCreateCommand } from '../images/containers.ts';
import type { ClusterSetup } from '../../../model/topology/topology.ts';
import type { ClusterTool, ComposeClusterNode, ComposeNode } from './composeNode.ts';
import { containerNames, isClusterMember } from './composeNode.ts';
import { checkReachable, containersAt, isAtHost, portAt } from './composeReach.ts';
import type { ComposeReader } from './composeReader.ts';
import type { ComposeService } from './composeService.ts';
import { asPlainImportError } from '../cannotStart.ts';

/**
 * Returns the cluster setup, or null if no service runs a cluster node. `tools` are services that run redis-cli to
 * create the cluster.
 */
export const clusterOf = (
  reader: ComposeReader,
  nodes: readonly ComposeNode[],
  tools: readonly ClusterTool[],
): ClusterSetup | null => {
  const members = nodes.filter(isClusterMember);
  const [first] = members;
  if (first === undefined) {
    const [tool] = tools;
    if (tool !== undefined)
      throw reader.errorAt(tool.order.nodes, said`creates a cluster, but no service runs with cluster-enabled yes`);
    return null;
  }
  const orders = [
    ...members.flatMap(({ service, cluster: { creates, port } }) =>
      creates === null ? [] : [{ service, order: creates, port }],
    ),
    ...tools.map(({ service, order }) => ({ service, order, port: 6379 })),
  ];
  const [creator, second] = orders;
  if (creator === undefined) return assumedClusterSetup(reader, first, members);
  if (second !== undefined) {
    const {
      service: { line, path },
    } = second;
    const key = second.order.nodes.key.includes('environment')
      ? `${path}.environment.REDIS_CLUSTER_CREATOR`
      : second.order.nodes.key;
    throw reader.error(
      line,
      key,
      said`creates a cluster, and so does ${creator.service.name}; a deployment can have only one`,
    );
  }
  const { nodes: named, replicas } = creator.order;
  const create = containersListedBy(reader, creator, members);
  const primaries = Math.floor(create.length / (replicas + 1));
  if (primaries < CLUSTER_PRIMARIES_MIN) {
    const error = reader.cannotStart(named, {
      why: said`a cluster needs ${CLUSTER_PRIMARIES_MIN} primaries, but ${create.length} {1|node|nodes} with ${replicas} {2|replica|replicas} per primary {1|gives|give} only ${primaries}`,
      output: create.length === 0 ? undefined : '*** ERROR: Invalid configuration for cluster creation.',
      fix: said`list at least ${CLUSTER_PRIMARIES_MIN * (replicas + 1)} nodes`,
    });
    // If part of the script was not understood, it may list more nodes, so do not claim that the cluster cannot start.
    throw reader.unknown.has(named.key) ? asPlainImportError(error) : error;
  }
  const [node = first] = members;
  for (const member of members) checkReachable(reader, member, node, said`a node in its cluster`);
  return { create, replicas };
};

/**
 * Returns the cluster setup to assume when no service creates the cluster: an operator runs redis-cli to create it.
 * Throws for Bitnami's image, whose nodes wait for a service that sets `REDIS_CLUSTER_CREATOR`.
 */
const assumedClusterSetup = (
  reader: ComposeReader,
  first: ComposeClusterNode,
  members: readonly ComposeClusterNode[],
): ClusterSetup => {
  const { service, image } = first;
  if (image.kind === 'bitnamiCluster') {
    throw reader.error(
      service.line,
      `${service.path}.environment.REDIS_CLUSTER_CREATOR`,
      said`is not set by any service, so the cluster is never created`,
    );
  }
  const create = members.flatMap((member) => containerNames(member.service));
  const replicas = create.length >= CLUSTER_PRIMARIES_MIN * 2 && create.length % 2 === 0 ? 1 : 0;
  if (create.length < CLUSTER_PRIMARIES_MIN) {
    throw reader.error(
      service.line,
      service.path,
      said`a cluster needs ${CLUSTER_PRIMARIES_MIN} primaries to keep a majority when one fails, but this file has ${create.length} {1|node|nodes}: redis-cli --cluster create rejects it`,
    );
  }
  reader.warn(
    service.line,
    service.path,
    said`no command that creates the cluster was recognised; assuming it is created from all ${create.length} nodes, with ${replicas} {1|replica|replicas} per primary`,
  );
  return { create, replicas };
};

interface Creator {
  readonly service: ComposeService;
  readonly order: ClusterCreateCommand;
  /** The default port for nodes that are listed without a port. */
  readonly port: number;
}

/** Resolves and validates the cluster creator's list of nodes, and returns the container names. */
const containersListedBy = (
  reader: ComposeReader,
  { service, order: { nodes }, port: standard }: Creator,
  members: readonly ComposeClusterNode[],
): readonly string[] => {
  const create: string[] = [];
  const [first] = members;
  const asking = members.find((member) => member.service === service) ?? first;
  for (const word of nodes.text.split(/[ ,;]+/).filter((text) => text !== '')) {
    const [host = '', port = String(standard)] = word.split(':');
    const member = members.find(
      (node) => containersAt(node, host).length > 0 || isAtHost(service, node, host, Number(port)),
    );
    const named = member === undefined ? [] : containersAt(member, host);
    const containers = named.length > 0 || member === undefined ? named : containerNames(member.service);
    const [container] = containers;
    if (member === undefined || container === undefined)
      throw reader.errorAt(nodes, said`'${host}' is not a cluster node in this file`);
    if (containers.length > 1) throw reader.errorAt(nodes, said`'${host}' refers to ${containers.length} containers`);
    if (String(portAt(member, host)) !== port) {
      throw reader.errorAt(nodes, said`connects to ${host} on port ${port}, but it listens on ${portAt(member, host)}`);
    }
    if (asking !== undefined && member.cluster.password?.text !== asking.cluster.password?.text) {
      throw reader.errorAt(
        nodes,
        said`${host} has a different password from ${asking.service.name}, which therefore cannot connect to it`,
      );
    }
    if (create.includes(container)) throw reader.errorAt(nodes, said`'${host}' is listed twice`);
    create.push(container);
  }
  return create;
};
