/**
 * Where Redis is, as environment variables that most applications know. What the user sets himself counts before these.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { serviceWay } from '../../../sim/topology/serviceWay.ts';
import type { Topology } from '../../../sim/topology/topology.ts';

export const serviceEnv = (topology: Topology): Readonly<Record<string, string>> => {
  const way = serviceWay(topology);
  // Several services: the user says which.
  if (way instanceof ScenarioError) return {};
  const { server, sentinel, cluster, password } = way;
  const secret = password === undefined ? {} : { REDIS_PASSWORD: password };
  if (sentinel !== undefined)
    return { REDIS_SENTINELS: sentinel.sentinels.join(','), REDIS_SENTINEL_NAME: sentinel.name, ...secret };
  if (cluster !== undefined) return { REDIS_NODES: cluster.nodes.join(','), ...secret };
  const [host = '', port = ''] = (server ?? '').split(':');
  return {
    REDIS_HOST: host,
    REDIS_PORT: port,
    REDIS_URL: `redis://${password === undefined ? '' : `:${encodeURIComponent(password)}@`}${host}:${port}`,
    ...secret,
  };
};
