/**
 * Benchmarks the runs per CPU hour of `explore --binary` against commit 3fd339ea. Both versions run the same plans in
 * turn on one core, as each worker of a full search does. The CPU time includes the command and its start-up, the
 * launcher, and the servers with their children.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import { buildRelease } from './buildRelease.ts';
import type { Progress } from './scenario.ts';
import type { BenchRow } from './server.ts';

const BASELINE = '3fd339ea';
const TARGET = 3;
const RUNS = 64;
const MS_PER_HOUR = 3_600_000;

/** Returns whether `perf` is installed and permitted. It is needed to count processes that no parent waits for. */
export const hasPerf = (): boolean => spawnSync('perf', ['stat', '-e', 'task-clock', 'true']).status === 0;

const runsPerCpuHour = (folder: string, scenario: string): number => {
  using out = mkdtempDisposableSync(join(tmpdir(), 'faultline-bench-'));
  const core = /Cpus_allowed_list:.*?(\d+)$/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[1] ?? '0';
  const command = [process.execPath, join(folder, 'bin/faultline'), 'explore', scenario, '--binary', 'redis-server'];
  const flags = ['--seeds', String(RUNS), '--no-mutate', '--no-shrink', '--workers', '1', '--quiet', '--out', out.path];
  const words = ['stat', '-x,', '-e', 'task-clock', 'taskset', '-c', core, ...command, ...flags];
  const { status, stderr } = spawnSync('perf', words, { encoding: 'utf8', env: { ...process.env, LC_ALL: 'C' } });
  const cpuMs = Number(/^([\d.]+),msec,task-clock/m.exec(stderr)?.[1]);
  // Accept status 1: a search that finds a failure has also completed its runs.
  if ((status !== 0 && status !== 1) || !(cpuMs > 0)) throw new Error(`failed in ${folder}: ${stderr}`);
  return (RUNS * MS_PER_HOUR) / cpuMs;
};

export const binarySearchBench = (progress: Progress): readonly BenchRow[] =>
  ['sentinel/chaos', 'cluster/chaos'].map((scenario) => {
    const name = `explore ${scenario} --binary, against ${BASELINE}`;
    const [value, against] = [
      runsPerCpuHour(packageRoot(), scenario),
      runsPerCpuHour(buildRelease(BASELINE), scenario),
    ];
    progress(`${name}: ${Math.round(value)} runs per CPU hour against ${Math.round(against)}`);
    return { name, unit: 'runs/CPU h', value, against, ratio: value / against, target: TARGET };
  });

/** Runs only this benchmark when started as `node test/tools/bench/binarySearch.ts`. */
if (import.meta.main) {
  for (const { name, ratio, target } of binarySearchBench((line) => process.stderr.write(`${line}\n`)))
    process.stdout.write(`${name}: ratio ${ratio.toFixed(2)} (target ${target})\n`);
}
