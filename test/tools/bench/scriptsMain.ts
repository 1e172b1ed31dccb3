/**
 * Runs seeds of the guide's first script, or of `sentinel/primary-killed`, with the built package. Prints their CPU time
 * and the peak memory of the process.
 */
import assert from 'node:assert';
import { createRequire } from 'node:module';
import { Redis } from 'ioredis';
import type * as Library from '../../../scenarios/api/library.ts';
import type * as Test from '../../../scenarios/api/test.ts';

const load = createRequire(import.meta.url);
const [kind, seeds] = [process.argv[2], Number(process.argv[3])];

if (kind === 'scenario') {
  const { runScenario } = load('faultline') as typeof Library;
  for (let seed = 1; seed <= seeds; seed++) runScenario('sentinel/primary-killed', seed);
} else {
  await (load('faultline/test') as typeof Test).simulate({ seeds }, async (sim) => {
    const redis = new Redis(sim.sentinel).on('error', () => {});
    await redis.set('k', 'v');
    await redis.wait(2, 1000);
    await sim.partition('primary');
    await sim.wait('failover');
    await sim.heal();
    await sim.wait('healthy');
    assert.equal(await redis.get('k'), 'v');
  });
}
const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
process.stdout.write(JSON.stringify({ msPerSeed: (userCPUTime + systemCPUTime) / 1000 / seeds, mb: maxRSS / 1024 }));
