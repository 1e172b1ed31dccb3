/**
 * How runs of a command are made besides scenario and seed: with bugs planted in the engine, and with checks, workloads
 * and a property of the user's own. The same here and in every worker.
 */
import { runScenario, withProperty } from '../../../sim/index.ts';
import type { RunReport } from '../../../sim/report.ts';
import type { ResolvedScenario } from '../../../sim/scenario.ts';
import type { TraceSink } from '../../../sim/trace/traceEvent.ts';
import { type OwnModules, loadOwn, type LoadedOwn } from './ownModules.ts';

/** Plain data: it goes to workers. */
export interface RunWith {
  /** Names of bugs: see `PlantedBugs`, `SentinelBugs` and `ClusterBugs`. */
  readonly planted: readonly string[];
  readonly own: OwnModules;
}

/** `sink` gets the trace. */
export type Runner = (scenario: ResolvedScenario, seed: number, sink?: TraceSink) => RunReport;

export const runnerOf =
  ({ checks, workloads, property }: LoadedOwn, bugs: readonly string[]): Runner =>
  (scenario, seed, sink) =>
    withProperty(
      property,
      runScenario(scenario, seed, { checks, workloads, bugs, ...(sink === undefined ? {} : { sink }) }),
    );

/** Rejects with a `ScenarioError` where a module cannot be used. */
export const runnerFor = async ({ planted, own }: RunWith): Promise<Runner> => runnerOf(await loadOwn(own), planted);
