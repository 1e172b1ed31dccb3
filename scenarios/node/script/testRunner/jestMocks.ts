/** Reports the uses of Jest's mocks to the journal. Source: `jest-mock`, versions 29 and 30. */
import { createRequire } from 'node:module';
import { intercept } from '../../loop/replace.ts';
import { closureOf } from '../../internals/inspector.ts';
import { type MockAccess, listAccess, openJournal } from './mockJournal.ts';
import type { TrialMock } from './proveRunner.ts';

const LISTS = ['calls', 'contexts', 'instances', 'invocationCallOrder', 'results'] as const;

type State = Record<(typeof LISTS)[number], unknown[]> & { lastCall?: unknown };

interface Config {
  readonly specificMockImpls: readonly unknown[];
}

/** Jest's data about each mock. */
type Registry<Value> = Pick<WeakMap<object, Value>, 'get' | 'set' | 'delete'>;

interface Mocker {
  readonly _mockState: Registry<State>;
  readonly _mockConfigRegistry: Registry<Config>;
  /** The functions that remove the spies. */
  readonly _spyState: Set<() => void>;
  _ensureMockState(mock: object): State;
  _ensureMockConfig(mock: object): Config;
}

interface Jest {
  fn(implementation?: unknown): TrialMock & { readonly mockClear: unknown };
  requireActual(name: string): unknown;
}

/** Returns Jest's object for the current test file. Its `require` knows this name whether or not it is installed. */
export const jestOf = (): Jest => (createRequire(import.meta.url)('@jest/globals') as { jest: Jest }).jest;

const accessTo = (mocker: Mocker, mock: object): MockAccess => {
  const stateOf = (): State => mocker._ensureMockState(mock);
  const lists = listAccess(() => LISTS.map((name) => stateOf()[name]));
  return {
    ...lists,
    get state() {
      return stateOf();
    },
    write: (calls) => {
      lists.write(calls);
      if (calls.length === 0) delete stateOf().lastCall;
      else stateOf().lastCall = stateOf().calls.at(-1);
    },
    saveImplementations: () => {
      const config = mocker._ensureMockConfig(mock);
      const saved = { ...config, specificMockImpls: [...config.specificMockImpls] };
      return () => void mocker._mockConfigRegistry.set(mock, saved);
    },
  };
};

/** Puts a registry that reports its uses in the place of Jest's. Jest replaces the whole of it to clear all mocks. */
const followRegistry = (mocker: Mocker, name: '_mockState' | '_mockConfigRegistry'): void => {
  let registry: Registry<object> = mocker[name];
  const use = (mock: object): void => openJournal()?.use(mock, accessTo(mocker, mock));
  const followed: Registry<object> = {
    get: (mock) => (use(mock), registry.get(mock)),
    delete: (mock) => (use(mock), registry.delete(mock)),
    set: (mock, value) => {
      const journal = openJournal();
      const result = registry.set(mock, value);
      // Jest gives a new mock its entries before its methods.
      if (name === '_mockState' && !Object.hasOwn(mock, 'mockClear') && journal?.isOwn() === true)
        journal.create(mock, accessTo(mocker, mock));
      return result;
    },
  };
  const set = (empty: Registry<object>): void => {
    const [journal, before] = [openJournal(), registry];
    if (journal?.isOwn() === true) journal.onUndo(() => (registry = before));
    registry = empty;
  };
  Object.defineProperty(mocker, name, { get: () => followed, set });
};

const followMocker = (): boolean => {
  const mocker = closureOf(jestOf().fn().mockClear)?.['mocker'] as Mocker | undefined;
  if (mocker?._mockState === undefined) return false;
  for (const name of ['_mockState', '_mockConfigRegistry'] as const) followRegistry(mocker, name);
  intercept(mocker._spyState, 'add', (_, { args, real }) => {
    const [remove] = args as [() => void];
    openJournal()?.onUndo(() => mocker._spyState.delete(remove) && remove());
    return real(remove);
  });
  return true;
};

let isFollowed: boolean | undefined;

export const followJestMocks = (): void => void (isFollowed ??= followMocker());
