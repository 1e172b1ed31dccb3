/**
 * Benchmarks `faultline up sentinel` against real redis-server processes in the same topology. Can be run on its own.
 */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { COMMAND } from '../../support/programs.ts';
import { SentinelDeployment } from '../../support/sentinelDeployment.ts';
import type { Progress } from './scenario.ts';
import type { BenchRow } from './server.ts';

const ROUNDS = 3;
const RESETS = 5;
const IDLE_MS = 10_000;
/** Linux counts CPU time in hundredths of a second. */
const MS_PER_TICK = 10;
const THREE = ['redis', 'redis', 'redis'] as const;

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

/** Returns a command's median latency in microseconds. redis-benchmark reports it in steps of 8 µs. */
const latencyOf = (port: number, command: string): number => {
  const words = ['-p', String(port), '-c', '1', '-n', '20000', '-t', command, '--csv'];
  const [, row = ''] = execFileSync('redis-benchmark', words, { encoding: 'utf8' }).trim().split('\n');
  return Number(row.split(',')[4]?.replaceAll('"', '')) * 1000;
};

const cpuMsOf = (pid: number | undefined): number => {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
  return (Number(fields[11]) + Number(fields[12])) * MS_PER_TICK;
};

const round = async (): Promise<Record<string, number>> => {
  const figures: Record<string, number> = {};
  let began = performance.now();
  const child = spawn(process.execPath, [COMMAND, 'up', 'sentinel', '--json'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  try {
    const [line] = (await once(createInterface(child.stdout), 'line')) as [string];
    figures['ready'] = performance.now() - began;
    const { url, clients, isHealthy } = JSON.parse(line).ready;
    if (isHealthy !== true) throw new Error('the deployment is not ready');
    await sleep(IDLE_MS / 2);
    const before = cpuMsOf(child.pid);
    await sleep(IDLE_MS);
    figures['idle'] = ((cpuMsOf(child.pid) - before) * 100) / IDLE_MS;
    const resets = [];
    for (let count = 0; count < RESETS; count++) {
      began = performance.now();
      await (await fetch(`${url}/reset`, { method: 'POST' })).json();
      resets.push(performance.now() - began);
    }
    figures['reset'] = median(resets);
    began = performance.now();
    await SentinelDeployment.with({ servers: THREE, sentinels: THREE, quorum: 2 }, async ({ servers: [primary] }) => {
      figures['realReady'] = performance.now() - began;
      for (const command of ['get', 'set']) {
        figures[command] = latencyOf(Number(clients[0].addresses.n1.split(':')[1]), command);
        figures[`real-${command}`] = latencyOf(primary?.port ?? 0, command);
      }
    });
  } finally {
    child.kill('SIGKILL');
  }
  return figures;
};

/** Runs the benchmark. Each row's ratio is `against / value`, so higher is better. */
export const liveBench = async (onProgress: Progress): Promise<readonly BenchRow[]> => {
  const rounds: Record<string, number>[] = [];
  while (rounds.length < ROUNDS) {
    rounds.push(await round());
    onProgress(
      `up: ${JSON.stringify(rounds.at(-1), (_, value) => (typeof value === 'number' ? Math.round(value) : value))}`,
    );
  }
  const of = (key: string): number => median(rounds.map((figures) => figures[key] ?? NaN));
  const row = (name: string, unit: string, value: number, against: number, target: number): BenchRow => ({
    name: `up: ${name}`,
    unit,
    value,
    against,
    target,
    ratio: against / value,
  });
  return [
    row('ready for a failover', 'ms', of('ready'), of('realReady'), 3),
    row('reset, against a real start', 'ms', of('reset'), of('realReady'), 10),
    row('GET, one connection', 'µs', of('get'), of('real-get'), 0.4),
    row('SET, one connection', 'µs', of('set'), of('real-set'), 0.4),
    row('idle, against its limit', '% of a core', of('idle'), 5, 1),
  ];
};

if (import.meta.main)
  process.stdout.write(`${JSON.stringify(await liveBench((line) => process.stderr.write(`${line}\n`)), null, 2)}\n`);
