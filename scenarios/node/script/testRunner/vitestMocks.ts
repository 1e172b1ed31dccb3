/** Reports the uses of Vitest's mocks to the journal. Source: `@vitest/spy`, versions 3 to 5. */
import { type InterceptedCall, intercept } from '../../loop/replace.ts';
import { closureOf, keysOf } from '../../internals/inspector.ts';
import { type MockAccess, type MockJournal, listAccess, openJournal } from './mockJournal.ts';
import type { TrialMock } from './proveRunner.ts';
import { vitestApi } from './vitestTests.ts';

const LISTS = ['calls', 'contexts', 'instances', 'invocationCallOrder', 'results', 'settledResults'] as const;
/** Version 3 hands out only copies of its results, and keeps them in the state of its library tinyspy. */
const TINYSPY = Symbol.for('tinyspy:spy');
/** Matches the names of the sets in which Vitest keeps all mocks, or those that have been used. */
const REGISTRY = /^(?:mocks|REGISTERED_MOCKS|DIRTY_MOCK_\w+)$/;
/** All other methods that change a mock call these. */
const CHANGERS = ['mockClear', 'mockReset', 'mockImplementation', 'mockImplementationOnce'] as const;

interface Mock {
  /** `_state` reads or sets the implementations. Only version 3 has it. */
  readonly mock: Readonly<Record<(typeof LISTS)[number], unknown[]>> & { _state?(state?: object): object };
  readonly [TINYSPY]?: { readonly results: unknown[]; readonly resolves: unknown[] };
  getMockImplementation(): unknown;
  mockImplementation(implementation: unknown): void;
  mockImplementationOnce(implementation: unknown): void;
  mockClear(): void;
  mockReset(): void;
  mockRestore(): void;
}

interface Config {
  mockImplementation: unknown;
  onceMockImplementations: readonly unknown[];
}

interface Vi {
  fn(implementation?: unknown): Mock & TrialMock;
}

const viOf = (): Vi | undefined => vitestApi()?.vi as Vi | undefined;

export const createVitestMock = (implementation?: unknown): TrialMock => (viOf() as Vi).fn(implementation);

/** The variables of the module that implements mocks. */
let variables: Readonly<Record<string, unknown>> | undefined;
const configs = new WeakMap<Mock, Config | undefined>();
const accesses = new WeakMap<Mock, MockAccess>();

/** Returns the mocks that Vitest lists. */
const registered = (): readonly Mock[] => {
  variables ??= closureOf(viOf()?.fn().getMockImplementation) ?? {};
  const sets = Object.entries(variables).flatMap(([name, set]) => (REGISTRY.test(name) ? [set as Set<Mock>] : []));
  const entries = sets.flatMap((set): (Mock | WeakRef<Mock>)[] => [...set]);
  return entries.flatMap((one) => (typeof one === 'function' ? one : ((one as WeakRef<Mock>).deref() ?? [])));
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

const listsOf = ({ mock, [TINYSPY]: tiny }: Mock): readonly unknown[][] =>
  tiny === undefined
    ? LISTS.map((name) => mock[name])
    : [mock.calls, mock.contexts, mock.instances, mock.invocationCallOrder, tiny.results, tiny.resolves];

/** Makes the mock report its uses. A call begins by reading the list of calls. */
const follow = (mock: Mock): MockAccess => {
  const known = accesses.get(mock);
  if (known !== undefined) return known;
  const access = {
    ...listAccess(() => listsOf(mock)),
    state: mock.mock,
    saveImplementations: () => saveImplementations(mock),
  };
  const use = (): void => openJournal()?.use(mock, access);
  const holder = mock[TINYSPY] ?? mock.mock;
  let calls: unknown = Reflect.get(holder, 'calls');
  Object.defineProperty(holder, 'calls', {
    get: () => (use(), calls),
    set: (list) => {
      calls = list;
    },
  });
  for (const name of CHANGERS) {
    const change = mock[name];
    mock[name] = (implementation?: unknown) => (use(), change(implementation));
  }
  accesses.set(mock, access);
  return access;
};

/** Follows the mocks that exist, for a run. Version 5 lists only those that have been used, except in a `WeakMap`. */
export const followVitestMocks = (journal: MockJournal, isFirstRun: boolean): void => {
  const mocks = registered();
  const unlisted = isFirstRun && 'MOCK_REFS' in (variables ?? {}) ? keysOf(variables?.['MOCK_CONFIGS']) : [];
  for (const mock of [...mocks, ...(unlisted as readonly Mock[])]) follow(mock);
  // The others are automatic mocks, of a module that was loaded during the run.
  journal.onUndo(() => registered().forEach((mock) => accesses.has(mock) || mock.mockReset()));
};

/** Follows the mocks and spies that are created during a run. */
export const watchVitestMocks = (): void => {
  const create = ({ args, real }: InterceptedCall, isSpy: boolean): unknown => {
    const journal = openJournal();
    if (journal === null) return real(...args);
    const [owner, name] = args as [object | null, string];
    const partsOf = (): readonly unknown[] => Object.values(Object.getOwnPropertyDescriptor(owner ?? {}, name) ?? {});
    const before = partsOf();
    const mock = real(...args) as Mock;
    const [isNew, access] = [!accesses.has(mock), follow(mock)];
    if (!isNew || !journal.isOwn()) return mock;
    journal.create(mock, access);
    if (isSpy && partsOf().some((part, index) => part !== before[index])) journal.onUndo(() => mock.mockRestore());
    return mock;
  };
  for (const name of ['fn', 'spyOn']) {
    const created = (call: InterceptedCall): unknown => create(call, name === 'spyOn');
    intercept(viOf() ?? {}, name, (_, call) => created(call), created);
  }
};
