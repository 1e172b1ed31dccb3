/** Prints the CPU time of one short run of each kind, as JSON. The argument is the folder of a built package. */
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { Cluster, Redis } from 'ioredis';
import type * as Test from '../../../scenarios/api/test.ts';

const { simulate } = createRequire(join(process.argv[2] ?? '', 'package.json'))('faultline/test') as typeof Test;
/** The seeds that are not counted, and those that are. A sweep makes about as many runs. */
const [FIRST_SEEDS, SEEDS] = [15, 30];

const connect = (sim: Test.Simulation, deployment: string): Redis | Cluster => {
  if (deployment === 'cluster') return new Cluster(sim.nodes).on('error', () => {});
  return (deployment === 'sentinel' ? new Redis(sim.sentinel) : new Redis(sim.url)).on('error', () => {});
};

const BODIES: Record<string, (sim: Test.Simulation, deployment: string) => Promise<void>> = {
  'empty body': async () => {},
  'five commands': async (sim, deployment) => {
    const redis = connect(sim, deployment);
    for (let count = 0; count < 5; count++) await redis.incr('n');
  },
  'dead primary': async (sim, deployment) => {
    await connect(sim, deployment).incr('n');
    await sim.kill('primary');
    await sim.sleep(5000);
  },
};

const costs: Record<string, number> = {};
for (const deployment of ['standalone', 'sentinel', 'cluster'])
  for (const [name, body] of Object.entries(BODIES)) {
    await simulate({ deployment, seeds: FIRST_SEEDS }, (sim) => body(sim, deployment));
    const before = process.cpuUsage();
    await simulate({ deployment, seeds: SEEDS }, (sim) => body(sim, deployment));
    const { user, system } = process.cpuUsage(before);
    costs[`${deployment}, ${name}`] = (user + system) / 1000 / SEEDS;
  }
process.stdout.write(JSON.stringify(costs));
