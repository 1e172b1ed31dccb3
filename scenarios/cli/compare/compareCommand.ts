/**
 * `faultline compare`: runs the same scenarios in the simulation and on real processes, and compares the results. Exits
 * with 1 if a verdict, an order of events or a median differs, or if the simulated runs tested nothing. Exits with 2 if
 * no real run was possible.
 */
import { availableParallelism } from 'node:os';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { builtProgram } from '../../../engine/node/packageRoot.ts';
import { type Input, loadInputs } from '../options/inputs.ts';
import { WORKERS_MAX, parseCount, parseSeed } from '../options/options.ts';
import { progressBar } from '../output/progress.ts';
import { type EnvironmentRuns, type MeasuredRun, compareEnvironments } from './comparison.ts';
import type { EnvironmentComparison } from '../documents/compareDocument.ts';
import { comparisonText } from './comparisonText.ts';
import { type Programs, findPrograms } from '../../node/real/programs.ts';
import type { VirtualJob } from './compareWorker.ts';
import type { RealReport } from '../../node/real/realReport.ts';
import { checkPrerequisites, runTogether } from '../../node/real/realRunner.ts';
import { type NetworkKind, networkKindOf } from '../../node/real/net/worldNetwork.ts';
import { replayLine } from '../../node/io/replayLine.ts';
import { styleFor } from '../../node/io/tables.ts';
import { WorkerPool } from '../../node/io/workerPool.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import { FAULTLINE } from '../../../sim/base/text/command.ts';
import type { JsonDocuments } from '../documents/jsonDocuments.ts';

