// Two loops push to lists of their own. One ends when the connection closes.
const Redis = require('ioredis');
const redis = new Redis(process.env.REDIS_URL).on('error', () => {});
const [, us] = ['eu', 'us'].map((region) => setInterval(() => redis.rpush(`mail:${region}`, 1).catch(() => {}), 500));
redis.on('close', () => clearInterval(us));
