/** The tests of Vitest. Source: its runner, versions 3 to 5. */
import { globalExpectState } from './expectState.ts';
import { type RunnerTests, testContext, trackAssignments } from './testContext.ts';

/** A file, suite or test of Vitest. */
export interface VitestTask {
  /** The ID of its file, followed by its position there, as in `-1234_0_2`. */
  readonly id?: string;
  readonly name?: string;
  readonly suite?: VitestTask;
  readonly file?: VitestTask;
  /** Only a file has these two. */
  readonly filepath?: string;
  readonly projectName?: string;
  readonly tasks?: readonly VitestTask[];
  /** `duration` is set when the test has finished. */
  readonly result?: {
    readonly state: string;
    readonly errors?: readonly unknown[];
    readonly duration?: number;
    readonly retryCount?: number;
  };
  /** The hooks of `onTestFinished`. */
  readonly onFinished?: ((...args: unknown[]) => unknown)[];
  /** `_local` is set if the test has used the `expect` of its context. */
  readonly context?: {
    readonly _local?: boolean;
    readonly expect: { getState(): object };
    readonly signal?: AbortSignal;
    onTestFinished?(hook: () => void): void;
  };
}

interface WorkerState {
  /** The test or suite that Vitest has started or returned to last. */
  readonly current?: VitestTask;
  readonly providedContext?: Readonly<Record<string, unknown>>;
  readonly config?: { readonly experimental?: { readonly viteModuleRunner?: boolean } };
}

const workerState = (): WorkerState | undefined => Reflect.get(globalThis, '__vitest_worker__');

export const isLoadedByNode = (): boolean => workerState()?.config?.experimental?.viteModuleRunner === false;

export const isVitest = (): boolean => workerState() !== undefined;

/** Returns all that the configuration and the global setup have provided for `inject`. */
export const providedByVitest = (): Readonly<Record<string, unknown>> => workerState()?.providedContext ?? {};

/** Returns the exports of `vitest`. */
export const vitestApi = (): { readonly vi?: object; onTestFinished(hook: () => void): void } | undefined =>
  Reflect.get(globalThis, '__vitest_index__');

/** Asks Vitest's API whether a test is running. It may deny that of a concurrent test. */
const isInTest = (): boolean => {
  try {
    vitestApi()?.onTestFinished(() => {});
    return true;
  } catch {
    return false;
  }
};

const testsIn = (task: VitestTask): readonly VitestTask[] => task.tasks?.flatMap(testsIn) ?? [task];

const isRunning = ({ tasks, result }: VitestTask): boolean =>
  tasks === undefined && result !== undefined && result.state !== 'skip' && result.duration === undefined;

const titlesOf = (task: VitestTask | undefined): readonly string[] =>
  task === undefined || task.filepath !== undefined ? [] : [...titlesOf(task.suite), task.name ?? ''];

/** Returns the tests that are running. Only concurrent tests make it more than one. */
export const runningVitestTests = (): readonly VitestTask[] => {
  const current = workerState()?.current;
  return current === undefined ? [] : testsIn(current.file ?? current).filter(isRunning);
};

export const VITEST_TESTS: RunnerTests<VitestTask> = {
  track: () => trackAssignments(workerState() ?? {}, 'current'),
  isUnderstood: () => {
    const running = runningVitestTests();
    return (
      isVitest() &&
      globalExpectState() !== undefined &&
      (running.length > 0 || !isInTest()) &&
      running.every(({ context }) => context?.signal !== undefined && context.onTestFinished !== undefined)
    );
  },
  current: () => {
    const own = testContext.getStore() as VitestTask | undefined;
    if (own !== undefined && isRunning(own)) return own;
    const running = runningVitestTests();
    // The code of a test that has timed out goes on during the next test.
    if (running.length > 0 && own?.tasks === undefined && own?.result?.state === 'fail') return own;
    return running.length === 1 ? running[0] : undefined;
  },
  describe: (test) => ({ file: test.file?.filepath, titles: titlesOf(test), project: test.file?.projectName }),
  attempt: ({ result }) => result?.retryCount ?? 0,
  hold: (test, error) => {
    let end: 'timeout' | 'finished' | null = isRunning(test) ? null : 'timeout';
    let isReleased = false;
    const timeOut = (): void => void (end ??= 'timeout');
    test.context?.signal?.addEventListener('abort', timeOut);
    test.context?.onTestFinished?.(() => {
      end ??= 'finished';
      if (!isReleased && test.result?.state === 'pass') throw error;
    });
    const release = (): void => {
      isReleased = true;
      test.context?.signal?.removeEventListener('abort', timeOut);
    };
    return { end: () => end, release };
  },
};
