/**
 * The connection details for the clients in a `simulate()` test. Passwords are placeholders that the servers accept.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { parseServerName } from '../../../../sim/world/client/redisClient.ts';
import { allProcesses } from '../../../../sim/model/topology/proxies.ts';
import { sentinelServices } from '../../../../sim/model/topology/sentinelService.ts';
import { mainGroupOf, serverGroupsOf } from '../../../../sim/model/topology/serverGroups.ts';
import { type Topology, passwordOf, speaksTls } from '../../../../sim/model/topology/topology.ts';
import { serviceEnv } from '../../runtime/serviceEnv.ts';
import type { NodeAddress, SentinelAccess } from '../body/simulation.ts';

const wrongAccess = (topology: Topology, problem: string): Error => {
  const env = serviceEnv(mainGroupOf(topology));
  const right = 'REDIS_URL' in env ? 'sim.url' : 'REDIS_NODES' in env ? 'sim.nodes' : 'sim.sentinel';
  return new ScenarioError(`${problem}; use ${right}, or sim.node('primary').url for one server`);
};

export const urlOf = (topology: Topology): string => {
  const url = serviceEnv(mainGroupOf(topology))['REDIS_URL'];
  if (url === undefined)
    throw wrongAccess(topology, `sim.url: the deployment '${topology.name}' has no single address`);
  return url;
};

export const sentinelOf = (topology: Topology): SentinelAccess => {
  const watched =
    serverGroupsOf(topology).find((group) => sentinelServices(group.topology).length > 0)?.topology ?? topology;
  const [service] = sentinelServices(watched);
  if (service === undefined)
    throw wrongAccess(topology, `sim.sentinel: the deployment '${topology.name}' has no sentinels`);
  const password = serviceEnv(watched)['REDIS_PASSWORD'];
  const kinds = watched.processes.flatMap((spec) => (speaksTls(spec) ? [spec.kind] : []));
  return {
    name: service.name,
    sentinels: service.sentinels.map(parseServerName),
    ...(password !== undefined && { password }),
    ...(service.password !== undefined && { sentinelPassword: service.password }),
    ...(kinds.includes('redis') && { tls: {}, enableTLSForSentinelMode: true }),
    ...(kinds.includes('sentinel') && { sentinelTLS: {} }),
  };
};

export const addressOf = (topology: Topology, name: string): NodeAddress => {
  const spec = allProcesses(topology).find((process) => process.name === name);
  if (spec === undefined) throw new ScenarioError(`sim.node: '${name}' is not a server`);
  const password = passwordOf(spec);
  const url = `${speaksTls(spec) ? 'rediss' : 'redis'}://${password === null ? '' : `:${encodeURIComponent(password)}@`}${name}:${spec.port}`;
  return { name, host: name, port: spec.port, url, ...(password !== null && { password }) };
};
