/**
 * Finds out by experiment whether state outside the body can make a sweep pass. In a dry run, the function of
 * `sim.everyFault` is skipped, and reported as fulfilled or as rejected. The body has them before the run without a
 * fault, after it, and after the faults, whose error paths leave state of their own. If an assertion fails only at first,
 * it sees what an earlier run has left behind.
 */
import { inspect } from 'node:util';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { callPath } from '../callPath.ts';
import { framesOf, withFrames } from '../callSites.ts';
import { sourceLineOf } from '../commandOrigins.ts';
import { messageOf } from '../errorText.ts';
import { summaryOf } from '../failures/failureText.ts';
import { type ScriptResult, type ScriptSetup, runScript } from '../runScript.ts';
import { type Skip, missedError } from './everyFault.ts';

interface Failure {
  /** The error on one line, with its source line. */
  readonly text: string;
  readonly frames: readonly string[];
}

/** How a dry run has ended. */
interface Ending {
  /** Its failures, by their signatures and their places among those with the same one. A hang is one too. */
  readonly failures: ReadonlyMap<string, Failure>;
  readonly hasReadValue: boolean;
  /** Why the run has not shown all that the assertions depend on, or null. */
  readonly doubt: string | null;
}

const UNCHECKED = 'Not checked: whether state outside the body hides a failure';
const SKIPPED = 'sim.everyFault: the function was skipped in a dry run';
const IDLE = 'The assertions after the call hold even when the function does nothing.';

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
  const { failure, otherErrors, sweep } = result;
  const failures = new Map<string, Failure>();
  const counts = new Map<string, number>();
  for (const error of failure === null ? [] : [...otherErrors, failure.error]) {
    const [signature, place] = [signatureOf(error), sourceLineOf(error)];
    const text = `${summaryOf(error, result)}${place === undefined ? '' : ` (${place})`}`;
    counts.set(signature, (counts.get(signature) ?? 0) + 1);
    failures.set(`${signature} ${counts.get(signature)}`, { text, frames: framesOf(Object(error) as Error) });
  }
  return { failures, hasReadValue: sweep.readMembers.has('value'), doubt: doubtOf(result) };
};

/** Returns the error for a failure that the later dry run lacks, or null if it has them all. */
const leakError = (before: Ending, after: Ending): Error | null => {
  const [, hidden] = [...before.failures].find(([signature]) => !after.failures.has(signature)) ?? [];
  if (hidden === undefined) return null;
  const lines = [
    'sim.everyFault: state outside the body can hide a failure, so this sweep proves nothing.',
    'With the function skipped, the body fails as follows, but no longer once an earlier run has called the function:',
    `  ${hidden.text}`,
    "Create inside the body whatever the function fills or changes, such as a list, a counter or another library's mock.",
  ];
  return withFrames(new ScenarioError(lines.join('\n')), hidden.frames);
};

export class DryRuns {
  /** What the line of a pass must add. */
  readonly remarks: Set<string> = new Set();
  /** The error for a test whose sweep cannot be trusted. */
  leak: Error | null = null;
  private readonly setup: ScriptSetup;
  /** For each call of the body, the dry run that skips it and the later ones. */
  private readonly before: Ending[] = [];
  /** The earlier dry runs that have failed, and so are repeated after the faults. */
  private readonly failed: { readonly seed: number; readonly skip: Skip; readonly ending: Ending }[] = [];

  constructor(setup: ScriptSetup) {
    this.setup = setup;
  }

  /** Makes the earlier dry runs, and returns the run without a fault. That is the first one with no call left to skip. */
  async begin(seed: number): Promise<ScriptResult> {
    const { setup, before } = this;
    if (!setup.runner.canShelter) {
      this.remarks.add(`${UNCHECKED}, since this test runner may record the failures of that experiment.`);
      return runScript(setup, seed);
    }
    for (;;) {
      const from = before.length;
      const result = await runScript(setup, seed, { faults: null, isShown: true, skip: { from } });
      const { isDry, calls, readMembers } = result.sweep;
      if (!isDry && result.failure === null && calls.length < from) throw missedError();
      if (!isDry) return result;
      before.push(this.note(result, { from }));
      if (!readMembers.has('status') && !readMembers.has('reason')) continue;
      const skip = { from, reason: new Error(SKIPPED) };
      this.note(await runScript(setup, seed, { faults: null, skip }), skip);
    }
  }

  /** Makes the later dry runs, after the run without a fault has passed. */
  async compare({ seed, sweep }: ScriptResult): Promise<void> {
    const run = async (from: number, values: readonly unknown[] = []): Promise<Ending> =>
      endingOf(await runScript(this.setup, seed, { faults: null, skip: { from, values } }));
    const values = sweep.calls.map(({ value }) => value);
    for (const [from, before] of this.before.splice(0).entries()) {
      const after = before.failures.size === 0 ? before : await run(from);
      this.leak ??= leakError(before, after);
      // The earlier run could not have the value, so it may have ended as it did only for the lack of it.
      const needsValue = after.hasReadValue && values.some((value) => value !== undefined);
      const isIdle = (needsValue ? await run(from, values) : after).failures.size === 0;
      const doubt =
        after.doubt ?? (isIdle && needsValue ? "the assertions hold with the function's value alone" : null);
      if (doubt !== null) this.remarks.add(`${UNCHECKED}, since ${doubt}.`);
      else if (isIdle) this.remarks.add(IDLE);
    }
  }

  /** Makes the last dry runs, after the faults have passed. `hasRejected` is whether the function did with any. */
  async compareAfterFaults(hasRejected: boolean): Promise<void> {
    for (const { seed, skip, ending } of this.failed.splice(0)) {
      if (this.leak !== null || (skip.reason !== undefined && !hasRejected)) continue;
      const result = await runScript(this.setup, seed, { faults: null, skip });
      const after = endingOf(result);
      this.leak = leakError(ending, after);
      // A body that throws the reason again has no further assertion.
      if (skip.reason !== undefined && after.doubt !== null && result.failure?.error !== skip.reason)
        this.remarks.add(`${UNCHECKED}, since ${after.doubt}.`);
    }
  }

  private note(result: ScriptResult, skip: Skip): Ending {
    const ending = endingOf(result);
    if (ending.failures.size > 0) this.failed.push({ seed: result.seed, skip, ending });
    return ending;
  }
}
