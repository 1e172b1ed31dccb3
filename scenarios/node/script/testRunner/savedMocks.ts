/** What the mocks of each test runner offer for keeping runs independent. */

/** A mock from outside the body. */
export interface OuterMock {
  /** The object that has its list `calls`. */
  readonly state: object;
  /** The arguments of each call that the last run has made. */
  readonly added: readonly unknown[];
}

/** The state of a runner's mocks when `simulate` was called. */
export interface SavedMocks {
  /** Puts the mocks back into that state. If they cannot be reached, clears their calls, except before the first run. */
  restore(isFirstRun: boolean): void;
  /** Returns the mocks from outside the body that may have been called, each under a key that identifies it. */
  outer(): ReadonlyMap<object, OuterMock>;
}
