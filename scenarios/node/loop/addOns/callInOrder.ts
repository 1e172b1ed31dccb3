/**
 * Hands a script the results of native add-ons in the order of its calls. `realWork.ts` makes
 * simulated time wait for their jobs, which finish in any order.
 */
import { types } from 'node:util';
import type { ScriptProcess } from '../scriptProcess.ts';
import type { AnyFunction, InterceptedCall } from '../replace.ts';

/** Calls a function of an add-on. If it starts a job, its promise or last callback waits for the turn reserved here. */
export const callInOrder = (process: ScriptProcess, { args, real }: InterceptedCall): unknown => {
  const { loop } = process;
  if (loop.waits.isLoading || !loop.hooks.isRunning()) return real(...args);
  const [last, jobs] = [args.at(-1), loop.waits.workCount];
  let held: (() => void)[] | null = null;
  const apply = (callback: AnyFunction, self: unknown, values: unknown[]): unknown =>
    held === null ? callback.apply(self, values) : void held.push(() => callback.apply(self, values));
  const result = real(
    ...(typeof last === 'function' ? args.with(args.length - 1, new Proxy(last as AnyFunction, { apply })) : args),
  );
  if (loop.waits.workCount === jobs) return result;
  const calls: (() => void)[] = (held = []);
  process.post(() => {
    held = null;
    for (const call of calls) call();
  });
  if (!types.isPromise(result)) return result;
  result.catch(() => {});
  return new Promise((resolve) => process.post(() => resolve(result)));
};
