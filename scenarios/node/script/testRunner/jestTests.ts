/** The tests of Jest. Source: `jest-circus`, versions 29 and 30. */
import { type ExpectState, globalExpectState } from './expectState.ts';
import { type RunnerTests, testContext, trackAssignments } from './testContext.ts';

/** A test, or a block of `describe`. */
interface JestTest {
  readonly name: string;
  readonly parent?: JestTest;
  readonly children?: readonly JestTest[];
  readonly status?: string | null;
  readonly invocations?: number;
  /** A retry replaces this list. */
  readonly errors?: unknown[];
}

interface JestState {
  readonly currentlyRunningTest: JestTest | null;
  readonly rootDescribeBlock: JestTest;
}

const isTimeout = (error: unknown): boolean =>
  Array.isArray(error) && typeof error[0] === 'string' && error[0].startsWith('Exceeded timeout');

const doneHooks = new WeakMap<JestTest, (() => void)[]>();

/** Calls `hook` when the test has finished, which Jest notes in its status before it reads its errors. */
const whenDone = (test: JestTest, hook: () => void): void => {
  const hooks = doneHooks.get(test) ?? [];
  hooks.push(hook);
  let { status } = test;
  const set = (next: string): void => {
    status = next;
    if (next === 'done') for (const call of hooks.splice(0)) call();
  };
  Object.defineProperty(test, 'status', { get: () => status, set });
  doneHooks.set(test, hooks);
};

const jestState = (): JestState | undefined => {
  const key = Object.getOwnPropertySymbols(globalThis).find(({ description }) => description === 'JEST_STATE_SYMBOL');
  return key === undefined ? undefined : (Reflect.get(globalThis, key) as JestState);
};

export const isJest = (): boolean => jestState() !== undefined;

const testsNamed = (name: string, { children = [] }: JestTest): readonly JestTest[] =>
  children.flatMap((child) => {
    if (child.children === undefined) return child.name === name ? [child] : [];
    return name.startsWith(`${child.name} `) ? testsNamed(name.slice(child.name.length + 1), child) : [];
  });

/** The outermost block has no title. */
const titlesOf = ({ name, parent }: JestTest): readonly string[] => (parent ? [...titlesOf(parent), name] : []);

export const JEST_TESTS: RunnerTests<JestTest> = {
  track: () => trackAssignments(jestState() ?? {}, 'currentlyRunningTest'),
  isUnderstood: () => {
    const [{ rootDescribeBlock }, expectState] = [jestState() as JestState, globalExpectState() as ExpectState];
    const [test, name] = [JEST_TESTS.current(), expectState.currentTestName];
    if (test !== undefined) return test.status !== undefined && Array.isArray(test.errors);
    if (name === undefined || expectState.currentConcurrentTestName?.() !== undefined) return true;
    // The name stays after its test, as in `afterAll`.
    return testsNamed(name, rootDescribeBlock).some(({ status }) => typeof status === 'string');
  },
  current: () => {
    const { currentlyRunningTest: running, rootDescribeBlock } = jestState() as JestState;
    // Version 29 starts concurrent tests before it reaches them, and notes only their names.
    const name = globalExpectState()?.currentConcurrentTestName?.();
    const named = name === undefined ? [] : testsNamed(name, rootDescribeBlock);
    const own = named.length === 1 ? named[0] : (testContext.getStore() as JestTest | undefined);
    // A test keeps the status of its previous attempt during a retry.
    if (name !== undefined || own?.status !== 'done')
      return own ?? (name === undefined ? (running ?? undefined) : undefined);
    // The code of a test that has timed out goes on during the next test.
    return running !== null && (own.errors?.length ?? 0) > 0 ? own : (running ?? undefined);
  },
  describe: (test) => ({ file: globalExpectState()?.testPath, titles: titlesOf(test) }),
  attempt: ({ invocations = 0 }) => invocations,
  hold: (test, error) => {
    const { errors = [] } = test;
    if (test.status === 'done' && errors.length > 0) return { end: () => 'timeout', release: () => {} };
    let [isReleased, isFinished] = [false, false];
    whenDone(test, () => {
      isFinished = true;
      if (!isReleased && errors.length === 0) errors.push(error);
    });
    return {
      end: () => (errors.some(isTimeout) ? 'timeout' : isFinished ? 'finished' : null),
      release: () => void (isReleased = true),
    };
  },
};
