/**
 * Lets the outages that come after the body follow each other in one run, which saves the starts of the application.
 *
 * Invariant: only a pass is taken from a world that an earlier outage has changed. Any other result comes from a run
 * with that outage alone, which `FAULTLINE_FAULT` repeats.
 */
import { failuresOf } from '../../../../sim/run/failures.ts';
import { comesAfterBody } from '../../sweep/outages.ts';
import type { SweepTarget } from '../everyFault/everyFault.ts';
import { type ScriptResult, type ScriptSetup, isTrusted } from '../run/runScript.ts';

/** The loss of all data could erase what a faulty server or a step of the scenario has done to it. */
export const canShareWorld = (setup: ScriptSetup): boolean =>
  isTrusted(setup) && Array.isArray(setup.scenario.plan) && setup.scenario.plan.length === 0;

const isEmptied = ({ fault }: SweepTarget): boolean => fault.fault === 'emptied';

/** Returns the outages after the body that belong to the same call as `target`, in the order in which they are tried. */
export const turnsOf = <Target extends SweepTarget>(target: Target, all: readonly Target[]): readonly Target[] =>
  all
    .filter(({ call, fault }) => call === target.call && comesAfterBody(fault))
    .sort((left, right) => Number(isEmptied(left)) - Number(isEmptied(right)));

/** Returns those of the turns that one world can have next. It ends before one that is done, and after `emptied`. */
export const nextTurns = <Target extends SweepTarget>(
  turns: readonly Target[],
  isDone: (target: Target) => boolean,
): readonly Target[] => {
  const rest = turns.slice(turns.findIndex((one) => !isDone(one)));
  const end = rest.findIndex((one, index) => isDone(one) || rest.slice(0, index).some(isEmptied));
  return end < 0 ? rest : rest.slice(0, end);
};

/** A body that has thrown may have ended before the steps of its scenario's plan. */
export const violatesInvariant = ({ report }: ScriptResult): boolean =>
  failuresOf(report).some(({ kind }) => kind !== 'entry');

/** Returns how many of the outages of a run with several have passed. The others that it has begun must be repeated. */
export const passedIn = (result: ScriptResult): number => {
  const [{ failure }, { whyVoid, afterBody }] = [result, result.sweep];
  if (failure === null) return afterBody.survived.length + Number(whyVoid === null && !afterBody.hasExcuses);
  // Any failure but that of the recovery check is found at the end of the run, and may come from any of its outages.
  return failure.isRecovery === true && !violatesInvariant(result) ? afterBody.survived.length : 0;
};
