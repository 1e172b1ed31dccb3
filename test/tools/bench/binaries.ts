/**
 * Benchmarks six real servers in the simulation against the engine. It measures the whole machine's CPU time, so the
 * machine must be idle.
 */
import { readFileSync } from 'node:fs';
import { runScenario } from '../../../scenarios/api/runScenario.ts';
import { primaryKilled } from '../../../scenarios/catalog/sentinel/primaryDies.ts';
import type { Progress } from './scenario.ts';
import type { BenchRow } from './server.ts';

const SEEDS = 7;
const TICKS_PER_SECOND = 100;
const TARGET = 50;

/** Returns the machine's total CPU time in seconds, excluding idle time and I/O wait. */
const busySeconds = (): number => {
  const [user = 0, nice = 0, system = 0, , , interrupts = 0, soft = 0] = readFileSync('/proc/stat', 'utf8')
    .split(/\s+/)
    .slice(1)
    .map(Number);
  return (user + nice + system + interrupts + soft) / TICKS_PER_SECOND;
};

const rateOf = (seed: number, options: { readonly binary?: string }): number => {
  const before = busySeconds();
  const { virtualMs } = runScenario(primaryKilled, seed, options);
  return virtualMs / 1000 / (busySeconds() - before);
};

export const binariesBench = (progress: Progress): readonly BenchRow[] => {
  const rates = Array.from({ length: SEEDS + 1 }, (_, seed) => {
    const [real, engine] = [rateOf(seed, { binary: 'redis-server' }), rateOf(seed, {})];
    progress(`real binaries: ${Math.round(real)} virtual seconds per CPU second, engine ${Math.round(engine)}`);
    return { real, engine };
  }).slice(1);
  const median = (values: number[]): number => values.sort((left, right) => left - right)[Math.floor(SEEDS / 2)] ?? 0;
  const [value, engine] = [median(rates.map(({ real }) => real)), median(rates.map((one) => one.engine))];
  const unit = 'virtual s/CPU s';
  return [
    { name: 'six real binaries', unit, value, against: TARGET, ratio: value / TARGET, target: 1 },
    { name: 'six real binaries, against the engine', unit, value, against: engine, ratio: value / engine, target: 0 },
  ];
};

if (import.meta.main)
  process.stdout.write(
    `${JSON.stringify(
      binariesBench((line) => process.stderr.write(`${line}\n`)),
      null,
      2,
    )}\n`,
  );
