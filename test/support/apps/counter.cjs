/** Increments a counter ten times a second through ioredis, and prints its errors and its longest call. */
const Redis = require('ioredis');

const places = process.env.REDIS_SENTINELS.split(',').map((place) => ({
  host: place.split(':')[0],
  port: Number(place.split(':')[1]),
}));
const redis = new Redis({
  sentinels: places,
  name: process.env.REDIS_SENTINEL_NAME,
  commandTimeout: Number(process.env.COMMAND_TIMEOUT) || undefined,
});
redis.on('error', () => {});

let done = 0;
let longest = 0;
const errors = new Map();
setInterval(async () => {
  const asked = Date.now();
  try {
    await redis.incr('counter');
    done++;
  } catch (error) {
    errors.set(error.message, (errors.get(error.message) ?? 0) + 1);
  }
  longest = Math.max(longest, Date.now() - asked);
}, 100);
setTimeout(
  () => console.log(JSON.stringify({ done, longest, errors: Object.fromEntries(errors), id: Math.random() })),
  50_000,
);
