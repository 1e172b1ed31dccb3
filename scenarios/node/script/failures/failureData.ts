/** The failures of a `simulate()` test as data, for reporters and scripts. */
import { withoutOwnFrames } from '../../errors/callPath.ts';
import type { SweepFault } from '../../sweep/sweepPlan.ts';

/** One way in which a test has failed. Its texts are redacted. */
export interface TestFailure {
  readonly seed: number;
  /** The fault of `sim.everyFault`, or null if the test fails without one. */
  readonly fault: SweepFault | null;
  /** The value of `FAULTLINE_FAULT` that repeats it, or null. */
  readonly faultNumber: number | null;
  /** The name and first key of the command that the fault has hit, such as `DECR stock`, or null. */
  readonly command: string | null;
  /** The line that has sent the command, such as `order.ts:5`, or null if that is unknown. */
  readonly sourceLine: string | null;
  /** The error's message on one line. */
  readonly message: string;
  /** The line that has thrown the error, or null if that is unknown. */
  readonly errorLine: string | null;
  /** The narrowest entry of the option `accept` for it, as JavaScript, or null if it cannot be accepted. */
  readonly accept: string | null;
  /** The call of `sim` that repeats the fault in a regression test, as JavaScript, or null without a fault. */
  readonly regression: string | null;
  /** The path of the recording, or null if none is saved. */
  readonly recording: string | null;
}

/** The error with which `simulate` rejects when a run has failed. It is the test's own, with a longer message. */
export interface SimulateError extends Error {
  /** All failures of the seed, also those that the message leaves out. */
  readonly failures: readonly TestFailure[];
}

/** Completes the error of a test. The property is not enumerable, so that test runners do not print the failures twice. */
export const withFailures = (error: Error, failures: readonly TestFailure[]): Error => {
  Reflect.defineProperty(error, 'failures', { value: failures, writable: true, configurable: true });
  return withoutOwnFrames(error);
};
