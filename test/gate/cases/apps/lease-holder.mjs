// Holds a lease of two seconds for half a second, so only a fault of this instance makes it overlap another.
import { Redis } from 'ioredis';
import { setTimeout as sleep } from 'node:timers/promises';

const RELEASE = "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('del', KEYS[1]) end";
const redis = new Redis(process.env.REDIS_URL).on('error', () => {});
for (const owner = crypto.randomUUID(); ; await sleep(200))
  if (await redis.set('lock', owner, 'PX', 2000, 'NX')) await sleep(500).then(() => redis.eval(RELEASE, 1, 'lock', owner));
