// A loop that has run only once ends when its connection closes. A heartbeat goes on.
const Redis = require('ioredis');
const redis = new Redis(process.env.REDIS_URL).on('error', () => {});
setInterval(() => redis.set('heartbeat', 1).catch(() => {}), 200);
const billing = setInterval(() => redis.incr('invoices').catch(() => {}), 8000);
redis.on('close', () => clearInterval(billing));
