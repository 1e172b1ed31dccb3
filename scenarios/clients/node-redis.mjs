/** A test application that writes orders with node-redis, through sentinels or to a cluster. */
import { createCluster, createSentinel } from 'redis';
import { measure, settings } from './measured.mjs';

const { REDIS_SENTINELS, REDIS_SENTINEL_NAME: name, REDIS_NODES, KEY = 'orders' } = process.env;
const places = (REDIS_SENTINELS ?? REDIS_NODES).split(',').map((place) => {
  const [host, port] = place.split(':');
  return { host, port: Number(port) };
});

const connect = (chosen) => {
  const redis =
    REDIS_NODES === undefined
      ? createSentinel({ name, sentinelRootNodes: places, ...chosen })
      : createCluster({ rootNodes: places.map(({ host, port }) => ({ socket: { host, port } })), ...chosen });
  // Without an `error` listener, the first connection error would terminate the process.
  return redis.on('error', () => {}).connect();
};

const redis = connect(settings);
measure({
  write: async (order) => (await redis).rPush(KEY, order),
  read: async () => (await connect({})).lRange(KEY, 0, -1),
});
