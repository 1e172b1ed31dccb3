/**
 * The undocumented parts of `process` and of the module loader.
 *
 * This folder holds the accesses to Node's internals, except for the simulated TCP handles in `loop/intercept`.
 * `test/unit/scenarios/node/internals.test.ts` tries each on the running Node.js, and names the one that has changed.
 */
import { runInThisContext } from 'node:vm';

/** The real `process` object. Jest gives a test a copy, on which Node.js emits no events. */
export const realProcess = runInThisContext('process') as NodeJS.Process;

const internal = realProcess as unknown as {
  readonly moduleLoadList: readonly string[];
  binding(name: string): object;
  emit(): boolean;
  _tickCallback(): void;
  _fatalException?(error: unknown): boolean;
  _getActiveHandles(): readonly unknown[];
};

const loader = realProcess.getBuiltinModule('node:module') as unknown as {
  _cache: Readonly<Record<string, object>>;
  readonly _nodeModulePaths: unknown;
};

/** Runs the queued ticks and microtasks, and reports unhandled rejections, as Node.js does when it is idle. */
export const runQueues = (): void => internal._tickCallback();

/**
 * Clears Node's stack of async contexts by faking an uncaught exception, which is the only way to clear it. Code
 * terminated inside `AsyncLocalStorage` leaves entries there, and Node would abort at the next callback.
 */
export const unwindAsyncContexts = (): void => {
  const { emit } = internal;
  internal.emit = () => true;
  try {
    internal._fatalException?.(new Error('stopped by the watchdog'));
  } finally {
    internal.emit = emit;
  }
};

/** Returns the sockets, servers and other objects that keep the process alive. */
export const activeHandles = (): readonly unknown[] => internal._getActiveHandles();

/** Makes `node --watch` restart the process when a file changes, as it does for the modules that Node.js loads. */
export const reportToWatchMode = (file: string): void => {
  if (realProcess.env['WATCH_REPORT_DEPENDENCIES']) realProcess.send?.({ 'watch:require': [file] });
};

/** Returns Node's own module, for which a test runner may give its tests a substitute. */
export const builtinModule = (name: string): Readonly<Record<string, unknown>> =>
  realProcess.getBuiltinModule(`node:${name}`) as Record<string, unknown>;

/** Whether anything has loaded a built-in module, such as `http2`. */
export const isBuiltinLoaded = (name: string): boolean => internal.moduleLoadList.includes(`NativeModule ${name}`);

/** Returns one of Node's native bindings without a deprecation warning, or null if Node.js denies it. */
export const nodeBinding = (name: string): object | null => {
  const { noDeprecation } = realProcess;
  Reflect.set(realProcess, 'noDeprecation', true);
  try {
    return internal.binding(name);
  } catch {
    return null;
  } finally {
    Reflect.set(realProcess, 'noDeprecation', noDeprecation);
  }
};

/** Returns the source of one of Node's own modules, or undefined if Node.js denies it. */
export const builtinSource = (name: string): string | undefined =>
  Reflect.get(nodeBinding('natives') ?? {}, name) as string | undefined;

/** Returns the CommonJS modules that have been loaded, by their file. */
export const loadedModules = (): Readonly<Record<string, object>> => loader._cache;

/** Makes the CommonJS loader keep its modules in another table. */
export const setLoadedModules = (modules: Readonly<Record<string, object>>): void => void (loader._cache = modules);

/** The member of `node:domain` that lists the domains which have been entered. */
export const DOMAIN_STACK = '_stack';

/** Returns the members that packages expect of `node:module`, for a copy that has loaded nothing. */
export const loaderMembers = (): object => ({ _nodeModulePaths: loader._nodeModulePaths, _extensions: {}, _cache: {} });
