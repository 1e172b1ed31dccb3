/** Finds out which test runner has called `simulate`. */
import { realProcess } from '../../internals/process.ts';
import { callSites } from '../callSites.ts';
import { followJestModules } from '../modules/jestModules.ts';
import { followNodeModules } from '../modules/nodeModules.ts';
import { followVitestModules } from '../modules/vitestModules.ts';
import { followJestMocks } from './jestMocks.ts';
import { JEST_TESTS, isJest } from './jestTests.ts';
import type { MockJournal } from './mockJournal.ts';
import { watchNodeMocks } from './nodeMocks.ts';
import { NODE_TESTS } from './nodeTests.ts';
import type { RunnerTests } from './testContext.ts';
import { followVitestMocks, watchVitestMocks } from './vitestMocks.ts';
import { VITEST_TESTS, isVitest } from './vitestTests.ts';

export interface TestRunner {
  readonly tests: RunnerTests;
  /** Intercepts the creation of mocks. */
  watchMocks?(): void;
  /** Makes the mocks that exist report to the journal of a run. */
  followMocks?(journal: MockJournal, isFirstRun: boolean): void;
  /** Makes its loaders give each run its own modules. Returns false if it cannot. */
  followModules(): boolean;
}

const VITEST: TestRunner = {
  tests: VITEST_TESTS,
  watchMocks: watchVitestMocks,
  followMocks: followVitestMocks,
  followModules: () => (followNodeModules(), followVitestModules()),
};
const JEST: TestRunner = { tests: JEST_TESTS, followMocks: followJestMocks, followModules: followJestModules };
const NODE: TestRunner = {
  tests: NODE_TESTS,
  watchMocks: watchNodeMocks,
  followModules: () => (followNodeModules(), true),
};

/** The mocks of `node:test` can be used without its tests, so it stands for any other runner, and for none. */
export const currentRunner = (): TestRunner => (isVitest() ? VITEST : isJest() ? JEST : NODE);

export const watchRunner = (): void => {
  const runner = currentRunner();
  runner.tests.track?.();
  runner.watchMocks?.();
};

const FRAMES_MAX = 50;
/** Matches the files of packages, except those of Faultline, and of Mocha, whose tests fail only by throwing. */
const PACKAGE_FILE = /[\\/]node_modules[\\/](?!\.pnpm[\\/]|faultline[\\/]|(?:\.bin[\\/]_?)?mocha\b)/;
const TAP = Symbol.for('TAP private constructor');

/**
 * Whether an unknown runner may record the failures of assertions that do not throw, as tap and AVA do. That is assumed if
 * a package is on the stack, or has started the process.
 */
export const mayRecordFailures = (): boolean => {
  const files = [realProcess.argv[1], ...callSites(mayRecordFailures, FRAMES_MAX).map((site) => site.getFileName())];
  return TAP in globalThis || files.some((file) => PACKAGE_FILE.test(file ?? ''));
};
