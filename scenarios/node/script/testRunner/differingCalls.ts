/**
 * Guards the mocks that the seeds of a test have called differently. After `simulate()`, a mock has only the last seed's
 * calls, so a check in `afterEach` would pass although it fails for another seed. Reading such calls is an error.
 */
import { isDeepStrictEqual } from 'node:util';
import { callSites } from '../../errors/callSites.ts';
import { globalExpectState } from './expectState.ts';
import { type RunName, runText } from './runName.ts';
import type { OuterMock } from './mockJournal.ts';

const GUARDED = ['calls', 'results', 'callCount'];
/** Matches the files that record the calls of mocks, and may therefore read them. */
const MOCK_LIBRARY = /[\\/](?:@vitest[\\/]spy|tinyspy|jest-mock)[\\/]|[\\/]vitest[\\/].*[\\/]spy\.[\w-]+\.js$/;

/** The functions that remove the guards. */
const lifts: (() => void)[] = [];

export const liftGuards = (): void => lifts.splice(0).forEach((lift) => lift());

/** Makes reading the calls throw, until the mock is cleared or its test has ended. */
const guard = (state: object, problem: string): void => {
  const testName = globalExpectState()?.currentTestName;
  const own = GUARDED.filter((name) => name in state).map(
    (name) => [name, Object.getOwnPropertyDescriptor(state, name)] as const,
  );
  const plain = Object.create(Object.getPrototypeOf(state) as object) as object;
  for (const [name, descriptor] of own) if (descriptor !== undefined) Object.defineProperty(plain, name, descriptor);
  const callsNow = (): readonly unknown[] => Reflect.get(plain, 'calls', state) as readonly unknown[];
  const calls = callsNow();
  // `node:test` has no name of the running test, and returns copies of its list.
  const isInForce = (): boolean =>
    testName === undefined
      ? callsNow().length === calls.length
      : callsNow() === calls && globalExpectState()?.currentTestName === testName;
  for (const [name] of own) {
    const get = (): unknown => {
      if (isInForce() && !MOCK_LIBRARY.test(callSites(get, 1)[0]?.getFileName() ?? '')) throw new Error(problem);
      return Reflect.get(plain, name, state);
    };
    const set = (value: unknown): boolean => Reflect.set(plain, name, value);
    Object.defineProperty(state, name, { get, set, configurable: true });
    lifts.push(() => {
      const descriptor = Object.getOwnPropertyDescriptor(plain, name);
      if (Object.getOwnPropertyDescriptor(state, name)?.get !== get) return;
      if (descriptor === undefined) Reflect.deleteProperty(state, name);
      else Object.defineProperty(state, name, descriptor);
    });
  }
};

export class DifferingCalls {
  #first: { readonly run: RunName; readonly mocks: ReadonlyMap<object, OuterMock> } | null = null;
  /** For each mock, the first run that called it differently from the very first. */
  readonly #runs = new Map<object, RunName>();
  readonly #states = new Map<object, object>();

  /** Notes the calls of a run that has passed. */
  add(run: RunName, mocks: ReadonlyMap<object, OuterMock>): void {
    const first = (this.#first ??= { run, mocks });
    for (const [mock, { state }] of mocks) this.#states.set(mock, state);
    for (const mock of this.#states.keys())
      if (!this.#runs.has(mock) && !isDeepStrictEqual(first.mocks.get(mock)?.added ?? [], mocks.get(mock)?.added ?? []))
        this.#runs.set(mock, run);
  }

  guard(): void {
    for (const [mock, run] of this.#runs)
      guard(
        this.#states.get(mock) as object,
        `the calls of this mock differ between ${runText(this.#first?.run ?? run)} and ${runText(run)}, and only the last run's are left after simulate(); check them inside the body`,
      );
  }
}
