/** The tests of `node:test`. */
import type { TestContext } from 'node:test';
import { realProcess } from '../../internals/process.ts';
import type { RunnerTests } from './testContext.ts';

export const NODE_TESTS: RunnerTests<TestContext> = {
  isUnderstood: () => {
    const test = NODE_TESTS.current();
    return test === undefined || (test.signal !== undefined && test.fullName !== undefined);
  },
  // In a hook, this is the test or suite that the hook belongs to.
  current: () => realProcess.getBuiltinModule('node:test').getTestContext() as TestContext | undefined,
  describe: (test) => ({ file: Reflect.get(test, 'filePath'), titles: test.fullName.split(' > ') }),
  attempt: () => 0,
  hold: (test, error) => {
    let [isReleased, isFinished] = [false, false];
    test.after(() => {
      isFinished = !test.signal.aborted;
      if (isFinished && !isReleased) throw error;
    });
    return {
      end: () => (isFinished ? 'finished' : test.signal.aborted ? 'timeout' : null),
      release: () => void (isReleased = true),
    };
  },
};
