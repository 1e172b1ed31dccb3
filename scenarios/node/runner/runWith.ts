/**
 * How runs of a command are made besides scenario and seed: with bugs planted in the engine, and with checks, workloads
 * and a property of the user's own. The same here and in every worker.
 */
import type { RunReport } from '../../../sim/report.ts';
import { runScenario, runUntilConverged } from '../../../sim/run/run.ts';
import type { ResolvedScenario } from '../../../sim/scenario.ts';
import type { TraceSink } from '../../../sim/trace/traceEvent.ts';
import { judged } from './judged.ts';
import { type OwnModules, loadOwn, type LoadedOwn } from './ownModules.ts';

/** Plain data: it goes to workers. */
export interface RunWith {
  /** Names of bugs: see `PlantedBugs`, `SentinelBugs` and `ClusterBugs`. */
  readonly planted: readonly string[];
  readonly own: OwnModules;
}

export interface Runner {
  /** A run, judged by the property too. */
  readonly run: (scenario: ResolvedScenario, seed: number) => Promise<RunReport>;
  /**
   * A run that ends once it has converged. Null on the engine, whose runs are cheap, and with custom code, which may
   * count what the rest of the run adds.
   */
  readonly runEarly: ((scenario: ResolvedScenario, seed: number) => RunReport) | null;
  /** A run without the property. `sink` gets the trace. */
  readonly trace: (scenario: ResolvedScenario, seed: number, sink: TraceSink) => RunReport;
  /** The same runs on the base of `--against`; null without one. */
  readonly base: Runner | null;
}

export const runnerOf = ({ parts, property, base }: LoadedOwn, bugs: readonly string[]): Runner => ({
  run: async (scenario, seed) => judged(property, runScenario(scenario, seed, { ...parts, bugs })),
  runEarly:
    parts.realServers === undefined ||
    property !== null ||
    [parts.checks ?? [], parts.workloads ?? []].flat().length > 0
      ? null
      : (scenario, seed) => runUntilConverged(scenario, seed, { ...parts, bugs }),
  trace: (scenario, seed, sink) => runScenario(scenario, seed, { ...parts, bugs, sink }),
  base: base === undefined ? null : runnerOf({ parts: { ...parts, ...base }, property }, bugs),
});

/** Rejects with a `ScenarioError` where a module cannot be used. */
export const runnerFor = async ({ planted, own }: RunWith): Promise<Runner> => runnerOf(await loadOwn(own), planted);
