import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { runAll } from '../../../../../scenarios/node/io/workerPool.ts';
import { lazyWorkerPool } from '../../../../../scenarios/node/runner/lazyWorkerPool.ts';

test('job batches run in the main thread until one exceeds the size limit; from then on they use workers', async () => {
  const property = fc.property(fc.array(fc.array(fc.nat())), fc.nat(10), async (rounds, jobsMax) => {
    const pool = lazyWorkerPool<number, string>(
      { runSome: async (jobs) => jobs.map((job) => `worker ${job}`), close: async () => undefined },
      async (job) => `here ${job}`,
      jobsMax,
    );
    for (const [index, jobs] of rounds.entries()) {
      const isHere = rounds.slice(0, index + 1).every(({ length }) => length <= jobsMax);
      let reported = 0;
      const results = await runAll(pool, jobs, (done) => (reported = done));
      expect(results).toEqual(jobs.map((job) => `${isHere ? 'here' : 'worker'} ${job}`));
      expect(reported).toBe(isHere ? jobs.length : 0);
    }
  });
  await fc.assert(property, { seed: 1 });
});
