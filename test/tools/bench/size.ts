/**
 * Benchmarks the CPU time per virtual second, and the memory, of runs with a declared dataset size. Can be run on its
 * own.
 */
import { spawnSync } from 'node:child_process';
import { sentinelTopology } from '../../../scenarios/authoring/topologies.ts';
import { disconnected } from '../../../scenarios/check/sizeScenarios.ts';
import { runScenario } from '../../../sim/index.ts';
import type { Progress } from './scenario.ts';
import type { BenchRow } from './server.ts';

const MIB = 1024 * 1024;
const REPETITIONS = 5;
const RATIO_MAX = 2.5;
const MEMORY_MB_MAX = 400;
const SELF = import.meta.filename;

/** Times a run in which a disconnected replica completes a full sync. `durationMs` is for the run without a size. */
const run = (gibibytes: number, durationMs?: number): { readonly virtualMs: number; readonly cpuMs: number } => {
  const directives = [['client-output-buffer-limit', 'replica', '0', '0', '0']];
  const plain = sentinelTopology({ replicas: 2, sentinels: 3, quorum: 2, placement: 'apart', directives });
  const size = { data: gibibytes * 1024 * MIB, writeRate: 30 * MIB };
  const scenario = disconnected(5000)(gibibytes === 0 ? plain : { ...plain, size })?.scenario;
  if (scenario === undefined) throw new Error('the deployment has no replica');
  const before = process.cpuUsage();
  const { virtualMs, ok } = runScenario({ ...scenario, durationMs: durationMs ?? scenario.durationMs }, 1);
  const { user, system } = process.cpuUsage(before);
  if (!ok) throw new Error(`the run at ${gibibytes} GB failed`);
  return { virtualMs, cpuMs: (user + system) / 1000 };
};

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
  const memory = Number(spawnSync(process.execPath, [SELF, 'memory'], { encoding: 'utf8' }).stdout || NaN);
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
    row('memory of a run at 20 GB', 'MB', memory, MEMORY_MB_MAX, 1),
  ];
};

if (import.meta.main && process.argv[2] === 'memory') {
  run(20);
  process.stdout.write(String(process.resourceUsage().maxRSS / 1024));
} else if (import.meta.main) {
  process.stdout.write(
    `${JSON.stringify(
      sizeBench((line) => process.stderr.write(`${line}\n`)),
      null,
      2,
    )}\n`,
  );
}
