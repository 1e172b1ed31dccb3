/** Makes the runs of a seed that come before its faults: those that examine each call of `sim.everyFault`, and the one without a fault. */
import { NO_LATER_WORK, laterWorkOf } from '../../sweep/laterWork.ts';
import { missedError } from '../everyFault/everyFault.ts';
import { type ScriptResult, type ScriptSetup, laterWorkIn, runScript } from '../run/runScript.ts';
import type { DryRuns } from './dryRuns.ts';

/** Returns the run without a fault. That is the first one that has no call left to examine. */
export const firstRun = async (setup: ScriptSetup, seed: number, dryRuns: DryRuns | null): Promise<ScriptResult> => {
  const later = laterWorkIn(setup, seed);
  later.length = 0;
  for (let from = 0; ; from++) {
    const dry = dryRuns?.arePossible === true ? dryRuns : null;
    const early = await dry?.begin(seed, from);
    const result =
      early ?? (await runScript(setup, seed, { faults: null, isShown: dry === null, skip: { from, hold: 'called' } }));
    const { isDry, calls, survey } = result.sweep;
    // Each call that an earlier run has made must come again.
    if (!isDry && result.failure === null && calls.length < (early === null ? from + 1 : from)) throw missedError();
    if (!isDry) return result;
    if (survey === null || survey.seen.length === 0) later.push(NO_LATER_WORK);
    else {
      const { sweep } = await runScript(setup, seed, { faults: null, skip: { from, hold: survey.fromMicros } });
      later.push(sweep.survey === null ? NO_LATER_WORK : laterWorkOf(survey, sweep.survey));
    }
  }
};
