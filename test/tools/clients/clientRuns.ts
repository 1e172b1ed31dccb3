/**
 * Runs the applications in `scenarios/clients`, either simulated on worker threads or as processes against real Redis.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import type { AppSpec } from '../../../scenarios/node/runtime/spec.ts';
import { loadApp } from '../../../scenarios/node/app/loadApp.ts';
import { loadInput } from '../../../scenarios/cli/options/inputs.ts';
import { STALL_MS_MAX } from '../fidelity/fidelityState.ts';
import { findPrograms } from '../../../scenarios/node/real/programs.ts';
import { checkPrerequisites, runTogether } from '../../../scenarios/node/real/realRunner.ts';
import { networkKindOf } from '../../../scenarios/node/real/net/worldNetwork.ts';
import { WorkerPool } from '../../../scenarios/node/io/workerPool.ts';
import { type ClientCase, type ClientMetrics, type MeasuredClientCase, nameOf } from './clientMetrics.ts';
import { type ClientLibrary, FAILURES } from './clientRows.ts';
import type { PageFacts } from './clientsPage.ts';
import { readRecoveries } from './recoverySection.ts';
import type { ClientJob } from './clientsWorker.ts';

export interface ClientRunOptions {
  /** The number of runs for each combination of setting and fault. */
  readonly runs: number;
  /** The number of simultaneous runs. */
  readonly parallel: number;
  onProgress(done: number): void;
}

/** The maximum number of attempts at a real run, which is repeated if the machine was too busy. */
const ATTEMPTS_MAX = 3;

export const scenarioOf = (failure: string): ResolvedScenario =>
  loadInput(join(packageRoot(), 'scenarios', 'clients', `${failure}.json`)).scenario;

/** Returns the other inputs of the manual page: library versions, fault descriptions and recovery times. */
export const pageFacts = (): PageFacts => {
  const { devDependencies } = JSON.parse(readFileSync(join(packageRoot(), 'package.json'), 'utf8')) as {
    readonly devDependencies: Readonly<Record<string, string>>;
  };
  return {
    versions: Object.fromEntries(['ioredis', 'redis', 'bullmq'].map((name) => [name, devDependencies[name] ?? ''])),
    failures: Object.fromEntries(
      Object.values(FAILURES)
        .flat()
        .map((failure) => [failure, scenarioOf(failure).teaches]),
    ),
    recoveries: readRecoveries(),
  };
};

/** Simulates each case with seeds from 1 up. Rejects with a `ScenarioError` if an application does not finish. */
export const runVirtual = async (
  cells: readonly ClientCase[],
  { runs, parallel, onProgress }: ClientRunOptions,
): Promise<readonly MeasuredClientCase[]> => {
  const jobs = (await jobsOf(cells)).flatMap((job) =>
    Array.from({ length: runs }, (_, index): ClientJob => ({ ...job, seed: index + 1 })),
  );
  const lines = await new WorkerPool<ClientJob, string>({
    program: new URL('./clientsWorker.ts', import.meta.url),
    setup: null,
    workers: parallel,
  }).runAndClose(jobs, onProgress);
  return cells.map((cell, index) => ({
    ...cell,
    world: 'virtual',
    runs: lines.slice(index * runs, (index + 1) * runs).map((line) => parseMetrics(line, cell)),
  }));
};

/** Runs each case on real Redis. Rejects if this machine cannot make real runs. */
export const runReal = async (
  cells: readonly ClientCase[],
  { runs, parallel, onProgress }: ClientRunOptions,
): Promise<readonly MeasuredClientCase[]> => {
  const network = networkKindOf(undefined);
  await checkPrerequisites(network);
  const programs = findPrograms(null, null);
  const jobs = (await jobsOf(cells)).flatMap((job) => Array.from({ length: runs }, () => job));
  const lines: string[] = [];
  let next = 0;
  let done = 0;
  await runTogether(Math.min(parallel, jobs.length), async (runner) => {
    while (next < jobs.length) {
      const place = next++;
      const { scenario, app } = jobs[place] as ClientJob;
      for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
        const { applications = [], stallMs } = await runner.run({
          scenario,
          apps: [app],
          seed: 1,
          programs,
          network,
          replay: '',
          onProgress: () => undefined,
        });
        lines[place] = applications[0]?.output.at(-1)?.text ?? '';
        if (stallMs <= STALL_MS_MAX) break;
      }
      onProgress(++done);
    }
  });
  return cells.map((cell, index) => ({
    ...cell,
    world: 'real',
    runs: lines.slice(index * runs, (index + 1) * runs).map((line) => parseMetrics(line, cell)),
  }));
};

export const jobsOf = async (cells: readonly ClientCase[]): Promise<readonly ClientJob[]> => {
  const apps = new Map<ClientLibrary, AppSpec>();
  const scenarios = new Map<string, ResolvedScenario>();
  const jobs: ClientJob[] = [];
  for (const { library, settings, failure } of cells) {
    const app =
      apps.get(library) ??
      (await loadApp(join(packageRoot(), 'scenarios', 'clients', `${library}.mjs`), { watchdogMs: 0 }));
    const scenario = scenarios.get(failure) ?? scenarioOf(failure);
    apps.set(library, app);
    scenarios.set(failure, scenario);
    jobs.push({ scenario, app: { ...app, env: settings === '' ? {} : { SETTINGS: settings } }, seed: 1 });
  }
  return jobs;
};

const parseMetrics = (line: string, cell: ClientCase): ClientMetrics => {
  if (line.startsWith('{"asked":')) return JSON.parse(line) as ClientMetrics;
  throw new ScenarioError(`${nameOf(cell)}: exited without reporting its metrics: ${line || 'no output'}`);
};
