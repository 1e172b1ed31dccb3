// With PATTERN=writes, this application prints the seconds from its first lost write to its last. Otherwise it is an
// idle BullMQ worker, and prints how many errors it received.
const { PATTERN, REDIS_SENTINELS, REDIS_SENTINEL_NAME: name } = process.env;
const Redis = require('ioredis');
const { Queue, Worker } = require('bullmq');

const sentinels = REDIS_SENTINELS.split(',').map((place) => {
  const [host, port] = place.split(':');
  return { host, port: Number(port) };
});
const connection = { sentinels, name, maxRetriesPerRequest: null };
const connect = () => new Redis(connection).on('error', () => {});

const write = async () => {
  const [redis, writes] = [connect(), []];
  while (performance.now() < 60_000) {
    const sentMs = Date.now();
    await redis.set(`key:${writes.length}`, 1);
    writes.push({ sentMs, acknowledgedMs: Date.now() });
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  const values = await connect().mget(writes.map((_, index) => `key:${index}`));
  const lost = writes.filter((_, index) => values[index] === null);
  console.log((lost.at(-1).acknowledgedMs - lost[0].sentMs) / 1000);
};

const work = () => {
  let errors = 0;
  const count = () => errors++;
  new Worker('mail', async () => {}, { connection }).on('error', count);
  const queue = new Queue('mail', { connection }).on('error', count);
  setInterval(() => queue.add('mail', {}).catch(count), 5000);
  setTimeout(() => console.log(errors), 100_000);
};

if (PATTERN === 'writes') void write();
else work();
