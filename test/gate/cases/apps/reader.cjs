// It only reads.
const Redis = require('ioredis');
const redis = new Redis(process.env.REDIS_URL).on('error', () => {});
setInterval(() => redis.get('price').catch(() => {}), 200);
