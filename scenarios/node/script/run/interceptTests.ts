/** Adds what only a `simulate()` test body needs to the simulated Node.js: its modules, its files and its test runner. */
import { addInterceptor, interceptNode } from '../../loop/intercept/interceptNode.ts';
import type { ThreadHooks } from '../../loop/loopHooks.ts';
import { unfinishedImport } from '../modules/failedReloads.ts';
import { watchImport } from '../modules/imports.ts';
import { requireInRun } from '../modules/nodeModules.ts';
import { forCaller, noteFileCall, watchFileCalls } from '../outside/writtenFiles.ts';
import { watchRunner } from '../testRunner/runners.ts';
import { hasFakeTimers } from '../../loop/intercept/timers.ts';
import { ScenarioError } from '../../../../engine/core/errors.ts';

export const THREAD_HOOKS: ThreadHooks = {
  require: requireInRun,
  promiseCreated: watchImport,
  unfinishedImport,
  fileOpened: (process, args) => noteFileCall(process, 'open', args),
  deferFileCall: forCaller,
};

export const rejectFakeTimers = (): void => {
  if (hasFakeTimers())
    throw new ScenarioError(
      'simulate: fake timers are active, but the body has its own simulated clock; call vi.useRealTimers(), jest.useRealTimers() or mock.timers.reset() first, restore any mock of Date, Date.now or performance.now, and let time pass with sim.sleep()',
    );
};

/** Like `interceptNode`. */
export const interceptTests = (isRerun: boolean = false): void => {
  addInterceptor(watchFileCalls);
  addInterceptor(watchRunner);
  interceptNode(isRerun);
};
