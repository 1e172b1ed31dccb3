import { connect, guarantee, quiet, sweep } from './sweep.mjs';
import { Redis } from 'ioredis';
import Redlock from 'redlock';

const contend = (open) => async (sim) => {
  const locks = [];
  const acquire = (machine, afterMs) =>
    sim.spawn(machine, async () => {
      const redlock = new Redlock([open(sim)]).on('clientError', () => {});
      await sim.sleep(afterMs);
      const lock = await redlock.lock('file', 30_000).catch(() => null);
      if (lock !== null) locks.push(lock);
      guarantee(locks.filter(({ expiration }) => expiration > Date.now()).length <= 1, 'two valid locks');
    });
  await sim.everyFault(() => Promise.all([acquire('a', 100), acquire('b', 15_000)]));
};
const machines = ['a', 'b'];

sweep('redlock grants one valid lock on a single server', { machines }, contend(connect));

sweep(
  'redlock grants a lock twice after a failover, as its README warns',
  { machines, deployment: 'sentinel', brokenBy: ["'EVAL file', 'primaryLost', { machine: 'a', nth: 2 }"] },
  contend((sim) => quiet(new Redis(sim.sentinel))),
);
