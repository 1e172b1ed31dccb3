/** Redirects the clocks and timers of a script (a `simulate()` test body) to simulated time. */
import { createRequire } from 'node:module';
import { performance as nodePerformance } from 'node:perf_hooks';
import timers from 'node:timers';
import timerPromises from 'node:timers/promises';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { MICROS_PER_MS, MICROS_PER_SECOND, NANOS_PER_MICRO } from '../../../../engine/core/units.ts';
import { insidePath } from '../../app/js/appModules.ts';
import { AppTimer, hrtimeOf } from '../../app/js/appTimers.ts';
import { currentProcess } from '../context.ts';
import type { ScriptProcess } from '../scriptProcess.ts';
import { type InterceptedCall, intercept, redirect, replace } from './replace.ts';

const SETTERS = ['setTimeout', 'setInterval', 'setImmediate'];
const CLEARERS = ['clearTimeout', 'clearInterval', 'clearImmediate'];

/** The `timers/promises` implementation that applications also use. It is built on the global timers. */
const { timers: promising } = createRequire(import.meta.url)(insidePath('promises')) as {
  readonly timers: { readonly scheduler: object };
};

const wallMs = (process: ScriptProcess): number => Math.floor(process.readClock('wallMicros') / MICROS_PER_MS);
const monotonicMicros = (process: ScriptProcess): number => process.readClock('monotonicMicros');

/**
 * Detects a fake timer or `Date`. Vitest and Jest fakes have a `clock`; the fakes of `vi.setSystemTime` and `node:test`
 * are recognised by name.
 */
const isFake = (call: { readonly name: string }): boolean =>
  'clock' in call || 'isMock' in call || /^MockDate$|#createTimer|#set[A-Z]/.test(call.name);

export const hasFakeTimers = (): boolean => [setTimeout, setInterval, setImmediate, Date].some(isFake);

export const rejectFakeTimers = (): void => {
  if (hasFakeTimers())
    throw new ScenarioError(
      'simulate: fake timers are active, but the body has its own simulated clock; call vi.useRealTimers(), jest.useRealTimers() or mock.timers.reset() first, and let time pass with sim.sleep()',
    );
};

/** Clears a simulated or a real timer. Either kind may be cleared from inside or outside the script. */
const clear = ({ args: [timer], real }: InterceptedCall): void =>
  void (timer instanceof AppTimer ? timer.stop() : real(timer));

const interceptTimers = (): void => {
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
    process.timers.set(delayMs, () =>
      controller.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError')),
    );
    return controller.signal;
  });
};

const interceptClocks = (): void => {
  intercept(Date, 'now', wallMs);
  replace(globalThis, 'Date', {
    apply: (RealDate) => (currentProcess() === undefined ? RealDate() : new Date().toString()),
    construct: (RealDate, args, newTarget) => {
      const process = args.length === 0 ? currentProcess() : undefined;
      return Reflect.construct(RealDate, process === undefined ? args : [wallMs(process)], newTarget) as object;
    },
  });
  Reflect.set(Date.prototype, 'constructor', Date);
  for (const owner of new Set([performance, nodePerformance]))
    intercept(owner, 'now', (script) => monotonicMicros(script) / MICROS_PER_MS);
  intercept(process.hrtime, 'bigint', (script) => BigInt(monotonicMicros(script)) * BigInt(NANOS_PER_MICRO));
  intercept(process, 'hrtime', (script, { args }) => hrtimeOf(monotonicMicros(script), args[0] as [number, number]));
  intercept(process, 'uptime', (script) => monotonicMicros(script) / MICROS_PER_SECOND);
};

export const interceptTime = (): void => {
  interceptTimers();
  interceptClocks();
};
