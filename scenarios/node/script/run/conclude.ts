/**
 * Ends the run of a test. Nobody reads the report of a run that passes, so such a run is only judged.
 *
 * Invariant: a run fails, and is explained, only after its whole recovery phase, as in a replay of its recording.
 */
import type { ExpandedScenario, InteractiveRun, RunReport } from '../../../../sim/index.ts';
import { NO_ENGINE_BUGS } from '../../../../sim/world/machine/serverProgram.ts';
import { finishInSteps } from '../../../../sim/run/run.ts';
import { completed } from '../../../../sim/run/runEnd.ts';
import { World } from '../../../../sim/run/world.ts';

export interface EndedRun {
  readonly world: World;
  readonly report: RunReport;
}

export interface Conclusion {
  /** Whether the run violates no invariant. */
  readonly isOk: boolean;
  readonly end: () => EndedRun;
}

const replay = (recording: ExpandedScenario, seed: number): EndedRun => {
  const world = new World(recording, seed, NO_ENGINE_BUGS, null, { isTest: true });
  world.start();
  return { world, report: completed(finishInSteps(world, {})) };
};

/** Ends a run with its whole recovery phase. */
export const finished = (run: InteractiveRun): Conclusion => {
  const report = run.finish();
  return { isOk: report.ok, end: () => ({ world: run.world, report }) };
};

/** Ends a run of the engine without injected bugs as soon as its verdicts are known. */
export const judged = (run: InteractiveRun, recording: ExpandedScenario): Conclusion => {
  let ended: EndedRun | undefined;
  const end = (): EndedRun => (ended ??= replay(recording, run.world.kernel.seed));
  return { isOk: run.judge().ok || end().report.ok, end };
};

/** Leaves a run whose invariants are of no interest as it is, unless its report is read. */
export const unjudged = (run: InteractiveRun): Conclusion => {
  let conclusion: Conclusion | undefined;
  return { isOk: true, end: () => (conclusion ??= finished(run)).end() };
};
