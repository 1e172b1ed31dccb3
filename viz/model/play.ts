/** One run for the timeline: the scenario as it was run, its recording, its report. */
import type { SavedExtras } from '../../scenarios/authoring/savedRun.ts';
import { expandScenario } from '../../sim/fault/expandPlan.ts';
import type { RunReport } from '../../sim/model/report.ts';
import { runInSteps } from '../../sim/run/run.ts';
import type { ExpandedScenario, ResolvedScenario } from '../../sim/model/scenario.ts';
import { renderMessage } from '../../sim/base/text/phrase.ts';
import { Recording } from './recording.ts';
import { MessageDecoder } from '../../sim/world/trace/messageDecoder.ts';
import { passwordsOf } from '../../sim/model/secrets/mapPasswords.ts';

export interface PlayedRun extends SavedExtras {
  readonly scenario: ExpandedScenario;
  readonly seed: number;
  readonly recording: Recording;
  readonly report: RunReport;
}

/**
 * Runs a scenario in steps of one virtual second, yielding the elapsed virtual ms. Throws `ScenarioError` if it cannot
 * run.
 */
export function* play(
  resolved: ResolvedScenario,
  seed: number,
  extras: SavedExtras = {},
): Generator<number, PlayedRun> {
  const scenario = expandScenario(resolved, seed);
  const recording = new Recording(new MessageDecoder(passwordsOf(scenario)));
  const report = yield* runInSteps(scenario, seed, { sink: recording, bugs: extras.planted ?? [], test: extras.test });
  const { failures: failurePhrases = [], bounds = [] } = extras.judged ?? {};
  const judged = { ok: false, failures: failurePhrases.map((one) => renderMessage(one)), failurePhrases, bounds };
  return {
    ...extras,
    scenario,
    seed,
    recording,
    report: extras.judged === undefined ? report : { ...report, ...judged },
  };
}
