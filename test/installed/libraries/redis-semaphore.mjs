import { connect, guarantee, sweep, waits } from './sweep.mjs';
import { Mutex } from 'redis-semaphore';

const accept = [
  { fault: 'full', error: /^OOM command not allowed/, reason: 'acquire passes an error of Redis to its caller' },
  waits({ fault: 'frozen' }),
];

// The faults are shorter than the lock's timeout of 10 s. The README documents that a lock can be lost.
sweep('a mutex of redis-semaphore has one holder', { machines: ['a', 'b'] }, async (sim) => {
  let holders = 0;
  const hold = (machine) =>
    sim.spawn(machine, async () => {
      const mutex = new Mutex(connect(sim), 'file', { acquireTimeout: 30_000, retryInterval: 200 });
      await mutex.acquire();
      guarantee(++holders === 1, 'two holders');
      await sim.sleep(1000);
      holders--;
      await mutex.release();
    });
  await sim.everyFault(() => Promise.all([hold('a'), hold('b')]), { lengthsMs: [200, 3000], accept });
});
