/**
 * Keeps the runs of one `simulate()` call independent of each other, as far as the test runner's state goes.
 *
 * Invariant: each run begins with the mocks, and the counts of assertions and snapshots, that `simulate` was called
 * with. So that this holds for concurrent tests too, runs take turns.
 */
import timers from 'node:timers/promises';
import { withText } from '../errorText.ts';
import { hasFakeTimers } from '../intercept/timers.ts';
import { DifferingCalls, liftGuards } from './differingCalls.ts';
import { type ExpectState, type Expectations, watchExpectations } from './expectations.ts';
import { jestOf, saveJestMocks } from './jestMocks.ts';
import { saveNodeMocks, watchNodeMocks } from './nodeMocks.ts';
import { type RunName, runText, runVariables } from './runName.ts';
import type { SavedMocks } from './savedMocks.ts';
import { saveVitestMocks, watchVitestMocks } from './vitestMocks.ts';

/** Kept from the start, since a test may enable fake timers. */
const { setImmediate: nextIteration } = timers;

/** Settles when the run that is last in line has ended. */
let lastRun: Promise<unknown> = Promise.resolve();

export const watchMocks = (): void => {
  if ('__vitest_index__' in globalThis) watchVitestMocks();
  else if (jestOf() === undefined) watchNodeMocks();
};

/** The run that made this many assertions. */
interface Count {
  readonly run: RunName;
  readonly count: number;
}

export class RunnerState {
  readonly #mocks: SavedMocks;
  readonly #calls = new DifferingCalls();
  #last: Expectations | null = null;
  readonly #fewest = new Map<ExpectState, Count>();

  constructor() {
    liftGuards();
    this.#mocks = saveVitestMocks() ?? saveJestMocks() ?? saveNodeMocks();
  }

  /** Calls `run` with the runner's state restored. Also returns the failures that the runner recorded meanwhile. */
  isolate<Result>(run: () => Promise<Result>): Promise<readonly [Result, readonly unknown[]]> {
    const result = lastRun.then(async () => {
      liftGuards();
      this.#mocks.restore(this.#last === null);
      this.#last?.undo();
      const finish = watchExpectations();
      const value = await run().finally(() => (this.#last = finish()));
      // A body that is ended for its mock of the clock cannot remove it, and it would fail all later tests.
      if (hasFakeTimers()) this.#mocks.restore(false);
      return [value, this.#last?.failures ?? []] as const;
    });
    // Let a test whose last run this is make its own assertions first.
    lastRun = result.catch(() => {}).then(() => nextIteration());
    return result;
  }

  /**
   * Notes the calls and assertions of the last run, which has passed. The runner checks `expect.assertions` only
   * once, after all seeds, so this throws if two seeds cannot both meet it.
   */
  pass(run: RunName): void {
    liftGuards();
    this.#calls.add(run, this.#mocks.outer());
    for (const [state, count] of this.#last?.assertions ?? []) {
      const [fewest = { run, count }, expected] = [this.#fewest.get(state), state.expectedAssertionsNumber];
      this.#fewest.set(state, count < fewest.count ? { run, count } : fewest);
      if (count === fewest.count || typeof expected !== 'number') continue;
      const wrong = state.assertionCalls === expected ? fewest.run : run;
      throw new Error(
        `expect.assertions(${expected}) cannot hold for every seed: the body made ${fewest.count} with ${runText(fewest.run)}, and ${count} with ${runText(run)}. Repeat it with ${runVariables(wrong)}`,
      );
    }
  }

  /**
   * Prepares the runner for what follows `simulate`. It gets the lowest count of assertions of any seed, by which it
   * judges `expect.hasAssertions`.
   */
  finish(): void {
    this.#calls.guard();
    for (const [state, count] of this.#last?.assertions ?? []) {
      const { run, count: fewest } = this.#fewest.get(state) as Count;
      state.assertionCalls += fewest - count;
      if (state.assertionCalls === 0 && state.isExpectingAssertionsError)
        withText(state.isExpectingAssertionsError, `The body made no assertion with ${runText(run)}.`);
    }
  }
}
