/** Runs simulated timers on the real clock, when code outside any body refreshes one that has outlived its run. */
import timers from 'node:timers';
import { MICROS_PER_MS, micros } from '../../../engine/core/units.ts';
import type { Timer } from '../../../engine/index.ts';
import { Timers } from '../runtime/timers.ts';
import { currentProcess, runOutsideScript } from './context.ts';

const timeouts = new WeakMap<Timer, NodeJS.Timeout>();

/** Returns the timers of the running code, or null if that is left over from a process that has ended. */
export const currentTimers = (): Timers | null => {
  const process = currentProcess();
  if (process === undefined) return REAL_TIMERS;
  return process.hasEnded ? null : process.timers;
};

/** They do not keep the process alive. */
const REAL_TIMERS: Timers = new Timers(
  {
    monotonicMicros: () => micros(Math.floor(performance.now() * MICROS_PER_MS)),
    setTimer: (delayMs, call) => {
      const timer: Timer = { timer: true };
      timeouts.set(
        timer,
        runOutsideScript(() => timers.setTimeout(call, delayMs).unref()),
      );
      return timer;
    },
    clearTimer: (timer) => timers.clearTimeout(timeouts.get(timer)),
  },
  { global: globalThis, waiting: 0, isInBackground: () => false, tick: process.nextTick, inContext: (call) => call },
  currentTimers,
);
