/**
 * Benchmarks the sweeps of the services guide, four others and `check --app` against a release. Can be run on its own,
 * with a part of a row's name. Each ratio is `against / value`: higher is better.
 */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import { buildRelease } from './buildRelease.ts';
import { guideTimes } from './guideSweeps.ts';
import type { Progress } from './scenario.ts';
import type { BenchRow } from './server.ts';

const BASELINE = '5ddfcf07b';
const ROUNDS = 3;
/** The release tries fewer kinds of fault. */
const TARGET = 1 / 1.2;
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

const ROWS: readonly (readonly [name: string, cpuMsIn: (root: string) => number])[] = [
  ...['server.test.ts', 'shop.test.ts'].map(
    (file) => [`sweep: ${file} of the services guide`, (root: string) => guideTimes(root, file)] as const,
  ),
  ...Object.entries(SWEEPS).map(
    ([sweep, title]) => [`sweep: ${title}`, (root: string) => cpuMsOf('main.mjs', root, sweep)] as const,
  ),
  ['check --app', (root) => cpuMsOf('program.mjs', root)],
];

export const sweepsBench = (progress: Progress, part: string = ''): readonly BenchRow[] =>
  ROWS.filter(([name]) => name.includes(part)).map(([name, cpuMsIn]) =>
    rowOf(`${name}, against ${BASELINE}`, TARGET, progress, () => [
      cpuMsIn(packageRoot()),
      cpuMsIn(buildRelease(BASELINE)),
    ]),
  );

if (import.meta.main)
  for (const { name, ratio, target } of sweepsBench((line) => process.stderr.write(`${line}\n`), process.argv[2]))
    process.stdout.write(`${name}: ratio ${ratio.toFixed(2)} (target ${target.toFixed(2)})\n`);
