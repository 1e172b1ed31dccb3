/**
 * Keeps the runs of one `simulate()` call independent of each other, as far as the test runner's state goes, and ends
 * them with their test.
 *
 * Invariants: before each run, what the previous run did to mocks and to the counts of assertions and snapshots is
 * undone. So that this holds for concurrent tests too, runs take turns. Nothing is undone once a test has ended, and a
 * runner's errors and verdicts are never changed.
 */
import { isScriptCode, wakingProcess } from '../../loop/context.ts';
import { withText } from '../../errors/errorText.ts';
import { hasFakeTimers } from '../../loop/intercept/timers.ts';
import { beginLoads } from '../modules/failedReloads.ts';
import { DifferingCalls, liftGuards } from './differingCalls.ts';
import type { ExpectState } from './expectState.ts';
import { Expectations } from './expectations.ts';
import { isJest } from './jestTests.ts';
import { type MockJournal, beginJournal } from './mockJournal.ts';
import { prepareRunner, proveTests } from './proveRunner.ts';
import { type AttemptedCall, attemptCall } from './retries.ts';
import { type RunName, runText, runVariables } from './runName.ts';
import { type TestRunner, currentRunner, mayRecordFailures } from './runners.ts';
import type { CallingTest } from './testContext.ts';
import { type TestName, nameCall } from './testName.ts';
import { isVitest, runningVitestTests } from './vitestTests.ts';
import { takeTurn } from '../../loop/turns.ts';

/** Undoes the latest run of any test, if its `simulate` is still running. */
let undoLastRun = (): void => {};

/** The run that made this many assertions. */
interface Count {
  readonly run: RunName;
  readonly count: number;
}

/** What the runner has seen of a run. */
export interface RunnerView {
  /** The failures that were not thrown. */
  readonly softErrors: readonly unknown[];
  /** Whether the runner has recorded a failure, which a rerun would record again. */
  readonly hasRecorded: boolean;
  /** Whether a snapshot was not compared, because the run was sheltered. */
  readonly hasSkippedSnapshot: boolean;
}

/** Create it before the first `await` of `simulate`, while the test is on the stack. */
export class RunnerState {
  readonly #runner: TestRunner = proveTests(currentRunner());
  readonly #test: object | undefined = this.#runner.tests.current();
  readonly name: TestName = nameCall(this.#runner.tests, this.#test);
  /** Whether all failures of the test's assertions are seen, also those that are not thrown. */
  readonly seesVerdict: boolean = this.#test !== undefined || isVitest() || isJest();
  /** Whether a run can fail without failing the test. */
  readonly canShelter: boolean = this.seesVerdict || !mayRecordFailures();
  readonly #unfinished: Error = new Error(
    'the test ended before simulate() did; await or return its promise, and allow it enough time',
  );
  readonly #attempt: AttemptedCall | undefined =
    this.#test && attemptCall(this.#test, this.#runner.tests.attempt(this.#test));
  /** The runner's own object for the test, and how often the test has called `simulate` before. */
  readonly caller: { readonly test: object; readonly position: number } | undefined = this.#test &&
    this.#attempt && { test: this.#test, position: this.#attempt.position };
  /** The real time that the latest run has taken. */
  lastRunMs = 0;
  #calling: CallingTest | undefined;
  #isOver = false;
  readonly #calls = new DifferingCalls();
  #last: { readonly mocks: MockJournal; readonly expectations: Expectations } | null = null;
  readonly #fewest = new Map<ExpectState, Count>();

