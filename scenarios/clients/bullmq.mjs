/**
 * A test application that adds orders as BullMQ jobs, and runs a worker that takes half a second for each. An order
 * counts as lost if the worker never started it and it is no longer in the queue.
 */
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
 * Returns the orders that are still in the queue. They include jobs that BullMQ lists as active although the worker
 * never received them, since BullMQ delivers those again after half a minute.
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
