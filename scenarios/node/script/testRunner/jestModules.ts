/** Gives runs their own modules in the loader of Jest. Source: `jest-runtime`, versions 29 and 30. */
import type { Module } from 'node:vm';
import { loadedModules } from '../../internals/process.ts';
import { type AnyFunction, intercept } from '../../loop/replace.ts';
import { jestOf } from './jestMocks.ts';
import { importOneAtATime } from '../modules/loadOrder.ts';
import { type CommonModule, RequireCache } from '../modules/requires.ts';
import { RunCache, fileOf } from '../modules/runModules.ts';
import { type Registry, scopeRegistry } from '../modules/scopeRegistry.ts';

const RUNTIME_FILE = /[\\/]jest-runtime[\\/]build[\\/]index\.js$/;
/** Matches the ID of a mock, and captures the path of the module that it stands for. */
const MOCK_ID = /^user[:;]((?:[A-Za-z]:)?[^:;]+)/;

/** The names of the registries. Version 29 has them in the runtime, and version 30 in its `registries`. */
const REGISTRIES = {
  required: ['_moduleRegistry', 'moduleRegistry'],
  imported: ['_esmoduleRegistry', 'esModuleRegistry'],
  requiredMocks: ['_mockRegistry', 'mockRegistry'],
  importedMocks: ['_moduleMockRegistry', 'moduleMockRegistry'],
} as const;

interface Runtime {
  readonly registries?: object;
  readonly esmLoader?: object;
  readonly _fileTransformsMutex?: Registry;
  requireActual: AnyFunction;
}

/** Returns the runtime of the test file, which only its own methods get to see. */
const findRuntime = (): Runtime | undefined => {
  let found: Runtime | undefined;
  for (const [file, module] of Object.entries(loadedModules())) {
    if (!RUNTIME_FILE.test(file)) continue;
    const prototype = (module as { exports: { default?: { prototype: Runtime } } }).exports.default?.prototype;
    if (prototype?.requireActual === undefined) continue;
    const { requireActual } = prototype;
    prototype.requireActual = new Proxy(requireActual, { apply: (_, self: Runtime) => void (found = self) });
    try {
      jestOf().requireActual('node:path');
    } finally {
      prototype.requireActual = requireActual;
    }
  }
  return found;
};

const namespaceOf = (entry: unknown): unknown =>
  (entry as Module).status === 'evaluated' ? (entry as Module).namespace : undefined;

const mockedFile = (id: string): string => MOCK_ID.exec(id)?.[1] ?? '';

const followRuntime = (): boolean => {
  const runtime = findRuntime();
  if (runtime === undefined || !('requireModule' in runtime)) return false;
  const [required, imported, requiredMocks, importedMocks] = Object.values(REGISTRIES).map((names) =>
    names.map((name) => Reflect.get(runtime.registries ?? runtime, name) as Registry | undefined).find(Boolean),
  );
  if (!required || !imported || !requiredMocks || !importedMocks) return false;
  const cache = new RequireCache();
  const mocks = { fileIn: mockedFile, isMock: true };
  const moduleAt = (file: string): unknown => Map.prototype.get.call(required, file);
  scopeRegistry(required, { cache, fileIn: fileOf });
  scopeRegistry(imported, { cache: new RunCache(), fileIn: fileOf, exportsOf: namespaceOf });
  scopeRegistry(requiredMocks, { ...mocks, cache: new RunCache(), exportsOf: (exports) => exports });
  scopeRegistry(importedMocks, { ...mocks, cache: new RunCache(), exportsOf: namespaceOf });
  // Version 29 locks each file that it begins to import, once and for all.
  if (runtime._fileTransformsMutex)
    scopeRegistry(runtime._fileTransformsMutex, { cache: new RunCache(), fileIn: fileOf });
  // Jest cannot link a module for two imports at once.
  importOneAtATime(runtime.esmLoader ?? runtime, 'resolveModule');
  intercept(runtime, 'requireModule', (process, { args, real }) => {
    const [filename] = args as [string];
    const parent = (moduleAt(filename) ?? { filename }) as CommonModule;
    return cache.require(process, parent, parent.loaded === false, () => real(...args));
  });
  return true;
};

let isFollowed: boolean | undefined;

/** Returns false if the loader is not as expected. */
export const followJestModules = (): boolean => (isFollowed ??= followRuntime());