  /** Whether the test has timed out, or has finished without waiting for `simulate`. */
  readonly hasTestEnded = (): boolean => (this.#calling?.end() ?? null) !== null;

  /** Calls `runs`, and fails the test if it finishes before them. */
  async during(runs: () => Promise<void>): Promise<void> {
    if (this.#test !== undefined) this.#calling = this.#runner.tests.hold(this.#test, this.#unfinished);
    const [outcome] = await Promise.allSettled([runs()]);
    this.#isOver = true;
    this.#last?.mocks.close();
    // The test has failed already, and nothing listens: a rejection would be unhandled, and could fail another test.
    if (this.#calling?.end() === 'finished') return new Promise(() => {});
    this.checkTest();
    this.#calling?.release();
    if (outcome.status === 'fulfilled') return;
    // What fails before the first run, such as a busy real connection, need not fail again.
    if (this.#last !== null) this.#attempt?.noteFailure(outcome.reason);
    throw outcome.reason;
  }

  /** Calls `run` with the runner's state restored. Rejects if the test has ended. */
  isolate<Result>(run: () => Promise<Result>): Promise<readonly [Result, RunnerView]> {
    return takeTurn(async () => {
      this.checkTest();
      liftGuards();
      undoLastRun();
      prepareRunner(this.#runner);
      beginLoads(this);
      const mocks = beginJournal(this.#isOwnCode);
      this.#runner.followMocks?.(mocks, this.#last === null);
      const tests = isVitest() && this.#test !== undefined ? [this.#test] : runningVitestTests();
      const expectations = new Expectations(tests);
      this.#last = { mocks, expectations };
      undoLastRun = () => {
        mocks.close();
        if (this.#isOver || this.hasTestEnded()) return;
        mocks.undo();
        expectations.undo();
      };
      let softErrors: readonly unknown[] = [];
      const startMs = performance.now();
      const value = await run().finally(() => (softErrors = expectations.end()));
      this.lastRunMs = performance.now() - startMs;
      this.checkTest();
      // A body that is ended for its mock of the clock cannot remove it, and it would fail all later tests.
      if (hasFakeTimers()) mocks.undo();
      const { hasFailed, hasSkipped } = expectations.snapshots;
      return [
        value,
        { softErrors, hasRecorded: hasFailed || softErrors.length > 0, hasSkippedSnapshot: hasSkipped },
      ] as const;
    });
  }

  /** Keeps the failures and snapshots of the rest of the current run from the runner, as far as `canShelter` says. */
  shelter(): void {
    this.#last?.expectations.shelter();
  }

  /** Shelters the rest of the current run, and turns its failed assertions into soft errors. */
  defer(): void {
    this.#last?.expectations.defer();
  }

  /** Shelters the rest of the current run. Returns a function that removes its traces from the mocks and the counts. */
  conceal(): () => void {
    const steps = this.#last === null ? [] : [this.#last.mocks.mark(), this.#last.expectations.conceal()];
    return () => void (this.hasTestEnded() || steps.forEach((step) => step()));
  }

  /** Notes the calls of the last run, whose failure is accepted or which does not count. */
  excuse(run: RunName): void {
    this.#calls.add(run, this.#last?.mocks.outer() ?? new Map());
  }

  /**
   * Notes the calls and assertions of the last run, which has passed. The runner checks `expect.assertions` only
   * once, after all seeds, so this throws if two seeds cannot both meet it.
   */
  pass(run: RunName): void {
    this.excuse(run);
    for (const [state, count] of this.#last?.expectations.assertions ?? []) {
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
   * judges `expect.hasAssertions`. Throws if the test has ended, or if only a retry has made it pass.
   */
  finish(): void {
    this.checkTest();
    this.#attempt?.checkEarlier();
    this.#last?.mocks.close();
    this.#calls.guard();
    for (const [state, count] of this.#last?.expectations.assertions ?? []) {
      const { run, count: fewest } = this.#fewest.get(state) as Count;
      state.assertionCalls += fewest - count;
      if (state.assertionCalls === 0 && state.isExpectingAssertionsError)
        withText(state.isExpectingAssertionsError, `The body made no assertion with ${runText(run)}.`);
    }
  }

  /** Throws if the test has ended. */
  checkTest(): void {
    if (this.hasTestEnded()) throw this.#unfinished;
  }

  /** Code that the body has woken counts as its own, unless it belongs to another test. */
  readonly #isOwnCode = (): boolean =>
    isScriptCode() || (wakingProcess() !== undefined && (this.#runner.tests.current() ?? this.#test) === this.#test);
}
