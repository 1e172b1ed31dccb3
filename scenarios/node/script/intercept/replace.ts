/** Replaces a function of Node.js by one that behaves differently in a script, and as before anywhere else. */
import { runInThisContext } from 'node:vm';
import { currentProcess } from '../context.ts';
import type { ScriptProcess } from '../scriptProcess.ts';

/** Jest gives a test a copy of `process`, on which Node.js emits nothing. */
export const realProcess = runInThisContext('process') as NodeJS.Process;

export type AnyFunction = (...args: readonly unknown[]) => unknown;

/** A call of a replaced function. `real` calls the original, with the same `this`. */
export interface Invocation {
  readonly self: unknown;
  readonly args: readonly unknown[];
  readonly real: AnyFunction;
}

/**
 * Jest loads this module anew for each test file, but shares the modules of Node.js. A library may hold the proxy of an
 * earlier file, so a later one keeps that proxy and takes over its traps.
 */
const REPLACEMENT = Symbol.for('faultline.replacement');

interface Replacement {
  readonly proxy: AnyFunction;
  readonly original: AnyFunction;
  readonly handler: ProxyHandler<AnyFunction>;
}

interface Replaced extends AnyFunction {
  readonly [REPLACEMENT]?: Replacement;
  readonly _isMockFunction?: boolean;
}

/** The source text of a function, or of the one that it replaces. */
export const sourceOf = (call: unknown): string =>
  String((call as Replaced | undefined)?.[REPLACEMENT]?.original ?? call);

/** Puts a proxy in the place of `owner[name]`, unless that is missing or is a mock of the test. */
export const replace = (owner: object, name: string, traps: ProxyHandler<AnyFunction>): void => {
  const current = Reflect.get(owner, name) as Replaced | undefined;
  if (typeof current !== 'function' || current._isMockFunction === true) return;
  const earlier = current[REPLACEMENT];
  if (earlier?.proxy === current) return void Object.assign(earlier.handler, traps);
  const handler: ProxyHandler<AnyFunction> = {
    ...traps,
    get: (original, key, receiver) =>
      key === REPLACEMENT ? { proxy, original, handler } : Reflect.get(original, key, receiver),
  };
  const proxy: AnyFunction = new Proxy(current, handler);
  Reflect.set(owner, name, proxy);
};

/** Makes a script call `inScript` in place of `owner[name]`, and other code `elsewhere` if that is given. */
export const intercept = (
  owner: object,
  name: string,
  inScript: (process: ScriptProcess, call: Invocation) => unknown,
  elsewhere?: (call: Invocation) => unknown,
): void =>
  replace(owner, name, {
    apply: (original, self: unknown, args: readonly unknown[]) => {
      const process = currentProcess();
      if (process === undefined && elsewhere === undefined) return Reflect.apply(original, self, args);
      const call: Invocation = { self, args, real: (...others) => Reflect.apply(original, self, others) };
      return process === undefined ? elsewhere?.(call) : inScript(process, call);
    },
  });

/** Makes a script call the functions of the same names in a simulated module. */
export const redirect = (
  owner: object,
  names: readonly string[],
  moduleOf: (process: ScriptProcess) => object,
): void => {
  for (const name of names) intercept(owner, name, (process, { args }) => invoke(moduleOf(process), name, args));
};

export const invoke = (module: object, name: string, args: readonly unknown[]): unknown =>
  (Reflect.get(module, name) as AnyFunction)(...args);
