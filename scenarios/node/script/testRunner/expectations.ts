/**
 * What `expect` of Vitest or Jest keeps for a test: its counts of assertions and snapshots, and the failures that it
 * does not throw, such as those of `expect.soft` and of Jest's snapshots.
 *
 * Invariant: only what changed during a run is undone, so tests that run concurrently keep their counts.
 */

export interface ExpectState {
  assertionCalls: number;
  readonly currentTestName?: string;
  currentConcurrentTestName?(): string | undefined;
  readonly expectedAssertionsNumber?: number | null;
  readonly isExpectingAssertionsError?: Error | null;
  readonly suppressedErrors?: unknown[];
  readonly snapshotState?: { readonly _counters?: Map<string, number>; readonly _inlineSnapshots?: unknown[] };
}

/** A file, suite or test of Vitest. */
export interface VitestTask {
  readonly file?: VitestTask;
  readonly tasks?: readonly VitestTask[];
  readonly concurrent?: boolean;
  readonly result?: { state: string; errors?: unknown[] };
  /** `_local` is set if the test has used the `expect` of its context. */
  readonly context?: {
    readonly _local?: boolean;
    readonly expect: { getState(): ExpectState };
    onTestFinished?(hook: () => void): void;
  };
}

/** What one run did with `expect`. */
export interface Expectations {
  /** The failures that were recorded without being thrown. */
  readonly failures: readonly unknown[];
  /** The number of assertions that the run made with each `expect`. */
  readonly assertions: ReadonlyMap<ExpectState, number>;
  /** Takes the run's assertions and snapshots out of the counts. */
  undo(): void;
}

/** Returns the test or suite that Vitest has started last, or undefined outside Vitest. */
export const currentTask = (): VitestTask | undefined =>
  (Reflect.get(globalThis, '__vitest_worker__') as { current?: VitestTask } | undefined)?.current;

const testsIn = (task: VitestTask): readonly VitestTask[] => task.tasks?.flatMap(testsIn) ?? [task];

/** Returns the tests of Vitest that may have called `simulate`. Only concurrent tests make it more than one. */
const runningTests = (): readonly VitestTask[] => {
  const current = currentTask();
  if (current === undefined) return [];
  if (current.tasks === undefined && current.concurrent !== true) return [current];
  return testsIn(current.file ?? current).filter(({ result }) => result?.state === 'run');
};

/** Returns the state of the global `expect`. Vitest keeps it under the same symbol as Jest. */
export const globalExpectState = (): ExpectState | undefined =>
  (Reflect.get(globalThis, Symbol.for('$$jest-matchers-object')) as { state?: ExpectState } | undefined)?.state;

const statesOf = (tests: readonly VitestTask[]): readonly ExpectState[] => {
  const global = globalExpectState();
  const local = tests.flatMap(({ context }) => (context?._local === true ? [context.expect.getState()] : []));
  return global === undefined ? local : [global, ...local];
};

const watchSnapshots = ({ snapshotState = {} }: Partial<ExpectState>): (() => () => void) => {
  const [counts, inline] = [new Map(snapshotState._counters), new Set(snapshotState._inlineSnapshots)];
  return () => {
    const { _counters: counters = counts, _inlineSnapshots: all = [] } = snapshotState;
    const added = [...counters].map(([name, count]) => [name, count - (counts.get(name) ?? 0)] as const);
    const written = new Set(all.filter((snapshot) => !inline.has(snapshot)));
    return () => {
      for (const [name, count] of added) counters.set(name, (counters.get(name) ?? count) - count);
      Object.assign(snapshotState, {
        _inlineSnapshots: snapshotState._inlineSnapshots?.filter((one) => !written.has(one)),
      });
    };
  };
};

/** Returns the new failures of a test of Vitest. They stay with it, since one may be its timeout. */
const watchSoftFailures = ({ result }: VitestTask): (() => readonly unknown[]) => {
  const count = result?.errors?.length ?? 0;
  return () => result?.errors?.slice(count) ?? [];
};

/** Call this before a run, and the function that it returns after the run. */
export const watchExpectations = (): (() => Expectations) => {
  const tests = runningTests();
  const before = new Map(statesOf(tests).map((state) => [state, state.assertionCalls]));
  const [global] = before.keys();
  const suppressed = global?.suppressedErrors?.length ?? 0;
  const softFailures = tests.map(watchSoftFailures);
  const snapshots = watchSnapshots(global ?? {});
  return () => {
    const assertions = new Map(
      statesOf(tests).map((state) => [state, state.assertionCalls - (before.get(state) ?? 0)]),
    );
    const undoSnapshots = snapshots();
    return {
      failures: [...softFailures.flatMap((take) => take()), ...(global?.suppressedErrors?.slice(suppressed) ?? [])],
      assertions,
      undo: () => {
        for (const [state, count] of assertions) state.assertionCalls -= count;
        undoSnapshots();
      },
    };
  };
};
