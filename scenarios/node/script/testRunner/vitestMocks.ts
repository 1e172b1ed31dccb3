/** Saves and restores the calls and implementations of Vitest's mocks. Source: `@vitest/spy`, versions 3 to 5. */
import { intercept } from '../intercept/replace.ts';
import { closureOf } from './closures.ts';
import type { SavedMocks } from './savedMocks.ts';

const LISTS = ['calls', 'contexts', 'instances', 'invocationCallOrder', 'results', 'settledResults'] as const;
/** Matches the names of the sets in which Vitest keeps all mocks, or those that have been used. */
const REGISTRY = /^(?:mocks|REGISTERED_MOCKS|DIRTY_MOCK_\w+)$/;

interface Mock {
  /** `_state` reads or sets the implementations. Only version 3 has it. */
  readonly mock: Readonly<Record<(typeof LISTS)[number], unknown[]>> & { _state?(state?: object): object };
  getMockImplementation(): unknown;
  mockImplementation(implementation: unknown): void;
  mockClear(): void;
  mockReset(): void;
  mockRestore(): void;
}

interface Config {
  mockImplementation: unknown;
  onceMockImplementations: readonly unknown[];
}

interface Vi {
  fn(): Mock;
  clearAllMocks(): void;
}

const viOf = (): Vi | undefined => (Reflect.get(globalThis, '__vitest_index__') as { vi?: Vi } | undefined)?.vi;

let registries: readonly Set<Mock | WeakRef<Mock>>[] | undefined;
const configs = new WeakMap<Mock, Config | undefined>();
/** The mocks that scripts have created. A module that one has loaded may still need their implementations. */
const madeByScripts = new WeakSet<Mock>();
/** The spies that scripts have installed since the last restoration. */
const spies: Mock[] = [];

const mocksOf = (vi: Vi): readonly Mock[] | null => {
  registries ??= Object.entries(closureOf(vi.fn().mockClear) ?? {}).flatMap(([name, value]) =>
    REGISTRY.test(name) ? [value as Set<Mock>] : [],
  );
  const entries = new Set(registries.flatMap((registry) => [...registry]));
  const mocks = [...entries].flatMap((entry) =>
    typeof entry === 'function' ? entry : ((entry as WeakRef<Mock>).deref() ?? []),
  );
  return registries.length === 0 ? null : mocks;
};

/** Returns the mock's implementations, which Vitest's API can add to but not read. */
const configOf = (mock: Mock): Config | undefined => {
  if (!configs.has(mock)) configs.set(mock, closureOf(mock.getMockImplementation)?.['config'] as Config | undefined);
  return configs.get(mock);
};

const saveImplementations = (mock: Mock): (() => void) => {
  const state = mock.mock._state?.() as { readonly onceImplementations: readonly unknown[] } | undefined;
  const config = state !== undefined || mock.getMockImplementation() === undefined ? undefined : configOf(mock);
  const once = [...(state?.onceImplementations ?? config?.onceMockImplementations ?? [])];
  const lasting = config?.mockImplementation;
  if (state !== undefined) return () => void mock.mock._state?.({ ...state, onceImplementations: [...once] });
  return () => {
    const current = config ?? (mock.getMockImplementation() === undefined ? undefined : configOf(mock));
    if (current === undefined) return;
    current.onceMockImplementations = [...once];
    mock.mockImplementation(lasting);
  };
};

/** Clears or resets the mock, but keeps the objects of its lists, which a test may hold. */
const empty = (mock: Mock, how: 'mockClear' | 'mockReset'): void => {
  const lists = LISTS.map((name) => [name, mock.mock[name]] as const);
  mock[how]();
  for (const [name, list] of lists) Reflect.set(mock.mock, name, Object.assign(list, { length: 0 }));
};

/** Version 3 hands out only copies of its results, and keeps them in the state of its library tinyspy. */
const listsOf = (mock: Mock): readonly unknown[][] => {
  const { results = [], resolves = [] } = (Reflect.get(mock, Symbol.for('tinyspy:spy')) ?? {}) as Record<
    string,
    unknown[]
  >;
  return [...LISTS.map((name) => mock.mock[name]), results, resolves];
};

const saveMock = (mock: Mock): (() => void) => {
  const saved = listsOf(mock).map((list) => [...list]);
  const restoreImplementations = saveImplementations(mock);
  return () => {
    for (const [index, list] of listsOf(mock).entries()) {
      list.length = 0;
      for (const item of saved[index] ?? []) list.push(item);
    }
    restoreImplementations();
  };
};

/** Returns null outside Vitest. */
export const saveVitestMocks = (): SavedMocks | null => {
  const vi = viOf();
  if (vi === undefined) return null;
  const saved = new Map(mocksOf(vi)?.map((mock) => [mock, { count: mock.mock.calls.length, restore: saveMock(mock) }]));
  spies.length = 0;
  return {
    restore: (isFirstRun) => {
      for (const spy of spies.splice(0).reverse()) spy.mockRestore();
      const mocks = mocksOf(vi);
      if (mocks === null && !isFirstRun) vi.clearAllMocks();
      // The others were unused, or did not exist.
      for (const mock of isFirstRun ? [] : (mocks ?? []))
        if (!saved.has(mock)) empty(mock, madeByScripts.has(mock) ? 'mockClear' : 'mockReset');
      for (const { restore } of saved.values()) restore();
    },
    outer: () => {
      const mocks = (mocksOf(vi) ?? []).filter((mock) => !madeByScripts.has(mock));
      return new Map(
        mocks.map((mock) => [mock, { state: mock.mock, added: mock.mock.calls.slice(saved.get(mock)?.count) }]),
      );
    },
  };
};

/** Notes which mocks and spies scripts create. */
export const watchVitestMocks = (): void => {
  const vi = viOf() ?? {};
  intercept(vi, 'fn', (_, { args, real }) => {
    const mock = real(...args) as Mock;
    madeByScripts.add(mock);
    return mock;
  });
  intercept(vi, 'spyOn', (_, { args, real }) => {
    const [owner, name] = args as [object | null, string];
    const partsOf = (): readonly unknown[] => Object.values(Object.getOwnPropertyDescriptor(owner ?? {}, name) ?? {});
    const before = partsOf();
    const spy = real(...args) as Mock;
    if (partsOf().every((part, index) => part === before[index])) return spy;
    madeByScripts.add(spy);
    spies.push(spy);
    return spy;
  });
};
