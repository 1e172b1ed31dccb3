/** Writes every 50 ms, and prints each new longest gap between two acknowledgements, in ms. */
import Redis from 'ioredis';

const settings = Function(`return { ${process.env.SETTINGS} };`)();
const redis = new Redis(process.env.REDIS_URL, settings).on('error', () => {});
let [lastMs, longestMs] = [null, 0];

const acknowledged = () => {
  const gapMs = Date.now() - (lastMs ?? Date.now());
  if (gapMs > longestMs) process.stdout.write(`${(longestMs = gapMs)}\n`);
  lastMs = Date.now();
};

setInterval(() => redis.set('key', '1').then(acknowledged, () => {}), 50);
