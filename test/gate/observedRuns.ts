/** Adds the test oracle's clients to runs, both through `checkDeployment` and through the CLI. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { transformWithOxc } from 'vite';
import { runFaultCase } from '../../scenarios/check/caseRun.ts';
import { FAULT_MS } from '../../scenarios/check/caseScenario.ts';
import {
  type CheckDeploymentOptions,
  type DeploymentCheck,
  checkDeployment,
} from '../../scenarios/check/checkDeployment.ts';
import type { DeploymentFile, ResolvedScenario } from '../../sim/index.ts';
import type { AppDirectory } from '../support/appRun.ts';
import { type CliResult, faultline } from '../support/programs.ts';
import { type Observations, noObservations, observers } from './observers.ts';
import { type OracleOutcome, truthOf, withWriters } from './oracle.ts';
import type { CheckRunner } from '../../scenarios/check/runs.ts';

export interface ObservedCheck extends DeploymentCheck {
  /** What the oracle observed, by fault case name. */
  readonly truths: ReadonlyMap<string, OracleOutcome>;
}

/**
 * Checks a deployment with one seed and no findings, while the oracle observes the same runs. For each fault case it
 * uses the first run, but takes the data loss from the variant that the report shows.
 */
export const observedCheck = async (file: DeploymentFile, options: CheckDeploymentOptions): Promise<ObservedCheck> => {
  const runs: { readonly name: string; readonly data: unknown; readonly truth: OracleOutcome }[] = [];
  const runner: CheckRunner = async (jobs, phase, done) => {
    for (const [index, job] of jobs.entries()) {
      const { scenario, writers } = withWriters(job.scenario);
      const seen = noObservations();
      const result = runFaultCase(scenario, job.seed, {
        workloads: phase === 'faults' ? observers(writers, seen) : [],
      });
      done(index, result);
      if (phase === 'faults')
        runs.push({
          name: scenario.name.slice(`${scenario.topology.name}: `.length),
          data: result.outcome.data,
          truth: truthOf(seen, writers, FAULT_MS, scenario.durationMs),
        });
      // Yield to the event loop, so that the Vitest worker can reply to its parent during a long check.
      await new Promise(setImmediate);
    }
  };
  const checked = await checkDeployment([file], { ...options, seeds: 1, findings: false, runner });
  const truths = new Map<string, OracleOutcome>();
  for (const { name, data, truth } of runs) {
    const isShown = checked.report.faults.some(({ cell, outcome }) => cell === name && outcome.data === data);
    const first = truths.get(name) ?? truth;
    truths.set(name, isShown ? { ...first, loss: truth.loss } : first);
  }
  return { ...checked, truths };
};

/**
 * Runs the CLI with `words`, loading the oracle's read-only client with `--module`. The scenario passed in must be the
 * one that those arguments run.
 */
export const observedCommand = async (
  { write }: AppDirectory,
  words: readonly string[],
  { workload, durationMs }: ResolvedScenario,
  faultMs: number,
): Promise<CliResult & { readonly truth: OracleOutcome }> => {
  const source = join(import.meta.dirname, 'observers.ts');
  const result = write('observations.json', '');
  const said = faultline(
    ...words,
    '--module',
    write(
      'observer.mjs',
      `${(await transformWithOxc(readFileSync(source, 'utf8'), source)).code}
    import { writeFileSync } from 'node:fs';
    const seen = noObservations();
    export const workload = readOnlyObserver(seen);
    process.on('exit', () => writeFileSync(${JSON.stringify(result)}, JSON.stringify(seen)));`,
    ),
  );
  if (said.errors !== '') throw new Error(said.errors);
  const writers = workload.clients
    .filter(({ kind }) => kind === 'setAdd')
    .map(({ name, zone }) => ({ name, zone, twins: [name], isCutOff: false }));
  return {
    ...said,
    truth: truthOf(JSON.parse(readFileSync(result, 'utf8')) as Observations, writers, faultMs, durationMs),
  };
};
