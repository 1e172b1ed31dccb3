/**
 * Benchmarks four realistic sweeps against 1.0.0, and `check --app` against it. Each
 * ratio is `against / value`: higher is better.
 */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import { buildRelease } from './buildRelease.ts';
import type { Progress } from './scenario.ts';
import type { BenchRow } from './server.ts';

const BASELINE = '150e76ea8';
const ROUNDS = 3;
const SWEEPS = {
  jobs: 'BullMQ on one server',
  'jobs-sentinel': 'BullMQ on Sentinel',
  service: 'two Express instances',
  cluster: 'node-redis on Cluster',
};

const cpuMsOf = (file: string, ...words: readonly string[]): number => {
  const argv = [join(packageRoot(), 'test/tools/bench/sweeps', file), ...words];
  const output = execFileSync(process.execPath, argv, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });
  const { cpuMs, failures = [] } = JSON.parse(output) as { cpuMs: number; failures?: readonly string[] };
  if (failures.length > 0) throw new Error(`${words.join(' ')} has failed: ${failures.join('; ')}`);
  return cpuMs;
};

/** Returns the round with the median ratio. */
const rowOf = (name: string, target: number, progress: Progress, pair: () => readonly [number, number]): BenchRow => {
  const rows = Array.from({ length: ROUNDS }, (): BenchRow => {
    const [value, against] = pair();
    progress(`${name}: ${value} ms against ${against} ms`);
    return { name, unit: 'CPU ms', value, against, target, ratio: against / value };
  });
  return rows.sort((left, right) => left.ratio - right.ratio)[Math.floor(ROUNDS / 2)] as BenchRow;
};

export const sweepsBench = (progress: Progress): readonly BenchRow[] => [
  ...Object.entries(SWEEPS).map(([sweep, title]) =>
    rowOf(`sweep: ${title}, against ${BASELINE}`, 1.5, progress, () => [
      cpuMsOf('main.mjs', packageRoot(), sweep),
      cpuMsOf('main.mjs', buildRelease(BASELINE), sweep),
    ]),
  ),
  rowOf(`check --app, against ${BASELINE}`, 1 / 1.5, progress, () => [
    cpuMsOf('program.mjs', packageRoot()),
    cpuMsOf('program.mjs', buildRelease(BASELINE)),
  ]),
];
