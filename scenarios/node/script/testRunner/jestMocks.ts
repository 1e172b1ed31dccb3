/** Saves and restores the calls and implementations of Jest's mocks. Source: `jest-mock`, versions 29 and 30. */
import { createRequire } from 'node:module';
import { closureOf } from './closures.ts';
import type { SavedMocks } from './savedMocks.ts';

/** Jest's data about each mock. Its values are objects whose lists grow. */
type Registry = Pick<Journal, 'get' | 'set' | 'delete'>;

interface Mocker {
  _mockState: Registry;
  _mockConfigRegistry: Registry;
  /** The functions that remove the spies. */
  readonly _spyState: Set<() => void>;
}

interface Jest {
  fn(): { readonly mockClear: unknown };
  clearAllMocks(): void;
}

/** Returns Jest's object for the current test file. Its `require` knows this name whether or not it is installed. */
export const jestOf = (): Jest | undefined =>
  Symbol.for('jest-native-promise') in globalThis
    ? (createRequire(import.meta.url)('@jest/globals') as { jest: Jest }).jest
    : undefined;

/** Returns a function that gives the entry, and its lists, their current contents back. */
const saveEntry = (entry: Record<string, unknown>): (() => void) => {
  const fields = { ...entry };
  const lists = Object.values(entry).flatMap((value) => (Array.isArray(value) ? [[value, [...value]] as const] : []));
  return () => {
    for (const name of Object.keys(entry)) delete entry[name];
    Object.assign(entry, fields);
    for (const [list, items] of lists) {
      list.length = 0;
      for (const item of items) list.push(item);
    }
  };
};

/** Stands in for a registry, and can undo its changes. A `WeakMap` cannot be listed, so it saves each entry at its first use. */
class Journal {
  /** For each mock that existed before and has been used since, the number of calls that it had. */
  readonly counts: Map<object, number> = new Map();
  readonly #registry: Registry;
  readonly #undos = new Map<object, () => void>();
  readonly #keepsNewMocks: boolean;

  constructor(registry: Registry, keepsNewMocks: boolean) {
    this.#registry = registry instanceof Journal ? registry.#registry : registry;
    this.#keepsNewMocks = keepsNewMocks;
  }

  get(mock: object): Record<string, unknown> | undefined {
    this.#save(mock);
    return this.#registry.get(mock);
  }

  /** Only for a new mock does Jest set an entry without having asked for it. */
  set(mock: object, entry: Record<string, unknown>): void {
    const isNew = !this.#undos.has(mock);
    if (isNew && this.#keepsNewMocks) this.#undos.set(mock, () => {});
    this.#save(mock);
    if (isNew) this.counts.delete(mock);
    this.#registry.set(mock, entry);
  }

  delete(mock: object): void {
    this.#save(mock);
    this.#registry.delete(mock);
  }

  undo(): this {
    for (const undo of this.#undos.values()) undo();
    return this;
  }

  #save(mock: object): void {
    if (this.#undos.has(mock)) return;
    const entry = this.#registry.get(mock);
    const restore = saveEntry(entry ?? {});
    this.counts.set(mock, (entry?.['calls'] as unknown[] | undefined)?.length ?? 0);
    this.#undos.set(mock, () => {
      restore();
      if (entry === undefined) this.#registry.delete(mock);
      else this.#registry.set(mock, entry);
    });
  }
}

let mocker: Mocker | undefined;

/** Returns null outside Jest. */
export const saveJestMocks = (): SavedMocks | null => {
  const jest = jestOf();
  if (jest === undefined) return null;
  const found = (mocker ??= closureOf(jest.fn().mockClear)?.['mocker'] as Mocker | undefined);
  if (found?._mockState === undefined)
    return { restore: (isFirstRun) => void (isFirstRun || jest.clearAllMocks()), outer: () => new Map() };
  // A module that a script has loaded may still need the implementations of the mocks that it created.
  const [states, configs] = [new Journal(found._mockState, false), new Journal(found._mockConfigRegistry, true)];
  const spies = new Set(found._spyState);
  return {
    restore: (isFirstRun) => {
      const added = isFirstRun ? [] : [...found._spyState].filter((remove) => !spies.has(remove));
      for (const remove of added.reverse()) if (found._spyState.delete(remove)) remove();
      found._mockState = states.undo();
      found._mockConfigRegistry = configs.undo();
    },
    outer: () =>
      new Map(
        [...states.counts].map(([mock, count]) => {
          const { mock: state } = mock as { mock: { calls: unknown[] } };
          return [mock, { state, added: state.calls.slice(count) }];
        }),
      ),
  };
};
