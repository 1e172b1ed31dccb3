/** Sends commands with node-redis 4 in each of its ways. `redis4.mjs` reads the comments. */
import { createClient, defineScript } from 'redis4';

const one = defineScript({ NUMBER_OF_KEYS: 0, SCRIPT: 'return 1', transformArguments: () => [] });

export const use = async (url) => {
  const redis = await createClient({ url, scripts: { one } }).connect();
  await redis.incr('n'); // first
  await redis.multi().incr('n').exec(); // transaction
  await redis.incr('n'); // second
  await redis.multi().get('n').execAsPipeline(); // pipeline
  await redis.del(['a', 'b']); // array
  await redis.sendCommand(['TYPE', 'n']); // raw
  await redis.one(); // script
  await redis.subscribe('news', () => {}); // subscription
};

if (process.argv[2] === 'run') await use(process.env.REDIS_URL);
