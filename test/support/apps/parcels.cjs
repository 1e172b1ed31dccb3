/** Pushes a parcel onto a list for every order. At the end, prints its own counts and the length of the list. */
const Redis = require('ioredis');

const redis = new Redis(process.env.REDIS_URL, {
  autoResendUnfulfilledCommands: process.env.SEND_AGAIN !== 'no',
  commandTimeout: Number(process.env.COMMAND_TIMEOUT) || undefined,
});
redis.on('error', () => {});

let orders = 0;
let done = 0;
let failed = 0;
const shop = setInterval(() => {
  orders++;
  redis.rpush('parcels', `parcel-${orders}`).then(
    () => {
      done++;
    },
    () => {
      failed++;
    },
  );
}, 20);
setTimeout(async () => {
  clearInterval(shop);
  console.log(JSON.stringify({ orders, done, failed, parcels: await redis.llen('parcels') }));
}, 10_000);
