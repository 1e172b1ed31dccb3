/**
 * Gives runs their own modules in the loader of Vitest. Source: `vite-node` for version 3, and the module runner of Vite
 * for versions 4 and 5. A module's record stays in Vitest's cache with its code and source map, and only the fields for
 * its evaluation differ between runs.
 */
import { isAbsolute } from 'node:path';
import { intercept, replace } from '../../loop/replace.ts';
import { isLoadedByNode } from './vitestTests.ts';
import { LoadOrder } from '../modules/loadOrder.ts';
import { RunCache, fileOf, importingProcess, isUserFile, noteKept } from '../modules/runModules.ts';
import { type Registry, scopeRegistry } from '../modules/scopeRegistry.ts';

const MOCK_PREFIX = /^mock:/;
/** The sets by which Vitest finds cycles. It adds to them before it evaluates a module. */
const LINKS = ['imports', 'importers'];
const EVALUATION = ['promise', 'exports', 'evaluated', 'mockedExports', ...LINKS];

type Fields = Record<string, unknown>;

interface ModuleNode {
  readonly id: string;
}

/** The loader with which the pools `vmThreads` and `vmForks` replace that of Node.js. */
interface VmLoader {
  readonly cjs?: { readonly requireCache?: Registry };
}

interface ModuleRunner {
  readonly evaluatedModules?: { readonly idToModuleMap?: Map<string, object> };
  readonly evaluator?: { readonly vm?: { readonly externalModulesExecutor?: VmLoader } };
}

interface Executor {
  readonly externalModules?: VmLoader;
  readonly moduleCache?: { getByModuleId(id: string): object };
}

interface Mocker {
  readonly moduleRunner?: ModuleRunner;
  readonly executor?: Executor;
}

const copies = new RunCache<object, Fields>();
/** The values of those fields in all runs, of which the exports matter. */
const copied = new WeakSet<object>();
const order = new LoadOrder();

const pathOf = (id: string): string => fileOf(id.replace(MOCK_PREFIX, ''));

/** Makes fields of a record separate for each run that uses them before other code has set one. */
const scopeFields = (record: object, id: string, names: readonly string[] = EVALUATION): void => {
  if (Object.getOwnPropertyDescriptor(record, names[0] as string)?.get !== undefined || !isUserFile(pathOf(id))) return;
  const shared: Fields = Object.fromEntries(names.map((name) => [name, Reflect.get(record, name)]));
  const beginCopy = (): void => {
    if (copies.has(record) || names.some((name) => shared[name] && !LINKS.includes(name))) return;
    copies.add(record, Object.fromEntries(LINKS.map((name) => [name, new Set()])), pathOf(id), MOCK_PREFIX.test(id));
  };
  for (const name of names)
    Object.defineProperty(record, name, {
      configurable: true,
      enumerable: true,
      get: () => {
        if (LINKS.includes(name)) beginCopy();
        return (copies.get(record) ?? shared)[name];
      },
      set: (value: unknown) => {
        if (value) beginCopy();
        const own = copies.get(record);
        (own ?? shared)[name] = value;
        if (own !== undefined && Object(value) === value) copied.add(value as object);
      },
    });
};

/** Calls `then` with the arguments and the result of each call of `owner[name]`, also outside a script. */
const afterCalls = (owner: object, name: string, then: (args: readonly unknown[], result: object) => void): void =>
  replace(owner, name, {
    apply: (call, self, args) => {
      const result = Reflect.apply(call, self, args) as object;
      then(args, result);
      return result;
    },
  });

/** Reports the results of `owner[name]` that are not a run's own. Its arguments are a URL, a module and its importers. */
const noteRequests = (owner: object, name: string, idOf: (module: unknown) => string): void =>
  intercept(owner, name, async (_, { args, real }) => {
    const exports = (await real(...args)) as object;
    const [file, importer = ''] = [pathOf(idOf(args[1])), (args[2] as readonly string[] | undefined)?.at(-1)];
    if (importingProcess() !== undefined && !copied.has(exports))
      noteKept(file, exports, isAbsolute(pathOf(importer)) ? pathOf(importer) : undefined);
    return exports;
  });

