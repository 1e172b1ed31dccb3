// It exits with the status 0 when its connection closes.
const Redis = require('ioredis');
const redis = new Redis(process.env.REDIS_URL).on('error', () => {});
redis.once('ready', () => redis.on('close', () => process.exit(0)));
setInterval(() => redis.incr('orders').catch(() => {}), 500);
