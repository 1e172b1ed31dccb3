/** Tells which test the running code belongs to, across promises and callbacks. */
import { AsyncLocalStorage } from 'node:async_hooks';

/** The test that has called `simulate`. */
export interface CallingTest {
  /** Says how the test has ended, or returns null while it runs. The runner still listens to a test that timed out. */
  end(): 'timeout' | 'finished' | null;
  /** Call it when `simulate` has finished. A test that finishes earlier fails. */
  release(): void;
}

/** What Faultline can find out about the tests of one runner. */
export interface RunnerTests<Test extends object = object> {
  /** Begins to note the context of each test. It may be called repeatedly. */
  track?(): void;
  /** Whether the runner's state is as the other methods expect it. If a test is running, its end can then be seen. */
  isUnderstood(): boolean;
  /** Returns the test that the running code belongs to, unless that is unknown. */
  current(): Test | undefined;
  /** Returns the test's file, the titles of its suites and its own, and its project. */
  describe(test: Test): {
    readonly file: string | undefined;
    readonly titles: readonly string[];
    readonly project?: string | undefined;
  };
  /** Returns a number that changes when the test is retried. */
  attempt(test: Test): number;
  /** Watches the test, and fails it with `error` if it finishes without having been released. */
  hold(test: Test, error: Error): CallingTest;
}

export const testContext: AsyncLocalStorage<object | undefined> = new AsyncLocalStorage();

const tracked = new WeakSet<object>();

/**
 * Tracks the tests of a runner that assigns each to `state[name]`. The runner does that in the asynchronous function
 * that goes on to run the test, so the test's code inherits the context. Later hooks of its suite can inherit it too.
 */
export const trackAssignments = (state: object, name: string): void => {
  if (tracked.has(state)) return;
  tracked.add(state);
  let value = Reflect.get(state, name) as object | null | undefined;
  const set = (test: typeof value): void => {
    value = test;
    testContext.enterWith(test ?? undefined);
  };
  Object.defineProperty(state, name, { get: () => value, set, enumerable: true, configurable: true });
};
