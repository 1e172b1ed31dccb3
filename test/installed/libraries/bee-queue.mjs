import { guarantee, quiet, supervise, sweep } from './sweep.mjs';
import Queue from 'bee-queue';

sweep('Bee-Queue runs each saved job at least once', { machines: ['worker'] }, async (sim) => {
  const open = (isWorker) => quiet(new Queue('mail', { redis: { url: sim.url }, isWorker, getEvents: false })).ready();
  const [producer, done] = [await open(false), new Set()];
  const work = (queue) => queue.process(async ({ data }) => (await sim.sleep(100), done.add(data.name).size));
  for (const name of ['a', 'b']) await producer.createJob({ name }).save();
  await sim.everyFault(
    async () => {
      void supervise(sim, 'worker', () => open(true).then(work, () => {}));
      await sim.sleep(1000);
    },
    {
      accept: [
        { fault: 'resetTwice', error: /Ready check failed/, reason: 'a reset during its first handshake is unhandled' },
      ],
    },
  );
  // The guarantee hands the jobs of a failed worker to another one.
  await work(await open(true)).checkStalledJobs(5000);
  await sim.sleep(60_000);
  guarantee(done.size === 2, `finished [${[...done]}]`);
});
