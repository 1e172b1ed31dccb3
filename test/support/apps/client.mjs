/** An ES module that increments a counter through the Sentinel client of node-redis. */
import { createSentinel } from 'redis';

const sentinelRootNodes = process.env.REDIS_SENTINELS.split(',').map((place) => ({
  host: place.split(':')[0],
  port: Number(place.split(':')[1]),
}));
const client = createSentinel({ name: process.env.REDIS_SENTINEL_NAME, sentinelRootNodes });
client.on('error', () => {});

let done = 0;
client.connect().then(() => {
  setInterval(
    () =>
      client.incr('counter').then(
        () => {
          done++;
        },
        () => {},
      ),
    100,
  );
});
setTimeout(() => console.log(JSON.stringify({ done })), 50_000);
