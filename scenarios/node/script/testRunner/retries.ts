/**
 * Keeps a runner's retry from erasing a failure of `simulate`. The same seeds give the same runs, so a retry can pass only
 * through what the failed attempt has left behind, such as the calls of a mock.
 */
import { withText } from '../../errors/errorText.ts';

interface Attempts {
  latest: number;
  /** The number of times that the latest attempt has called `simulate`. */
  calls: number;
  /** The first failure of each call, by its position in an attempt. */
  readonly failures: Map<number, unknown>;
}

/** One call of `simulate` in one attempt of a test. */
export interface AttemptedCall {
  /** The number of calls that the attempt has made before it. */
  readonly position: number;
  noteFailure(error: unknown): void;
  /** Throws the failure of the same call in an earlier attempt, if there was one. */
  checkEarlier(): void;
}

const RETRY_LINE =
  'This is the failure of an earlier attempt. The retry has passed with the same seeds, so it has used what that attempt left behind, or other inputs.';

const byTest = new WeakMap<object, Attempts>();

export const attemptCall = (test: object, attempt: number): AttemptedCall => {
  const attempts = byTest.get(test) ?? { latest: attempt, calls: 0, failures: new Map<number, unknown>() };
  const position = attempts.latest === attempt ? attempts.calls : 0;
  const { failures } = Object.assign(attempts, { latest: attempt, calls: position + 1 });
  byTest.set(test, attempts);
  return {
    position,
    noteFailure: (error) => void (failures.has(position) || failures.set(position, error)),
    checkEarlier: () => {
      if (failures.has(position)) throw withText(failures.get(position), RETRY_LINE);
    },
  };
};
