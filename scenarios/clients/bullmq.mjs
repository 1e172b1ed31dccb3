/** Orders as jobs of BullMQ, each half a second of work, and a worker beside the queue that does them. What is
 * neither begun nor on the queue is lost. */
import { setTimeout as sleep } from 'node:timers/promises';
import { Queue, Worker } from 'bullmq';
import { Cluster } from 'ioredis';
import { measure, settings } from './measured.mjs';

const { REDIS_SENTINELS, REDIS_SENTINEL_NAME: name, REDIS_NODES, KEY = 'orders' } = process.env;
const WORK_MS = 500;
const places = (REDIS_SENTINELS ?? REDIS_NODES).split(',').map((place) => {
  const [host, port] = place.split(':');
  return { host, port: Number(port) };
});

// In a cluster the braces keep all keys of the queue in one slot.
const connect = () =>
  REDIS_NODES === undefined
    ? { connection: { sentinels: places, name, ...settings } }
    : {
        connection: new Cluster(places, { redisOptions: { maxRetriesPerRequest: null }, ...settings }),
        prefix: `{${KEY}}`,
      };

const begun = [];
const queue = new Queue(KEY, connect());
const worker = new Worker(
  KEY,
  async ({ data }) => {
    begun.push(data);
    await sleep(WORK_MS);
  },
  { ...connect(), concurrency: 20 },
);
queue.on('error', () => {});
worker.on('error', () => {});
/**
 * What is still to be done, and what the queue holds to be under way though nobody got it: it is handed out again after
 * half a minute.
 */
const left = async () => {
  const [waiting, active] = await Promise.all(
    ['waiting', 'active'].map((state) => new Queue(KEY, connect()).getJobs([state])),
  );
  return [
    ...waiting.map(({ data }) => data),
    ...active.map(({ data }) => data).filter((order) => !begun.includes(order)),
  ];
};
measure({
  periodMs: 100,
  write: (order) => queue.add('order', order),
  read: async () => [...begun, ...(await left())],
});
