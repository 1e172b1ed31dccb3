/**
 * Pushes jobs onto a list, three at a time, and pops them with the command in TAKE. At the end, prints how many jobs it
 * took, and how many were lost.
 */
const Redis = require('ioredis');

const options = { host: 'redis', autoResendUnfulfilledCommands: false };
const [shop, worker] = [new Redis(options), new Redis(options)];
for (const redis of [shop, worker]) redis.on('error', () => {});
const pause = (ms, value) => new Promise((resolve) => setTimeout(resolve, ms, value));
// Push at the opposite end: a list that is pushed and popped at one end counts as a stack, unless the pop blocks.
const push = process.env.TAKE.startsWith('rpop') ? 'lpush' : 'rpush';
const pushed = new Set();
const taken = [];
const day = { isOver: false };

const work = async () => {
  while (!day.isOver) {
    // A call whose connection broke never settles, so it needs a timeout.
    const reply = await Promise.race([worker.call(...process.env.TAKE.split(' ')).catch(() => null), pause(400, null)]);
    taken.push(...[reply].flat(2).filter((word) => word?.startsWith('order')));
    if (reply === null) await pause(5);
  }
};

const sell = async () => {
  for (let order = 0; order < 100; order++) {
    const jobs = [1, 2, 3].map((part) => `order${order}.${part}`);
    const answer = await Promise.race([shop[push]('jobs', ...jobs).catch(() => null), pause(400, null)]);
    if (answer !== null) for (const job of jobs) pushed.add(job);
    await pause(30);
  }
  day.isOver = true;
  await pause(500);
  const left = [...(await shop.lrange('jobs', 0, -1)), ...(await shop.lrange('busy', 0, -1))];
  const known = new Set([...taken, ...left]);
  console.log(JSON.stringify({ lost: [...pushed].filter((job) => !known.has(job)).length, run: taken.length }));
};

work();
sell();
