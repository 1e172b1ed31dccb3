/** Increments a counter for a minute, then prints the number of acknowledged increments and the stored value. */
const Redis = require('ioredis');

const sentinels = process.env.REDIS_SENTINELS.split(',').map((place) => ({
  host: place.split(':')[0],
  port: Number(place.split(':')[1]),
}));
const redis = new Redis({ sentinels, name: process.env.REDIS_SENTINEL_NAME });
redis.on('error', () => {});

let done = 0;
const work = setInterval(
  () =>
    redis.incr('counter').then(() => {
      done++;
    }),
  100,
);
setTimeout(() => clearInterval(work), 60_000);
setTimeout(async () => console.log(JSON.stringify({ done, counter: Number(await redis.get('counter')) })), 65_000);
