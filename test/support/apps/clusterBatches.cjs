/** Sends transactions or pipelines to a cluster, and prints the number of failures and the longest call. */
const Redis = require('ioredis');

const nodes = process.env.REDIS_NODES.split(',').map((node) => `redis://${node}`);
const cluster = new Redis.Cluster(nodes).on('error', () => {});
const seen = { failed: 0, longest: 0 };

const send = async () => {
  const began = Date.now();
  const results = await cluster[process.env.KIND]()
    .incr('{c}a')
    .incr('{c}b')
    .exec()
    .catch((error) => [[error]]);
  if (results.some(([error]) => error !== null)) seen.failed++;
  seen.longest = Math.max(seen.longest, Date.now() - began);
  console.log(JSON.stringify(seen));
  setTimeout(send, 100);
};
void send();
