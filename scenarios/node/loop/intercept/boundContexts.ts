/**
 * Keeps code in a script when the script calls it through an asynchronous context that was
 * captured outside the run. node-redis, for example, sets its timers in the context in which it was loaded.
 */
import { AsyncResource } from 'node:async_hooks';
import { currentProcess, runInScript } from '../context.ts';
import { type AnyFunction, intercept } from '../replace.ts';

export const interceptBoundContexts = (): void =>
  intercept(AsyncResource.prototype, 'runInAsyncScope', (caller, { args: [callback, self, ...args], real }) => {
    const call = (): unknown => Reflect.apply(callback as AnyFunction, self, args);
    return real(() => (currentProcess()?.loop === caller.loop ? call() : runInScript(caller, call)));
  });
