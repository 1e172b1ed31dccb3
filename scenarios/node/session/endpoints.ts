/**
 * Lists the simulated endpoints that real clients of `faultline up` can connect to, and maps the addresses that servers
 * announce to these endpoints.
 */
import { type Bytes, ScenarioError, bytes } from '../../../engine/index.ts';
import { parseServerName } from '../../../sim/world/client/redisClient.ts';
import type { World } from '../../../sim/run/world.ts';
import { isLoopback } from '../../../sim/model/topology/addresses.ts';
import { allProcesses, portsOf } from '../../../sim/model/topology/proxies.ts';
import { serverGroupsOf } from '../../../sim/model/topology/serverGroups.ts';
import { serviceLocator } from '../../../sim/model/topology/serviceLocator.ts';
import { type Topology, speaksTls } from '../../../sim/model/topology/topology.ts';

export interface Endpoint {
  /**
   * The kind of endpoint. `server` is a port of one process, wherever it runs. `name` is a DNS name or Service that
   * clients are configured with. `nowhere` represents every address without a server, such as that of a deleted pod.
   */
  readonly kind: 'server' | 'name' | 'nowhere';
  readonly name: string;
  readonly port: number;
  readonly isTls: boolean;
  readonly isSentinel: boolean;
}

/**
 * The endpoint for addresses without a server. Its IP is reserved for documentation (RFC 5737), so no machine has it.
 */
const NOWHERE: Endpoint = { kind: 'nowhere', name: '192.0.2.1', port: 1, isTls: false, isSentinel: false };

/** Returns all endpoints of a deployment, starting with the servers in topology order. */
export const endpointsOf = (topology: Topology): readonly Endpoint[] => {
  const servers = allProcesses(topology).flatMap((spec) =>
    [...new Set([spec.port, ...(spec.kind === 'proxy' ? portsOf(spec) : [])])].map((port): Endpoint => ({
      kind: 'server',
      name: spec.name,
      port,
      isTls: speaksTls(spec, port),
      isSentinel: spec.kind === 'sentinel',
    })),
  );
  return [...servers, ...serverGroupsOf(topology).flatMap((group) => nameOf(group.topology)), NOWHERE];
};

/** Returns the endpoint of the name that a group's clients are configured with, unless it always means one server. */
const nameOf = (topology: Topology): readonly Endpoint[] => {
  const way = serviceLocator(topology);
  const isAlone = allProcesses(topology).length === 1 && topology.machines.every(({ pod }) => pod === undefined);
  if (way instanceof ScenarioError || way.server === undefined || isAlone) return [];
  const { host, port } = parseServerName(bytes(way.server));
  const isTls = topology.proxies === undefined && topology.processes.some((spec) => speaksTls(spec, port));
  return [{ kind: 'name', name: host, port, isTls, isSentinel: false }];
};

/** Returns the simulated host and port that an endpoint currently leads to. */
export const simulatedAddressOf = (world: World, { kind, name, port }: Endpoint): { host: string; port: number } => ({
  host: kind === 'server' ? (world.process(name)?.machine.address ?? name) : name,
  port,
});

/**
 * Returns the endpoint for an address in a reply, such as MOVED, from the server `announcer`. A loopback address means
 * that server's machine or, if no server there has the port, a port that a container publishes. A loopback address is
 * never passed to the client unchanged, because the user's real Redis may listen there.
 */
export const endpointAt = (
  world: World,
  endpoints: readonly Endpoint[],
  announcer: Endpoint | null,
  { host, port }: { readonly host: string; readonly port: number },
): Endpoint => {
  const { names } = world.network;
  const addressesOf = (name: string): readonly string[] => names.find(name as Bytes)?.addresses ?? [name];
  const isOwn = host === '' || host === '?' || isLoopback(host);
  const addresses = addressesOf(isOwn && announcer !== null ? simulatedAddressOf(world, announcer).host : host);
  const servers = endpoints.filter(({ kind }) => kind === 'server');
  const publisher = world.scenario.topology.published?.find((candidate) => candidate.port === port)?.process;
  return (
    servers.find((server) => server.port === port && addresses.includes(simulatedAddressOf(world, server).host)) ??
    servers.find(({ name }) => name === publisher && (isOwn || host === 'host.docker.internal')) ??
    NOWHERE
  );
};
