/**
 * Refuses a version of Vitest, Jest or `node --test` whose internals Faultline does not know. Its tests could otherwise
 * pass on the calls of an earlier run, or go on after their end.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { beginJournal } from './mockJournal.ts';
import type { TestRunner } from './runners.ts';

/** A mock of any runner. */
export interface TrialMock {
  (): unknown;
  readonly mock: { readonly calls: readonly unknown[] };
  /** Only the runners whose implementations are restored have this. */
  mockImplementationOnce?(implementation: () => unknown): unknown;
}

/** Uses a mock before and during a run that is only pretended, and sees whether exactly the second use is undone. */
const restoresMocks = (runner: TestRunner): boolean => {
  const [used, unused] = [runner.createMock(() => 'kept'), runner.createMock()];
  used();
  const journal = beginJournal(() => true);
  try {
    runner.followMocks?.(journal, true);
    for (const mock of [used, unused]) {
      mock();
      mock.mockImplementationOnce?.(() => 'undone');
    }
  } finally {
    journal.undo();
  }
  return used.mock.calls.length === 1 && unused.mock.calls.length === 0 && used() === 'kept' && unused() === undefined;
};

/** Throws the refusal unless `proof` returns true. */
const prove = ({ name, versions }: TestRunner, ability: string, proof: () => boolean): void => {
  let cause: unknown;
  try {
    if (proof()) return;
  } catch (error) {
    cause = error;
  }
  const problem = `simulate: Faultline cannot ${ability} in this version or setup of ${name}, so a test could pass by accident; use ${versions}, or upgrade Faultline`;
  throw Object.assign(new ScenarioError(problem), cause === undefined ? {} : { cause });
};

/** Returns the runner, if the end of its tests can be seen. Call it while the test is on the stack. */
export const proveTests = (runner: TestRunner): TestRunner => {
  if (runner.isRunning()) prove(runner, 'see the end of a test', () => runner.tests.isUnderstood());
  return runner;
};

const proven = new WeakSet<TestRunner>();

/** Call it before each run, while no journal is open. */
export const prepareRunner = (runner: TestRunner): void => {
  if (!proven.has(runner) && runner.isRunning()) {
    prove(runner, 'restore a mock between runs', () => restoresMocks(runner));
    proven.add(runner);
  }
  prove(runner, 'load a module again in each run', () => runner.followModules());
};
