/** Adds a job ten times a second; says where it looks for Redis, and in which queue its jobs are. */
const Redis = require('ioredis');

const { QUEUE, SENTINELS = '', REDIS_SENTINELS = 'no sentinels' } = process.env;
console.log(`${QUEUE} by ${SENTINELS}, and ${REDIS_SENTINELS}`);
const sentinels = SENTINELS.split(',').map((place) => ({
  host: place.split(':')[0],
  port: Number(place.split(':')[1]),
}));
const redis = new Redis({ sentinels, name: 'mymain' });
redis.on('error', () => {});
let jobs = 0;
setInterval(() => redis.rpush(QUEUE, `job-${jobs++}`).catch(() => {}), 100);