const hasAll = (owner: object | undefined, ...names: readonly string[]): owner is object =>
  names.every((name) => typeof Reflect.get(owner ?? {}, name) === 'function');

const followVmLoader = (loader: VmLoader | undefined): boolean => {
  const registry = loader?.cjs?.requireCache;
  if (registry === undefined) return loader === undefined;
  const exportsOf = (module: unknown, file: string): unknown =>
    isUserFile(file) ? (module as NodeJS.Module).exports : undefined;
  scopeRegistry(registry, { cache: new RunCache(), fileIn: fileOf, exportsOf });
  return true;
};

const followModuleRunner = (runner: ModuleRunner): boolean => {
  const { evaluatedModules: modules, evaluator } = runner;
  if (modules?.idToModuleMap === undefined || !hasAll(modules, 'ensureModule')) return false;
  if (!hasAll(runner, 'cachedModule', 'cachedRequest') || !hasAll(evaluator, 'runExternalModule')) return false;
  for (const [id, node] of modules.idToModuleMap ?? []) scopeFields(node, id);
  afterCalls(modules, 'ensureModule', (_, node) => scopeFields(node, (node as ModuleNode).id));
  order.takeTurns(runner, 'cachedModule');
  order.holdDuring(evaluator, 'runExternalModule');
  noteRequests(runner, 'cachedRequest', (node) => (node as ModuleNode).id);
  return followVmLoader(evaluator.vm?.externalModulesExecutor);
};

const followExecutor = (executor: Executor): boolean => {
  const { moduleCache: cache } = executor;
  if (cache === undefined || !hasAll(cache, 'getByModuleId', 'setByModuleId')) return false;
  if (!hasAll(executor, 'resolveUrl', 'dependencyRequest', '_fetchModule', 'interopedImport')) return false;
  afterCalls(cache, 'getByModuleId', ([id], record) => scopeFields(record, id as string));
  // An automatic mock replaces its whole record.
  intercept(cache, 'setByModuleId', (_, { args: [id, record], real }) =>
    MOCK_PREFIX.test(id as string) && 'exports' in (record as object)
      ? (Object.assign(cache.getByModuleId(id as string), record), cache)
      : real(id, record),
  );
  order.takeTurns(executor, 'resolveUrl');
  for (const name of ['_fetchModule', 'interopedImport']) order.holdDuring(executor, name);
  for (const name of ['dependencyRequest', 'cachedRequest']) noteRequests(executor, name, String);
  return followVmLoader(executor.externalModules);
};

const followMocker = (mocker: Mocker): boolean => {
  if (!hasAll(mocker, 'callFunctionMock')) return false;
  // The mock of a factory keeps its result too.
  intercept(mocker, 'callFunctionMock', (_, { args, real }) => {
    const mock = args.find((arg) => hasAll(Object(arg) as object, 'resolve'));
    if (mock) scopeFields(mock, `mock:${pathOf(args[0] as string)}`, ['cache']);
    return real(...args);
  });
  const { moduleRunner, executor } = mocker as Mocker;
  return moduleRunner === undefined ? followExecutor(executor ?? {}) : followModuleRunner(moduleRunner);
};

/** A worker may run several files, each with a loader of its own. */
const followed = new WeakMap<Mocker, boolean>();

/** Returns false if the loader is not as expected. Vitest can also leave all loading to Node.js. */
export const followVitestModules = (): boolean => {
  const mocker = Reflect.get(globalThis, '__vitest_mocker__') as Mocker | undefined;
  return isLoadedByNode() || followed.getOrInsertComputed(mocker ?? {}, followMocker);
};
