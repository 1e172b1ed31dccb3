import { connect, guarantee, quiet, supervise, sweep } from './sweep.mjs';
import { Queue, Scheduler, Worker } from 'node-resque';

sweep("node-resque moves a crashed worker's job to the failed queue", { machines: ['worker'] }, async (sim) => {
  let [started, finished, workers] = [0, 0, 0];
  const jobs = { send: { perform: async () => (started++, await sim.sleep(100), finished++) } };
  const open = async (Part, options) => {
    const part = quiet(new Part({ connection: { redis: connect(sim) }, ...options }, jobs));
    await part.connect();
    return part;
  };
  const queue = await open(Queue);
  await queue.enqueue('mail', 'send', []);
  await sim.everyFault(
    async () => {
      void supervise(sim, 'worker', async () =>
        (await open(Worker, { name: `w:${++workers}`, queues: ['mail'] })).start(),
      );
      await sim.sleep(1000);
    },
    { kinds: ['killed'] },
  );
  await (await open(Scheduler, { stuckWorkerTimeout: 30_000 })).start();
  await sim.sleep(120_000);
  guarantee(
    finished > 0 || (await queue.failedCount()) > 0,
    `started ${started} times, and neither finished nor failed`,
  );
});
