/** What `expect` of Vitest or Jest keeps for a test. */
export interface ExpectState {
  assertionCalls: number;
  readonly testPath?: string;
  readonly currentTestName?: string;
  currentConcurrentTestName?(): string | undefined;
  readonly expectedAssertionsNumber?: number | null;
  readonly isExpectingAssertionsError?: Error | null;
  /** The failures that Jest has recorded without throwing them, such as those of snapshots. */
  readonly suppressedErrors?: readonly unknown[];
  readonly snapshotState?: object;
}

/** Vitest uses the same symbol as Jest. */
const globalExpect = (): { readonly state?: ExpectState; readonly matchers?: object } =>
  Reflect.get(globalThis, Symbol.for('$$jest-matchers-object')) ?? {};

export const globalExpectState = (): ExpectState | undefined => globalExpect().state;

export const jestMatchers = (): object => globalExpect().matchers ?? {};
