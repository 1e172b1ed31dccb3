import { broken, connect, guarantee, quiet, sweep, waits } from './sweep.mjs';
import { Redis } from 'ioredis';
import Redlock from 'redlock';

const contend =
  (open, accept = []) =>
  async (sim) => {
    const locks = [];
    const acquire = (machine, afterMs) =>
      sim.spawn(machine, async () => {
        const redlock = new Redlock([open(sim)]).on('clientError', () => {});
        await sim.sleep(afterMs);
        const lock = await redlock.lock('file', 30_000).catch(() => null);
        if (lock !== null) locks.push(lock);
        guarantee(locks.filter(({ expiration }) => expiration > Date.now()).length <= 1, 'two valid locks');
      });
    await sim.everyFault(() => Promise.all([acquire('a', 100), acquire('b', 15_000)]), {
      accept: [...accept, waits()],
    });
  };
const machines = ['a', 'b'];

sweep('redlock grants one valid lock on a single server', { machines }, contend(connect));

sweep(
  'redlock grants a lock twice after a failover, as its README warns',
  { machines, deployment: 'sentinel' },
  contend(
    (sim) => quiet(new Redis({ ...sim.sentinel, socketTimeout: 5000 })),
    [broken('primaryLost', 'EVAL file', 'replication is asynchronous')],
  ),
);
