/** The tests of `node:test`. */
import { AsyncResource } from 'node:async_hooks';
import type { TestContext } from 'node:test';
import { isTestResource } from '../../internals/asyncResources.ts';
import { type AnyFunction, replace } from '../intercept/replace.ts';
import { type RunnerTests, testContext } from './testContext.ts';

export const NODE_TESTS: RunnerTests<TestContext> = {
  track: () =>
    replace(AsyncResource.prototype, 'runInAsyncScope', {
      apply: (real, resource: object, args: [AnyFunction, TestContext, ...unknown[]]) => {
        if (!isTestResource(resource)) return Reflect.apply(real, resource, args);
        const [call, context, ...rest] = args;
        return real.call(resource, () => testContext.run(context, () => call.apply(context, rest)));
      },
    }),
  current: () => testContext.getStore() as TestContext | undefined,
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
