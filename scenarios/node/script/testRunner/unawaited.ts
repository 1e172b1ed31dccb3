/**
 * Fails a test of Vitest or Jest that ends while its call of `simulate()` is still running. Those runners would report a
 * pass, and then end the process. `node --test` waits for the call, and reports its failure.
 */
import { currentTask, globalExpectState } from './expectations.ts';

interface JestTest {
  readonly concurrent?: boolean;
  readonly errors: unknown[];
}

const jestTest = (): JestTest | undefined => {
  const key = Object.getOwnPropertySymbols(globalThis).find(({ description }) => description === 'JEST_STATE_SYMBOL');
  if (key === undefined) return undefined;
  const { currentlyRunningTest: test } = Reflect.get(globalThis, key) as { currentlyRunningTest?: JestTest | null };
  const state = globalExpectState();
  const isCaller = (state?.currentConcurrentTestName?.() ?? state?.currentTestName) === state?.currentTestName;
  return test?.concurrent !== true && isCaller ? (test ?? undefined) : undefined;
};

/** Returns the function to call when `simulate` has finished. Concurrent tests are skipped, since the caller is unknown. */
export const requireAwait = (): (() => void) => {
  const error = new Error(
    'the test ended before simulate() did; await or return its promise, and allow it enough time',
  );
  let isFinished = false;
  const vitest = currentTask();
  if (vitest?.concurrent !== true)
    vitest?.context?.onTestFinished?.(() => {
      if (!isFinished && vitest.result?.state === 'pass') throw error;
    });
  const { errors = [] } = jestTest() ?? {};
  errors.push(error);
  return () => {
    isFinished = true;
    if (errors.includes(error)) errors.splice(errors.indexOf(error), 1);
  };
};
