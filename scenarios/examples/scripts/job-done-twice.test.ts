// A worker dies between doing a job and reporting it, so BullMQ gives the job to another worker.
import { simulate } from 'faultline/test';
import { Queue, Worker } from 'bullmq';
import { expect, test } from 'vitest';

const eachOrderIsChargedOnce = (requestKey: (order: string) => string) =>
  simulate({ deployment: 'standalone', machines: ['a', 'b'], seeds: 5 }, async (sim) => {
    const connection = { url: sim.url };
    // The payment provider, which ignores a request whose key it has seen.
    const charges = new Map<string, string>();
    const charge = async ({ name }: { name: string }) => {
      charges.set(requestKey(name), name);
      await sim.sleep(500);
    };
    const options = { connection, lockDuration: 2000, stalledInterval: 2000 };
    for (const machine of ['a', 'b']) await sim.spawn(machine, () => new Worker('payments', charge, options));

    const queue = new Queue('payments', { connection });
    const orders = ['1', '2', '3', '4'];
    for (const order of orders) await queue.add(order, {});
    await sim.sleep(1000 * Math.random());
    await sim.kill('a');
    await sim.until(async () => (await queue.getCompletedCount()) === orders.length);
    expect([...charges.values()].sort(), 'charged orders').toEqual(orders);
  });

test('bug: each attempt is a new payment', { timeout: 120_000 }, () =>
  expect(eachOrderIsChargedOnce(() => crypto.randomUUID())).rejects.toThrow('charged orders'),
);

test('remedy: the order is the idempotency key', { timeout: 120_000 }, () => eachOrderIsChargedOnce((order) => order));
