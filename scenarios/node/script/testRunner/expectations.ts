/**
 * What one run does with `expect` of Vitest or Jest: its assertions and snapshots, and the failures that are recorded
 * without being thrown, such as those of `expect.soft` and of Jest's snapshots.
 *
 * Invariant: a failure that the runner has recorded stays there.
 */
import { currentProcess } from '../../loop/context.ts';
import { deferAssertions } from './deferAssertions.ts';
import { type ExpectState, globalExpectState } from './expectState.ts';
import { type Snapshots, watchSnapshots } from './snapshots.ts';
import { type VitestTask, runningVitestTests } from './vitestTests.ts';

/** Makes scripts see `substitute` as `owner[name]`. Returns a function that ends this. */
const shadow = (owner: object, name: string, substitute: unknown): (() => void) => {
  let value: unknown = Reflect.get(owner, name);
  Object.defineProperty(owner, name, {
    get: () => (currentProcess() === undefined ? value : substitute),
    set: (other) => {
      value = other;
    },
  });
  return () => void Object.defineProperty(owner, name, { value, writable: true });
};

export class Expectations {
  readonly snapshots: Snapshots = watchSnapshots(globalExpectState()?.snapshotState);
  /** The number of assertions that the run has made with each `expect`. It is known once the run has ended. */
  readonly assertions: Map<ExpectState, number> = new Map();
  readonly #tests: readonly VitestTask[];
  readonly #before: ReadonlyMap<ExpectState, number>;
  readonly #earlier: ReadonlySet<unknown>;
  /** The hooks that the tests had before the run. */
  readonly #hooks: ReadonlySet<unknown>;
  /** The failures that were kept from the runner. */
  readonly #withheld: unknown[] = [];
  readonly #removers: (() => void)[] = [];

  /** Begins to watch. `tests` are those of Vitest that may have called `simulate`. */
  constructor(tests: readonly VitestTask[]) {
    this.#tests = tests;
    this.#before = new Map(this.#states().map((state) => [state, state.assertionCalls]));
    this.#earlier = new Set(this.#recorded());
    this.#hooks = this.#currentHooks();
  }

  /** From now on, no failure of the run reaches the runner, and no snapshot is written. */
  shelter(): void {
    const [state, errors] = [globalExpectState(), this.#withheld];
    if (this.snapshots.isSheltered) return;
    this.snapshots.isSheltered = true;
    if (state?.suppressedErrors !== undefined) this.#removers.push(shadow(state, 'suppressedErrors', errors));
    // The global `expect.soft` can choose any of the concurrent tests.
    for (const test of runningVitestTests()) this.#removers.push(shadow(test, 'result', { state: 'run', errors }));
  }

  /** Shelters the run, and lets it go on after a failed assertion. */
  defer(): void {
    this.shelter();
    this.#removers.push(deferAssertions(this.#withheld));
  }

  /** Shelters the run. Returns a function that takes what it does from now on out of the counts and the failures. */
  conceal(): () => void {
    const { snapshots } = this;
    const [{ isSheltered, hasSkipped }, withheld] = [snapshots, this.#withheld.length];
    const counts = new Map(this.#states().map((state) => [state, state.assertionCalls]));
    const hooks = this.#currentHooks();
    this.shelter();
    return () => {
      for (const state of this.#states()) state.assertionCalls = counts.get(state) ?? this.#before.get(state) ?? 0;
      this.#withheld.length = withheld;
      this.#muteHooks(hooks);
      Object.assign(snapshots, { isSheltered, hasSkipped });
    };
  }

  /** Call it after the run. Returns the failures that were not thrown. */
  end(): readonly unknown[] {
    for (const remove of this.#removers) remove();
    if (this.snapshots.isSheltered) this.#muteHooks(this.#hooks);
    for (const state of this.#states())
      this.assertions.set(state, state.assertionCalls - (this.#before.get(state) ?? 0));
    return [...this.#recorded().filter((error) => !this.#earlier.has(error)), ...this.#withheld];
  }

  /** Takes the run's assertions and snapshots out of the counts. */
  undo(): void {
    for (const [state, count] of this.assertions) state.assertionCalls -= count;
    this.snapshots.undo();
  }

  #currentHooks(): ReadonlySet<unknown> {
    return new Set(this.#tests.flatMap(({ onFinished = [] }) => onFinished));
  }

  /** Drops the errors of the hooks that the run has added. They still run, since they may release something. */
  #muteHooks(earlier: ReadonlySet<unknown>): void {
    for (const { onFinished = [] } of this.#tests)
      for (const [index, hook] of onFinished.entries())
        if (!earlier.has(hook)) onFinished[index] = (...args) => Promise.allSettled([(async () => hook(...args))()]);
  }

  #states(): readonly ExpectState[] {
    const local = this.#tests.map(({ context }) => (context?._local === true ? context.expect.getState() : undefined));
    return [globalExpectState(), ...local].filter((state) => state !== undefined) as ExpectState[];
  }

  #recorded(): readonly unknown[] {
    return [
      ...this.#tests.flatMap(({ result }) => result?.errors ?? []),
      ...(globalExpectState()?.suppressedErrors ?? []),
    ];
  }
}
