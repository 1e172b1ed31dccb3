// stops.cjs, repaired: an error does not end the loop.
const Redis = require('ioredis');
const redis = new Redis(process.env.REDIS_URL, { enableOfflineQueue: false }).on('error', () => {});
setInterval(() => redis.incr('ticks').catch(() => {}), 50);
