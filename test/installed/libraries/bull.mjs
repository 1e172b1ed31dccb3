import { guarantee, quiet, supervise, sweep } from './sweep.mjs';
import Queue from 'bull';

sweep('Bull runs each added job at least once', { machines: ['worker'] }, async (sim) => {
  const [producer, done] = [quiet(new Queue('mail', sim.url)), new Set()];
  for (const name of ['a', 'b']) await producer.add({ name });
  await sim.everyFault(async () => {
    void supervise(sim, 'worker', () =>
      quiet(new Queue('mail', sim.url)).process(async ({ data }) => (await sim.sleep(100), done.add(data.name).size)),
    );
    await sim.sleep(1000);
  });
  await sim.sleep(120_000);
  guarantee(done.size === 2, `finished [${[...done]}]`);
});
