/**
 * Hands a script (a `simulate()` test body) the results of native add-ons in the order of its calls. `realWork.ts` makes
 * simulated time wait for their jobs, which finish in any order.
 */
import { types } from 'node:util';
import type { ScriptProcess } from '../scriptProcess.ts';
import { loadedModules, realProcess } from '../../internals/process.ts';
import { type AnyFunction, type InterceptedCall, intercept, replace } from './replace.ts';

/** Calls a function of an add-on. If it starts a job, its promise or last callback waits for the turn reserved here. */
const callInOrder = (process: ScriptProcess, { args, real }: InterceptedCall): unknown => {
  const { loop } = process;
  if (loop.imports.size + loop.requireDepth > 0 || loop.state !== 'running') return real(...args);
  const [last, jobs] = [args.at(-1), loop.realWork.size];
  let held: (() => void)[] | null = null;
  const apply = (callback: AnyFunction, self: unknown, values: unknown[]): unknown =>
    held === null ? callback.apply(self, values) : void held.push(() => callback.apply(self, values));
  const result = real(
    ...(typeof last === 'function' ? args.with(args.length - 1, new Proxy(last as AnyFunction, { apply })) : args),
  );
  if (loop.realWork.size === jobs) return result;
  const calls: (() => void)[] = (held = []);
  process.post(() => {
    held = null;
    for (const call of calls) call();
  });
  if (!types.isPromise(result)) return result;
  result.catch(() => {});
  return new Promise((resolve) => process.post(() => resolve(result)));
};

const seen = new WeakSet<object>();

/** Intercepts the functions in `owner[name]`: itself, its members, and the methods of its classes. */
const interceptMember = (owner: object, name: string, depth: number): void => {
  const value: unknown = Object.getOwnPropertyDescriptor(owner, name)?.value;
  if ((typeof value !== 'function' && typeof value !== 'object') || value === null || seen.has(value)) return;
  seen.add(value);
  if (depth > 0 && !ArrayBuffer.isView(value))
    for (const key of Object.getOwnPropertyNames(value))
      if (key !== 'constructor') interceptMember(value, key, depth - 1);
  intercept(owner, name, callInOrder);
  seen.add(Reflect.get(owner, name) as object);
};

/** The exports, a class, its prototype and a method are three steps apart. */
const interceptExports = (module: object): void => interceptMember(module, 'exports', 3);

let isInstalled = false;

export const interceptAddOns = (): void => {
  if (isInstalled) return;
  isInstalled = true;
  for (const [file, module] of Object.entries(loadedModules())) if (file.endsWith('.node')) interceptExports(module);
  replace(realProcess, 'dlopen', {
    apply: (dlopen, self, args: [object]) => {
      Reflect.apply(dlopen, self, args);
      interceptExports(args[0]);
    },
  });
};
