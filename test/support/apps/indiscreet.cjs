/**
 * Logs in with a password from its environment or from a file, prints it in several encodings, and stores it in Redis.
 */
const { readFileSync } = require('node:fs');
const Redis = require('ioredis');

const { LOGIN, LOGIN_FILE, REDIS_URL, PAYMENT_KEY = 'none' } = process.env;
const password =
  LOGIN ??
  (LOGIN_FILE === undefined ? decodeURIComponent(new URL(REDIS_URL).password) : readFileSync(LOGIN_FILE, 'utf8'));
const redis = new Redis({ host: 'redis', password });
redis.on('error', () => {});
redis.once('ready', async () => {
  console.log(`password=${password}`, JSON.stringify({ password }), REDIS_URL, PAYMENT_KEY);
  console.log(
    encodeURIComponent(password),
    Buffer.from(`default:${password}`).toString('base64'),
    Buffer.from(password).toString('hex'),
  );
  const settings = JSON.stringify({ password, PAYMENT_KEY });
  await redis.set('settings', settings);
  console.log(
    (await redis.get('settings')) === settings ? 'redis returned what was stored' : 'redis returned something else',
  );
  setInterval(() => redis.incr('count').catch(() => {}), 500);
});
