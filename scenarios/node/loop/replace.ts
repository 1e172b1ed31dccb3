/**
 * Replaces a Node.js function with a proxy that behaves differently in a script, and
 * normally elsewhere.
 *
 * Invariant: one interception never disables another. A function that its owner inherits, or shares with another owner,
 * gets a proxy of its own around the first. Intercepting one property twice is an error.
 */
import { assert } from '../../../engine/core/errors.ts';
import { currentProcess, runOutsideScript, wakingProcess } from './context.ts';
import type { ScriptProcess } from './scriptProcess.ts';

export type AnyFunction = (...args: readonly unknown[]) => unknown;

/** A call of a replaced function. `real` calls the original, with the same `this`. */
export interface InterceptedCall {
  readonly self: unknown;
  readonly args: readonly unknown[];
  readonly real: AnyFunction;
}

/**
 * The key that identifies an installed proxy. Jest reloads this module for each test file, but shares Node.js's
 * modules. A library may still hold an earlier file's proxy, so later files reuse that proxy and replace its traps.
 */
const REPLACEMENT = Symbol.for('faultline.replacement');

interface Replacement {
  readonly proxy: AnyFunction;
  readonly original: AnyFunction;
  readonly handler: ProxyHandler<AnyFunction>;
  readonly owner: object;
  readonly name: string;
  /** The call of `installing` that last set the traps. */
  installation: object;
}

/** The properties that the latest call of `installing` has looked at, with the values that it left. */
let installation: (readonly [owner: object, name: string, value: unknown])[] = [];
let isInstalling = false;

/** Calls `install`, whose replacements supersede those of earlier calls. */
export const installing = (install: () => void): void => {
  [installation, isInstalling] = [[], true];
  try {
    install();
  } finally {
    isInstalling = false;
  }
};

/** Whether nothing has changed a function since the latest call of `installing`. */
export const isStillInstalled = (): boolean =>
  installation.length > 0 && installation.every(([owner, name, value]) => Reflect.get(owner, name) === value);

/** The member that the mocks of Vitest and Jest have. */
export const MOCK_MARK = '_isMockFunction';

interface Replaced extends AnyFunction {
  readonly [REPLACEMENT]?: Replacement;
  readonly [MOCK_MARK]?: boolean;
}

/** Returns a function, or the original if the function is a replacement. */
export const originalOf = <Call>(call: Call): Call => {
  const replacement = (call as Replaced | undefined)?.[REPLACEMENT];
  // A subclass inherits the replacement of its parent.
  return replacement !== undefined && replacement.proxy === call ? (replacement.original as Call) : call;
};

export const sourceOf = (call: unknown): string => String(originalOf(call));

/** Returns the proxy that stands for `current` as `owner[name]`. */
const proxyFor = (current: Replaced, owner: object, name: string, traps: ProxyHandler<AnyFunction>): AnyFunction => {
  const earlier = current[REPLACEMENT];
  if (earlier?.proxy === current && earlier.owner === owner && earlier.name === name) {
    assert(earlier.installation !== installation, `${name} is intercepted twice`);
    earlier.installation = installation;
    Object.assign(earlier.handler, traps);
    return current;
  }
  const handler: ProxyHandler<AnyFunction> = {
    ...traps,
    get: (original, key, receiver) => (key === REPLACEMENT ? replacement : Reflect.get(original, key, receiver)),
  };
  const proxy: AnyFunction = new Proxy(current, handler);
  const replacement: Replacement = { proxy, original: current, handler, owner, name, installation };
  return proxy;
};

/** Replaces `owner[name]` with a proxy, unless the function is missing or the test has mocked it. */
export const replace = (owner: object, name: string, traps: ProxyHandler<AnyFunction>): void => {
  const current = Reflect.get(owner, name) as Replaced | undefined;
  const isLeft = typeof current !== 'function' || current[MOCK_MARK] === true;
  const proxy = isLeft ? current : proxyFor(current, owner, name, traps);
  if (proxy !== current) Reflect.set(owner, name, proxy);
  if (isInstalling) installation.push([owner, name, proxy]);
};

type InScript = (process: ScriptProcess, call: InterceptedCall) => unknown;
type Elsewhere = (call: InterceptedCall) => unknown;

const trapsOf = (inScript: InScript, elsewhere?: Elsewhere): ProxyHandler<AnyFunction> => ({
  apply: (original, self: unknown, args: readonly unknown[]) => {
    const process = currentProcess();
    if (process === undefined && elsewhere === undefined) return Reflect.apply(original, self, args);
    const call: InterceptedCall = { self, args, real: (...others) => Reflect.apply(original, self, others) };
    return process === undefined ? elsewhere?.(call) : inScript(process, call);
  },
});

/** Redirects calls of `owner[name]` to `inScript` inside a script, and to `elsewhere`, if given, outside it. */
export const intercept = (owner: object, name: string, inScript: InScript, elsewhere?: Elsewhere): void =>
  replace(owner, name, trapsOf(inScript, elsewhere));

/** Like `intercept`, but `guard` also gets the calls of other code that a script has woken. */
export const guardCalls = (
  owner: object,
  name: string,
  guard: InScript,
  elsewhere: Elsewhere = ({ args, real }) => real(...args),
): void =>
  intercept(owner, name, guard, (call) => {
    const process = wakingProcess();
    return process === undefined ? elsewhere(call) : guard(process, call);
  });

/** Redirects a script's reads of a property that `owner` defines with a getter. */
export const interceptGetter = (owner: object, name: string, inScript: InScript): void => {
  const get = Object.getOwnPropertyDescriptor(owner, name)?.get;
  if (get !== undefined) Object.defineProperty(owner, name, { get: proxyFor(get, owner, name, trapsOf(inScript)) });
};

/** Redirects a script's calls of the named functions to their counterparts in a simulated module. */
export const redirect = (
  owner: object,
  names: readonly string[],
  moduleOf: (process: ScriptProcess) => object,
): void => {
  for (const name of names) intercept(owner, name, (process, { args }) => invoke(moduleOf(process), name, args));
};

/**
 * Makes a function fail the run if a script calls it. The call is allowed while a module loads, because a module
 * loader may compile in a child process and write a cache.
 */
export const refuse = (owner: object, name: string, ...refusal: Parameters<ScriptProcess['refuse']>): void =>
  intercept(owner, name, (script, { args, real }) => {
    const { waits } = script.loop;
    if (script.program !== null || !waits.isLoading) return script.refuse(...refusal);
    waits.addLoadWork(owner);
    return runOutsideScript(() => real(...args));
  });

export const invoke = (module: object, name: string, args: readonly unknown[]): unknown =>
  Reflect.apply(Reflect.get(module, name) as AnyFunction, module, args);
