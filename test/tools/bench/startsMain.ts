/**
 * Prints the CPU time of one seed of the README's first test, or of one later start of a small Express service with its
 * first request. The arguments are `seed` or `start`, and the folder of a built package.
 */
import assert from 'node:assert';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import type * as Test from '../../../scenarios/api/test.ts';

const [kind, root = ''] = process.argv.slice(2);
const { simulate } = createRequire(join(root, 'package.json'))('faultline/test') as typeof Test;
const [FEW, MANY] = [20, 200];

/** The CPU time so far, and the heap without garbage. The collection itself is not counted. */
const readings: { beforeMs: number; mb: number; afterMs: number }[] = [];
const cpuMs = (): number => (process.cpuUsage().user + process.cpuUsage().system) / 1000;
const read = (count: number): void => {
  if (count !== FEW && count !== MANY) return;
  const beforeMs = cpuMs();
  // V8 may free a context only several collections after its last use.
  for (let round = 0; round < 6; round++) globalThis.gc?.();
  readings.push({ beforeMs, mb: process.memoryUsage().heapUsed / 2 ** 20, afterMs: cpuMs() });
};

if (kind === 'seed')
  await simulate({ deployment: 'sentinel', seeds: MANY }, async (sim) => {
    const redis = new Redis(sim.sentinel).on('error', () => {});
    await redis.set('k', 'v');
    await redis.wait(2, 1000);
    await sim.kill('primary');
    assert.equal(await redis.get('k'), 'v');
    read(sim.seed);
  });
else
  await simulate({ deployment: 'standalone', machines: ['web'] }, async (sim) => {
    await sim.start('web', join(root, 'test/installed/services/shop.cjs'), { port: 80 });
    for (let count = 1; count <= MANY; count++) {
      assert.equal(await (await fetch('http://web')).json(), count);
      await sim.kill('web', { forMs: 100 });
      await sim.sleep(200);
      read(count);
    }
  });

const [few, many] = readings;
assert(few !== undefined && many !== undefined);
const ms = (many.beforeMs - few.afterMs) / (MANY - FEW);
process.stdout.write(JSON.stringify({ ms, fewMb: few.mb, manyMb: many.mb }));
