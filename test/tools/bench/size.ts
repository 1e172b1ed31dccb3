/**
 * Benchmarks a declared dataset size: the CPU time per virtual second and the memory of a run, and the CPU time of
 * `check`. Can be run on its own, after a build. With the argument `memory`, it prints only that figure, in MB.
 */
import { execFileSync } from 'node:child_process';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import { sentinelTopology } from '../../../scenarios/authoring/topologies.ts';
import { disconnected } from '../../../scenarios/check/sizeScenarios.ts';
import { runScenario } from '../../../sim/index.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import { commandTimes } from './commandTimes.ts';
import type { Progress } from './scenario.ts';
import type { BenchRow } from './server.ts';

const MIB = 1024 * 1024;
const REPETITIONS = 5;
const RATIO_MAX = 2.5;
const MEMORY_MB_MAX = 200;
const CHECK_RATIO_MAX = 2;

/**
 * Runs the scenario on stdin with the built simulator, and prints the peak resident memory in KiB. The sources would add
 * the memory of stripping their types. `maxRSS` would not do: Linux starts it at the resident memory of the parent.
 */
const PEAK_PROGRAM = `
  const { readFileSync } = require('node:fs');
  if (!require('faultline/sim').runScenario(JSON.parse(readFileSync(0, 'utf8')), 1).ok) throw new Error('the run failed');
  process.stdout.write(/^VmHWM:\\s+(\\d+) kB/m.exec(readFileSync('/proc/self/status', 'latin1'))[1]);
`;

/** Returns a scenario in which a disconnected replica completes a full sync. */
const scenarioAt = (gibibytes: number): ResolvedScenario => {
  const directives = [['client-output-buffer-limit', 'replica', '0', '0', '0']];
  const plain = sentinelTopology({ replicas: 2, sentinels: 3, quorum: 2, placement: 'apart', directives });
  const size = { data: gibibytes * 1024 * MIB, writeRate: 30 * MIB };
  const scenario = disconnected(5000)(gibibytes === 0 ? plain : { ...plain, size })?.scenario;
  if (scenario === undefined) throw new Error('the deployment has no replica');
  return scenario;
};

/** Times a run of that scenario. `durationMs` is for the run without a size. */
const run = (gibibytes: number, durationMs?: number): { readonly virtualMs: number; readonly cpuMs: number } => {
  const scenario = scenarioAt(gibibytes);
  const before = process.cpuUsage();
  const { virtualMs, ok } = runScenario({ ...scenario, durationMs: durationMs ?? scenario.durationMs }, 1);
  const { user, system } = process.cpuUsage(before);
  if (!ok) throw new Error(`the run at ${gibibytes} GB failed`);
  return { virtualMs, cpuMs: (user + system) / 1000 };
};

/** Returns the peak memory of a new process that makes one run at 20 GB, in MB. */
const peakMemory = (): number => {
  const input = JSON.stringify(scenarioAt(20));
  return (
    Number(
      execFileSync(process.execPath, ['--input-type=commonjs', '-e', PEAK_PROGRAM], {
        cwd: packageRoot(),
        input,
        encoding: 'utf8',
      }),
    ) / 1024
  );
};

/** Returns the CPU time of a check of the Sentinel sample with an empty result store, in seconds. */
const checkSeconds = (...flags: readonly string[]): number =>
  commandTimes(packageRoot(), ['check', 'scenarios/seeds/sentinel.compose.yaml', '--workers', '2', ...flags]).cpu;

const microsPerSecond = ({ cpuMs, virtualMs }: ReturnType<typeof run>): number => (cpuMs * 1e6) / virtualMs;
const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

/** Runs the benchmark. Each row's ratio is `against / value`, so higher is better. */
export const sizeBench = (onProgress: Progress): readonly BenchRow[] => {
  const { virtualMs } = run(20);
  const rounds = Array.from({ length: REPETITIONS }, () => {
    const [sized, tiny, large] = [run(20), run(0, virtualMs - 70_000), run(200)];
    onProgress(`size: a run of ${Math.round(virtualMs / 1000)} s at 20 GB took ${Math.round(sized.cpuMs)} ms`);
    return [sized, tiny, large].map(microsPerSecond);
  });
  const [sized = NaN, tiny = NaN, large = NaN] = [0, 1, 2].map((at) => median(rounds.map((round) => round[at] ?? NaN)));
  onProgress('check: the Sentinel sample with 20 GB, and without a size');
  const row = (name: string, unit: string, value: number, against: number, target: number): BenchRow => ({
    name,
    unit,
    value,
    against,
    target,
    ratio: against / value,
  });
  return [
    row('20 GB against no size', 'CPU µs/virtual s', sized, tiny, 1 / RATIO_MAX),
    row('200 GB against 20 GB', 'CPU µs/virtual s', large, sized, 1),
    row('memory of a run at 20 GB', 'MB', peakMemory(), MEMORY_MB_MAX, 1),
    row(
      'check with 20 GB against no size',
      'CPU s',
      checkSeconds('--data', '20GB'),
      checkSeconds(),
      1 / CHECK_RATIO_MAX,
    ),
  ];
};

if (import.meta.main && process.argv[2] === 'memory') {
  process.stdout.write(String(peakMemory()));
} else if (import.meta.main) {
  process.stdout.write(
    `${JSON.stringify(
      sizeBench((line) => process.stderr.write(`${line}\n`)),
      null,
      2,
    )}\n`,
  );
}
