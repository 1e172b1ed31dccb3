/**
 * Benchmarks sweeps, and a short run of `simulate` against real processes. Can be run on its own. Each ratio is
 * `against / value`: higher is better.
 */
import assert from 'node:assert';
import { createRequire } from 'node:module';
import { Redis } from 'ioredis';
import type * as Test from '../../../scenarios/api/test.ts';
import { hasRedis } from '../../support/redisServer.ts';
import { NAME, SentinelDeployment } from '../../support/sentinelDeployment.ts';
import type { Progress } from './scenario.ts';
import type { BenchRow } from './server.ts';
import { sweepsBench } from './sweeps.ts';

const SEEDS = 50;
const THREE = ['redis', 'redis', 'redis'] as const;

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

const rowOf = (name: string, unit: string, value: number, against: number, target: number): BenchRow => ({
  ...{ name, unit, value, against, target },
  ratio: against / value,
});

/** The first test of the README. */
const survives = async (access: Test.SentinelAccess, kill: () => Promise<unknown>): Promise<void> => {
  const redis = new Redis(access).on('error', () => {});
  await redis.set('k', 'v');
  await redis.wait(2, 1000);
  await kill();
  assert.equal(await redis.get('k'), 'v');
  redis.disconnect();
};

const timed = async (work: () => Promise<unknown>): Promise<number> => {
  const began = performance.now();
  await work();
  return performance.now() - began;
};

const onRealProcesses = (): Promise<void> =>
  SentinelDeployment.with({ servers: THREE, sentinels: THREE, quorum: 2 }, ({ servers: [primary], sentinels }) =>
    survives({ name: NAME, sentinels: sentinels.map(({ port }) => ({ host: '127.0.0.1', port })) }, async () =>
      primary?.stop(),
    ),
  );

const realRow = async (progress: Progress): Promise<BenchRow> => {
  progress("simulate: the README's first test, and the same on six real processes");
  const real = median([await timed(onRealProcesses), await timed(onRealProcesses), await timed(onRealProcesses)]);
  const { simulate } = createRequire(import.meta.url)('faultline/test') as typeof Test;
  const simulated = (seeds: number): Promise<void> =>
    simulate({ seeds }, (sim) => survives(sim.sentinel, () => sim.kill('primary')));
  await simulated(1);
  const each = (await timed(() => simulated(SEEDS))) / SEEDS;
  return rowOf("simulate: the README's first test, against real processes", 'ms', each, real, 100);
};

export const shortRunsBench = async (progress: Progress): Promise<readonly BenchRow[]> => {
  if (!hasRedis) progress('simulate against real processes: skipped, redis-server is missing');
  return [...sweepsBench(progress), ...(hasRedis ? [await realRow(progress)] : [])];
};

if (import.meta.main)
  for (const { name, value, against, ratio, target } of await shortRunsBench((line) =>
    process.stderr.write(`${line}\n`),
  ))
    process.stdout.write(
      `${name}: ${value.toFixed(1)} against ${against.toFixed(1)}, ratio ${ratio.toFixed(2)} (target ${target})\n`,
    );
