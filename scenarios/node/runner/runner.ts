/**
 * The inputs of a run other than its scenario and seed: bugs injected into the engine, and custom invariants, workloads
 * and a property. The main thread and all workers use the same inputs.
 */
import type { RunReport } from '../../../sim/model/report.ts';
import { runUntilConverged } from '../../../sim/run/run.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import type { TraceSink } from '../../../sim/base/time/traceEvent.ts';
import { evaluateProperty } from './evaluateProperty.ts';
import { type LoadedCustomModules, loadCustomModules } from './loadCustomModules.ts';
import type { CustomModules } from '../replay/customModules.ts';
import { runAsync } from './runAsync.ts';

/** The injected bugs and custom modules of a run, as plain data that can be sent to workers. */
export interface RunnerSetup {
  /** The names of the injected bugs: see `PlantedBugs`, `SentinelBugs` and `ClusterBugs`. */
  readonly planted: readonly string[];
  readonly own: CustomModules;
}

export interface Runner {
  /** Runs a scenario and evaluates the user's property on its report. */
  readonly run: (scenario: ResolvedScenario, seed: number) => Promise<RunReport>;
  /**
   * Runs a scenario on real binaries, stopping as soon as the deployment has recovered. Null for simulated servers,
   * whose runs are cheap, and with custom code, which may need the rest of the run.
   */
  readonly runEarly: ((scenario: ResolvedScenario, seed: number) => RunReport) | null;
  /** Runs a scenario without evaluating the property, and sends the trace to `sink`. */
  readonly trace: (scenario: ResolvedScenario, seed: number, sink: TraceSink) => Promise<RunReport>;
  /** The runner that uses the baseline binaries of `--against`, or null without that flag. */
  readonly base: Runner | null;
}

export const runnerOf = ({ parts, property, base }: LoadedCustomModules, bugs: readonly string[]): Runner => ({
  run: async (scenario, seed) => evaluateProperty(property, await runAsync(scenario, seed, { ...parts, bugs })),
  runEarly:
    parts.realServers === undefined ||
    property !== null ||
    [parts.checks ?? [], parts.workloads ?? []].flat().length > 0
      ? null
      : (scenario, seed) => runUntilConverged(scenario, seed, { ...parts, bugs }),
  trace: (scenario, seed, sink) => runAsync(scenario, seed, { ...parts, bugs, sink }),
  base: base === undefined ? null : runnerOf({ parts: { ...parts, ...base }, property }, bugs),
});

/** Loads the custom modules and returns a runner. Rejects with a `ScenarioError` if a module is unusable. */
export const runnerFor = async ({ planted, own }: RunnerSetup): Promise<Runner> =>
  runnerOf(await loadCustomModules(own), planted);
