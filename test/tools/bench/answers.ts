/** Benchmarks common CLI commands against release 0.10.0. The two versions run alternately. */
import { join } from 'node:path';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import { commandTimes } from './commandTimes.ts';
import { buildRelease } from './buildRelease.ts';
import type { Progress } from './scenario.ts';
import type { BenchRow } from './server.ts';

const ROOT = packageRoot();
const RELEASE = '07b7139e';
const SAMPLES = ['sentinel.compose.yaml', 'cluster.compose.yaml', 'kubernetes.values.yaml'];
/** The command lines to measure, each with its target speed-up. The first is that of `npm start`. */
const RUNS = [
  ['run sentinel/primary-isolated --why', 1.5],
  ['run sentinel/primary-killed', 1.25],
  ['run cluster/primary-killed', 1.25],
  ['run replication/primary-power-loss', 1.25],
] as const;
const PAIRS = 5;

/** Runs the benchmark. Each row's ratio is `against / value`, so higher is better. */
export const answersBench = (onProgress: Progress): readonly BenchRow[] => {
  const old = buildRelease(RELEASE);
  const row = (name: string, target: number, value: number, against: number, unit = 'CPU s'): BenchRow => {
    onProgress(`${name}: ${value.toFixed(2)} against ${against.toFixed(2)} ${unit}`);
    return { name: `${name}, against ${RELEASE}`, unit, target, value, against, ratio: against / value };
  };
  const runs = RUNS.map(([line, target]) => {
    const cpu = (folder: string): number => commandTimes(folder, line.split(' ')).cpu;
    // The first command fills the code cache.
    cpu(ROOT);
    const pairs = Array.from({ length: PAIRS }, () => row(line, target, cpu(ROOT), cpu(old)));
    return pairs.sort((left, right) => left.ratio - right.ratio)[Math.floor(PAIRS / 2)] as BenchRow;
  });
  const checks = SAMPLES.flatMap((name) => {
    const words = ['check', join('scenarios/seeds', name), '--workers', '2'];
    const [before, first] = [commandTimes(old, words), commandTimes(ROOT, words)];
    return [
      row(`check ${name}`, 2, first.cpu, before.cpu),
      row(`check ${name} again, with --json`, 10, commandTimes(ROOT, [...words, '--json'], true).cpu, before.cpu),
      row(`first row of check ${name}`, 10, first.firstRow ?? first.elapsed, before.elapsed, 's'),
    ];
  });
  return [...runs, ...checks];
};

/** Runs only this benchmark when started as `node test/tools/bench/answers.ts`. */
if (import.meta.main) {
  for (const { name, ratio, target } of answersBench((line) => process.stderr.write(`${line}\n`)))
    process.stdout.write(`${name}: ratio ${ratio.toFixed(2)} (target ${target})\n`);
}
