/** Repeats a fault of a sweep with another seed, which shows the parts of its messages that vary. */
import { failureText } from '../../errors/failureText.ts';
import type { SweepTarget } from '../everyFault/everyFault.ts';
import { type ScriptSetup, laterWorkIn, runScript } from '../run/runScript.ts';

/** Returns the messages of that run's failures. There are none if its failures would reach the test runner. */
export const messagesWithOtherSeed = async (
  setup: ScriptSetup,
  seed: number,
  target: SweepTarget,
): Promise<readonly string[]> => {
  if (!setup.runner.canShelter || setup.outside.problem !== null) return [];
  const result = await runScript(setup, seed + 1, {
    faults: null,
    target,
    isSheltered: true,
    later: laterWorkIn(setup, seed),
  });
  return [result.failure ?? [], result.sweep.afterBody.failures].flat().map(({ error }) => failureText(error, result));
};
