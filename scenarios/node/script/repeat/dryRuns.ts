/**
 * Finds out by experiment whether state that `outside/reach.ts` cannot see, such as that in a package's modules, can make
 * a sweep pass. In a dry run, the function of `sim.everyFault` is skipped, and reported as fulfilled or as rejected. If an
 * assertion fails there before the sweep, but not after it, it sees what an earlier run has left behind.
 */
import { inspect } from 'node:util';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { callPath } from '../../errors/callPath.ts';
import { framesOf, withFrames } from '../../errors/callSites.ts';
import { sourceLineOf } from '../body/commandOrigins.ts';
import { messageOf } from '../../errors/errorText.ts';
import { summaryOf } from '../../errors/failureText.ts';
import { type ScriptResult, type ScriptSetup, runScript } from '../run/runScript.ts';
import type { Skip } from '../everyFault/everyFault.ts';
import { type Remark, notJudged } from '../../sweep/remarks.ts';

interface Failure {
  /** The error on one line, with its source line. */
  readonly text: string;
  readonly frames: readonly string[];
}

/** How a dry run has ended. */
interface Ending {
  /** Its failures, by their signatures and their places among those with the same one. A hang is one too. */
  readonly failures: ReadonlyMap<string, Failure>;
  /** Why the run has not shown all that the assertions depend on, or null. */
  readonly doubt: string | null;
}

const unchecked = (why: string): Remark => notJudged(`whether state inside a package hides a failure, since ${why}`);
const SKIPPED = 'sim.everyFault: the function was skipped in a dry run';
const IDLE = notJudged('what the function does, since the assertions after the call hold even when it does nothing');

/** Matches numbers and IDs, which a library may draw from a counter or pool of its own. */
const VARYING = /[\w-]*\d[\w-]*|[\w-]{16,}/g;

/** Identifies a failure by the lines that led to it, its message, and the value that an assertion has found. */
const signatureOf = (error: unknown): string => {
  const thrown = Object(error) as Error & { readonly actual?: unknown };
  return `${callPath(thrown).join()} ${`${messageOf(error)} ${inspect(thrown.actual)}`.replace(VARYING, '')}`;
};

const doubtOf = ({ failure, otherErrors, sweep, runner }: ScriptResult): string | null => {
  if (sweep.floods.hasEnded) return 'the body floods the server without the function';
  // Without an error that has ended the run, the first soft error is its failure.
  if (failure === null || otherErrors.length < runner.softErrors.length)
    return runner.hasSkippedSnapshot ? 'the body uses a snapshot' : null;
  const place = sourceLineOf(failure.error);
  return `the body does not get ${place === undefined ? 'to its end' : `past ${place}`} without the function`;
};

const endingOf = (result: ScriptResult): Ending => {
  const { failure, otherErrors } = result;
  const failures = new Map<string, Failure>();
  const counts = new Map<string, number>();
  for (const error of failure === null ? [] : [...otherErrors, failure.error]) {
    const [signature, place] = [signatureOf(error), sourceLineOf(error)];
    const text = `${summaryOf(error, result)}${place === undefined ? '' : ` (${place})`}`;
    counts.set(signature, (counts.get(signature) ?? 0) + 1);
    failures.set(`${signature} ${counts.get(signature)}`, { text, frames: framesOf(Object(error) as Error) });
  }
  return { failures, doubt: doubtOf(result) };
};

/** Returns the error for a failure that the later dry run lacks, or null if it has them all. */
const leakError = (before: Ending, after: Ending): Error | null => {
  const [, hidden] = [...before.failures].find(([signature]) => !after.failures.has(signature)) ?? [];
  if (hidden === undefined) return null;
  const lines = [
    'sim.everyFault: state outside the body can hide a failure, so this sweep proves nothing.',
    'With the function skipped, the body fails as follows, but no longer once an earlier run has called the function:',
    `  ${hidden.text}`,
    'Unless you have listed that state in shared, it is probably inside a package. Reset it at the start of the body, or run the code with sim.start.',
  ];
  return withFrames(new ScenarioError(lines.join('\n')), hidden.frames);
};

export class DryRuns {
  /** Whether the test runner allows them. */
  readonly arePossible: boolean;
  readonly remarks: Remark[] = [];
  private readonly setup: ScriptSetup;
  /** The earlier dry runs that have failed, and so are repeated after the faults. */
  private readonly failed: { readonly seed: number; readonly skip: Skip; readonly ending: Ending }[] = [];

  constructor(setup: ScriptSetup) {
    this.setup = setup;
    this.arePossible = setup.runner.canShelter;
    if (!this.arePossible) this.remarks.push(unchecked('this test runner may record the failures of that experiment'));
  }

  /**
   * Makes the earlier dry runs of the call at this position, and prints what comes before it. If the body has no such
   * call, that is the run without a fault, which is returned.
   */
  async begin(seed: number, from: number): Promise<ScriptResult | null> {
    const { setup } = this;
    const result = await runScript(setup, seed, { faults: null, isShown: true, skip: { from } });
    const { isDry, readMembers } = result.sweep;
    if (!isDry) return result;
    this.note(result, { from });
    const skip = { from, reason: new Error(SKIPPED) };
    if (readMembers.has('status') || readMembers.has('reason'))
      this.note(await runScript(setup, seed, { faults: null, skip }), skip);
    return null;
  }

  /** Repeats the dry runs that have failed, after the faults. `hasRejected` is whether the function did with any. */
  async check(hasRejected: boolean): Promise<void> {
    for (const { seed, skip, ending } of this.failed.splice(0)) {
      if (skip.reason !== undefined && !hasRejected) continue;
      const result = await runScript(this.setup, seed, { faults: null, skip });
      const after = endingOf(result);
      const leak = leakError(ending, after);
      if (leak !== null) throw leak;
      // A body that throws the reason again has no further assertion.
      if (after.doubt !== null && (skip.reason === undefined || result.failure?.error !== skip.reason))
        this.remarks.push(unchecked(after.doubt));
    }
  }

  private note(result: ScriptResult, skip: Skip): void {
    const ending = endingOf(result);
    if (ending.failures.size > 0) this.failed.push({ seed: result.seed, skip, ending });
    else if (skip.reason !== undefined) return;
    else if (ending.doubt !== null) this.remarks.push(unchecked(ending.doubt));
    else if (!result.sweep.readMembers.has('value')) this.remarks.push(IDLE);
  }
}
