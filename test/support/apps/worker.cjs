/** Prints its queue name and the sentinel addresses from its environment, then adds a job ten times a second. */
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
