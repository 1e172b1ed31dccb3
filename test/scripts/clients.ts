/** Each supported client library, connected to each kind of deployment as the manual shows it. */
import { Cluster, Redis } from 'ioredis';
import { Cluster as ValkeyCluster, Redis as Valkey } from 'iovalkey';
import { createClient, createCluster, createSentinel } from 'redis';
import type { Simulation } from '../../scenarios/api/test.ts';
import type { Shape } from '../../scenarios/authoring/shapes.ts';

export const LIBRARIES = ['ioredis', 'iovalkey', 'node-redis'] as const;

export const ignore = (): void => {};

export interface Client {
  set(key: string, value: string): Promise<unknown>;
  get(key: string): Promise<unknown>;
  incr(key: string): Promise<unknown>;
}

export const connect = async (library: (typeof LIBRARIES)[number], shape: Shape, sim: Simulation): Promise<Client> => {
  if (library === 'node-redis') {
    if (shape === 'cluster') return createCluster({ rootNodes: sim.nodes }).on('error', ignore).connect();
    if (shape !== 'sentinel') return createClient({ url: sim.url }).on('error', ignore).connect();
    const { name, sentinels } = sim.sentinel;
    return createSentinel({ name, sentinelRootNodes: sentinels }).on('error', ignore).connect();
  }
  const [Single, Clustered] = (library === 'ioredis' ? [Redis, Cluster] : [Valkey, ValkeyCluster]) as [
    typeof Redis,
    typeof Cluster,
  ];
  if (shape === 'cluster') return new Clustered(sim.nodes).on('error', ignore);
  return (shape === 'sentinel' ? new Single(sim.sentinel) : new Single(sim.url)).on('error', ignore);
};

/** The options with which ioredis answers in time while Redis is away. */
export const PROMPT = {
  socketTimeout: 5000,
  commandTimeout: 2000,
  maxRetriesPerRequest: 0,
  retryStrategy: (times: number) => Math.min(times * 100, 2000),
} as const;