export interface CompareFlags {
  readonly runs?: string;
  readonly seeds?: string;
  readonly seed?: string;
  readonly parallel?: string;
  readonly server?: string;
  readonly sentinelServer?: string;
  readonly own?: boolean;
  readonly as?: string;
  readonly network?: string;
  readonly workers?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

const RUNS_DEFAULT = 3;
const RUNS_MAX = 1000;
const SEEDS_DEFAULT = 20;
const SEEDS_MAX = 100_000;
const PARALLEL_MAX = 32;

/** The environments to compare, and the number of runs in each. */
export interface CompareOptions {
  readonly runs: number;
  readonly seeds: readonly number[];
  /** The number of real runs that execute concurrently. */
  readonly parallel: number;
  readonly workers: number;
  readonly network: NetworkKind;
  /** The environments that run real processes, each with its name and server programs. */
  readonly worlds: readonly { readonly name: string; readonly programs: Programs }[];
  /** Reports progress, as the seconds completed so far across all real runs. */
  onProgress(seconds: number): void;
}

export const compareCommand = async (targets: readonly string[], flags: CompareFlags): Promise<number> => {
  if (targets.length === 0)
    throw new ConfigError(said`compare: specify a scenario; run '${FAULTLINE} list' to see them`);
  const inputs = await loadInputs(targets, undefined, flags.as === undefined ? {} : { as: flags.as });
  const count = (text: string | undefined, flag: string, otherwise: number, max: number): number =>
    text === undefined ? otherwise : parseCount(text, flag, max);
  const runs = count(flags.runs, '--runs', RUNS_DEFAULT, RUNS_MAX);
  const seeds = count(flags.seeds, '--seeds', SEEDS_DEFAULT, SEEDS_MAX);
  const firstSeed = flags.seed === undefined ? 1 : parseSeed(flags.seed);
  const worlds = [
    ...(flags.own === true ? [{ name: 'ours on TCP', programs: builtInServerPrograms() }] : []),
    { name: 'real', programs: findPrograms(flags.server ?? null, flags.sentinelServer ?? null) },
  ];
  const network = networkKindOf(flags.network);
  await checkPrerequisites(network);
  const total = inputs.reduce((sum, { scenario }) => sum + lengthSeconds(scenario), 0) * runs * worlds.length;
  const bar = progressBar(total, flags.quiet === true, 'seconds');
  const comparisons = await compareInputs(inputs, {
    runs,
    seeds: Array.from({ length: seeds }, (_, index) => firstSeed + index),
    worlds,
    network,
    parallel: count(flags.parallel, '--parallel', 1, PARALLEL_MAX),
    workers: count(flags.workers, '--workers', availableParallelism(), WORKERS_MAX),
    onProgress: (seconds) => bar.update(Math.min(total, seconds)),
  }).finally(() => bar.stop());
  if (flags.json === true) {
    const versions = Object.fromEntries(worlds.map(({ name, programs }) => [name, programs.versions]));
    const documents = comparisons.map((comparison): JsonDocuments['compare'] => ({ ...comparison, network, versions }));
    process.stdout.write(`${JSON.stringify(documents.length === 1 ? documents[0] : documents, null, 2)}\n`);
  } else {
    const style = styleFor(process.stdout);
    process.stdout.write(
      `${comparisons.map((comparison) => comparisonText(style, comparison, flags.quiet === true)).join('\n\n')}\n`,
    );
  }
  return comparisons.every(({ ok }) => ok) ? 0 : 1;
};

/** Returns the programs that run Faultline's own server on real TCP sockets. */
export const builtInServerPrograms = (): Programs => {
  const main = builtProgram('main');
  return findPrograms(`${process.execPath} ${main} server`, null);
};

const lengthSeconds = ({ durationMs, settlingMs }: Input['scenario']): number =>
  Math.ceil((durationMs + settlingMs) / MS_PER_SECOND);

/** Runs every input in the simulation and on real processes. Returns one comparison for each input, in order. */
const compareInputs = async (
  inputs: readonly Input[],
  options: CompareOptions,
): Promise<readonly EnvironmentComparison[]> => {
  // Finish the simulated runs first, because CPU load would disturb the real runs.
  const virtual = await virtualRuns(inputs, options);
  const jobs = inputs.flatMap((input) =>
    options.worlds.flatMap((world) => Array.from({ length: options.runs }, () => ({ input, world }))),
  );
  const results = await realRuns(jobs, options);
  return inputs.map((input, place) => {
    const columns = options.worlds.map((world): EnvironmentRuns => ({
      world: world.name,
      runs: results
        .filter((_, index) => jobs[index]?.input === input && jobs[index].world === world)
        .map(measureRealRun),
    }));
    return compareEnvironments(
      input.scenario.name,
      [{ world: 'virtual', runs: virtual[place] ?? [] }, ...columns],
      input.scenario.expects.tolerance,
    );
  });
};

/** Simulates every input with every seed, and returns the measurements grouped by input. */
export const virtualRuns = async (
  inputs: readonly Input[],
  { seeds, workers }: Pick<CompareOptions, 'seeds' | 'workers'>,
): Promise<readonly (readonly MeasuredRun[])[]> => {
  const jobs = inputs.flatMap((_, place) => seeds.map((seed): VirtualJob => ({ place, seed })));
  const results = await new WorkerPool<VirtualJob, MeasuredRun>({
    program: builtProgram('compareWorker'),
    setup: inputs.map(({ scenario }) => scenario),
    workers,
  }).runAndClose(jobs);
  return inputs.map((_, place) => results.filter((_run, index) => jobs[index]?.place === place));
};

interface Job {
  readonly input: Input;
  readonly world: CompareOptions['worlds'][number];
}

const realRuns = async (
  jobs: readonly Job[],
  { parallel, seeds, network, onProgress }: CompareOptions,
): Promise<readonly RealReport[]> => {
  const results: RealReport[] = [];
  const progress = jobs.map(() => 0);
  const seed = seeds[0] ?? 1;
  let next = 0;
  await runTogether(Math.min(parallel, jobs.length), async (runner) => {
    while (next < jobs.length) {
      const index = next++;
      const { input, world } = jobs[index] as Job;
      results[index] = await runner.run({
        scenario: input.scenario,
        seed,
        programs: world.programs,
        network,
        replay: `${replayLine(input.argument, seed)} --world real`,
        onProgress: (ms) => {
          progress[index] = ms / MS_PER_SECOND;
          onProgress(Math.floor(progress.reduce((sum, one) => sum + one, 0)));
        },
      });
    }
  });
  return results;
};

/** Extracts the results to compare from the report of a real run. */
export const measureRealRun = ({ verdicts, figures, notDone }: RealReport): MeasuredRun => ({
  verdicts: Object.fromEntries(verdicts.map(({ name, verdict }) => [name, verdict])),
  figures,
  notDone: notDone.map(({ entry, reason }) => `${entry.do}: ${reason}`),
});
