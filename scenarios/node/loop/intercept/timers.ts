/** Redirects the timers of a script to simulated time. */
import { createRequire } from 'node:module';
import timers from 'node:timers';
import timerPromises from 'node:timers/promises';
import { insidePath } from '../../runtime/moduleLoader.ts';
import { isSimulatedTimer } from '../../runtime/timers.ts';
import { type InterceptedCall, intercept, redirect, sourceOf } from '../replace.ts';

const SETTERS = ['setTimeout', 'setInterval', 'setImmediate'];
const CLEARERS = ['clearTimeout', 'clearInterval', 'clearImmediate'];

/** The `timers/promises` implementation, which is built on the global timers. */
const { timers: promising } = createRequire(import.meta.url)(insidePath('timerPromises')) as {
  readonly timers: { readonly scheduler: object };
};

/**
 * Detects a fake timer or `Date`. Vitest and Jest fakes have a `clock`; the fakes of `vi.setSystemTime` and `node:test`
 * are recognised by name.
 */
const isFake = (call: { readonly name: string }): boolean =>
  'clock' in call || 'isMock' in call || /^MockDate$|#createTimer|#set[A-Z]/.test(call.name);

const isNative = new WeakMap<object, boolean>();

/** Detects a clock that a mock or a library has replaced. A spy without an implementation of its own still reads it. */
const isReplaced = (
  call: { readonly name: string; getMockImplementation?(): unknown },
  isBuiltIn: boolean,
): boolean => {
  if (call.getMockImplementation !== undefined) return call.getMockImplementation() !== undefined;
  if (!isNative.has(call)) isNative.set(call, sourceOf(call).includes('[native code]') && !Reflect.get(call, 'mock'));
  return isBuiltIn && isNative.get(call) === false;
};

/** The functions that were last found not to be fake. They are looked at after every turn. */
let genuine: readonly unknown[] = [];

// A browser environment, such as jsdom under Jest, has no `setImmediate`.
export const hasFakeTimers = (): boolean => {
  const calls = [setTimeout, setInterval, globalThis.setImmediate ?? setTimeout, Date, Date.now, performance.now];
  if (calls.every((call, index) => call === genuine[index])) return false;
  if (
    calls.slice(0, -2).some(isFake) ||
    isReplaced(Date, true) ||
    isReplaced(Date.now, true) ||
    isReplaced(performance.now, false)
  )
    return true;
  // A spy can get an implementation later.
  if (!calls.some((call) => 'getMockImplementation' in call)) genuine = calls;
  return false;
};

/** Clears a simulated or a real timer. Either kind may be cleared from inside or outside the script. */
const clear = ({ args: [timer], real }: InterceptedCall): void =>
  void (isSimulatedTimer(timer) ? timer.stop() : real(timer));

export const interceptTimers = (): void => {
  for (const owner of [globalThis, timers]) {
    redirect(owner, SETTERS, (process) => process.timers.functions());
    for (const name of CLEARERS)
      intercept(
        owner,
        name,
        (process, call) => (typeof call.args[0] === 'object' ? clear(call) : process.timers.clear(call.args[0])),
        clear,
      );
  }
  redirect(timerPromises, SETTERS, () => promising);
  redirect(timerPromises.scheduler, ['wait', 'yield'], () => promising.scheduler);
  intercept(AbortSignal, 'timeout', (process, { args: [delayMs] }) => {
    const controller = new AbortController();
    process.timers
      .set(delayMs, () =>
        controller.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError')),
      )
      .unref();
    return controller.signal;
  });
};
