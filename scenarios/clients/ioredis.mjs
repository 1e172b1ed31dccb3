/** A test application that writes orders with ioredis, through sentinels or to a cluster. */
import Redis, { Cluster } from 'ioredis';
import { measure, settings } from './measured.mjs';

const { REDIS_SENTINELS, REDIS_SENTINEL_NAME: name, REDIS_NODES, KEY = 'orders' } = process.env;
const places = (REDIS_SENTINELS ?? REDIS_NODES).split(',').map((place) => {
  const [host, port] = place.split(':');
  return { host, port: Number(port) };
});

const connect = (chosen, nodes = places) => {
  const redis =
    REDIS_NODES === undefined ? new Redis({ sentinels: places, name, ...chosen }) : new Cluster(nodes, chosen);
  // Without an `error` listener, ioredis prints every connection error.
  return redis.on('error', () => {});
};

const redis = connect(settings);
// A new `Cluster` connects only if all its host names resolve, and the name of a killed container does not. So the
// final read uses the node addresses that the first client already knows.
const knownNodes = () => redis.nodes?.().map(({ options: { host, port } }) => ({ host, port }));
measure({ write: (order) => redis.rpush(KEY, order), read: () => connect({}, knownNodes()).lrange(KEY, 0, -1) });
