/** Finds out which test runner has called `simulate`. */
import { realProcess } from '../../internals/process.ts';
import { callSites } from '../../errors/callSites.ts';
import { followJestModules } from './jestModules.ts';
import { followNodeModules } from '../modules/nodeModules.ts';
import { followVitestModules } from './vitestModules.ts';
import { followJestMocks, jestOf } from './jestMocks.ts';
import { JEST_TESTS, isJest } from './jestTests.ts';
import type { MockJournal } from './mockJournal.ts';
import { watchNodeMocks } from './nodeMocks.ts';
import { NODE_TESTS } from './nodeTests.ts';
import type { TrialMock } from './proveRunner.ts';
import type { RunnerTests } from './testContext.ts';
import { createVitestMock, followVitestMocks, watchVitestMocks } from './vitestMocks.ts';
import { VITEST_TESTS, isVitest } from './vitestTests.ts';

export interface TestRunner {
  readonly name: string;
  /** The versions and setups that are known. */
  readonly versions: string;
  /** Whether it runs the calling code. That is found out without its internals, which may have changed. */
  isRunning(): boolean;
  readonly tests: RunnerTests;
  createMock(implementation?: () => unknown): TrialMock;
  /** Intercepts the creation of mocks. */
  watchMocks?(): void;
  /** Makes the mocks that exist report to the journal of a run. */
  followMocks?(journal: MockJournal, isFirstRun: boolean): void;
  /** Makes its loaders give each run its own modules. Returns false if it cannot. */
  followModules(): boolean;
}

/** Matches the files with which Vitest starts a worker. */
const VITEST_FILE = /[\\/]node_modules[\\/](?:vitest|tinypool)[\\/]/;

const VITEST: TestRunner = {
  name: 'Vitest',
  versions: "Vitest 3 to 5, with Node's inspector",
  // A process that a test has started inherits the variable.
  isRunning: () => isVitest() || ('VITEST_WORKER_ID' in realProcess.env && VITEST_FILE.test(realProcess.argv[1] ?? '')),
  tests: VITEST_TESTS,
  createMock: createVitestMock,
  watchMocks: watchVitestMocks,
  followMocks: followVitestMocks,
  followModules: () => (followNodeModules(), followVitestModules()),
};
const JEST: TestRunner = {
  name: 'Jest',
  versions: "Jest 29 or 30, with jest-circus and Node's inspector",
  // Jest gives its tests a copy of `process`.
  isRunning: () => isJest() || ('JEST_WORKER_ID' in process.env && process !== realProcess),
  tests: JEST_TESTS,
  createMock: (implementation) => jestOf().fn(implementation),
  followMocks: followJestMocks,
  followModules: followJestModules,
};
const NODE: TestRunner = {
  name: 'node --test',
  versions: 'Node.js 26',
  isRunning: () => 'NODE_TEST_CONTEXT' in realProcess.env || realProcess.execArgv.includes('--test'),
  tests: NODE_TESTS,
  createMock: (implementation) => realProcess.getBuiltinModule('node:test').mock.fn(implementation),
  watchMocks: watchNodeMocks,
  followModules: () => (followNodeModules(), true),
};

/** The mocks of `node:test` can be used without its tests, so it stands for any other runner, and for none. */
export const currentRunner = (): TestRunner => [VITEST, JEST].find((runner) => runner.isRunning()) ?? NODE;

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
