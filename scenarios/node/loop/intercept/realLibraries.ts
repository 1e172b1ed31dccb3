/**
 * Keeps a script from giving work to a library that has opened a real connection. Guarding
 * sockets is not enough: a pool keeps a request until it has a free connection, and sends it from a callback that is not
 * the script's. No library is known by name; any package that opens a connection outside a script counts.
 *
 * - If the library exports event emitters, those are its pools and connections. A script may call only the instances
 *   that a script has created, so it is refused before anything is queued.
 * - Any other library shows a script's call only by creating a promise, which is too late to refuse. The test then fails,
 *   and the library loses its real connections for good.
 */
import { EventEmitter } from 'node:events';
import { createRequire } from 'node:module';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { realProcess } from '../../internals/process.ts';
import { packageOf } from '../../runtime/modules/loadProblems.ts';
import { unsupportedError } from '../../runtime/unsupportedError.ts';
import type { ScriptProcess } from '../scriptProcess.ts';
import { checkAddOnPromise } from '../addOns/addOns.ts';
import { guardCalls } from '../replace.ts';

/** The packages that scripts share with real code. `clients.ts` and `httpClients.ts` keep their connections apart. */
const SHARED_PACKAGE = /^(?:ioredis|iovalkey|@redis\/client|undici)/;
/** The built-in modules whose classes a library may extend or export again. */
const EMITTER_MODULES = ['events', 'stream', 'net', 'tls', 'http', 'https'];

const REFUSAL = [
  'real connections',
  'mock that client, or create it inside the body; for PostgreSQL, use sim.startDatabase()',
] as const;

interface Library {
  hasEmitters: boolean;
  /** Whether a request of a script may wait in one of its queues. */
  isCutOff: boolean;
  /** Closes its real connections with an error. */
  readonly closeAll: () => void;
}

const { cache } = createRequire(import.meta.url);
const libraries = new Map<string | null, Library>();
const guarded = new WeakSet<object>();
/** The files that have created promises for scripts, while their packages had no real connection. */
const promiseCreators = new Set<string>();
/** The packages that have connected inside a script, where they therefore have clients of their own. */
const simulatedClients = new Set<string | null>();

/** The event emitters that scripts have created. */
export const createdByScripts: WeakSet<object> = new WeakSet();

/** Returns the prototypes of the classes that a module exports, as itself or as its members. */
const prototypesIn = (exported: unknown): readonly unknown[] =>
  [
    exported,
    ...Object.values(Object.getOwnPropertyDescriptors(exported ?? {})).map(({ value }) => value as unknown),
  ].map((value) => typeof value === 'function' && (value.prototype as unknown));

const guardMethods = (name: string, prototype: object): void => {
  guarded.add(prototype);
  for (const method of Object.getOwnPropertyNames(prototype))
    if (method !== 'constructor' && Object.getOwnPropertyDescriptor(prototype, method)?.writable === true)
      guardCalls(prototype, method, (process, { self, args, real }) =>
        createdByScripts.has(self as object)
          ? real(...args)
          : process.refuse(`${name}'s ${prototype.constructor.name}.${method}`, ...REFUSAL),
      );
};

const guardLibrary = (name: string | null, library: Library): void => {
  const builtIn = new Set(EMITTER_MODULES.flatMap((module) => prototypesIn(realProcess.getBuiltinModule(module))));
  const files = Object.keys(cache).filter((file) => packageOf(file) === name);
  for (const first of files.flatMap((file) => prototypesIn(cache[file]?.exports)))
    for (let own = first; own instanceof EventEmitter && !builtIn.has(own); own = Object.getPrototypeOf(own)) {
      library.hasEmitters = true;
      if (!guarded.has(own)) guardMethods(String(name), own);
    }
};

/** Guards the classes that the libraries have loaded since their first connection. */
export const guardRealLibraries = (): void => {
  for (const [name, library] of libraries) guardLibrary(name, library);
};

/** Whether a script's call of the package is refused before the package can queue anything. */
export const isGuarded = (name: string | null): boolean =>
  SHARED_PACKAGE.test(name ?? '') || libraries.get(name)?.hasEmitters === true;

/** Notes that a package has opened a real connection. `close` closes all its connections with an error. */
export const addRealLibrary = (name: string, close: (error: Error) => void): void => {
  if (SHARED_PACKAGE.test(name)) return;
  let library = libraries.get(name);
  if (library === undefined) {
    const problem = `a body of simulate() has used ${name}, which could still send its request, so ${name} can no longer use real connections in this process`;
    library = { hasEmitters: false, isCutOff: false, closeAll: () => close(new ScenarioError(problem)) };
    libraries.set(name, library);
    guardLibrary(name, library);
    // Its earlier connections may have ended before Faultline was loaded.
    const isUsed = [...promiseCreators].some((file) => packageOf(file) === name);
    library.isCutOff = isUsed && !library.hasEmitters && !simulatedClients.has(name);
  }
  if (library.isCutOff) library.closeAll();
};

/** Notes that the code in `file` opens a simulated connection. */
export const addSimulatedClient = (file: string = ''): void => void simulatedClients.add(packageOf(file));

/** Checks the code that has created a script's new promise, whose frames begin with `sites`. */
export const checkPromiseCreator = (process: ScriptProcess, sites: readonly NodeJS.CallSite[]): void => {
  const file = sites.map((site) => site.getFileName()).find((one) => one && !one.startsWith('node:')) ?? '';
  checkAddOnPromise(process, file);
  const name = libraries.size === 0 ? null : packageOf(file);
  const library = libraries.get(name);
  if (library === undefined) return void promiseCreators.add(file);
  if (library.hasEmitters || process.isLoading()) return;
  process.loop.fail(unsupportedError(String(name), ...REFUSAL));
  library.isCutOff = true;
  library.closeAll();
};
