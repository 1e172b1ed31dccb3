/** Names a failure of a sweep at the moment when it is found, long before the report. */
import { failureText, summaryOf } from '../../errors/failureText.ts';
import { escapeControls } from '../../io/language.ts';
import { messageShape } from '../../sweep/acceptance.ts';
import { isOutage } from '../../sweep/round.ts';
import type { Trial } from '../../sweep/sweepPlan.ts';
import { namedCommandText, outageText } from '../../sweep/sweepText.ts';
import type { ScriptResult } from '../run/runScript.ts';
import { runVariables } from '../testRunner/runName.ts';
import { signatureOf } from './diagnose.ts';

const MESSAGE_LENGTH_MAX = 100;

/** Is equal for the failures of one assertion or invariant whose messages differ only in their numbers and IDs. */
export const causeOf = (result: ScriptResult): string => {
  const message = result.failure?.isInvariant === true ? '' : failureText(result.failure?.error, result);
  return JSON.stringify([signatureOf(result), messageShape(message).replace(/\d+/g, '')]);
};

export const foundLine = (result: ScriptResult, trial: Trial, fault: number): string => {
  const name = isOutage(trial) ? outageText(trial) : `${trial.fault} at ${namedCommandText(trial)}`;
  const message = summaryOf(result.failure?.error, result, MESSAGE_LENGTH_MAX);
  return escapeControls(`${result.redact(name)} fails: ${message} (${runVariables({ seed: result.seed, fault })})`);
};
