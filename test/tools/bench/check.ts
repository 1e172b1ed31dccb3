/**
 * Benchmarks the CLI's CPU time against released versions, and on a large cluster against a small one. The compared
 * commands run alternately.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import { buildRelease } from './buildRelease.ts';
import type { Progress } from './scenario.ts';
import type { BenchRow } from './server.ts';
import { commandTimes } from './commandTimes.ts';

const ROOT = packageRoot();
const GROWTH_MAX = 10;
/** The scenarios to measure, each with the commit of the release that it must not be slower than. */
const CAMPAIGNS = [
  ['cluster/primary-killed', '7248f32'],
  ['replication/primary-power-loss', 'fa176cb'],
  ['sentinel/primary-killed', '3fd339ea'],
] as const;

const cpuSeconds = (folder: string, words: readonly string[]): number =>
  commandTimes(folder, [...words, '--quiet']).cpu;

const clusterFile = (nodes: number): string => {
  const node = {
    image: 'redis:7.2',
    restart: 'always',
    command: 'redis-server --cluster-enabled yes --appendonly yes --requirepass example --masterauth example',
  };
  const services = Object.fromEntries(Array.from({ length: nodes }, (_, index) => [`node-${index}`, { ...node }]));
  const places = Object.keys(services).map((name) => `${name}:6379`);
  const command = `redis-cli -a example --cluster create ${places.join(' ')} --cluster-replicas 1 --cluster-yes`;
  const file = join(ROOT, 'build', `cluster-${nodes}.compose.yaml`);
  writeFileSync(file, stringify({ services: { ...services, create: { image: node.image, command } } }));
  return file;
};

/** Runs the benchmark. Each row's ratio is `against / value`, so higher is better. */
export const checkBench = (onProgress: Progress): readonly BenchRow[] => {
  const row = (
    name: string,
    target: number,
    repetitions: number,
    ours: () => number,
    other: () => number,
  ): BenchRow => {
    const all = Array.from({ length: repetitions }, () => {
      const [value, against] = [ours(), other()];
      onProgress(`${name}: ${value.toFixed(1)} s against ${against.toFixed(1)} s`);
      return { name, unit: 'CPU s', target, value, against, ratio: against / value };
    });
    return all.sort((left, right) => left.ratio - right.ratio)[Math.floor(repetitions / 2)] as BenchRow;
  };
  const check = (folder: string, file: string) => (): number => cpuSeconds(folder, ['check', file, '--workers', '2']);
  return [
    row(
      'check of 30 cluster nodes, against 6',
      1 / GROWTH_MAX,
      1,
      check(ROOT, clusterFile(30)),
      check(ROOT, clusterFile(6)),
    ),
    ...CAMPAIGNS.map(([scenario, commit]) => {
      const campaign = (folder: string) => (): number =>
        cpuSeconds(folder, ['run', scenario, '--seeds', '60', '--workers', '1']);
      return row(`60 seeds of ${scenario}, against ${commit}`, 1, 3, campaign(ROOT), campaign(buildRelease(commit)));
    }),
  ];
};

/** Runs only this benchmark when started as `node test/tools/bench/check.ts`. */
if (import.meta.main) {
  for (const { name, ratio, target } of checkBench((line) => process.stderr.write(`${line}\n`)))
    process.stdout.write(`${name}: ratio ${ratio.toFixed(2)} (target ${target})\n`);
}
