/**
 * The conventional environment variables that tell an application where Redis is. The user's variables override them.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { serviceLocator } from '../../../sim/model/topology/serviceLocator.ts';
import { type Topology, speaksTls } from '../../../sim/model/topology/topology.ts';

/**
 * Returns the `REDIS_*` variables. `addressOf` maps a deployment's `host:port` to the one that the application uses.
 */
export const serviceEnv = (
  topology: Topology,
  addressOf: (place: string) => string = (place) => place,
  isTls: boolean = topology.proxies === undefined && topology.processes.some((spec) => speaksTls(spec)),
): Readonly<Record<string, string>> => {
  const way = serviceLocator(topology);
  // With several Redis services there is no default, so the user must set the variables.
  if (way instanceof ScenarioError) return {};
  const { server, sentinel, cluster, password } = way;
  const secret = password === undefined ? {} : { REDIS_PASSWORD: password };
  if (sentinel !== undefined)
    return {
      REDIS_SENTINELS: sentinel.sentinels.map(addressOf).join(','),
      REDIS_SENTINEL_NAME: sentinel.name,
      ...(sentinel.password === undefined ? {} : { REDIS_SENTINEL_PASSWORD: sentinel.password }),
      ...secret,
    };
  if (cluster !== undefined) return { REDIS_NODES: cluster.nodes.map(addressOf).join(','), ...secret };
  const [host = '', port = ''] = addressOf(server ?? '').split(':');
  return {
    REDIS_HOST: host,
    REDIS_PORT: port,
    REDIS_URL: `${isTls ? 'rediss' : 'redis'}://${password === undefined ? '' : `:${encodeURIComponent(password)}@`}${host}:${port}`,
    ...secret,
  };
};
