/**
 * The commands of the calls during `down` and `frozen` may all run when the servers return, and use up the test's data,
 * such as a stock. An experiment tells that from a failed recovery: the outage is repeated with only a few calls.
 */
import { isAway } from '../../sweep/outages.ts';
import { notJudged } from '../../sweep/remarks.ts';
import type { SweepTarget } from '../everyFault/everyFault.ts';
import type { ScriptResult } from '../run/runScript.ts';

const USED_UP = notJudged("the recovery after many calls during down or frozen, which may use up the test's data");

/** Returns the run that decides about the outage: `result`, or that of the experiment. */
export const withoutSeriesIfNeeded = async (
  target: SweepTarget,
  result: ScriptResult,
  run: (target: SweepTarget) => Promise<ScriptResult>,
): Promise<ScriptResult> => {
  const [{ failure }, { mayLackData, failures }] = [result, result.sweep.afterBody];
  const isCertain = (failure !== null && failure.isRecovery !== true) || failures.some(({ isOfCaller }) => isOfCaller);
  if (!isAway(target.fault) || !mayLackData || isCertain) return result;
  const sparing = await run({ ...target, isSparing: true });
  if (!sparing.sweep.afterBody.mayLackData) sparing.sweep.afterBody.remarks.push(USED_UP);
  return sparing;
};
